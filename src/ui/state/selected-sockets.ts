/** The sockets of the selected task or container. No snapshot has them, so they are asked for while something shows them. */
import { useSyncExternalStore } from 'react';
import type { ContainerSockets } from '../../protocol/sockets.ts';
import { hasCapability } from './capabilities.ts';
import { type ClusterState, useCluster } from './cluster-store.ts';
import { containerWithId, locateTask, splitRef, taskWithId } from './rows.ts';
import { throttled } from './throttle.ts';
import { call } from './worker-client.ts';

export interface SelectedSockets {
  host: string;
  container: string;
  sockets: ContainerSockets;
}

const REFRESH_MS = 250;

const listeners = new Set<() => void>();
let current: SelectedSockets | null = null;
let lastRequest = 0;

/** Returns null where the sockets are unknown or would reveal an incident's fault. A followed request has its own clock. */
function selectedContainer(state: ClusterState): Omit<SelectedSockets, 'sockets'> | null {
  const { snapshot, selection, withheld, isRecorded } = state;
  if (!selection || !snapshot || snapshot.followed || withheld || isRecorded || !hasCapability('traffic')) return null;
  const { kind, id } = splitRef(selection);
  const task = kind === 'task' ? taskWithId(snapshot, id) : undefined;
  const found = task ? locateTask(snapshot, task) : kind === 'container' ? containerWithId(snapshot, id) : undefined;
  return found?.machine && found.container ? { host: found.machine.name, container: found.container.id } : null;
}

function show(next: SelectedSockets | null): void {
  if (next === current) return;
  current = next;
  for (const listener of listeners) listener();
}

async function refresh(): Promise<void> {
  const request = ++lastRequest;
  const selected = listeners.size > 0 ? selectedContainer(useCluster.getState()) : null;
  if (selected?.container !== current?.container) show(null);
  if (!selected) return;
  const { sockets } = await call({ call: 'sockets', ...selected });
  if (request === lastRequest) show(sockets && { ...selected, sockets });
}

const refreshSoon = throttled<void>(() => void refresh(), REFRESH_MS);

useCluster.subscribe(({ selection, snapshot }, before) => {
  if (listeners.size === 0) return;
  if (selection !== before.selection) void refresh();
  else if (selection && snapshot !== before.snapshot) refreshSoon();
});

function subscribe(listener: () => void): () => void {
  if (listeners.add(listener).size === 1) void refresh();
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) current = null;
  };
}

export const useSelectedSockets = (): SelectedSockets | null =>
  useSyncExternalStore(
    subscribe,
    () => current,
    () => null,
  );
