/**
 * The heartbeats that each node's agent sends to its manager, and the countdown to Down for a node that misses them.
 */
import { t } from '@lingui/core/macro';
import { Heart, HeartOff, X } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { heartbeatLog, startHeartbeatLog } from '../../state/heartbeats.ts';
import { objectProps } from '../shared/objects/object-props.ts';
import { heartbeatRows, statusText } from './heartbeats.ts';
import { Legend, TimeChart } from './time-chart.tsx';
import { useTimeWindow } from './time-window.ts';

const LABEL_WIDTH = 160;
const RIGHT_MARGIN = 24;
const MARKS = {
  sent: <Heart size={12} fill="currentColor" aria-hidden="true" className="text-t2" />,
  lost: <X size={12} aria-hidden="true" className="text-danger" />,
  missed: <HeartOff size={13} strokeWidth={3} aria-hidden="true" className="text-danger" />,
};

export function HeartbeatChart({ nodes, width }: { nodes: ReadonlySet<string>; width: number }): JSX.Element {
  useEffect(startHeartbeatLog, []);
  const window = useTimeWindow(width - LABEL_WIDTH - RIGHT_MARGIN);
  const { from, now, x } = window;
  const { snapshot } = useCluster.getState();
  const matching = snapshot && { ...snapshot, nodes: snapshot.nodes.filter(({ machine }) => nodes.has(machine)) };
  const rows = matching ? heartbeatRows(matching, heartbeatLog.heartbeats, from) : [];
  const hints = {
    sent: t`A heartbeat: the node tells a manager that it is alive`,
    lost: t`A heartbeat that was lost on its way`,
    missed: t`A heartbeat that was due, and did not arrive`,
  };
  const markAt = (at: Micros, kind: keyof typeof MARKS): JSX.Element => (
    <span
      key={at}
      data-missed={kind === 'missed' || undefined}
      data-hint={hints[kind]}
      className="absolute top-1/2 -translate-1/2"
      style={{ left: x(at) }}
    >
      {MARKS[kind]}
    </span>
  );
  return (
    <>
      <TimeChart name={t`Node heartbeats`} window={window} labelWidth={LABEL_WIDTH}>
        {rows.map((row) => (
          <div key={row.machine} className="flex h-8 in-data-compact:h-7 border-t border-line phone:h-[45px]">
            <button
              type="button"
              {...objectProps(`machine:${row.machine}`)}
              className="flex-none pl-4 text-left text-small/3.5 hover:bg-raise"
              style={{ width: LABEL_WIDTH }}
            >
              {row.machine} <b className="text-danger">{statusText(row, now)}</b>
            </button>
            <div className="relative flex-1">
              {row.reportsToSelf && !row.grace && (
                <span className="absolute top-1/2 -translate-y-1/2 bg-stage px-1 text-small text-t2">
                  {t`Reports to its own manager`}
                </span>
              )}
              {!row.reportsToSelf && row.heartbeats.map(({ at, isLost }) => markAt(at, isLost ? 'lost' : 'sent'))}
              {row.grace?.missed.map((at) => markAt(at, 'missed'))}
            </div>
          </div>
        ))}
        {rows.length === 0 && (
          <p className="relative bg-stage px-4 py-2 text-t2">
            {t`No node is Down or counting down to it. Filter the nodes to see up to seven of them here.`}
          </p>
        )}
      </TimeChart>
      <Legend
        items={[
          [t`Heartbeat`, MARKS.sent],
          [t`Lost`, MARKS.lost],
          [t`Missed`, MARKS.missed],
        ]}
        note={t`When a node is marked Down, its replicas are replaced, if their restart policy allows.`}
      />
    </>
  );
}
