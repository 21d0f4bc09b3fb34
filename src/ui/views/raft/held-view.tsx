/** The Raft view while the user holds messages and delivers them by hand: the ring, the logs, the latest decisions. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { RaftHold } from '../../../protocol/raft-messages.ts';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { useGuide } from '../../state/guide.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { useRaftPanel } from '../../state/raft-panel.ts';
import { ScrollCue } from '../shared/scroll-cue.tsx';
import { decisionsOf } from './decisions.ts';
import { LogTable } from './log-table.tsx';
import type { Manager } from './managers.ts';
import { RaftBar } from './raft-bar.tsx';
import { Ring } from './ring.tsx';

interface Props {
  managers: readonly Manager[];
  hold: RaftHold;
  now: Micros;
  width: number;
  height: number;
}

const TWO_COLUMNS_WIDTH = 660;
const MIN_LOG_WIDTH = 300;

export function HeldView({ managers, hold, now, width, height }: Props): JSX.Element {
  // A scene is a demo in a talk. If it hides `moves` (the controls for acting on Raft by hand), it runs by script:
  // the decisions are then left to the speaker, and the logs appear only if the scene opens their panel.
  const isScene = useGuide(({ stage }) => stage === 'scene');
  const isScriptedScene = useHiddenParts(({ hidden }) => hidden.includes('moves')) && isScene;
  const showsLogColumn = useRaftPanel(({ raftPanel }) => raftPanel === 'log') || !isScriptedScene;
  const isWide = width >= TWO_COLUMNS_WIDTH;
  // Beside the ring, the logs take 41% of the width. Below it, the ring gets a fixed height: more for 4+ managers.
  const logWidth = isWide ? Math.max(MIN_LOG_WIDTH, Math.round(0.41 * width)) : width;
  const decisions = managers
    .flatMap((manager) => decisionsOf(manager, hold, now))
    .sort((a, b) => Number(b.isRefusal) - Number(a.isRefusal));
  const bar = (
    <div className="flex flex-none px-3.5">
      <RaftBar count={managers.length} />
    </div>
  );
  return (
    <div className={`flex size-full ${isWide ? '' : 'flex-col overflow-y-auto'}`}>
      {!isWide && bar}
      <section aria-label={t`Managers`} className={`min-w-0 overflow-auto ${isWide ? 'flex-1' : 'flex-none'}`}>
        <Ring
          managers={managers}
          now={now}
          width={isWide && showsLogColumn ? width - logWidth : width}
          height={isWide ? height : managers.length > 3 ? 400 : 300}
        />
      </section>
      <div
        hidden={!showsLogColumn}
        className={`flex max-w-full flex-none flex-col border-line ${isWide ? 'border-l' : 'border-t'}`}
        style={{ width: logWidth }}
      >
        {isWide && bar}
        {/* The table asks for 44 pixels per manager's row, and 72 for its header and footer. */}
        <div className="flex min-h-0 flex-col" style={{ flex: `0 ${isWide ? 1 : 0} ${72 + 44 * managers.length}px` }}>
          <LogTable managers={managers} now={now} width={logWidth} />
        </div>
        <ScrollRegion
          name={t`Decisions`}
          className={`min-h-20 overflow-y-auto border-t border-line px-3 py-1.5 in-data-projector:text-large ${isWide ? 'flex-1' : 'flex-none'} ${isScriptedScene ? 'hidden' : ''}`}
        >
          <div aria-live="polite" className="space-y-1">
            {decisions.map(({ sentence, isRefusal }) => (
              <p key={sentence} className={`border-l-4 pl-2 ${isRefusal ? 'border-danger' : 'border-t1'}`}>
                {sentence}
              </p>
            ))}
          </div>
          {hold.isBatchingOff && decisions.length === 0 && (
            <p className="text-t2">{t`Each message carries at most one entry.`}</p>
          )}
          {decisions.length === 0 && !hold.isBatchingOff && !hold.isCommitRuleOff && (
            <p className="text-t2">{t`The managers follow Swarm's real rules. But on a real swarm, nobody can hold a message or stop a timer.`}</p>
          )}
        </ScrollRegion>
      </div>
      {!isWide && <ScrollCue isAtSide />}
    </div>
  );
}
