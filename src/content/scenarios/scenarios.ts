/**
 * The scenarios that a cluster can start from: the named ones of the "New cluster" dialog, and any size by number
 * (`50x1000` is 50 nodes with 1,000 tasks, `50x1000-mixed` the same with many services, and `5+5` is 5 managers and 5 workers).
 */

import { plural, t } from '@lingui/core/macro';
import {
  type ExampleName,
  LAPTOP,
  MAX_HOSTS,
  type Start,
  type StartHost,
  type StartRequest,
  type StartService,
} from '../../protocol/start.ts';
import { MY_APP, myApp } from './my-app.ts';
import { votingAppRequests } from './voting-app-requests.ts';

/** The scenario that the page opens with. */
export const defaultScenario = 'first-swarm';

/** The most hosts that a lesson or `--nodes` can ask for, and the most managers of a size. */
export const maxMachines = 50;
/** The most tasks in a `NODESxTASKS` name. */
export const maxTasks = 50_000;

/** A larger scenario is prebuilt, because forming it step by step takes seconds. */
const MAX_FORMED = { machines: 50, tasks: 1000 };
const DEFAULT_SUBNET_SIZE = 24;
const MIXED_SUFFIX = '-mixed';

/** `node1`, `node2`, ... on one network, as in the recordings: 192.168.99.101 upwards. */
export function hostsNamed(count: number): Start['hosts'] {
  return Array.from({ length: count }, (_, index) => ({ name: `node${index + 1}`, address: addressOf(index) }));
}

/** Beyond about 150 hosts, addresses continue in the next /24. */
function addressOf(index: number): string {
  const last = index + 101;
  return `192.168.${99 + Math.floor(last / 250)}.${last < 250 ? last : (last % 250) + 1}`;
}

interface Shape {
  name: string;
  title: string;
  managers: number;
  workers: number;
  /** Further hosts that are not in the swarm. */
  blank?: number;
  seed?: number;
  services?: StartService[];
  requests?: readonly StartRequest[];
}

function createScenario(shape: Shape): Start {
  return {
    name: shape.name,
    title: shape.title,
    seed: shape.seed ?? 41,
    profile: 'docker',
    hosts: hostsNamed(shape.managers + shape.workers + (shape.blank ?? 0)),
    managers: shape.managers,
    workers: shape.workers,
    services: shape.services ?? [],
    ...(shape.requests && { requests: shape.requests }),
  };
}

/** One manager and two workers that run an example project. The first worker has these labels. */
function exampleScenario(example: ExampleName, title: string, labels?: StartHost['labels']): Start {
  const start = createScenario({ name: example, title, managers: 1, workers: 2 });
  if (labels) start.hosts[1]!.labels = labels;
  return { ...start, example };
}

/** The named scenarios, in the order of the dialog. */
export const scenarios: readonly Start[] = [
  createScenario({
    name: 'first-swarm',
    title: t`A first swarm`,
    managers: 3,
    workers: 2,
    services: [
      {
        name: 'web',
        image: 'nginx:1.26',
        replicas: 6,
        mode: 'replicated',
        publish: [{ published: 80, target: 80 }],
      },
    ],
  }),
  { ...createScenario({ name: MY_APP, title: t`My app`, managers: 3, workers: 2 }), ...myApp },
  createScenario({ name: 'voting-app', title: t`Voting app`, managers: 3, workers: 2, requests: votingAppRequests }),
  exampleScenario('drupal', 'Drupal'),
  exampleScenario('blog', t`Blog`, { storage: 'fast' }),
  exampleScenario('microservices', t`Microservices`),
  createScenario({ name: 'blank', title: t`Blank hosts`, managers: 0, workers: 0, blank: 5 }),
  { ...createScenario({ name: 'laptop', title: t`No machines`, managers: 0, workers: 0 }), hosts: [LAPTOP] },
  {
    ...createScenario({ name: 'tutorial', title: t`Docker's Swarm tutorial`, managers: 0, workers: 0 }),
    // The names and the manager's address are those that the tutorial's commands use.
    hosts: ['manager1', 'worker1', 'worker2'].map((name, index) => ({ name, address: addressOf(index - 1) })),
  },
  createScenario({ name: '1+2', title: t`1 manager, 2 workers`, managers: 1, workers: 2 }),
  createScenario({ name: '3+2', title: t`3 managers, 2 workers`, managers: 3, workers: 2 }),
  createScenario({ name: '5+5', title: t`5 managers, 5 workers`, managers: 5, workers: 5 }),
];

/** Returns the default number of managers for a swarm of this size: 1, 3 or 5. */
export function managersFor(machines: number): number {
  if (machines < 3) return machines > 0 ? 1 : 0;
  return machines < 10 ? 3 : 5;
}

/** A swarm of `machines` hosts, `managers` of them managers, with `tasks` tasks of one service `web`. */
export function scenarioOfSize(machines: number, tasks: number, managers = managersFor(machines)): Start {
  const service: StartService = { name: 'web', image: 'nginx:1.26', replicas: tasks, mode: 'replicated' };
  const workers = machines - managers;
  const start = createScenario({
    name: `${machines}x${tasks}`,
    title: titleOfSize(managers, workers, tasks),
    managers,
    workers,
    services: tasks > 0 ? [service] : [],
  });
  if (machines > MAX_FORMED.machines || tasks > MAX_FORMED.tasks) start.prebuilt = true;
  return { ...start, ...subnetFor(machines) };
}

/** Leaves as many ingress addresses free as are taken, by nodes and by the tasks of services that publish a port. */
function subnetFor(taken: number): Pick<Start, 'subnetSize'> {
  const subnetSize = 32 - Math.ceil(Math.log2(2 * taken));
  return subnetSize < DEFAULT_SUBNET_SIZE ? { subnetSize } : {};
}

/** The servers that the services of a mixed scenario run in turn. The last is a stand-in. */
const MIXED_SERVERS = [
  { name: 'web', image: 'httpd:2.4', port: 80 },
  { name: 'cache', image: 'redis:7', port: 6379 },
  { name: 'whoami', image: 'traefik/whoami:v1.10', port: 80 },
  { name: 'api', image: 'example/api:1.0', port: 8080 },
] as const;
const MIXED = { replicas: 100, publishesEvery: 5, firstPort: 8001 };

/** A swarm whose tasks are in services of 100 replicas. Every fifth publishes a port: 8001 for `web1`, 8006 for `cache6`. */
export function mixedScenario(machines: number, tasks: number): Start {
  const services = Array.from({ length: Math.ceil(tasks / MIXED.replicas) }, (_, index): StartService => {
    const { name, image, port } = MIXED_SERVERS[index % MIXED_SERVERS.length]!;
    return {
      name: `${name}${index + 1}`,
      image,
      replicas: Math.min(MIXED.replicas, tasks - index * MIXED.replicas),
      mode: 'replicated',
      ...(index % MIXED.publishesEvery === 0 && { publish: [{ published: MIXED.firstPort + index, target: port }] }),
    };
  });
  const endpoints = services.filter(({ publish }) => publish).length * MIXED.replicas;
  const name = `${machines}x${tasks}${MIXED_SUFFIX}`;
  return { ...scenarioOfSize(machines, tasks), name, services, prebuilt: true, ...subnetFor(machines + endpoints) };
}

/** The title is a list of two counts. */
function titleOfSize(managers: number, workers: number, tasks: number): string {
  const nodes = managers + workers;
  const counts =
    tasks > 0
      ? [plural(nodes, { one: '# node', other: '# nodes' }), plural(tasks, { one: '# task', other: '# tasks' })]
      : [
          plural(managers, { one: '# manager', other: '# managers' }),
          plural(workers, { one: '# worker', other: '# workers' }),
        ];
  return counts.join(', ');
}

/** Returns the scenario with this name or size (`50x1000`, `50x1000-mixed`, `5+5`), or null if there is none. */
export function scenarioNamed(name: string): Start | null {
  const named = scenarios.find((start) => start.name === name);
  if (named) return named;
  const size = sizeNamed(name);
  if (!size || sizeProblem(size)) return null;
  if (name.endsWith(MIXED_SUFFIX)) return mixedScenario(size.nodes, size.tasks);
  const start = scenarioOfSize(size.nodes, size.tasks, size.managers);
  return name.includes('+') ? { ...start, name } : start;
}

/** The most nodes of a size. */
export const maxNodes = MAX_HOSTS;

export interface ClusterSize {
  nodes: number;
  managers: number;
  tasks: number;
}

function sizeNamed(name: string): ClusterSize | null {
  const match = /^(\d+)([x+])(\d+)$/.exec(name) ?? /^(\d+)(x)(\d+)-mixed$/.exec(name);
  if (!match) return null;
  const [first, second] = [Number(match[1]), Number(match[3])];
  return match[2] === 'x'
    ? { nodes: first, managers: managersFor(first), tasks: second }
    : { nodes: first + second, managers: first, tasks: 0 };
}

/** Names the limit that a size exceeds, or returns null if there is none. */
export function sizeProblem({ nodes, managers, tasks }: ClusterSize): string | null {
  if (nodes < 1 || nodes > maxNodes) return plural(maxNodes, { other: 'A simulated cluster can have 1 to # nodes.' });
  if (managers < 1 || managers > maxMachines)
    return plural(maxMachines, { other: 'A simulated cluster can have 1 to # managers.' });
  if (tasks < 0 || tasks > maxTasks) return plural(maxTasks, { other: 'A new cluster can have 0 to # tasks.' });
  return null;
}

/** Names the limit that a name such as `2000x10` exceeds, or returns null if there is none. */
export function limitExceededBy(name: string): string | null {
  const size = sizeNamed(name);
  return size && sizeProblem(size);
}
