/**
 * The filters that a node must pass for a task, and the explanation of each rejection.
 * Source: `swarmkit: manager/scheduler/filter.go`. A filter is built for one task, and is skipped if it does not apply
 * to that task.
 */

import { nodeMatches, parseConstraints } from '../../../docker/constraints.ts';
import type { SchedulerFilter } from '../../../protocol/reasons.ts';
import type { Mount, StoreObjects, Task } from '../../store/objects.ts';
import { hasEnough } from '../genericresource/generic-resource.ts';
import { hostPorts, type NodeInfo } from './node-info.ts';

export type FilterName = SchedulerFilter;

/** Returns true if the task can be scheduled on this node. */
export type Check = (node: NodeInfo) => boolean;

/** The data that filters need besides the task. */
export interface FilterSources {
  get(kind: 'network', id: string): StoreObjects['network'] | undefined;
}

/** Builds a filter's check for a task. Returns null if the filter does not apply. */
export type Filter = (task: Task, sources: FilterSources) => Check | null;

/** The filters in evaluation order. Only the first rejection counts. `filterKey` lists what they read. */
export const FILTERS: Readonly<Record<FilterName, Filter>> = {
  ready: () => (info) => info.node.status.state === 'ready' && info.node.spec.availability === 'active',

  resources: ({ spec: { reservations } }) => {
    const { nanoCpus, memoryBytes, generic } = reservations;
    if (nanoCpus === 0 && memoryBytes === 0 && generic.length === 0) return null;
    return (info) =>
      nanoCpus <= info.freeCpus &&
      memoryBytes <= info.freeMemory &&
      generic.every((wanted) => hasEnough(info.freeGeneric, wanted));
  },

  plugins: (task, sources) => {
    const wanted = requiredPlugins(task, sources);
    if (wanted.length === 0) return null;
    return (info) => wanted.every((plugin) => hasPlugin(info, plugin));
  },

  constraints: ({ spec: { placement } }) => {
    if (placement.constraints.length === 0) return null;
    const parsed = parseConstraints(placement.constraints);
    return parsed.ok ? (info) => nodeMatches(parsed.constraints, info.node) : null;
  },

  platform: ({ spec: { placement } }) => {
    const { platforms } = placement;
    if (platforms.length === 0) return null;
    return (info) => {
      const actual = info.node.description?.platform;
      if (!actual) return false;
      const architecture = normalArchitecture(actual.architecture);
      return platforms.some(
        (wanted) =>
          (wanted.architecture === '' || normalArchitecture(wanted.architecture) === architecture) &&
          (wanted.os === '' || wanted.os === actual.os),
      );
    };
  },

  'host-ports': (task) => {
    const ports = hostPorts(task);
    return ports.length === 0 ? null : (info) => !ports.some((port) => info.usesHostPort(port));
  },

  'max-replicas': ({ serviceId, spec: { placement } }) =>
    placement.maxReplicas > 0 ? (info) => info.activeOf(serviceId) < placement.maxReplicas : null,

  // Simplified: the simulation has no CSI plugins, so no node can offer a cluster volume.
  volumes: ({ spec }) => (spec.container.mounts.some((mount) => mount.type === 'cluster') ? () => false : null),
};

export const FILTER_NAMES = Object.keys(FILTERS) as FilterName[];

/**
 * Returns everything that the filters read from a task, as a key: tasks with the same key pass on the same nodes.
 * Returns null if the result also depends on the task's service.
 */
export function filterKey(task: Task, sources: FilterSources): string | null {
  const { reservations, placement } = task.spec;
  if (placement.maxReplicas > 0 || FILTERS.volumes(task, sources)) return null;
  const lists = [
    reservations.generic,
    requiredPlugins(task, sources),
    placement.constraints,
    placement.platforms,
    hostPorts(task),
  ];
  const listed = lists.some((list) => list.length > 0) ? JSON.stringify(lists) : '';
  return `${reservations.nanoCpus} ${reservations.memoryBytes} ${listed}`;
}

/** Returns the explanation for this filter rejecting `nodes` nodes. */
export function explainFilter(filter: FilterName, nodes: number): string {
  const count = nodes === 1 ? '1 node' : `${nodes} nodes`;
  const explanations: Record<FilterName, string> = {
    ready: `${count} not available for new tasks`,
    resources: `insufficient resources on ${count}`,
    plugins: `missing plugin on ${count}`,
    constraints: `scheduling constraints not satisfied on ${count}`,
    platform: `unsupported platform on ${count}`,
    'host-ports': `host-mode port already in use on ${count}`,
    'max-replicas': 'max replicas per node limit exceed',
    volumes: `cannot fulfill requested CSI volume mounts on ${count}`,
  };
  return explanations[filter];
}

interface Plugin {
  readonly type: 'Volume' | 'Network' | 'Log';
  readonly name: string;
}

function requiredPlugins(task: Task, sources: FilterSources): Plugin[] {
  const plugins: Plugin[] = [];
  for (const mount of task.spec.container.mounts) {
    const name = volumeDriver(mount);
    if (name !== '' && name !== 'local') plugins.push({ type: 'Volume', name });
  }
  for (const { networkId } of task.networks) {
    const network = sources.get('network', networkId);
    if (network) plugins.push({ type: 'Network', name: network.spec.driver || 'overlay' });
  }
  const log = task.spec.logDriver?.name ?? '';
  if (log !== '' && log !== 'none') plugins.push({ type: 'Log', name: log });
  return plugins;
}

function hasPlugin({ node }: NodeInfo, { type, name }: Plugin): boolean {
  const plugins = node.description?.plugins ?? [];
  const ofType = plugins.filter((plugin) => plugin.type === type);
  // A node that reports no plugins at all (or no log drivers at all) is not filtered by them.
  if (ofType.length === 0 && (type === 'Log' || plugins.length === 0)) return true;
  return ofType.some((plugin) => plugin.name === name || plugin.name === `${name}:latest`);
}

function volumeDriver(mount: Mount): string {
  if (mount.type !== 'volume') return '';
  const options = mount.options.VolumeOptions as { DriverConfig?: { Name?: string } } | undefined;
  return options?.DriverConfig?.Name ?? '';
}

function normalArchitecture(architecture: string): string {
  if (architecture === 'x86_64') return 'amd64';
  return architecture === 'aarch64' ? 'arm64' : architecture;
}
