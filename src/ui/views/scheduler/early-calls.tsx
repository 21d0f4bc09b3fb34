/** Rows under the task history: the times at which the service called another one that did not listen yet. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import type { TimeWindow } from './time-window.ts';

export function EarlyCalls(props: { service: string; window: TimeWindow; labelWidth: number }): JSX.Element[] {
  const { service, window, labelWidth } = props;
  const connections = useCluster(({ snapshot }) => snapshot?.network?.connections) ?? [];
  const earlyCalls = useCluster(({ snapshot }) => snapshot?.earlyCalls) ?? [];
  return connections.flatMap(({ key, from, target: { host }, failures = [] }) => {
    const early = failures.find(({ at, refusal }) => at >= window.from && refusal?.is === 'starting');
    if (from?.id !== service || !early) return [];
    const left = window.x(early.since);
    const isFirstStart = earlyCalls.some(({ connection }) => connection === key);
    const text = isFirstStart ? t`Too early: ${host} was still starting` : t`Failed: ${host} was still starting`;
    return (
      <div key={key} className="flex items-center border-t border-line py-2 text-small font-semibold">
        <span className="flex-none pr-1 pl-4 wrap-anywhere" style={{ width: labelWidth }}>{t`Calls to ${host}`}</span>
        <div className={`relative min-w-0 ${isFirstStart ? 'text-t2' : 'text-danger'}`} style={{ marginLeft: left }}>
          <div
            data-hint={text}
            className="h-3 min-w-1 rounded-sm bg-current"
            style={{ width: window.x(early.at) - left }}
          />
          <p className="truncate bg-stage">{text}</p>
        </div>
      </div>
    );
  });
}
