/** Draws a node's condition, at the size of the surrounding text. */
import { ArrowUpFromLine, Crown, HeartOff, type LucideIcon, PowerOff, Unplug } from 'lucide-react';
import type { JSX } from 'react';
import { Tag } from '../../components/tag.tsx';
import type { NodeCondition } from './node-condition.ts';

export const CONDITION_ICONS: Record<NodeCondition, LucideIcon> = {
  off: PowerOff,
  disconnected: Unplug,
  'cut-off': Unplug,
  down: HeartOff,
  drained: ArrowUpFromLine,
};

export function NodeSymbol({ condition }: { condition: NodeCondition }): JSX.Element {
  const Icon = CONDITION_ICONS[condition];
  return (
    <Icon aria-hidden="true" data-condition={condition} className="size-[calc(1em+1px)] flex-none" strokeWidth={2.5} />
  );
}

/** A tag with the leader's record of an object, shown only while that differs from the actual state. */
export function BeliefLabel({
  text,
  hint,
  className,
}: {
  text: string;
  hint?: string;
  className?: string;
}): JSX.Element {
  return (
    <Tag tone="accent" data-hint={hint} className={className}>
      <Crown size={13} aria-hidden="true" className="flex-none" />
      {text}
    </Tag>
  );
}
