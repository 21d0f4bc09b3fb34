/** The Raft view's own controls: another cluster to experiment on, and Hold messages. */
import { plural, t } from '@lingui/core/macro';
import { Check, Hand, Puzzle } from 'lucide-react';
import type { JSX } from 'react';
import { scenarioOfSize } from '../../../content/scenarios/scenarios.ts';
import type { TimingProfile } from '../../../protocol/start.ts';
import { refuse } from '../../actions/effects.ts';
import { holdMessages } from '../../actions/raft-moves.ts';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { useGuide, useIsUnguided } from '../../state/guide.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { loadScenario } from '../../state/worker-client.ts';
import { ExperimentMenu } from './experiment.tsx';

export function RaftBar({ count }: { count: number }): JSX.Element | null {
  const isHeld = useCluster(({ snapshot }) => Boolean(snapshot?.raftHold));
  const isFree = useIsUnguided();
  const isScene = useGuide(({ stage }) => stage === 'scene');
  if (useHiddenParts(({ hidden }) => hidden.includes('moves')) || isScene) return null;
  return (
    <div className="flex flex-none flex-wrap items-center justify-end gap-1 px-3 pt-0.5">
      {isFree && <ClusterMenu count={count} isHeld={isHeld} />}
      {isFree && isHeld && <ExperimentMenu />}
      {isFree && (
        <Button variant="quiet" icon={Puzzle} aria-label={t`Exercises`} onClick={() => openDialog('puzzles')}>
          <span className="phone:hidden">{t`Exercises`}</span>
        </Button>
      )}
      <Button
        icon={isHeld ? Check : Hand}
        aria-pressed={isHeld}
        tooltip={t`You deliver or drop each message yourself. A real swarm has no such control.`}
        variant="inviting"
        className="aria-pressed:inset-ring aria-pressed:inset-ring-accent"
        onClick={() => holdMessages(!isHeld)}
      >
        {t`Hold messages`}
      </Button>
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
      onAction: () => void load(managers, profile).catch((error: Error) => refuse(error.message)),
    })),
  }));
  return (
    <Menu variant="quiet" className="mr-auto -ml-2.5" sections={sections}>
      {managersText(count)}
      <span className="-ml-1.5 phone:hidden">, {isPaper ? '150–300 ms' : '10–20 s'}</span>
    </Menu>
  );
}
