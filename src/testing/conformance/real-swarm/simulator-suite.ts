/**
 * Runs the same requests and faults on a real swarm and on the engine. After each step, the nodes, updates and tasks of both must have
 * gone through the same states in about the same time.
 */
import type { Node, Service, ServiceSpec, Task } from '../../../docker/engine-api.ts';
import { type Backend, HOSTS, MANAGERS, realBackend, simulatedBackend } from './backends.ts';
import {
  type Comparison,
  compareHistories,
  type Group,
  type History,
  HistoryRecorder,
  type Observation,
} from './state-histories.ts';

/** Elections and the choice of managers are random, so the real outcome must be among those of several seeds. */
const SEEDS = [1, 2, 3, 4, 5, 6];
const POLL_SECONDS = 0.2;
/** The longest that a step may take. */
const TIMEOUT_SECONDS = 90;
/** Changes within this time after a step is done still belong to it. */
const SETTLE_SECONDS = 3;

/** Plays the script on one backend. */
class Player {
  readonly #backend: Backend;
  readonly #poweredOff = new Set<number>();
  #manager = 2;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  /** Performs the step and records the state changes until it is done. */
  async play({ act, isDone }: Step): Promise<History[]> {
    const backend = this.#backend;
    const before = await this.observe();
    await act(this, before);
    // The clock starts after the action, because a daemon's start-up time depends on the machine.
    const startedAt = backend.now();
    const recorder = new HistoryRecorder(startedAt, before);
    for (let end = startedAt + TIMEOUT_SECONDS; backend.now() < end;) {
      await backend.wait(POLL_SECONDS);
      const observation = await this.#tryObserve();
      if (!observation) continue;
      recorder.record(backend.now(), observation);
      if (isDone(observation)) end = Math.min(end, backend.now() + SETTLE_SECONDS);
    }
    return recorder.histories();
  }

  /** Polls until a manager answers. */
  async observe(): Promise<Observation> {
    for (;;) {
      const observation = await this.#tryObserve();
      if (observation) return observation;
      await this.#backend.wait(POLL_SECONDS);
    }
  }

  /** Returns null if the manager does not answer, and switches to the next one. */
  async #tryObserve(): Promise<Observation | null> {
    const ask = (path: string) => this.#backend.get(this.#manager, path);
    const [nodes, services, tasks] = await Promise.all([ask('/nodes'), ask('/services'), ask('/tasks')]);
    if (nodes && services && tasks) return { nodes, services, tasks } as Observation;
    do this.#manager = (this.#manager % MANAGERS) + 1;
    while (this.#poweredOff.has(this.#manager));
    return null;
  }

  power(host: number, isOn: boolean): void {
    if (isOn) this.#poweredOff.delete(host);
    else this.#poweredOff.add(host);
    this.#backend.power(host, isOn);
  }

  async send(method: 'POST' | 'DELETE', path: string, body?: unknown, host = this.#manager): Promise<void> {
    const query = /^(.*)\?version=(\d+)$/.exec(path);
    const request = query ? { method, path: query[1]!, query: { version: query[2]! }, body } : { method, path, body };
    const { status, body: answer } = await this.#backend.send(host, request);
    if (status >= 400) throw new Error(`${method} ${path}: ${JSON.stringify(answer)}`);
  }

  async update({ ID, Version, Spec }: Service, change: (spec: ServiceSpec) => void): Promise<void> {
    const spec = structuredClone(Spec);
    change(spec);
    await this.send('POST', `/services/${ID}/update?version=${Version.Index}`, spec);
  }
}

interface Step {
  name: string;
  act(player: Player, before: Observation): Promise<void> | void;
  isDone(observation: Observation): boolean;
}

const web = (image: string, constraints: string[] = []) => ({
  TaskTemplate: { ContainerSpec: { Image: image }, Placement: { Constraints: constraints } },
});
const hostOf = (name: string): number => Number(name.slice('node'.length));
const numberOf = ({ nodes }: Observation, id: string | undefined): number =>
  hostOf(nodes.find(({ ID }) => ID === id)?.Description.Hostname ?? '');
const nodesWhere = ({ nodes }: Observation, predicate: (node: Node) => boolean): Set<string> =>
  new Set(nodes.filter(predicate).map(({ ID }) => ID));
/** Returns the tasks that are running, and meant to, on ready and active nodes. */
function running(observation: Observation): Task[] {
  const eligible = nodesWhere(
    observation,
    ({ Status, Spec }) => Status.State === 'ready' && Spec.Availability === 'active',
  );
  return observation.tasks.filter(
    ({ Status, DesiredState, NodeID }) =>
      Status.State === 'running' && DesiredState === 'running' && eligible.has(NodeID ?? ''),
  );
}
/** Returns true if `count` tasks run and no task on a ready node still has to stop. */
function settled(observation: Observation, count: number): boolean {
  const readyNodes = nodesWhere(observation, ({ Status }) => Status.State === 'ready');
  const ending = observation.tasks.filter(
    ({ Status, DesiredState, NodeID }) =>
      DesiredState !== 'running' && /running|ing$|ready/.test(Status.State ?? '') && readyNodes.has(NodeID ?? ''),
  );
  return running(observation).length === count && ending.length === 0;
}
const isReady = ({ nodes }: Observation, count: number): boolean =>
  nodes.filter(({ Status }) => Status.State === 'ready').length === count;
const areReachable = ({ nodes }: Observation): boolean =>
  nodes.every(({ ManagerStatus }) => ManagerStatus?.Reachability !== 'unreachable');
const scale =
  (replicas: number) =>
  (player: Player, { services }: Observation) =>
    player.update(services[0]!, (spec) => {
      spec.Mode = { Replicated: { Replicas: replicas } };
    });
const makeAvailable =
  (host: number, availability: 'active' | 'drain') =>
  (player: Player, { nodes }: Observation) => {
    const { ID, Version, Spec } = nodes.find(({ Description }) => Description.Hostname === `node${host}`)!;
    return player.send('POST', `/nodes/${ID}/update?version=${Version.Index}`, { ...Spec, Availability: availability });
  };

/** Returns the leader's host number. */
const leaderOf = (observation: Observation): number =>
  numberOf(observation, observation.nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader)?.ID);

/** Returns a fresh script. Each backend needs its own, because the script remembers the leader. */
function script(): Step[] {
  let leader = 0;
  return [
    {
      name: 'a service is created',
      act: (player) =>
        player.send('POST', '/services/create', {
          Name: 'web',
          ...web('nginx:1.25'),
          Mode: { Replicated: { Replicas: 5 } },
        }),
      isDone: (observation) => settled(observation, 5),
    },
    { name: 'scaled up', act: scale(10), isDone: (observation) => settled(observation, 10) },
    { name: 'scaled down', act: scale(5), isDone: (observation) => settled(observation, 5) },
    {
      name: 'updated, two at a time',
      act: (player, { services }) =>
        player.update(services[0]!, (spec) => {
          spec.TaskTemplate.ContainerSpec!.Image = 'nginx:1.26';
          spec.UpdateConfig = { Parallelism: 2, Order: 'stop-first', FailureAction: 'pause', MaxFailureRatio: 0 };
        }),
      isDone: (observation) => observation.services[0]?.UpdateStatus?.State === 'completed',
    },
    {
      name: 'a container is killed',
      act(player, before) {
        const task = running(before)[0]!;
        const container = task.Status.ContainerStatus?.ContainerID;
        return player.send('POST', `/containers/${container}/kill`, undefined, numberOf(before, task.NodeID));
      },
      isDone: (observation) =>
        settled(observation, 5) && observation.tasks.some(({ Status }) => Status.State === 'failed'),
    },
    {
      name: 'no node fits a service',
      act: (player) =>
        player.send('POST', '/services/create', { Name: 'nowhere', ...web('nginx:1.25', ['node.labels.zone==none']) }),
      isDone: ({ tasks }) => tasks.some(({ Status }) => Status.State === 'pending' && Status.Err),
    },
    {
      name: 'it is removed',
      act: (player) => player.send('DELETE', '/services/nowhere'),
      isDone: ({ tasks }) => tasks.every(({ Status }) => Status.State !== 'pending'),
    },
    { name: 'a node is drained', act: makeAvailable(4, 'drain'), isDone: (observation) => settled(observation, 5) },
    {
      name: 'it is made active again',
      act: makeAvailable(4, 'active'),
      isDone: (observation) => settled(observation, 5),
    },
    {
      name: 'a worker loses power',
      act: (player) => player.power(HOSTS, false),
      isDone: (observation) => isReady(observation, 4) && settled(observation, 5),
    },
    {
      name: 'it is powered on again',
      act: (player) => player.power(HOSTS, true),
      isDone: (observation) => isReady(observation, 5) && settled(observation, 5),
    },
    {
      name: 'the leader loses power',
      act(player, before) {
        leader = leaderOf(before);
        player.power(leader, false);
      },
      isDone: (observation) => isReady(observation, 4) && settled(observation, 5),
    },
    {
      name: 'it is powered on again',
      act: (player) => player.power(leader, true),
      isDone: (observation) => isReady(observation, 5) && areReachable(observation) && settled(observation, 5),
    },
    {
      name: 'the service is removed',
      act: (player) => player.send('DELETE', '/services/web'),
      isDone: ({ tasks }) => tasks.length === 0,
    },
  ];
}

/** Plays the script on both backends and prints the comparison. Returns the number of steps that differ. */
export async function compareWithSimulator(): Promise<number> {
  const simulated: History[][][] = [];
  for (const seed of SEEDS) simulated.push(await playAll(new Player(simulatedBackend(seed)), () => {}));
  let differing = 0;
  console.log('real, simulated: how many nodes or tasks went through these states, and after how many seconds');
  await playAll(new Player(realBackend()), ({ name }, histories, index) => {
    const comparisons = compareHistories(
      histories,
      simulated.map((steps) => steps[index]!),
    );
    const agrees = comparisons.every((one) => one.agrees);
    if (!agrees) differing++;
    console.log(`${agrees ? 'ok  ' : 'FAIL'} ${name}`);
    for (const comparison of comparisons) console.log(line(comparison));
  });
  return differing;
}

async function playAll(
  player: Player,
  onStep: (step: Step, histories: History[], index: number) => void,
): Promise<History[][]> {
  const all: History[][] = [];
  for (const step of script()) {
    const histories = await player.play(step);
    onStep(step, histories, all.length);
    all.push(histories);
  }
  return all;
}

function line({ history, real, simulated, agrees }: Comparison): string {
  const side = (one: Group | null) =>
    one ? `${one.count} × ${one.states.slice(1).map(spanOf).join(', ')} s` : 'never';
  return `  ${agrees ? ' ' : '!'} ${side(real).padEnd(26)} ${side(simulated).padEnd(34)} ${history}`;
}

/** `3.1` or `3.1-4.5`. */
function spanOf({ at }: Group['states'][number]): string {
  const [from, to] = [at[0]!.toFixed(1), at.at(-1)!.toFixed(1)];
  return from === to ? from : `${from}-${to}`;
}
