/** A service's slots: filled while their task runs, and a gap otherwise. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useHueStyle } from '../../canvas/hue-style.ts';
import { type SlotState, slotsOf } from './slots.ts';

const MOST_NUMBERED = 10;

const SLOT_HINTS: Record<SlotState, string> = {
  running: t`A slot: the place of one replica. Its task is running.`,
  starting: t`A slot: the place of one replica. Its task is starting.`,
  empty: t`A slot: the place of one replica. No task runs in it now.`,
};

export function SlotStrip({ service, isNumbered }: { service: ServiceView; isNumbered: boolean }): JSX.Element {
  const slots = useCluster(useShallow(({ snapshot }) => snapshot && slotsOf(snapshot, service)));
  const hue = useHueStyle(service.hueIndex);
  // Without slots the strip keeps its room, so that scaling moves no button.
  if (!slots?.size) return <div data-numbered={isNumbered || undefined} className="overview-slots" />;
  const total = slots.size;
  const filled = [...slots.values()].filter((state) => state === 'running').length;
  return (
    <div
      role="img"
      aria-label={t`Filled slots: ${filled} of ${total}`}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the focus shows the hint.
      tabIndex={0}
      data-hint={t`Slots: one for each replica that the service should have. ${filled} of ${total} have a running task.`}
      data-numbered={isNumbered || undefined}
      className="overview-slots"
      style={hue}
    >
      {[...slots].map(([slot, state]) => (
        <span key={slot} data-drawing="slot" data-slot={slot} data-state={state} data-hint={SLOT_HINTS[state]}>
          {isNumbered && total <= MOST_NUMBERED && slot > 0 && slot}
        </span>
      ))}
    </div>
  );
}
