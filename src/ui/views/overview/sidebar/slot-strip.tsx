/** A service's slots: filled while their task runs, and a gap otherwise. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { useHueStyle } from '../../canvas/hue-style.ts';
import { type SlotState, slotsOf } from './slots.ts';

const MOST_NUMBERED = 10;

const SLOT_HINTS: Record<SlotState, string> = {
  running: t`A slot: the place of one replica. Its task is running.`,
  starting: t`A slot: the place of one replica. Its task is starting.`,
  empty: t`A slot: the place of one replica. No task runs in it now.`,
};

/** On the lower `edge` of their service, the slots take no room and have no numbers. */
export type SlotPlace = 'edge' | 'below' | 'beside';

interface Props {
  service: ServiceView;
  place: SlotPlace;
  isInCard: boolean;
}

export function SlotStrip({ service, place, isInCard }: Props): JSX.Element | null {
  const isLarge = place !== 'edge';
  // Small slots are centred under the count.
  const inCard = isLarge ? '' : 'right-[calc(50%-34px)]! phone:right-[74px]!';
  const inRow = { edge: '', below: 'pr-1.5', beside: 'w-1/2! pr-1.5' }[place];
  const slots = useCluster(useShallow(({ snapshot }) => snapshot && slotsOf(snapshot, service)));
  const hue = useHueStyle(service.hueIndex);
  const isAsked = useDrawings(({ slot }) => slot !== undefined);
  if (!slots?.size) return null;
  const total = slots.size;
  // A single slot only repeats the count. It keeps its room, so that scaling moves no button.
  const visibility = total === 1 && !isAsked ? 'invisible' : '';
  const filled = [...slots.values()].filter((state) => state === 'running').length;
  return (
    <div
      role="img"
      aria-label={t`Filled slots: ${filled} of ${total}`}
      tabIndex={isLarge ? 0 : undefined}
      data-hint={t`Slots: one for each replica that the service should have. ${filled} of ${total} have a running task.`}
      data-large={isLarge || undefined}
      className={`overview-slots ${isInCard ? inCard : inRow} ${visibility}`}
      style={hue}
    >
      {[...slots].map(([slot, state]) => (
        <span key={slot} data-drawing="slot" data-state={state} data-hint={SLOT_HINTS[state]}>
          {isLarge && total <= MOST_NUMBERED && slot > 0 && slot}
        </span>
      ))}
    </div>
  );
}
