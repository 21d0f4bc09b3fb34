/**
 * Lists a cluster's hosts, volumes, directories and swarm objects, each with its settings as text, such as the service
 * `web` with `replicas: ['3']`. It reads a manager's store directly, so it needs no quorum.
 */
import { closingRule, ruleText } from '../docker/firewall.ts';
import { formatDuration } from '../lib/go-template/go-duration.ts';
import { formatBinarySize } from '../lib/memory-bytes.ts';
import type { Micros } from '../protocol/events.ts';
import type { HostFilesView } from '../protocol/host-files.ts';
import type { Inventory, InventoryItem } from '../protocol/inventory.ts';
import type { Cluster } from './cluster.ts';
import { blockedPortsOf } from './host-firewall.ts';
import type { Machine } from './machine.ts';
import { shownManager } from './reference-manager.ts';
import { volumeViews } from './snapshot/container-rows.ts';
import type { Labels, ServiceSpec } from './store/objects.ts';
import type { StoreReader } from './store/store.ts';

export function inventoryOf(cluster: Cluster): Inventory {
  const { now, lastEventId, machines } = cluster;
  const store = shownManager(machines)?.store;
  const hosts = machines.flatMap((machine) => hostItems(machine, cluster.hostFiles(machine.name)));
  return { now, eventCount: lastEventId, items: [...hosts, ...(store ? swarmItems(store, machines) : [])] };
}

/** An empty list, an empty text, zero and false all mean that the setting is not set. */
type Value = readonly string[] | string | number | boolean | null | undefined;

function settingsOf(values: Record<string, Value>): InventoryItem['settings'] {
  const texts = (value: Value): string[] => [value || []].flat().map(String);
  const entries = Object.entries(values).map(([name, value]) => [name, texts(value)] as const);
  return Object.fromEntries(entries.filter(([, set]) => set.length > 0));
}

const pairs = (labels: Labels): string[] => Object.entries(labels).map(([key, value]) => `${key}=${value}`);
const size = (bytes: number): Value => bytes > 0 && formatBinarySize(bytes);
const duration = (micros: Micros = 0): Value => micros > 0 && formatDuration(micros * 1000);

function hostItems(machine: Machine, files: HostFilesView | undefined): InventoryItem[] {
  const { name: host, hardwareState: hardware } = machine;
  const rules = (['INPUT', 'DOCKER-USER'] as const).flatMap((chain) =>
    [...hardware.closedPorts.map((port) => closingRule(port, chain)), ...(hardware.firewall?.chains[chain] ?? [])].map(
      (rule) => `${chain} ${ruleText(rule)}`,
    ),
  );
  const settings = settingsOf({
    power: hardware.power,
    daemon: machine.state.daemon !== 'stopped',
    cable: hardware.cable,
    mtu: hardware.mtu ?? 1500,
    address: hardware.extraAddresses?.map(({ address }) => address),
    blocked: blockedPortsOf(machine).closedPorts.map(({ port, protocol }) => `${port}/${protocol}`),
    iptables: rules,
  });
  const volumes = volumeViews(machine.runtime).filter(({ anonymous }) => !anonymous);
  return [
    { kind: 'host', name: host, createdAt: 0, settings },
    ...volumes.map(({ name, createdAt }): InventoryItem => ({ kind: 'volume', name, host, createdAt, settings: {} })),
    ...Object.entries(files?.sources ?? {}).map(
      ([name, state]): InventoryItem => ({
        kind: 'directory',
        name,
        host,
        createdAt: 0,
        settings: settingsOf({ exists: state !== 'missing' }),
      }),
    ),
  ];
}

function swarmItems(store: StoreReader, machines: readonly Machine[]): InventoryItem[] {
  const item = (kind: InventoryItem['kind'], name: string, createdAt: Micros, values = {}): InventoryItem => ({
    kind,
    name,
    createdAt,
    settings: settingsOf(values),
  });
  const advertised = machines.flatMap(({ swarm }) => (swarm.manager && swarm.state.identity?.advertise) || []);
  // A host that has left and joined again has several nodes, of which the newest counts.
  const byAge = [...store.all('node')].sort((a, b) => a.meta.createdAt - b.meta.createdAt);
  const nodes = new Map(byAge.flatMap((node) => (node.description ? [[node.description.hostname, node]] : [])));
  return [
    ...[...store.all('cluster')].map(({ meta }) => item('swarm', '', meta.createdAt, { 'advertise-addr': advertised })),
    ...[...nodes].map(([name, { meta, spec }]) =>
      item('node', name, meta.createdAt, {
        availability: spec.availability,
        role: spec.desiredRole,
        label: pairs(spec.annotations.labels),
      }),
    ),
    ...[...store.all('network')]
      .filter(({ predefined }) => !predefined)
      .map(({ meta, spec, allocated }) =>
        item('network', spec.annotations.name, meta.createdAt, {
          subnet: allocated?.configs.map(({ subnet }) => subnet),
        }),
      ),
    ...[...store.all('config'), ...store.all('secret')].map(({ kind, meta, spec }) =>
      item(kind, spec.annotations.name, meta.createdAt),
    ),
    ...[...store.all('service')].map(({ meta, spec }) =>
      item('service', spec.annotations.name, meta.createdAt, serviceValues(spec, store)),
    ),
  ];
}

function serviceValues({ annotations, task, mode, endpoint }: ServiceSpec, store: StoreReader): Record<string, Value> {
  const { container, limits, reservations, placement } = task;
  const { health } = container;
  return {
    image: container.image.replace(/@.*/, ''),
    mode: mode.kind,
    replicas: mode.kind === 'replicated' && String(mode.replicas),
    entrypoint: container.command.join(' '),
    args: container.args.join(' '),
    env: container.env,
    label: pairs(annotations.labels).filter((label) => !label.startsWith('com.docker.')),
    constraint: placement.constraints,
    'placement-pref': placement.preferences,
    'replicas-max-per-node': placement.maxReplicas,
    'limit-memory': size(limits.memoryBytes),
    'limit-cpu': limits.nanoCpus / 1e9,
    'reserve-memory': size(reservations.memoryBytes),
    'reserve-cpu': reservations.nanoCpus / 1e9,
    'health-cmd': health?.test.slice(1).join(' '),
    'health-interval': duration(health?.interval),
    'health-timeout': duration(health?.timeout),
    'health-start-period': duration(health?.startPeriod),
    'health-retries': health?.retries,
    'restart-condition': task.restart.condition,
    'with-registry-auth': container.registryAuth !== undefined,
    'endpoint-mode': endpoint?.mode ?? 'vip',
    publish: endpoint?.ports.map(({ publishMode, publishedPort, targetPort }) =>
      publishMode === 'host'
        ? `mode=host,published=${publishedPort},target=${targetPort}`
        : `${publishedPort}:${targetPort}`,
    ),
    network: task.networks.map(({ target }) => store.get('network', target)?.spec.annotations.name ?? target),
    mount: container.mounts.map(({ source, target }) => (source ? `${source}:${target}` : target)),
    config: container.configs.map(({ name }) => name),
    secret: container.secrets.map(({ name }) => name),
    sysctl: pairs((container.carried.Sysctls ?? {}) as Labels),
  };
}
