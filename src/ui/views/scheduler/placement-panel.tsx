/** Shows how the scheduler chose a node for one task of a service, and steps through its earlier decisions. */

import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type JSX, type ReactNode, useCallback, useMemo, useState } from 'react';
import type { EventId } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { Button } from '../../components/button.tsx';
import { serviceIdentity } from '../../look/identity.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCapability } from '../../state/capabilities.ts';
import { eventsShown, subscribeToEvents, useCluster } from '../../state/cluster-store.ts';
import { useThrottled } from '../../state/hooks.ts';
import { taskWithId } from '../../state/rows.ts';
import { useShortNames } from '../canvas/task-names.ts';
import { NodeTable } from './node-table.tsx';
import { decisionsOf, filterText, headingText, type Placement, placementOf, rankText } from './placement.ts';

const REFRESH_MS = 250;

interface Props {
  service: ServiceView;
  /** Names of the nodes that match the filter. */
  nodes: ReadonlySet<string>;
  isCompact: boolean;
  className: string;
}

export function PlacementPanel({ service, nodes, isCompact, className }: Props): JSX.Element {
  const { id } = service;
  const shorten = useShortNames();
  const name = shorten(service.name);
  const read = useCallback(() => decisionsOf(eventsShown(useCluster.getState()), id), [id]);
  const decisions = useThrottled(subscribeToEvents, read, REFRESH_MS);
  /** Null follows the newest decision. */
  const [pinned, setPinned] = useState<EventId | null>(null);
  const index = pinned === null ? decisions.length - 1 : decisions.findLastIndex((event) => event.id <= pinned);
  const event = decisions[index] ?? decisions[0];
  const found = useMemo(() => event && placementOf(event, useCluster.getState().snapshot, name), [event, name]);
  const placement = found && { ...found, task: shorten(found.task) };
  const taskId = event ? objectId(event.objects, 'task') : null;
  const isPending = useCluster(({ snapshot }) => taskWithId(snapshot, taskId)?.state === 'pending');
  const hasInternals = useCapability('internals');
  const look = serviceIdentity(
    service.hueIndex,
    useCluster((state) => state.theme),
  );
  const label = t`Scheduling decision`;
  if (!hasInternals || !placement) {
    return (
      <section aria-label={label} className={`grid place-content-center px-6 py-4 text-center text-t2 ${className}`}>
        {hasInternals
          ? noDecisionText(name, service.mode)
          : t`A real swarm reports where its tasks run, but not how the scheduler chose those nodes.`}
      </section>
    );
  }
  const [number, total] = [Math.max(0, index) + 1, decisions.length];
  const go = (to: number): void => setPinned(to >= total - 1 ? null : (decisions[to]?.id ?? null));
  const time = timeText(placement.event.at, 0);
  return (
    <section aria-label={label} className={`@container flex min-w-0 flex-col ${className}`}>
      <div className="flex min-h-8 flex-none flex-wrap items-center gap-x-2 px-4 in-data-compact:min-h-7 in-data-compact:gap-x-1">
        <h2 className="mr-auto text-large font-semibold wrap-anywhere in-data-compact:flex-1 in-data-compact:text-body/3.5 phone:mt-2 phone:w-full">
          {headingText(placement, isPending)}
        </h2>
        <span className="text-small text-t2 in-data-compact:text-caption phone:mr-auto">{t`Decision ${number} of ${total}, at ${time}`}</span>
        <Button
          size="small"
          icon={ChevronLeft}
          aria-label={t`Previous decision`}
          disabled={number === 1}
          onClick={() => go(number - 2)}
        />
        <Button
          size="small"
          icon={ChevronRight}
          aria-label={t`Next decision`}
          disabled={number === total}
          onClick={() => go(number)}
        />
        <Button size="small" onClick={() => useCluster.getState().select(`event:${placement.event.id}`)}>
          {t`Details`}
        </Button>
      </div>
      <div
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table.
        tabIndex={0}
        className={`relative min-h-0 flex-1 overflow-y-auto px-4 ${isCompact ? 'grid grid-cols-[2fr_3fr] content-start items-start gap-x-2' : 'pb-2'}`}
      >
        <Stages placement={placement} service={name} isPending={isPending} isCompact={isCompact} />
        <NodeTable placement={placement} service={name} nodes={nodes} look={look} isCompact={isCompact} />
      </div>
    </section>
  );
}

function Stages(props: { placement: Placement; service: string; isPending: boolean; isCompact: boolean }): JSX.Element {
  const { placement, service, isPending, isCompact } = props;
  const { task, requirements, chosen, error } = placement;
  const list = requirements.join(', ');
  return (
    <div>
      <ol className={`grid ${isCompact ? 'gap-0.5' : 'grid-cols-2 gap-2 py-1 @lg:grid-cols-4 @lg:gap-x-4'}`}>
        <Stage number={1} title={t`Pending`}>
          {requirements.length === 0 ? t`${task} has no constraints or reservations` : t`${task} requires: ${list}`}
        </Stage>
        <Stage number={2} title={t`Filter`} tone={chosen === null ? 'danger' : undefined}>
          {filterText(placement)}
        </Stage>
        <Stage number={3} title={t`Rank`}>
          {rankText(placement, service)}
        </Stage>
        <Stage number={4} title={t`Assign`} tone={chosen === null ? undefined : 'accent'}>
          {chosen !== null
            ? t`${task} is assigned to ${chosen}`
            : isPending
              ? t`${task} stays Pending`
              : t`${task} had to wait`}
        </Stage>
      </ol>
      {chosen === null && <p className="py-1 font-mono text-caption text-danger">{error}</p>}
    </div>
  );
}

const tones = {
  plain: 'border-line bg-chrome',
  accent: 'border-accent bg-accent-soft',
  danger: 'border-danger bg-danger-soft',
} as const;

function Stage(props: { number: number; title: string; tone?: keyof typeof tones; children: ReactNode }): JSX.Element {
  const { number, title, tone = 'plain', children } = props;
  return (
    <li
      className={`relative rounded-card border px-2.5 py-1.5 in-data-compact:px-1.5 in-data-compact:py-0.5 in-data-compact:text-caption/3.5 ${tones[tone]}`}
    >
      {number > 1 && (
        <ChevronRight
          size={16}
          aria-hidden="true"
          className="absolute top-1/2 -left-[17px] hidden -translate-y-1/2 text-t2 in-data-compact:invisible @lg:block"
        />
      )}
      <b className="block in-data-compact:mr-1.5 in-data-compact:inline">
        {number}. {title}
      </b>
      <span className="block text-small/4 text-t2 wrap-anywhere in-data-compact:inline in-data-compact:text-caption/3.5">
        {children}
      </span>
    </li>
  );
}

function noDecisionText(name: string, mode: string): string {
  if (mode === 'global')
    return t`${name} is a global service. It gets one task on every eligible node, so the scheduler has no nodes to rank.`;
  if (mode === 'global-job')
    return t`${name} is a global job. It gets one task on each node that is eligible when it starts, so the scheduler has no nodes to rank.`;
  return t`There is no recent scheduling decision for ${name}. One is made for each new task, once it has its addresses.`;
}
