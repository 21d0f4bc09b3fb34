/** Moves the terminal off a node that has died. */

import { t } from '@lingui/core/macro';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { setTerminalHost, useDock } from '../../state/dock.ts';
import { hostOf } from '../../state/terminal-host.ts';
import { moveTerminal } from '../../state/terminal-sessions.ts';

/** Picks a host that is on: a connected manager if there is one, since only managers take swarm commands. */
export function liveHost(machines: readonly MachineView[]): MachineView | undefined {
  const live = machines.filter(({ power }) => power);
  const managers = live.filter(({ role, daemon }) => role === 'manager' && daemon === 'running');
  return managers.find(({ cable }) => cable) ?? managers[0] ?? live[0];
}

/** Starts to keep the terminal on a live host. Called once. */
export function startFollowingLiveHost(): void {
  const leaveDeadHost = (): void => {
    const cluster = useCluster.getState();
    const { snapshot } = cluster;
    // Reviewing an earlier failure does not move the terminal.
    if (!snapshot || !hasCapability('shells') || isPast(cluster)) return;
    const current = hostOf(snapshot, useDock.getState().terminalHost);
    if (!current || current.power) return;
    const target = liveHost(snapshot.machines);
    if (!target) return;
    const from = current.name;
    const to = target.name;
    setTerminalHost(to);
    // The note stays on the screen after the node has come back.
    moveTerminal(from, to, t`${from} went down, so this terminal moved to ${to}.`);
  };
  useCluster.subscribe((state, before) => {
    if (state.snapshot?.machines !== before.snapshot?.machines || isPast(state) !== isPast(before)) leaveDeadHost();
  });
  useDock.subscribe((state, before) => {
    if (state.terminalHost !== before.terminalHost) leaveDeadHost();
  });
}
