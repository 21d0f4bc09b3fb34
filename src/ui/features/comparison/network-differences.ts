/** What differs between two worlds in their networks: ports and where they are open, overlays, and whom the load balancers choose from. */
import { t } from '@lingui/core/macro';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Difference, Marked } from './differences.ts';
import { paired } from './paired.ts';

export function networkDifferences(left: Snapshot, right: Snapshot): Difference[] {
  return [...ofPorts(left, right), ...ofNetworks(left, right), ...ofBalancers(left, right)];
}

const nothing = { left: null, right: null };

/** A port of the swarm, and the machines on which it is open: by the mesh, or by a container that holds the host's own. */
interface Port {
  name: string;
  modes: Map<string, 'ingress' | 'host'>;
}

function portsOf({ network, machines }: Snapshot): Port[] {
  const ports = new Map<string, Port>();
  const isOn = new Set(machines.filter(({ power }) => power).map(({ name }) => name));
  const add = (machine: string, port: number, protocol: string, mode: 'ingress' | 'host') => {
    if (port === 0 || !isOn.has(machine)) return;
    const name = `${port}/${protocol}`;
    const found = ports.get(name) ?? { name, modes: new Map() };
    ports.set(name, found);
    found.modes.set(machine, mode);
  };
  for (const { machine, ports } of network?.balancers ?? [])
    for (const { published, protocol } of ports) add(machine, published, protocol, 'ingress');
  for (const { machine, ports } of network?.endpoints ?? [])
    for (const { published, protocol, mode } of ports) if (mode === 'host') add(machine, published, protocol, mode);
  return [...ports.values()];
}

function ofPorts(left: Snapshot, right: Snapshot): Difference[] {
  return paired(portsOf(left), portsOf(right), ({ name }) => name).map(([name, a, b]) => {
    const doors = (own: Port | undefined, other: Port | undefined): Marked[] =>
      [...(own?.modes ?? [])]
        .filter(([machine, mode]) => other?.modes.get(machine) !== mode)
        .map(([machine]): Marked => `door:${machine}/${name}`);
    return {
      what: t`port ${name.replace('/tcp', '')}`,
      left: portWords(a, left),
      right: portWords(b, right),
      refs: nothing,
      parts: { left: doors(a, b), right: doors(b, a) },
    };
  });
}

/** More machines than this are counted. */
const MOST_NAMES = 4;

function portWords(port: Port | undefined, { machines }: Snapshot): string {
  if (!port) return t`is closed`;
  const open = machines.filter(({ name }) => port.modes.has(name)).map(({ name }) => name);
  const isHost = [...port.modes.values()].includes('host');
  if (open.length === machines.length && !isHost) return t`every machine answers`;
  const words = open.length > MOST_NAMES ? `${open.length} machines` : open.join(', ');
  return isHost ? t`${words}, host mode` : words;
}

function ofNetworks(left: Snapshot, right: Snapshot): Difference[] {
  const overlays = ({ network }: Snapshot) => [
    ...new Map((network?.overlays ?? []).map((overlay) => [overlay.name, overlay])).values(),
  ];
  return paired(overlays(left), overlays(right), ({ name }) => name).map(([name, a, b]) => {
    const words = (overlay: typeof a) =>
      overlay
        ? [overlay.encrypted ? t`encrypted` : t`plain`, overlay.internal ? t`internal` : ''].join(' ').trim()
        : t`is not there`;
    const parts: Marked[] = [`rail:${name}`];
    return {
      what: t`network ${name}`,
      left: words(a),
      right: words(b),
      refs: nothing,
      parts: { left: a ? parts : [], right: b ? parts : [] },
    };
  });
}

/** Load balancers of one service, by machine and network: each with its key and how many tasks it chooses from. */
function balancersOf({
  network,
  machines,
}: Snapshot): { name: string; each: Map<string, { key: string; tasks: number }> }[] {
  const isOn = new Set(machines.filter(({ power }) => power).map(({ name }) => name));
  const found = new Map<string, Map<string, { key: string; tasks: number }>>();
  for (const { key, machine, name, network: of, destinations } of network?.balancers ?? []) {
    if (!isOn.has(machine)) continue;
    const each = found.get(name) ?? new Map();
    found.set(name, each);
    const isIngress = network?.overlays.some((overlay) => overlay.network === of && overlay.ingress);
    each.set(`${machine} ${isIngress}`, { key, tasks: destinations.filter(({ weight }) => weight > 0).length });
  }
  return [...found].map(([name, each]) => ({ name, each }));
}

function ofBalancers(left: Snapshot, right: Snapshot): Difference[] {
  return paired(balancersOf(left), balancersOf(right), ({ name }) => name).map(([name, a, b]) => {
    type Own = typeof a;
    const wheels = (own: Own, other: Own): Marked[] =>
      [...(own?.each ?? [])]
        .filter(([place, { tasks }]) => other?.each.get(place)?.tasks !== tasks)
        .map(([, { key }]): Marked => `wheel:${key}`);
    const words = (own: Own) => {
      if (!own) return t`none`;
      const counts = [...own.each.values()].map(({ tasks }) => tasks);
      const [least, most] = [Math.min(...counts), Math.max(...counts)];
      if (least !== most) return t`${least} to ${most} tasks`;
      return most === 1 ? t`1 task each` : t`${most} tasks each`;
    };
    return {
      what: t`${name}'s load balancers`,
      left: words(a),
      right: words(b),
      refs: nothing,
      parts: { left: wheels(a, b), right: wheels(b, a) },
    };
  });
}
