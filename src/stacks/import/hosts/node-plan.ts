/**
 * Decides which nodes get the labels, names, ids, addresses and architectures that placement constraints ask for. Every
 * service first gets the nodes that it needs to run, and then, in turns, those that its replicas can use.
 */
import { acceptedConstraints, type Constraint } from '../../../docker/constraints.ts';
import type { ServiceSpec } from '../../../docker/engine-api.ts';
import { isIpv4, isWithin } from '../../../lib/subnets.ts';
import type { StartHost } from '../../../protocol/start.ts';
import { isGlobal, replicasOf } from './needs.ts';

export interface PlannedNode {
  /** With its default name and address. */
  readonly host: StartHost;
  readonly isManager: boolean;
  /** The values that it has been given, by the key of a constraint. */
  facts: ReadonlyMap<string, string>;
}

export interface Demand {
  readonly spec: ServiceSpec;
  readonly constraints: readonly Constraint[];
  /** The nodes without which a task stays pending. */
  readonly needed: number;
  /** Its host-mode ports. */
  readonly ports: readonly string[];
}

export const HOSTNAME = 'node.hostname';
export const LABEL = /^(node|engine)\.labels\.(.+)$/;
/** The keys other than labels that a node can be given, and their possible values. */
const GIVABLE: ReadonlyMap<string, (value: string) => boolean> = new Map([
  [HOSTNAME, (value) => /^[a-z\d][\w.-]{0,62}$/i.test(value)],
  ['node.id', (value) => /^[\w-]{1,64}$/.test(value)],
  ['node.ip', (value) => isIpv4(value) && !/^(0|127)\./.test(value)],
  // A node reports what `uname -m` prints, so `amd64` and `arm64` match no real node either.
  ['node.platform.arch', (value) => /^(x86_64|aarch64|armv[67]l|ppc64le|s390x|riscv64)$/.test(value)],
]);
/** No two nodes have the same value for these. */
export const UNIQUE_KEYS: readonly string[] = [HOSTNAME, 'node.id', 'node.ip'];

const same = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Only the name of a label is case-sensitive. */
export const normalKey = (key: string): string =>
  key.replace(/^(node|engine)\.labels\.|^.*/i, (part) => part.toLowerCase());

export const isGivable = ({ key, operator, value }: Constraint): boolean =>
  operator === '==' && (LABEL.test(key) || GIVABLE.get(key)?.(value) === true);

export function demandsOf(specs: readonly ServiceSpec[]): Demand[] {
  const own = specs.map((spec): Demand => {
    const { Constraints, MaxReplicas } = spec.TaskTemplate.Placement ?? {};
    const ports = (spec.EndpointSpec?.Ports ?? [])
      .filter(({ PublishMode, PublishedPort }) => PublishMode === 'host' && PublishedPort)
      .map(({ PublishedPort, Protocol }) => `${PublishedPort}/${Protocol || 'tcp'}`);
    const perNode = ports.length > 0 ? 1 : MaxReplicas || Number.MAX_SAFE_INTEGER;
    const constraints = acceptedConstraints(Constraints ?? []).map((one) => ({ ...one, key: normalKey(one.key) }));
    return { spec, constraints, ports, needed: Math.max(1, Math.ceil(replicasOf(spec) / perNode)) };
  });
  // Services that want the same port on the same nodes need nodes for all of them.
  return own.map((demand) => {
    const rivals = own.filter(
      (other) =>
        isRival(demand, other) &&
        !isGlobal(other.spec) &&
        JSON.stringify(other.constraints) === JSON.stringify(demand.constraints),
    );
    return isGlobal(demand.spec)
      ? demand
      : { ...demand, needed: rivals.reduce((sum, { needed }) => sum + needed, demand.needed) };
  });
}

const isRival = (one: Demand, other: Demand): boolean =>
  one !== other && one.ports.some((port) => other.ports.includes(port));

export function valueOn({ host, isManager, facts }: PlannedNode, key: string): string | undefined {
  const defaults = new Map([
    [HOSTNAME, host.name],
    ['node.id', ''],
    ['node.ip', host.address],
    ['node.role', isManager ? 'manager' : 'worker'],
    ['node.platform.os', 'linux'],
    ['node.platform.arch', 'x86_64'],
  ]);
  return facts.get(key) ?? (LABEL.test(key) ? '' : defaults.get(key));
}

export function holds(node: PlannedNode, { key, operator, value }: Constraint): boolean {
  const actual = valueOn(node, key);
  if (actual === undefined) return false;
  return (key === 'node.ip' ? isWithin(actual, value) : same(actual, value)) === (operator === '==');
}

export const nodesFor = (nodes: readonly PlannedNode[], { constraints }: Demand): PlannedNode[] =>
  nodes.filter((node) => constraints.every((constraint) => holds(node, constraint)));

/** The number of nodes that the services still lack. */
export const shortfall = (nodes: readonly PlannedNode[], demands: readonly Demand[]): number =>
  demands.reduce((sum, demand) => sum + Math.max(0, demand.needed - nodesFor(nodes, demand).length), 0);

/** Gives facts to `nodes`. It leaves alone those that the user has placed, for which `isChosen` is true. */
export function planNodes(
  nodes: readonly PlannedNode[],
  demands: readonly Demand[],
  isChosen: (fact: Constraint) => boolean,
): void {
  const count = (demand: Demand): number => nodesFor(nodes, demand).length;
  const asking = demands.filter(({ constraints }) => constraints.some(isGivable));
  const lacking = (node: PlannedNode, { constraints }: Demand): Constraint[] =>
    constraints.filter(
      (one) =>
        !holds(node, one) ||
        (one.operator === '==' && UNIQUE_KEYS.includes(one.key) && isGivable(one) && !node.facts.has(one.key)),
    );
  const isFree = (node: PlannedNode, fact: Constraint): boolean =>
    isGivable(fact) &&
    !isChosen(fact) &&
    !node.facts.has(fact.key) &&
    !(UNIQUE_KEYS.includes(fact.key) && nodes.some((other) => other.facts.has(fact.key) && holds(other, fact)));

  /** Lower is better, and earlier figures count first. */
  const rank = (node: PlannedNode, demand: Demand): number[] => {
    const guests = asking.filter((other) => nodesFor([node], other).length > 0);
    const name = demand.constraints.find(({ key, operator }) => key === HOSTNAME && operator === '==')?.value ?? '';
    return [
      demand.constraints.filter((one) => !holds(node, one)).length,
      guests.filter((other) => isRival(demand, other)).length,
      Number(node.isManager !== /manager|master|mgr|leader/i.test(name)),
      // The first node runs the deployment, so it keeps its name as long as possible.
      Number(name !== '' && node === nodes[0]),
      guests.length,
    ];
  };

  /** Makes one more node fit, unless another service would fall below its `floor`. */
  const widen = (demand: Demand, floor: (other: Demand) => number): boolean => {
    const floors = demands.map((other) => Math.min(count(other), floor(other)));
    const candidates = nodes
      .map((node) => ({ node, facts: lacking(node, demand), rank: rank(node, demand) }))
      .filter(({ node, facts }) => facts.length > 0 && facts.every((fact) => isFree(node, fact)))
      .sort((a, b) => a.rank.map((figure, index) => figure - b.rank[index]!).find(Boolean) ?? 0);
    return candidates.some(({ node, facts }) => {
      const before = node.facts;
      node.facts = new Map([...before, ...facts.map(({ key, value }) => [key, value] as const)]);
      const fits =
        nodesFor([node], demand).length > 0 && demands.every((other, index) => count(other) >= floors[index]!);
      if (!fits) node.facts = before;
      return fits;
    });
  };

  const isNamed = ({ constraints }: Demand): boolean =>
    constraints.some((one) => isGivable(one) && UNIQUE_KEYS.includes(one.key));
  const hasDefaultName = (demand: Demand): boolean => isNamed(demand) && count(demand) > 0;
  const order = (demand: Demand): number =>
    1000 * Number(hasDefaultName(demand)) + 100 * Number(isNamed(demand)) + demand.constraints.length;
  for (const demand of asking.toSorted((a, b) => order(b) - order(a))) {
    // A default name that a constraint mentions must not be given away.
    if (hasDefaultName(demand)) widen(demand, ({ needed }) => needed);
    while (count(demand) < demand.needed && widen(demand, ({ needed }) => needed));
  }

  const isPin = ({ spec }: Demand): boolean => !isGlobal(spec) && replicasOf(spec) <= 1;
  const pinned = asking.filter(isPin).flatMap(({ constraints }) => constraints.filter((one) => isGivable(one)));
  const wanted = (demand: Demand): number => {
    if (!asking.includes(demand)) return Math.max(demand.needed, 2);
    if (!isGlobal(demand.spec)) return Math.max(demand.needed, replicasOf(demand.spec));
    const sharesPin = demand.constraints.some(({ key, value }) =>
      pinned.some((pin) => pin.key === key && same(pin.value, value)),
    );
    return sharesPin ? 1 : nodes.length;
  };
  for (let open = asking; open.length > 0;)
    open = open.filter((demand) => count(demand) < wanted(demand) && widen(demand, wanted));
}
