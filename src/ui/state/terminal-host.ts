/** Says whose terminal the dock shows. */
import type { MachineView, Snapshot } from '../../protocol/snapshot.ts';
import { onlyShell } from './capabilities.ts';
import { type ClusterState, useCluster } from './cluster-store.ts';
import { useDock } from './dock.ts';

/** Returns the chosen host while it exists, otherwise the first one. */
export function hostOf(snapshot: Snapshot | null, chosen: string | null): MachineView | undefined {
  return snapshot?.machines.find(({ name }) => name === chosen) ?? snapshot?.machines[0];
}

const shownHost = ({ start, snapshot }: ClusterState, chosen: string | null): string | null =>
  onlyShell(start) ?? hostOf(snapshot, chosen)?.name ?? null;

export function useTerminalHost(): string | null {
  const chosen = useDock((state) => state.terminalHost);
  return useCluster((cluster) => shownHost(cluster, chosen));
}

/** Like `useTerminalHost`, for code outside React. */
export const terminalHost = (): string | null => shownHost(useCluster.getState(), useDock.getState().terminalHost);
