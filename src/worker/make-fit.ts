/**
 * Why a task is not on a machine, and the smallest change that would bring it there. Each change that is offered has been made on a copy of the
 * world, through the same commands and faults as anybody's, and the copy's own scheduler has said what comes of it.
 */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../protocol/events.ts';
import type { Fault } from '../protocol/faults.ts';
import type { Fit, TriedChange } from '../protocol/fit.ts';
import type { MachineView, Snapshot, TaskView } from '../protocol/snapshot.ts';
import type { CommandRunner } from './command-runner.ts';
import type { World, WorldCheckpoint } from './world.ts';
import { WorldDriver } from './world-driver.ts';

/** A dead daemon comes back and is heard within this; a task is placed a moment later. */
const HORIZON = 40_000_000;
const SAMPLE = 250_000;
const COLUMNS = 200;
const COMMAND_SECONDS = 30;

export interface FitPlatform {
  restoreWorld(checkpoint: WorldCheckpoint): World;
  turn(): Promise<void>;
}

/** Something that can be changed, not tried yet. */
interface Change {
  words: string;
  commands: string[];
  faults: Fault[];
}

/** The scheduler's refusal of a node, as it is in the trace. */
interface Refusal {
  filter: string;
  words: string;
  /** Others that would refuse it, too, each with its words. */
  also: [filter: string, words: string][];
}

/** Null: there is no such task or machine. */
export async function makeFit(
  world: World,
  runner: CommandRunner,
  taskId: string,
  machine: string,
  platform: FitPlatform,
): Promise<Fit | null> {
  const snapshot = world.snapshot();
  const task = snapshot.tasks.find(({ id }) => id === taskId);
  const host = snapshot.machines.find(({ name }) => name === machine);
  if (!task?.serviceName || !host) return null;
  const isHere = task.machine === machine;
  const refusal = isHere ? null : refusalOf(world, task, machine);
  const wanted = isHere ? [] : changesFor(snapshot, task, host, refusal);
  const changes: TriedChange[] = [];
  for (const change of wanted) {
    changes.push(await tried(world, runner, task, machine, change, platform));
    // One that works is enough, and the ones after it are larger.
    if (changes.at(-1)?.result === 'here') break;
  }
  const name = task.slot > 0 ? `${task.serviceName}.${task.slot}` : task.serviceName;
  return { service: task.serviceName, task: name, machine, refusal, isHere, changes };
}

/** The newest word of the scheduler about this machine and a task like this one; else what can be seen of the machine now. */
function refusalOf(world: World, task: TaskView, machine: string): Refusal | null {
  let newest: TraceEvent | null = null;
  for (const event of world.events()) {
    if (event.id > world.lastEventId) break;
    const isOfTask =
      event.objects.includes(`task:${task.id}`) || event.objects.includes(`service:${task.serviceId ?? ''}`);
    if (isOfTask && (event.kind === 'scheduler.unfit' || event.kind === 'scheduler.decision') && event.data?.refused)
      newest = event;
  }
  const rows = (newest?.data?.refused ?? []) as [string, string, string, [string, string][]][];
  const row = rows.find(([name]) => name === machine);
  const node = world.snapshot().nodes.find((one) => one.machine === machine);
  if (node && (node.state !== 'ready' || node.availability !== 'active')) {
    const words = node.state !== 'ready' ? t`the node is ${node.state}` : t`availability is ${node.availability}`;
    return {
      filter: 'ready',
      words,
      also: row ? [[row[1], row[2]] as [string, string], ...row[3]].filter(([filter]) => filter !== 'ready') : [],
    };
  }
  return row && row[1] !== 'ready' ? { filter: row[1], words: row[2], also: row[3] } : null;
}

/** Changes that may help, the smallest first. */
function changesFor(snapshot: Snapshot, task: TaskView, host: MachineView, refusal: Refusal | null): Change[] {
  if (!refusal) return [pinned(task, host.name)];
  const node = snapshot.nodes.find(({ machine }) => machine === host.name);
  const all: [string, string][] = [[refusal.filter, refusal.words], ...refusal.also];
  const parts = all.map(([filter, words]) =>
    remedies(filter, words, snapshot, task, host, node?.availability ?? 'active'),
  );
  if (parts.some((choices) => choices.length === 0)) return [];
  // With several filters in the way, the first remedy of each; the last one is varied.
  const [first = [], ...rest] = parts;
  return first.map((change) => joined([change, ...rest.map((choices) => choices[0] as Change)]));
}

const joined = (changes: Change[]): Change => ({
  words: changes.map(({ words }) => words).join(t`, and `),
  commands: changes.flatMap(({ commands }) => commands),
  faults: changes.flatMap(({ faults }) => faults),
});

const command = (words: string, ...commands: string[]): Change => ({ words, commands, faults: [] });
const fault = (words: string, ...faults: Fault[]): Change => ({ words, commands: [], faults });

function pinned({ serviceName }: TaskView, machine: string): Change {
  return command(
    t`let ${serviceName} run on ${machine} only`,
    `docker service update -d --constraint-add node.hostname==${machine} ${serviceName}`,
  );
}

/** What can be done about one filter. */
function remedies(
  filter: string,
  words: string,
  snapshot: Snapshot,
  { serviceName, serviceId, machine: isOn }: TaskView,
  host: MachineView,
  availability: string,
): Change[] {
  const { name } = host;
  switch (filter) {
    case 'ready':
      return readied(host, availability);
    case 'constraints':
      return constraintRemedies(words, name, serviceName);
    case 'resources': {
      const memory = /free ([\d.]+) MiB/.exec(words);
      // The words are rounded; what is reserved must not be more than there is.
      const megabytes = Math.ceil(Number(memory?.[1] ?? 1)) - 1;
      const cpus = /free ([\d.]+) CPU/.exec(words);
      if (memory)
        return [
          command(
            t`reserve ${megabytes} MiB`,
            `docker service update -d --reserve-memory ${megabytes}m ${serviceName}`,
          ),
        ];
      return cpus
        ? [
            command(
              t`reserve ${String(cpus[1])} CPUs`,
              `docker service update -d --reserve-cpu ${cpus[1]} ${serviceName}`,
            ),
          ]
        : [];
    }
    case 'max-replicas': {
      const most = Number(/at most (\d+)/.exec(words)?.[1] ?? 0);
      return most > 0
        ? [
            command(
              t`allow ${most + 1} per node`,
              `docker service update -d --replicas-max-per-node ${most + 1} ${serviceName}`,
            ),
          ]
        : [];
    }
    case 'host-ports': {
      const port = /port (\d+)\//.exec(words)?.[1];
      const other = snapshot.services.find(
        ({ id, ports }) =>
          id !== serviceId && ports.some(({ mode, published }) => mode === 'host' && String(published) === port),
      );
      if (other) return [command(t`scale ${other.name} to 0`, `docker service scale -d ${other.name}=0`)];
      const own = snapshot.services
        .find(({ id }) => id === serviceId)
        ?.ports.find(({ published }) => String(published) === port);
      return own && isOn !== name
        ? [
            command(
              t`publish port ${{ port: String(port) }} by the mesh instead of the host`,
              `docker service update -d --publish-rm ${own.target} --publish-add published=${port},target=${own.target} ${serviceName}`,
            ),
          ]
        : [];
    }
    default:
      return [];
  }
}

function readied({ name, power, cable, daemon, troubles }: MachineView, availability: string): Change[] {
  const done: Change[] = [];
  if (!power) done.push(fault(t`give ${name} power`, { kind: 'power-on', machine: name }));
  if (!cable) done.push(fault(t`mend the cable of ${name}`, { kind: 'cable-mend', machine: name }));
  if (power && daemon === 'stopped')
    done.push(fault(t`start the daemon of ${name}`, { kind: 'daemon-start', machine: name }));
  if (troubles?.paused) done.push(fault(t`let the daemon of ${name} go on`, { kind: 'daemon-resume', machine: name }));
  if (availability !== 'active')
    done.push(command(t`set ${name} to active`, `docker node update --availability active ${name}`));
  return done.length > 0 ? [joined(done)] : [];
}

/** `node.labels.zone==b, it is a`: another label, or no constraint. */
function constraintRemedies(words: string, machine: string, service: string): Change[] {
  const found = /^(\S+?)(==|!=)(.*), it is (.*)$/.exec(words);
  if (!found) return [];
  const [, key = '', operator = '', value = ''] = found;
  const label = /^node\.labels\.(.+)$/.exec(key)?.[1];
  const without = command(
    t`take the constraint ${key}${operator}${value} away`,
    `docker service update -d --constraint-rm ${key}${operator}${value} ${service}`,
  );
  if (label && operator === '==')
    return [
      command(
        t`give ${machine} the label ${label}=${value}`,
        `docker node update --label-add ${label}=${value} ${machine}`,
      ),
      without,
    ];
  if (label)
    return [
      command(t`take the label ${label} from ${machine}`, `docker node update --label-rm ${label} ${machine}`),
      without,
    ];
  return [without];
}

/** Makes the change on a copy of the world, and looks where the copy's scheduler puts the task and whom it refuses. */
async function tried(
  world: World,
  runner: CommandRunner,
  task: TaskView,
  machine: string,
  { words, commands, faults }: Change,
  platform: FitPlatform,
): Promise<TriedChange> {
  const steps = [...faults.map(({ kind }) => `${kind} ${machine}`), ...commands];
  const copy = platform.restoreWorld(world.checkpoint());
  copy.abandonClients();
  const driver = new WorldDriver(copy, { turn: () => platform.turn() });
  const there = runner.fork(driver);
  const from = copy.now;
  const lastEvent = copy.lastEventId;
  const host = copy.snapshot().quorum?.leader;
  if (!host) return { words, steps, result: 'not', machine: null, seconds: 0 };
  for (const one of faults) copy.fault(one);
  for (const line of commands) await there.run(host, line, COLUMNS, COMMAND_SECONDS);
  await until(driver, () => decisionOf(copy, task, lastEvent) !== undefined);
  const decision = decisionOf(copy, task, lastEvent);
  const seconds = (copy.now - from) / 1e6;
  if (!decision) return { words, steps, result: 'not', machine: null, seconds };
  const chosen = String(decision.data?.node);
  const refused = (decision.data?.refused ?? []) as [string][];
  const fits = !refused.some(([name]) => name === machine) && isReady(copy.snapshot(), machine);
  return { words, steps, result: chosen === machine ? 'here' : fits ? 'fits' : 'not', machine: chosen, seconds };
}

/** The copy's decision about the slot, after what was in the world already. */
function decisionOf(copy: World, task: TaskView, after: number): TraceEvent | undefined {
  const place = placeOf(copy.snapshot(), task);
  if (!place) return undefined;
  let found: TraceEvent | undefined;
  for (const event of copy.events())
    if (event.id > after && event.kind === 'scheduler.decision' && event.objects.includes(`task:${place.id}`))
      found = event;
  return found;
}

async function until(driver: WorldDriver, isSo: () => boolean): Promise<void> {
  const end = driver.world.now + HORIZON;
  while (driver.world.now < end && !isSo()) await driver.advance(Math.min(end, driver.world.now + SAMPLE));
}

const isReady = ({ nodes }: Snapshot, machine: string): boolean =>
  nodes.some((node) => node.machine === machine && node.state === 'ready');

/** The task that fills the slot now: an update may have replaced the one that was asked about. */
function placeOf({ tasks }: Snapshot, { serviceId, slot, id }: TaskView): TaskView | undefined {
  const own = tasks.filter(
    (task) =>
      task.serviceId === serviceId &&
      (slot > 0 ? task.slot === slot : task.id === id) &&
      ['running', 'ready'].includes(task.desiredState),
  );
  return own.sort((a, b) => a.createdAt - b.createdAt).at(-1);
}
