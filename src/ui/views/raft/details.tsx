/** The panel beside or below the ring: the message sequence chart, the replicated log, or both. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useRef } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import { TabList } from '../../components/tabs.tsx';
import { chooseRaftPanel, useRaftPanel } from '../../state/raft-panel.ts';
import { LogTable } from './log-table.tsx';
import type { Manager } from './managers.ts';
import { SequenceChart } from './sequence-chart.tsx';

export function DetailTabs(): JSX.Element {
  return (
    <TabList
      name={t`Raft details`}
      tabs={[
        { id: 'messages', label: t`Messages` },
        { id: 'log', label: t`Replicated log` },
      ]}
      active={useRaftPanel((state) => state.raftPanel)}
      onChange={chooseRaftPanel}
      controls="raft-details"
    />
  );
}

interface Props {
  managers: readonly Manager[];
  now: Micros;
  width: number;
  collapse: boolean;
  showsBoth: boolean;
  className: string;
  children?: ReactNode;
}

export function Details({ managers, now, width, collapse, showsBoth, className, children }: Props): JSX.Element {
  const tab = useRaftPanel((state) => state.raftPanel);
  const panel = useRef<HTMLDivElement>(null);
  // In a narrow region the log starts out of sight below the ring, also when a scene opens with it.
  useEffect(() => {
    if (tab === 'log') panel.current?.scrollIntoView({ block: 'nearest' });
  }, [tab]);
  const chart = <SequenceChart names={managers.map(({ name }) => name).join(' ')} collapse={collapse} />;
  const log = <LogTable managers={managers} now={now} width={width} />;
  const heading = 'flex h-8 flex-none items-center px-3 font-semibold';
  return (
    <div
      ref={panel}
      className={`flex min-w-0 flex-none flex-col border-line ${className}`}
      style={{ width, maxWidth: '100%' }}
    >
      {children}
      {showsBoth && <h2 className={heading}>{t`Messages`}</h2>}
      <div id="raft-details" role={showsBoth ? undefined : 'tabpanel'} className="flex min-h-0 flex-1 flex-col pt-1">
        {showsBoth || tab === 'messages' ? chart : log}
      </div>
      {showsBoth && (
        <div className="flex max-h-1/2 flex-none flex-col border-t border-line">
          <h2 className={heading}>{t`Replicated log`}</h2>
          {log}
        </div>
      )}
    </div>
  );
}
