/** A service's slots: filled while their task runs, and a gap otherwise. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { countsOf } from '../../../../diagnosis/assessment/assess.ts';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useTaskStyle } from '../../parts/task-style.ts';
import { type SlotState, slotsOf } from './slots.ts';
import './slots.css';

const MAX_NUMBERED = 10;

const SLOT_HINTS: Record<SlotState, string> = {
  running: t`A slot: the place of one replica. Its task is running.`,
  unconfirmed: t`A slot: the place of one replica. Its node does not report whether its task runs.`,
  unhealthy: t`A slot: the place of one replica. Its task is unhealthy.`,
  paused: t`A slot: the place of one replica. Its task is paused.`,
  starting: t`A slot: the place of one replica. Its task is starting.`,
  new: t`A slot: the place of one replica. The leader has yet to create its task.`,
  empty: t`A slot: the place of one replica. No task runs in it now.`,
};

export function SlotStrip({ service, isNumbered }: { service: ServiceView; isNumbered: boolean }): JSX.Element {
  const slots = useCluster(useShallow(({ snapshot }) => snapshot && slotsOf(snapshot, service)));
  if (!slots?.size) return <SlotBar service={service} isNumbered={isNumbered} />;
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
    >
      {[...slots].map(([slot, state]) => (
        <Slot
          key={slot}
          slot={slot}
          state={state}
          hueIndex={service.hueIndex}
          hasNumber={isNumbered && total <= MAX_NUMBERED}
        />
      ))}
    </div>
  );
}

function Slot({
  slot,
  state,
  hueIndex,
  hasNumber,
}: {
  slot: number;
  state: SlotState;
  hueIndex: number;
  hasNumber: boolean;
}): JSX.Element {
  const look = state === 'new' ? 'pending' : state;
  const style = useTaskStyle({ look: look === 'empty' ? 'failed' : look, hueIndex }, 'square');
  return (
    <span data-drawing="slot" data-slot={slot} data-state={state} data-hint={SLOT_HINTS[state]} style={style}>
      {hasNumber && slot > 0 && slot}
    </span>
  );
}

/** Too many slots become one bar. Without any, the strip keeps its room, so that scaling moves no button. */
function SlotBar({ service, isNumbered }: { service: ServiceView; isNumbered: boolean }): JSX.Element {
  const running = useCluster(({ snapshot }) => (snapshot ? countsOf(snapshot, service).count : 0));
  const style = useTaskStyle({ look: 'running', hueIndex: service.hueIndex }, 'square');
  const hasBar = service.completed === undefined && running > 0;
  return (
    <div aria-hidden="true" data-numbered={isNumbered || undefined} className="overview-slots items-center">
      {hasBar && (
        <i className="h-1.5" style={{ ...style, flex: `0 0 ${100 * Math.min(1, running / service.desired)}%` }} />
      )}
    </div>
  );
}
