/**
 * Simulator against reality: the same requests and faults on a real swarm and on the engine. After each, the states that nodes, updates and tasks went
 * through must be the same, and take about as long.
 */
import type { Node, Service, ServiceSpec, Task } from '../../../protocol/engine-api.ts';
import { type Ground, HOSTS, MANAGERS, realGround, simulatedGround } from './grounds.ts';
import { endSwarm } from './real-hosts.ts';
import { type Comparison, compareTrails, type Group, type Look, type Trail, TrailKeeper } from './trails.ts';

/** Much depends on dice (who campaigns when, whom an agent asks next): what is real must be among what may happen. */
const SEEDS = [1, 2, 3, 4, 5, 6];
const LOOK_EVERY_SECONDS = 0.2;
/** So long something may take at most. */
const PATIENCE_SECONDS = 90;
/** What comes a little later still belongs to it. */
const AFTER_SECONDS = 3;

/** A swarm on which the script is played. */
class Stage {
  readonly #ground: Ground;
  readonly #dark = new Set<number>();
  #asked = 2;

  constructor(ground: Ground) {
    this.#ground = ground;
  }

  /** Does something, and follows what comes of it until `isDone`. */
  async play({ act, isDone }: Step): Promise<Trail[]> {
    const ground = this.#ground;
    const before = await this.look();
    await act(this, before);
    // From here on: how soon a daemon's process starts is this machine's matter, not swarm's.
    const begun = ground.now();
    const keeper = new TrailKeeper(begun, before);
    for (let end = begun + PATIENCE_SECONDS; ground.now() < end; ) {
      await ground.pass(LOOK_EVERY_SECONDS);
      const look = await this.#tryLook();
      if (!look) continue;
      keeper.note(ground.now(), look);
      if (isDone(look)) end = Math.min(end, ground.now() + AFTER_SECONDS);
    }
    return keeper.trails();
  }

  /** Everything, as soon as a manager tells it. */
  async look(): Promise<Look> {
    for (;;) {
      const look = await this.#tryLook();
      if (look) return look;
      await this.#ground.pass(LOOK_EVERY_SECONDS);
    }
  }

  /** Null: the manager that was asked does not tell; another one is asked the next time. */
  async #tryLook(): Promise<Look | null> {
    const ask = (path: string) => this.#ground.look(this.#asked, path);
    const [nodes, services, tasks] = await Promise.all([ask('/nodes'), ask('/services'), ask('/tasks')]);
    if (nodes && services && tasks) return { nodes, services, tasks } as Look;
    do this.#asked = (this.#asked % MANAGERS) + 1;
    while (this.#dark.has(this.#asked));
    return null;
  }

  power(host: number, isOn: boolean): void {
    if (isOn) this.#dark.delete(host);
    else this.#dark.add(host);
    this.#ground.power(host, isOn);
  }

  async send(method: 'POST' | 'DELETE', path: string, body?: unknown, host = this.#asked): Promise<void> {
    const query = /^(.*)\?version=(\d+)$/.exec(path);
    const request = query ? { method, path: query[1]!, query: { version: query[2]! }, body } : { method, path, body };
    const { status, body: answer } = await this.#ground.send(host, request);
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
  act(stage: Stage, before: Look): Promise<void> | void;
  isDone(look: Look): boolean;
}

const web = (image: string, constraints: string[] = []) => ({
  TaskTemplate: { ContainerSpec: { Image: image }, Placement: { Constraints: constraints } },
});
const hostOf = (name: string): number => Number(name.slice('node'.length));
const numberOf = ({ nodes }: Look, id: string | undefined): number =>
  hostOf(nodes.find(({ ID }) => ID === id)?.Description.Hostname ?? '');
const nodesThat = ({ nodes }: Look, hold: (node: Node) => boolean): Set<string> =>
  new Set(nodes.filter(hold).map(({ ID }) => ID));
/** Tasks that run where they are to run. */
function running(look: Look): Task[] {
  const fit = nodesThat(look, ({ Status, Spec }) => Status.State === 'ready' && Spec.Availability === 'active');
  return look.tasks.filter(
    ({ Status, DesiredState, NodeID }) =>
      Status.State === 'running' && DesiredState === 'running' && fit.has(NodeID ?? ''),
  );
}
/** So many tasks run, and nothing is still to end on a machine that is there. */
function settled(look: Look, count: number): boolean {
  const there = nodesThat(look, ({ Status }) => Status.State === 'ready');
  const ending = look.tasks.filter(
    ({ Status, DesiredState, NodeID }) =>
      DesiredState !== 'running' && /running|ing$|ready/.test(Status.State ?? '') && there.has(NodeID ?? ''),
  );
  return running(look).length === count && ending.length === 0;
}
const isReady = ({ nodes }: Look, count: number): boolean =>
  nodes.filter(({ Status }) => Status.State === 'ready').length === count;
const areReachable = ({ nodes }: Look): boolean =>
  nodes.every(({ ManagerStatus }) => ManagerStatus?.Reachability !== 'unreachable');
const scale =
  (replicas: number) =>
  (stage: Stage, { services }: Look) =>
    stage.update(services[0]!, (spec) => {
      spec.Mode = { Replicated: { Replicas: replicas } };
    });
const makeAvailable =
  (host: number, availability: 'active' | 'drain') =>
  (stage: Stage, { nodes }: Look) => {
    const { ID, Version, Spec } = nodes.find(({ Description }) => Description.Hostname === `node${host}`)!;
    return stage.send('POST', `/nodes/${ID}/update?version=${Version.Index}`, { ...Spec, Availability: availability });
  };

/** The leader that lost its power. */
const leaderOf = (look: Look): number =>
  numberOf(look, look.nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader)?.ID);

/** The script; each has a memory of its own, because leaders may differ. */
function script(): Step[] {
  let leader = 0;
  return [
    {
      name: 'a service is created',
      act: (stage) =>
        stage.send('POST', '/services/create', {
          Name: 'web',
          ...web('nginx:1.25'),
          Mode: { Replicated: { Replicas: 5 } },
        }),
      isDone: (look) => settled(look, 5),
    },
    { name: 'scaled up', act: scale(10), isDone: (look) => settled(look, 10) },
    { name: 'scaled down', act: scale(5), isDone: (look) => settled(look, 5) },
    {
      name: 'updated, two at a time',
      act: (stage, { services }) =>
        stage.update(services[0]!, (spec) => {
          spec.TaskTemplate.ContainerSpec!.Image = 'nginx:1.26';
          spec.UpdateConfig = { Parallelism: 2, Order: 'stop-first', FailureAction: 'pause', MaxFailureRatio: 0 };
        }),
      isDone: (look) => look.services[0]?.UpdateStatus?.State === 'completed',
    },
    {
      name: 'a container is killed',
      act(stage, before) {
        const task = running(before)[0]!;
        const container = task.Status.ContainerStatus?.ContainerID;
        return stage.send('POST', `/containers/${container}/kill`, undefined, numberOf(before, task.NodeID));
      },
      isDone: (look) => settled(look, 5) && look.tasks.some(({ Status }) => Status.State === 'failed'),
    },
    {
      name: 'no node fits a service',
      act: (stage) =>
        stage.send('POST', '/services/create', { Name: 'nowhere', ...web('nginx:1.25', ['node.labels.zone==none']) }),
      isDone: ({ tasks }) => tasks.some(({ Status }) => Status.State === 'pending' && Status.Err),
    },
    {
      name: 'it is removed',
      act: (stage) => stage.send('DELETE', '/services/nowhere'),
      isDone: ({ tasks }) => tasks.every(({ Status }) => Status.State !== 'pending'),
    },
    { name: 'a node is drained', act: makeAvailable(4, 'drain'), isDone: (look) => settled(look, 5) },
    { name: 'and made active', act: makeAvailable(4, 'active'), isDone: (look) => settled(look, 5) },
    {
      name: 'a worker loses its power',
      act: (stage) => stage.power(HOSTS, false),
      isDone: (look) => isReady(look, 4) && settled(look, 5),
    },
    {
      name: 'and gets it back',
      act: (stage) => stage.power(HOSTS, true),
      isDone: (look) => isReady(look, 5) && settled(look, 5),
    },
    {
      name: 'the leader loses its power',
      act(stage, before) {
        leader = leaderOf(before);
        stage.power(leader, false);
      },
      isDone: (look) => isReady(look, 4) && settled(look, 5),
    },
    {
      name: 'and gets it back',
      act: (stage) => stage.power(leader, true),
      isDone: (look) => isReady(look, 5) && areReachable(look) && settled(look, 5),
    },
    {
      name: 'the service is removed',
      act: (stage) => stage.send('DELETE', '/services/web'),
      isDone: ({ tasks }) => tasks.length === 0,
    },
  ];
}

/** Plays the script on both and prints what came of it; returns how many steps differ. */
export async function compareWithSimulator(): Promise<number> {
  const simulated: Trail[][][] = [];
  for (const seed of SEEDS) simulated.push(await playAll(new Stage(simulatedGround(seed)), () => {}));
  let differing = 0;
  try {
    console.log('real, simulated: how many nodes or tasks went through these states, and after how many seconds');
    await playAll(new Stage(realGround()), ({ name }, trails, index) => {
      const comparisons = compareTrails(
        trails,
        simulated.map((steps) => steps[index]!),
      );
      const agrees = comparisons.every((one) => one.agrees);
      if (!agrees) differing++;
      console.log(`${agrees ? 'ok  ' : 'FAIL'} ${name}`);
      for (const comparison of comparisons) console.log(line(comparison));
    });
  } finally {
    endSwarm();
  }
  return differing;
}

async function playAll(stage: Stage, onStep: (step: Step, trails: Trail[], index: number) => void): Promise<Trail[][]> {
  const all: Trail[][] = [];
  for (const step of script()) {
    const trails = await stage.play(step);
    onStep(step, trails, all.length);
    all.push(trails);
  }
  return all;
}

function line({ trail, real, simulated, agrees }: Comparison): string {
  const side = (one: Group | null) => (one ? `${one.count} × ${one.words.slice(1).map(spanOf).join(', ')} s` : 'never');
  return `  ${agrees ? ' ' : '!'} ${side(real).padEnd(26)} ${side(simulated).padEnd(34)} ${trail}`;
}

/** `3.1` or `3.1-4.5`. */
function spanOf({ at }: Group['words'][number]): string {
  const [from, to] = [at[0]!.toFixed(1), at.at(-1)!.toFixed(1)];
  return from === to ? from : `${from}-${to}`;
}
