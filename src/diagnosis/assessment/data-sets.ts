/** Says where the tasks of a database keep their data, and so whether they have the same. */
import { isWithin } from '../../protocol/host-files.ts';
import type { MachineView, ServiceView } from '../../protocol/snapshot.ts';

/** Returns what keeps the data folder of a task on this host. A folder without a named mount ends with its container. */
export function storageOf(
  { mounts = [] }: ServiceView,
  folder: string,
  host: MachineView | undefined,
): 'container' | 'node' | 'shared' {
  const [innermost] = mounts
    .filter(({ target }) => isWithin(folder, target.replace(/(?<=.)\/+$/, '')))
    .sort((a, b) => b.target.length - a.target.length);
  if (!innermost?.source) return 'container';
  return host?.volumes?.find(({ name }) => name === innermost.source)?.shared ? 'shared' : 'node';
}

/** Counts the separate sets of data that tasks on these hosts have. With 1, all write to the same files. */
export function countDataSets(
  service: ServiceView,
  folder: string,
  hosts: readonly (MachineView | undefined)[],
): number {
  const places = hosts.map(
    (host, task) => ({ container: task, node: host, shared: null })[storageOf(service, folder, host)],
  );
  return new Set(places).size;
}
