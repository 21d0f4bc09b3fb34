/**
 * The Raft view's row of controls: a menu that loads a new cluster, the exercises, and "Hold messages", which makes
 * each Raft message wait for the user. A lesson or a scene (a talk's scripted demo) hides some or all of them.
 */

import { plural, t } from '@lingui/core/macro';
import { Check, Hand, Puzzle } from 'lucide-react';
import type { JSX } from 'react';
import { scenarioOfSize } from '../../../content/scenarios/scenarios.ts';
import type { TimingProfile } from '../../../protocol/start.ts';
import { reportRefusal } from '../../actions/effects.ts';
import { holdMessages } from '../../actions/raft-moves.ts';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { useFilter } from '../../state/filter.ts';
import { useGuide, useIsUnguided } from '../../state/guide.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { loadScenario } from '../../state/worker-client.ts';
import { FilterControl } from '../shared/controls/filter-control.tsx';
import { useHasToolsInCorner } from '../shared/tools/use-tools-corner.ts';
import { ExperimentMenu } from './experiment.tsx';

export function RaftBar({ count }: { count: number }): JSX.Element {
  const isHeld = useCluster(({ snapshot }) => Boolean(snapshot?.raftHold));
  const isUnguided = useIsUnguided();
  const isScene = useGuide(({ stage }) => stage === 'scene');
  const hasMoves = useHiddenParts(({ hidden }) => !hidden.includes('moves')) && !isScene;
  const isFiltered = useFilter(({ text }) => text.trim() !== '');
  const hasTools = useHasToolsInCorner();
  return (
    <div className={`ml-auto flex flex-wrap items-center justify-end gap-x-1 ${hasTools ? 'desktop:mr-7' : ''}`}>
      {isFiltered && <FilterControl />}
      {hasMoves && isUnguided && (
        <>
          <ClusterMenu count={count} isHeld={isHeld} />
          {isHeld && <ExperimentMenu />}
          <Button
            variant="quiet"
            size="small"
            icon={Puzzle}
            aria-label={t`Exercises`}
            onClick={() => openDialog('puzzles')}
          />
        </>
      )}
      {hasMoves && (
        <Button
          variant="quiet"
          size="small"
          icon={isHeld ? Check : Hand}
          aria-pressed={isHeld}
          tooltip={t`You deliver or drop each message yourself. A real swarm has no such control.`}
          onClick={() => holdMessages(!isHeld)}
        >
          {t`Hold messages`}
        </Button>
      )}
    </div>
  );
}

const managersText = (managers: number): string => plural(managers, { one: '# manager', other: '# managers' });

function ClusterMenu({ count, isHeld }: { count: number; isHeld: boolean }): JSX.Element {
  const isPaper = useCluster(({ start }) => start?.profile === 'paper');
  const load = async (managers: number, profile: TimingProfile): Promise<void> => {
    await loadScenario({ ...scenarioOfSize(managers, 0, managers), profile }, { paused: isHeld });
    if (isHeld) holdMessages(true);
  };
  const timings: [TimingProfile, string][] = [
    ['docker', t`New cluster with Swarm's timeouts, 10–20 s`],
    ['paper', t`New cluster with the paper's timeouts, 150–300 ms`],
  ];
  const sections = timings.map(([profile, title]) => ({
    title,
    items: [3, 5].map((managers) => ({
      id: `${profile} ${managers}`,
      label: managersText(managers),
      onAction: () => void load(managers, profile).catch((error: Error) => reportRefusal(error.message)),
    })),
  }));
  return (
    <Menu variant="quiet" size="small" sections={sections}>
      {managersText(count)}
      {isPaper && <span className="-ml-1 phone:hidden">, 150–300 ms</span>}
    </Menu>
  );
}
