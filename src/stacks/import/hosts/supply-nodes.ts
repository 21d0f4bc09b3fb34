/**
 * Gives a scenario the nodes that an imported stack's placement asks for: their number, names and labels. For example,
 * the constraint `node.labels.db == true` gives that label to some node. Each such decision is returned as an
 * assumption, which the user can replace by a choice. A `Demand` is one service's placement needs.
 */
import { t } from '@lingui/core/macro';
import { hostsNamed } from '../../../content/scenarios/scenarios.ts';
import type { Constraint } from '../../../docker/constraints.ts';
import type { ServiceSpec } from '../../../docker/engine-api.ts';
import { choosePlatform, platformOfHost } from '../../../engine/runtime/platforms.ts';
import { parseReference } from '../../../engine/runtime/registry.ts';
import { platformsOf } from '../../../images/catalogue/platforms.ts';
import { CallError } from '../../../protocol/call-error.ts';
import type { Assumption } from '../../../protocol/import.ts';
import type { Start, StartHost } from '../../../protocol/start.ts';
import { assumed, type Choices, chosen, type HostNeeds, type Supplied } from './needs.ts';
import {
  type Demand,
  demandsOf,
  HOSTNAME,
  holds,
  isGivable,
  LABEL,
  nodesFor,
  normalKey,
  type PlannedNode,
  planNodes,
  shortfall,
  UNIQUE_KEYS,
} from './node-plan.ts';
import { supplyHardware } from './supply-hardware.ts';

/** An import adds nodes up to this number. */
const MAX_NODES = 50;
const SPREAD_VALUES = ['a', 'b', 'c'];

type Size = Pick<Start, 'managers' | 'workers'>;

/** A value that some nodes are given, such as a label or a host name. `specs` are the services that ask for it. */
interface Fact extends Constraint {
  readonly specs: ServiceSpec[];
  readonly isSpread?: true;
}

const idOf = ({ key, value }: Constraint): string => (key === HOSTNAME ? `hostname:${value}` : `label:${key}=${value}`);

export function supplyNodes(start: Start, needs: HostNeeds): Supplied {
  const { specs, choices, keepsCount } = needs;
  const demands = demandsOf(specs);
  const size = keepsCount ? start : (chosenSize(choices) ?? sizeFor(start, demands));
  const nodes = blankNodes(size);
  const architecture = architectureFor(demands);
  const facts = [...factsOf(demands), ...(architecture ? [architecture] : [])];
  // Gives out the facts: the user's choices, then the architecture, the constraints' values and the spread labels.
  const place = (fact: Fact): void => placeChosen(nodes, fact, choices[idOf(fact)]!);
  const chosenFacts = facts.filter((fact) => choices[idOf(fact)] !== undefined);
  chosenFacts.forEach(place);
  if (architecture && !chosenFacts.includes(architecture)) for (const node of nodes) give(node, architecture);
  planNodes(nodes, demands, (wanted) => chosenFacts.some((fact) => isSameFact(fact, wanted)));
  for (const fact of facts.filter((one) => one.isSpread && !chosenFacts.includes(one)))
    for (const [index, node] of nodes.entries())
      if (SPREAD_VALUES[index % SPREAD_VALUES.length] === fact.value && !node.facts.has(fact.key)) give(node, fact);

  // Records the size and each fact's nodes as assumptions.
  const assumptions: Assumption[] = [];
  const { managers, workers } = size;
  const isResized = managers !== start.managers || workers !== start.workers;
  if (isResized || (!keepsCount && choices['hardware:nodes'])) {
    const short = demands.filter((demand) => shortfall(planned(start, demands), [demand]) > 0).map(({ spec }) => spec);
    assumptions.push(assumed('hardware', 'nodes', `${managers}+${workers}`, short));
  }
  for (const fact of facts) {
    const { key, value } = fact;
    const owners = nodes.filter((node) => node.facts.has(key) && holds(node, fact)).map(({ host }) => host.name);
    if (key !== HOSTNAME) assumptions.push(assumed('label', `${key}=${value}`, owners.join(','), fact.specs));
    else assumptions.push(assumed('hostname', value, owners[0] ?? '', fact.specs, defaultNames(nodes)));
  }
  const hardware = supplyHardware(
    demands.map((demand) => ({ spec: demand.spec, nodes: nodesFor(nodes, demand).map((node) => nodes.indexOf(node)) })),
    choices,
  );
  const hosts = hostsOf(nodes).map((host) => ({ ...host, ...hardware.host }));
  return { start: { ...start, hosts, managers, workers }, assumptions: [...assumptions, ...hardware.assumptions] };
}

const defaultNames = (nodes: readonly PlannedNode[]): string[] => nodes.map(({ host }) => host.name);

const isSameFact = (a: Constraint, b: Constraint): boolean =>
  a.key === b.key && a.value.toLowerCase() === b.value.toLowerCase();

function give(node: PlannedNode, { key, value }: Constraint): void {
  node.facts = new Map([...node.facts, [key, value]]);
}

function blankNodes({ managers, workers }: Size): PlannedNode[] {
  return hostsNamed(managers + workers).map((host, index) => ({ host, isManager: index < managers, facts: new Map() }));
}

function planned(size: Size, demands: readonly Demand[]): PlannedNode[] {
  const nodes = blankNodes(size);
  planNodes(nodes, demands, () => false);
  return nodes;
}

/** Adds workers, or else pairs of managers, as long as that lets more tasks run. */
function sizeFor({ managers, workers }: Size, demands: readonly Demand[]): Size {
  const shortfallOf = (size: Size): number => shortfall(planned(size, demands), demands);
  const current = shortfallOf({ managers, workers });
  const larger = [
    { managers, workers: workers + 1 },
    { managers: managers + 2, workers },
  ].find((size) => current > 0 && size.managers + size.workers <= MAX_NODES && shortfallOf(size) < current);
  return larger ? sizeFor(larger, demands) : { managers, workers };
}

function chosenSize({ 'hardware:nodes': value }: Choices): Size | undefined {
  if (value === undefined) return undefined;
  const [managers = 0, workers = 0] = /^\d+\+\d+$/.test(value) ? value.split('+').map(Number) : [];
  if (managers > 0 && managers + workers <= MAX_NODES) return { managers, workers };
  throw new CallError(
    t`hardware:nodes cannot be "${value}". Give managers and workers as in 3+2, at most ${MAX_NODES} in all.`,
  );
}

/** Lists the values that the constraints ask for, and three for each label that only a spread preference mentions. */
function factsOf(demands: readonly Demand[]): Fact[] {
  const facts: Fact[] = [];
  const add = (wanted: Omit<Fact, 'specs'>, spec: ServiceSpec): void => {
    const known = facts.find((fact) => isSameFact(fact, wanted));
    if (known) known.specs.push(spec);
    else facts.push({ ...wanted, specs: [spec] });
  };
  for (const { spec, constraints } of demands)
    for (const one of constraints) if (isGivable(one) && one.value !== 'x86_64') add(one, spec);
  const constrained = new Set(demands.flatMap(({ constraints }) => constraints.map(({ key }) => key)));
  for (const { spec } of demands)
    for (const { Spread } of spec.TaskTemplate.Placement?.Preferences ?? []) {
      const key = normalKey(Spread?.SpreadDescriptor ?? '');
      if (LABEL.test(key) && !constrained.has(key))
        for (const value of SPREAD_VALUES) add({ key, operator: '==', value, isSpread: true }, spec);
    }
  return facts;
}

/** Returns the architecture for all nodes if an image does not run on the usual one, and no constraint names any. */
function architectureFor(demands: readonly Demand[]): Fact | undefined {
  const key = 'node.platform.arch';
  if (demands.some(({ constraints }) => constraints.some((one) => one.key === key))) return undefined;
  const runsOn = (architecture: string, { spec }: Demand): boolean => {
    const reference = parseReference(spec.TaskTemplate.ContainerSpec?.Image ?? '');
    // As in a list, a single platform is chosen only if the host runs it.
    const offered = reference && { ...platformsOf(reference), isList: true };
    return !offered || choosePlatform(offered, platformOfHost(architecture)) !== null;
  };
  const specs = demands.filter((demand) => !runsOn('x86_64', demand)).map(({ spec }) => spec);
  if (specs.length === 0) return undefined;
  const value = ['aarch64', 'ppc64le', 's390x', 'riscv64'].find((one) =>
    demands.every((demand) => runsOn(one, demand)),
  );
  return value === undefined ? undefined : { key, operator: '==', value, specs };
}

function placeChosen(nodes: readonly PlannedNode[], fact: Fact, choice: string): void {
  const id = idOf(fact);
  const { key } = fact;
  const names = new Set(choice.split(/[\s,]+/).filter(Boolean));
  if (names.size > 1 && UNIQUE_KEYS.includes(key)) throw new CallError(t`${id} can be given to only one node.`);
  for (const name of names) {
    chosen({ [id]: name }, id, defaultNames(nodes));
    const node = nodes.find(({ host }) => host.name === name)!;
    const other = node.facts.get(key);
    if (other !== undefined)
      throw new CallError(t`${id} cannot be given to ${name}, whose ${key} is already ${other}.`);
    give(node, fact);
  }
}

/** A node whose default name or address has gone to another node takes one that is left over. */
function hostsOf(nodes: readonly PlannedNode[]): StartHost[] {
  const unique = (key: string, field: 'name' | 'address'): string[] => {
    const isTaken = (value: string): boolean => nodes.some(({ facts }) => facts.get(key)?.toLowerCase() === value);
    const spare = nodes
      .filter(({ host, facts }) => facts.has(key) && !isTaken(host[field]))
      .map(({ host }) => host[field]);
    return nodes.map(({ host, facts }) => facts.get(key) ?? (isTaken(host[field]) ? spare.shift()! : host[field]));
  };
  const names = unique(HOSTNAME, 'name');
  const addresses = unique('node.ip', 'address');
  return nodes.map(({ facts }, index): StartHost => {
    const labelsOf = (owner: string): Record<string, string> | undefined => {
      const own = [...facts].filter(([key]) => LABEL.exec(key)?.[1] === owner);
      return own.length > 0 ? Object.fromEntries(own.map(([key, value]) => [LABEL.exec(key)![2]!, value])) : undefined;
    };
    const [labels, engineLabels] = [labelsOf('node'), labelsOf('engine')];
    const [nodeId, architecture] = [facts.get('node.id'), facts.get('node.platform.arch')];
    return {
      name: names[index]!,
      address: addresses[index]!,
      ...(labels && { labels }),
      ...(engineLabels && { engineLabels }),
      ...(nodeId && { nodeId }),
      ...(architecture && { architecture }),
    };
  });
}
