/** The caption's fault controls: Kill the leader, and the menu of network faults. A node's card has its own faults. */

import { t } from '@lingui/core/macro';
import { Cable, ChartScatter, FlaskConical, Power, Scissors, Zap } from 'lucide-react';
import type { JSX } from 'react';
import { canAskWhatIf } from '../../actions/can-ask-what-if.ts';
import { canTestFailures, showFailureTest } from '../../actions/can-test.ts';
import { killLeader } from '../../actions/quick-actions.ts';
import { Button } from '../../components/button.tsx';
import { Menu, type MenuItem } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { entryHost } from '../../state/entry-host.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { splitRef } from '../../state/rows.ts';
import { chooseLink, toggleTool } from '../../state/tools.ts';
import { openWhatIf } from '../../state/what-if.ts';

export function KillLeaderButton({ isPrimary }: { isPrimary: boolean }): JSX.Element | null {
  const hasSwarm = useCluster(({ snapshot }) => snapshot?.machines.some(({ role }) => role === 'manager') ?? false);
  const leader = useCluster(({ snapshot }) => snapshot?.quorum?.leader ?? null);
  if (!hasSwarm) return null;
  return (
    <Button
      variant={isPrimary && leader ? 'primary' : 'default'}
      size="large"
      icon={Power}
      data-control="faults"
      aria-disabled={!leader}
      tooltip={leader ? <span translate="no">docker-machine kill {leader}</span> : t`There is no leader to kill.`}
      onClick={() => leader && killLeader()}
    >
      {t`Kill the leader`}
    </Button>
  );
}

/** The menu repeats Kill the leader, because another main control sometimes replaces that button. */
export function FaultsMenu(): JSX.Element | null {
  const hasLinks = useCluster(({ snapshot }) => (snapshot?.machines.length ?? 0) > 1);
  if (!hasLinks) return null;
  return (
    <Menu
      variant="quiet"
      icon={Zap}
      data-control="tools"
      aria-label={t`Faults`}
      placement="bottom end"
      sections={() => [
        { items: leaderItems() },
        { items: networkItems() },
        { items: [...testItems(), ...whatIfItems()] },
      ]}
    >
      <span className="in-data-projected:hidden desktop:@max-[900px]:hidden phone:group-has-[>:nth-child(3)]/buttons:hidden">{t`Faults`}</span>
    </Menu>
  );
}

function leaderItems(): MenuItem[] {
  const leader = useCluster.getState().snapshot?.quorum?.leader;
  if (!leader || useHiddenParts.getState().hidden.includes('faults')) return [];
  const description = <span translate="no">docker-machine kill {leader}</span>;
  return [{ label: t`Kill the leader`, description, icon: Power, onAction: killLeader }];
}

function testItems(): MenuItem[] {
  const description = t`Try the loss of each node, and updates, on copies`;
  return canTestFailures()
    ? [{ label: t`Failure test`, description, icon: FlaskConical, onAction: showFailureTest }]
    : [];
}

/** A fault from which the swarm does not recover has no recap to offer it. */
function whatIfItems(): MenuItem[] {
  const description = t`Repeat this on many copies, with one setting changed`;
  return canAskWhatIf() ? [{ label: t`What if…`, description, icon: ChartScatter, onAction: () => openWhatIf() }] : [];
}

function networkItems(): MenuItem[] {
  const { snapshot, selection } = useCluster.getState();
  const from = selection?.startsWith('machine:') ? splitRef(selection).id : snapshot && entryHost(snapshot);
  return [
    {
      label: t`Partition the network`,
      description: t`Draw a line between nodes`,
      icon: Scissors,
      shortcut: 'X',
      onAction: () => toggleTool('scissors'),
    },
    {
      label: t`Link quality…`,
      description: t`Delay, jitter and packet loss`,
      icon: Cable,
      onAction: () => from && chooseLink({ from, to: null }),
    },
  ];
}
