/**
 * Repeats an action's recorded inputs on a copy that has moved on. They are used in place of the command line, which a
 * link does not hold, and which may depend on files and variables. Objects are found again by name, and a task's
 * container by its slot.
 */
import type { ApiRequest } from '../../../protocol/api.ts';
import type { Micros } from '../../../protocol/events.ts';
import { type Fault, hostsOfFault } from '../../../protocol/faults.ts';
import { fieldsOf } from '../../../protocol/fields-of.ts';
import type { DirectoryEntry } from '../../../protocol/replay.ts';
import { text } from '../../../protocol/untrusted.ts';
import { type Circumstances, FAILURE_KINDS } from '../../../protocol/what-if.ts';
import { SECOND, type Trial } from '../../copy/trial.ts';
import { isChange } from '../../history/action-log.ts';
import type { RecordedInput } from '../../simulation/recording.ts';
import type { World } from '../../simulation/world.ts';
import { mergeSpecs } from './merge-specs.ts';

interface Step {
  input: RecordedInput;
  /** The time since the step before it. */
  gap: Micros;
  /** The objects that it refers to, each with the word by which it does. */
  refers: readonly { word: string; entry: DirectoryEntry }[];
  /** The spec that an update replaced. */
  base?: unknown;
}

/** A request that is not answered by then no longer holds back the next. */
const ANSWER_LIMIT: Micros = 10 * SECOND;
const UPDATE_PATH = /^(\/(?:services|nodes)\/[^/]+|\/swarm)\/update$/;
const REPAIRS = /-(on|start|resume|mend|unclog|open|create|add)$/;

export class Action {
  readonly #steps: readonly Step[];

  /** `before` is the cluster just before the inputs, and `after` the same one at any time after them. */
  constructor(inputs: readonly RecordedInput[], before: World, after: World) {
    const specs = new Map<string, unknown>();
    const changes = inputs.filter(isChange);
    this.#steps = changes.map((input, index): Step => {
      const gap = input.at - (changes[index - 1] ?? input).at;
      const host = hostOf(input);
      const refers = host ? referencesIn(input, host, [...before.directory(host), ...after.directory(host)]) : [];
      const object = input.kind === 'request' && UPDATE_PATH.exec(input.request.path)?.[1];
      if (!object) return { input, gap, refers };
      const base = specs.get(object) ?? specOf(before, input.host, object);
      specs.set(object, input.request.body);
      return { input, gap, refers, base };
    });
  }

  /** The hosts that it breaks, repairs or updates. */
  get hosts(): string[] {
    const names = this.#steps.flatMap(({ input, refers }) => {
      if (input.kind === 'fault') return input.fault.kind === 'container-crash' ? [] : hostsOfFault(input.fault);
      if (input.kind === 'files') return input.host;
      return refers.filter(({ entry }) => entry.kind === 'node').map(({ entry }) => entry.name);
    });
    return [...new Set(names)];
  }

  /** See `Circumstances`. A container's crash follows its task anyway. */
  get fault(): Circumstances['fault'] {
    const input = this.#steps.length === 1 ? this.#steps[0]!.input : null;
    return input?.kind === 'fault' && 'machine' in input.fault && this.hosts.length === 1 ? input.fault : null;
  }

  /** See `Circumstances`. */
  get failure(): Circumstances['failure'] {
    if (this.#steps.length !== 1) return null;
    const [{ input, refers }, [target]] = [this.#steps[0]!, this.hosts];
    const fault = input.kind === 'fault' ? input.fault : null;
    const { path = '', body } = input.kind === 'request' ? input.request : {};
    if (fault?.kind === 'container-crash' || path.endsWith('/kill')) {
      const service = refers[0] && slotOf(refers[0].entry)?.replace(/\.\w+$/, '');
      return service ? { kind: 'container-crash', target: service } : null;
    }
    if (target === undefined || (fault?.kind === 'disk-lost' && fault.what === 'raft')) return null;
    const kind = fieldsOf(body).Availability === 'drain' ? 'drain' : FAILURE_KINDS.find((one) => one === fault?.kind);
    return kind ? { kind, target } : null;
  }

  /** True if it disturbs hosts, links or clients, which can take a while to show. */
  get isFault(): boolean {
    return this.#steps.some(({ input }) => input.kind !== 'request');
  }

  /** Returns false if it cannot bring back the missing tasks of this service. */
  mayRepair(service: string): boolean {
    return this.#steps.some(({ input, refers }) => {
      if (input.kind === 'fault') return REPAIRS.test(input.fault.kind);
      if (input.kind !== 'request') return input.kind === 'files';
      if (!/^\/(services|containers)\//.test(input.request.path)) return true;
      return refers.some(({ entry }) => entry.kind === 'service' && entry.name === service);
    });
  }

  /** Starts the action on a copy. */
  begin(trial: Trial): Repetition {
    return new Repetition(trial, this.#steps);
  }
}

export class Repetition {
  /** The error of the latest step. An earlier one is no failure: `docker run` pulls an image that it does not find. */
  error: string | null = null;
  readonly #trial: Trial;
  readonly #left: Step[];
  #lastAt: Micros;
  #awaited: number | null = null;
  /** The id in the latest answer that had one, which stands for any id that is not known by name. */
  #created = '';

  constructor(trial: Trial, steps: readonly Step[]) {
    this.#trial = trial;
    this.#left = [...steps];
    this.#lastAt = trial.world.now;
  }

  get isDone(): boolean {
    return this.#left.length === 0 && this.#awaited === null;
  }

  /** Takes the answers, and applies the steps that are due. */
  proceed(): void {
    const { world } = this.#trial;
    for (const reply of world.takeReplies()) {
      if (reply.id !== this.#awaited || (reply.type !== 'response' && reply.type !== 'refused')) continue;
      this.#awaited = null;
      const body = fieldsOf(reply.type === 'response' ? reply.response.body : {});
      this.#created = text(body, 'Id') || text(body, 'ID') || this.#created;
      if (reply.type === 'refused') this.error = 'Cannot connect to the Docker daemon. Is the docker daemon running?';
      else if (reply.response.status >= 400) this.error = `Error response from daemon: ${text(body, 'message')}`;
    }
    if (this.#left.length > 0 && world.now - this.#lastAt >= ANSWER_LIMIT) this.#awaited = null;
    while (this.#awaited === null && this.#left[0] && world.now - this.#lastAt >= this.#left[0].gap) {
      this.#lastAt = world.now;
      this.error = null;
      this.#apply(this.#left.shift()!);
    }
  }

  #apply(step: Step): void {
    const { input, base } = step;
    const trial = this.#trial;
    if (input.kind === 'fault') {
      const { value, host } = this.#adapted<Fault>(input.fault, step);
      const result = trial.fault(value.kind === 'container-crash' ? { ...value, machine: host } : value);
      if (!result.ok) this.error = result.error.message;
    } else if (input.kind === 'request') {
      const { value, host } = this.#adapted(input.request, step);
      this.#awaited = trial.send(host, rebased(value, base, trial.world, host));
    } else {
      const { at: _at, after: _after, ...bare } = input;
      trial.apply(bare);
    }
  }

  /** Replaces the ids in a step's fault or request. A task's container may now be on another host. */
  #adapted<Value>(recorded: Value, { input, refers }: Step): { value: Value; host: string } {
    const { world } = this.#trial;
    let host = hostOf(input) ?? '';
    let json = JSON.stringify(recorded);
    const directory = refers.length > 0 ? world.directory(host) : [];
    for (const { word, entry } of refers) {
      const found = counterpartOf(entry, directory, world);
      if (found) json = json.replaceAll(word, found.id);
      host = found?.machine ?? host;
    }
    const known = directory.map(({ id }) => id);
    const created = (id: string): string => (known.includes(id) || !this.#created ? id : this.#created);
    return { value: JSON.parse(json.replace(/(?<="path":"\/(?:containers|exec)\/)[0-9a-f]{64}/, created)), host };
  }
}

function hostOf(input: RecordedInput): string | undefined {
  if (input.kind === 'request') return input.host;
  return input.kind === 'fault' && input.fault.kind === 'container-crash' ? input.fault.machine : undefined;
}

/** A container may be named by its name or by the beginning of its id, and any other object by its id. */
function referencesIn(input: RecordedInput, host: string, directory: readonly DirectoryEntry[]): Step['refers'] {
  const json = JSON.stringify(input);
  const container =
    input.kind === 'request'
      ? /^\/containers\/([^/]+)/.exec(input.request.path)?.[1]
      : input.kind === 'fault' && input.fault.kind === 'container-crash' && input.fault.container;
  const named = directory.find(
    ({ kind, id, name, machine }) =>
      kind === 'container' && machine === host && container && (bare(name) === container || id.startsWith(container)),
  );
  const others = directory.filter(({ kind, id }) => kind !== 'container' && json.includes(id));
  return [
    ...(named && container && slotOf(named) !== null ? [{ word: container, entry: named }] : []),
    ...others.map((entry) => ({ word: entry.id, entry })),
  ];
}

const bare = (name: string): string => name.replace(/^\//, '');

/** Returns `web.3` for the container `web.3.TASK_ID`, and null for one that is not a task's. */
const slotOf = ({ name }: DirectoryEntry): string | null => /^(.+)\.[0-9a-z]{25}$/.exec(bare(name))?.[1] ?? null;

function counterpartOf(entry: DirectoryEntry, directory: DirectoryEntry[], world: World): DirectoryEntry | undefined {
  const ofKind = directory.filter(({ kind }) => kind === entry.kind);
  const same = ofKind.find(({ id }) => id === entry.id);
  if (entry.kind !== 'container') return same ?? ofKind.findLast(({ name }) => name === entry.name);
  const containers = world.snapshot().machines.flatMap(({ power, containers: own }) => (power ? own : []));
  const isRunning = ({ id }: DirectoryEntry): boolean =>
    containers.some((container) => container.id === id && container.state === 'running');
  return same && isRunning(same)
    ? same
    : (ofKind.find((one) => slotOf(one) === slotOf(entry) && isRunning(one)) ?? same);
}

function inspect(world: World, host: string, path: string): Readonly<Record<string, unknown>> {
  const response = world.peek(host, { method: 'GET', path })?.response;
  return fieldsOf(response?.status === 200 ? response.body : {});
}

const specOf = (world: World, host: string, path: string): unknown => inspect(world, host, path).Spec;

/** Gives an update the object's present version, and keeps what has changed in its spec. */
function rebased(request: ApiRequest, base: unknown, world: World, host: string): ApiRequest {
  const object = UPDATE_PATH.exec(request.path)?.[1];
  const { Spec, Version } = object ? inspect(world, host, object) : {};
  if (!Spec) return request;
  const query = { ...request.query, version: String(fieldsOf(Version).Index) };
  return { ...request, query, body: base ? mergeSpecs(base, request.body, Spec) : request.body };
}
