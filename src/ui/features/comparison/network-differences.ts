/** Compares the networks of two clusters: published ports, overlay networks and load balancers. */
import { plural, t } from '@lingui/core/macro';
import { cached } from '../../../lib/cached.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Difference, MarkTarget } from './differences.ts';
import { pairByName } from './pair-by-name.ts';

export function networkDifferences(left: Snapshot, right: Snapshot): Difference[] {
  return [...portDifferences(left, right), ...overlayDifferences(left, right), ...balancerDifferences(left, right)];
}

/** A published port, with its mode on each node where it is open. */
interface Port {
  name: string;
  modes: Map<string, 'ingress' | 'host'>;
}

function portsOf({ network, machines }: Snapshot): Port[] {
  const ports = new Map<string, Port>();
  const poweredOn = new Set(machines.filter(({ power }) => power).map(({ name }) => name));
  const add = (machine: string, port: number, protocol: string, mode: 'ingress' | 'host') => {
    if (port === 0 || !poweredOn.has(machine)) return;
    const name = `${port}/${protocol}`;
    cached(ports, name, () => ({ name, modes: new Map() })).modes.set(machine, mode);
  };
  for (const { machine, ports } of network?.balancers ?? [])
    for (const { published, protocol } of ports) add(machine, published, protocol, 'ingress');
  for (const { machine, ports } of network?.endpoints ?? [])
    for (const { published, protocol, mode } of ports) if (mode === 'host') add(machine, published, protocol, mode);
  return [...ports.values()];
}

function portDifferences(left: Snapshot, right: Snapshot): Difference[] {
  return pairByName(portsOf(left), portsOf(right), ({ name }) => name).map(([name, a, b]) => {
    const differing = (side: Port | undefined, other: Port | undefined): MarkTarget[] =>
      [...(side?.modes ?? [])]
        .filter(([machine, mode]) => other?.modes.get(machine) !== mode)
        .map(([machine]): MarkTarget => `port:${machine}/${name}`);
    const port = name.replace('/tcp', '');
    return {
      what: t`Port ${port}`,
      left: portText(a, left),
      right: portText(b, right),
      parts: { left: differing(a, b), right: differing(b, a) },
    };
  });
}

/** More nodes than this are counted instead of named. */
const MAX_NAMES = 4;

function portText(port: Port | undefined, { machines }: Snapshot): string {
  if (!port) return t`closed`;
  const open = machines.filter(({ name }) => port.modes.has(name)).map(({ name }) => name);
  const isHost = [...port.modes.values()].includes('host');
  if (open.length === machines.length && !isHost) return t`open on every node`;
  const count = open.length;
  const nodes = count > MAX_NAMES ? plural(count, { one: '# node', other: '# nodes' }) : open.join(', ');
  return isHost ? t`${nodes} (host mode)` : nodes;
}

function overlayDifferences(left: Snapshot, right: Snapshot): Difference[] {
  const overlays = ({ network }: Snapshot) => [
    ...new Map((network?.overlays ?? []).map((overlay) => [overlay.name, overlay])).values(),
  ];
  return pairByName(overlays(left), overlays(right), ({ name }) => name).map(([name, a, b]) => {
    const describe = (overlay: typeof a) =>
      overlay
        ? [overlay.encrypted ? t`encrypted` : t`unencrypted`, overlay.internal ? t`internal` : '']
            .filter(Boolean)
            .join(', ')
        : t`absent`;
    const parts: MarkTarget[] = [`overlay:${name}`];
    return {
      what: t`Network ${name}`,
      left: describe(a),
      right: describe(b),
      parts: { left: a ? parts : [], right: b ? parts : [] },
    };
  });
}

/** The load balancers of one service, by node and network, each with its number of backend tasks. */
type Balancers = Map<string, { key: string; tasks: number }>;

function balancersOf({ network, machines }: Snapshot): { name: string; balancers: Balancers }[] {
  const poweredOn = new Set(machines.filter(({ power }) => power).map(({ name }) => name));
  const byService = new Map<string, Balancers>();
  for (const { key, machine, name, network: networkId, destinations } of network?.balancers ?? []) {
    if (!poweredOn.has(machine)) continue;
    const balancers = cached(byService, name, () => new Map());
    const isIngress = network?.overlays.some((overlay) => overlay.network === networkId && overlay.ingress);
    balancers.set(`${machine} ${isIngress}`, { key, tasks: destinations.filter(({ weight }) => weight > 0).length });
  }
  return [...byService].map(([name, balancers]) => ({ name, balancers }));
}

function balancerDifferences(left: Snapshot, right: Snapshot): Difference[] {
  return pairByName(balancersOf(left), balancersOf(right), ({ name }) => name).map(([name, leftRow, rightRow]) => {
    const [a, b] = [leftRow?.balancers, rightRow?.balancers];
    const differing = (side?: Balancers, other?: Balancers): MarkTarget[] =>
      [...(side ?? [])]
        .filter(([location, { tasks }]) => other?.get(location)?.tasks !== tasks)
        .map(([, { key }]): MarkTarget => `balancer:${key}`);
    const describe = (side?: Balancers) => {
      if (!side) return t`none`;
      const counts = [...side.values()].map(({ tasks }) => tasks);
      const [least, most] = [Math.min(...counts), Math.max(...counts)];
      if (least !== most) return t`${least} to ${most} tasks`;
      return plural(most, { one: '# task each', other: '# tasks each' });
    };
    return {
      what: t`Load balancers of ${name}`,
      left: describe(a),
      right: describe(b),
      parts: { left: differing(a, b), right: differing(b, a) },
    };
  });
}
