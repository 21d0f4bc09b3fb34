/**
 * Gives a scenario (`Start`) the volume plugins, log plugins and file servers that an imported stack uses. Each becomes
 * an assumption, which the user can change to one of `OPTIONS`.
 */

import type { ServiceSpec } from '../../../docker/engine-api.ts';
import { LOG_DRIVERS } from '../../../engine/runtime/validate-logging.ts';
import { remoteFolder } from '../../../engine/runtime/volume-options.ts';
import type { Assumption } from '../../../protocol/import.ts';
import type { Start } from '../../../protocol/start.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { addTo, assumed, chosen, type HostNeeds, type Supplied } from './needs.ts';

/** The plugins that keep a volume on the node's own disk. */
const LOCAL_PLUGIN = /local|lvm|zfs|btrfs|loopback/i;

const OPTIONS = {
  plugin: ['shared', 'separate', 'missing'],
  server: ['shared', 'missing'],
  log: ['installed', 'missing'],
} as const;

export function supplyDrivers(start: Start, { specs, choices }: HostNeeds): Supplied {
  const users = {
    plugin: new Map<string, ServiceSpec[]>(),
    server: new Map<string, ServiceSpec[]>(),
    log: new Map<string, ServiceSpec[]>(),
  };
  const exported = new Map<string, string[]>();
  for (const spec of specs) {
    const { ContainerSpec, LogDriver } = spec.TaskTemplate;
    const log = LogDriver?.Name;
    if (log && log !== 'none' && !LOG_DRIVERS.includes(log)) addTo(users.log, log, spec);
    for (const { VolumeOptions } of ContainerSpec?.Mounts ?? []) {
      const { Name: driver, Options: options } = VolumeOptions?.DriverConfig ?? {};
      const remote = remoteFolder(options ?? {});
      if (driver && driver !== 'local') addTo(users.plugin, driver, spec);
      else if (remote) {
        addTo(users.server, remote.server, spec);
        if (options?.type?.startsWith('nfs')) addTo(exported, remote.server, resolvePath('/', remote.path));
      }
    }
  }
  const assumptions: Assumption[] = [];
  /** Records an assumption for each driver of this kind, and returns those that are not `missing`. */
  const assumeInstalled = (kind: keyof typeof OPTIONS): Assumption[] =>
    [...users[kind]].flatMap(([name, services]) => {
      const usual = kind === 'plugin' && LOCAL_PLUGIN.test(name) ? 'separate' : OPTIONS[kind][0];
      const value = chosen(choices, `driver:${name}`, OPTIONS[kind]) ?? usual;
      const assumption = assumed('driver', name, value, services, OPTIONS[kind]);
      assumptions.push(assumption);
      return value === 'missing' ? [] : [assumption];
    });
  const volumePlugins = assumeInstalled('plugin').map(({ name, value }) => ({ name, shared: value === 'shared' }));
  const logPlugins = assumeInstalled('log').map(({ name }) => name);
  const servers = assumeInstalled('server');
  if (assumptions.length === 0) return { start, assumptions };

  // An NFS server that is one of the nodes becomes that host's exports, so that it fails with the node.
  const paths = { ...start.provisions?.paths };
  const serversOnNodes = new Set<string>();
  const hosts = start.hosts.map((host) => {
    const hostServers = servers.filter(({ name }) => exported.has(name) && [host.name, host.address].includes(name));
    const exports = [...new Set(hostServers.flatMap(({ name }) => exported.get(name)!))];
    for (const { name } of hostServers) serversOnNodes.add(name);
    for (const path of exports) paths[path] ??= null;
    return exports.length > 0 ? { ...host, exports } : host;
  });
  const fileServers = servers.map(({ name }) => name).filter((name) => !serversOnNodes.has(name));
  const provisions = { ...start.provisions, paths, fileServers, volumePlugins, logPlugins };
  return { start: { ...start, hosts, provisions }, assumptions };
}
