/**
 * Rewrites the ids, join tokens and versions in recorded inputs for a run in which they have shifted. An input holds no more than the
 * id, so the object is found from what the client must have known: a name next to the id, the answer that it had just received, or,
 * failing both, the object whose id lies closest in the random stream.
 */
import type { ApiRequest } from '../../protocol/api.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { DirectoryEntry } from '../../protocol/replay.ts';
import type { SessionInput } from '../simulation/recording.ts';
import type { World } from '../simulation/world.ts';

type Kind = DirectoryEntry['kind'];

const KIND_OF_ROUTE = new Map<string, Kind>([
  ['nodes', 'node'],
  ['services', 'service'],
  ['tasks', 'task'],
  ['networks', 'network'],
  ['secrets', 'secret'],
  ['configs', 'config'],
  ['containers', 'container'],
]);

/** Fields of request bodies that hold an id, with the field that holds the object's name. */
const ID_FIELDS = new Map<string, { kind: Kind; nameField?: string }>([
  ['SecretID', { kind: 'secret', nameField: 'SecretName' }],
  ['ConfigID', { kind: 'config', nameField: 'ConfigName' }],
  ['Target', { kind: 'network' }],
  ['Container', { kind: 'container' }],
  ['JoinToken', { kind: 'token' }],
]);

/** A swarm id, a container id in its short or long form, or a join token. */
const ID = /^([0-9a-z]{25}|[0-9a-f]{12,64}|SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25})$/;
const EMBEDDED_ID = /\b[0-9a-z]{25}\b/g;

/** An object further away than this many draws is not taken for the one that a request meant. */
const MAX_DISTANCE = 300;

interface Reference {
  kind: Kind;
  host: string;
  name?: string | undefined;
  /** Whether the closest object will do. Reads change nothing, so they are not worth a guess. */
  mayGuess: boolean;
}

export class IdResolver {
  /** Some recorded swarm id or token belongs to another object in this run, or to none. */
  hasShifted = false;
  /** The last input referred to an object of the saved run that has no counterpart here. */
  lacksObject = false;
  readonly #world: World;
  /** From recorded ids to ids of this run. */
  readonly #bound = new Map<string, string>();
  /** Every id that this run is known to have had. */
  readonly #seen = new Set<string>();
  /** By host: what the last request there created or looked up. */
  readonly #lastAnswer = new Map<string, string>();
  /** By kind: how far the ids have moved in their stream. */
  readonly #shift = new Map<Kind, number>();
  /** Both are valid for one input. */
  #directory: DirectoryEntry[] | null = null;
  #locate: ((id: string) => number | null) | null = null;

  constructor(world: World) {
    this.#world = world;
  }

  noteAnswer(host: string, body: unknown): void {
    const { ID: id, Id: otherId, JoinTokens: tokens } = fieldsOf(body);
    for (const one of [id, otherId]) if (typeof one === 'string') this.#lastAnswer.set(host, one);
    for (const token of Object.values(fieldsOf(tokens))) this.#seen.add(String(token));
  }

  /** `keepsVersion`: the request was rejected in the saved run, and a fresh version must not make it succeed. */
  resolve<Input extends SessionInput>(input: Input, keepsVersion = false): Input {
    this.#directory = null;
    this.#locate = null;
    this.lacksObject = false;
    if (input.kind === 'request') {
      const request = this.#request(input.host, input.request, keepsVersion);
      this.#lastAnswer.delete(input.host);
      return { ...input, request };
    }
    if (input.kind === 'fault' && input.fault.kind === 'container-crash')
      return {
        ...input,
        fault: { ...input.fault, container: this.#container(input.fault.machine, input.fault.container) },
      };
    if (input.kind === 'connect' && input.origin !== 'outside' && input.origin.container) {
      const { machine, container } = input.origin;
      return { ...input, origin: { machine, container: this.#container(machine, container) } };
    }
    return input;
  }

  #container(host: string, id: string): string {
    return this.#id(id, { kind: 'container', host, mayGuess: true });
  }

  #request(host: string, request: ApiRequest, keepsVersion: boolean): ApiRequest {
    const mayGuess = request.method !== 'GET' && request.method !== 'HEAD' && !keepsVersion;
    const [, route = '', recorded, ...rest] = request.path.split('/');
    const kind = KIND_OF_ROUTE.get(route);
    const resolved = { ...request };
    let target = recorded;
    if (kind && recorded !== undefined) {
      const { Name } = fieldsOf(request.body);
      // The name in a node's spec is not its host name.
      const name = rest[0] === 'update' && kind !== 'node' && typeof Name === 'string' ? Name : undefined;
      target = this.#id(recorded, { kind, host, name, mayGuess });
      resolved.path = ['', route, target, ...rest].join('/');
    }
    if (request.body !== undefined) resolved.body = this.#body(request.body, host, mayGuess);
    if (request.query) resolved.query = this.#body(request.query, host, false) as Record<string, string>;
    if (resolved.query?.version !== undefined && !keepsVersion) {
      const object = this.#entries(host).find((entry) =>
        kind ? entry.kind === kind && (entry.id === target || entry.name === target) : entry.kind === 'cluster',
      );
      if (object?.version !== undefined) resolved.query.version = String(object.version);
    }
    return resolved;
  }

  #body(value: unknown, host: string, mayGuess: boolean): unknown {
    // Filters and constraints have ids inside longer strings.
    if (typeof value === 'string') return value.replace(EMBEDDED_ID, (id) => this.#bound.get(id) ?? id);
    if (Array.isArray(value)) return value.map((item) => this.#body(item, host, mayGuess));
    if (typeof value !== 'object' || value === null) return value;
    const fields = fieldsOf(value);
    return Object.fromEntries(
      Object.entries(fields).map(([key, inner]) => {
        const field = ID_FIELDS.get(key);
        if (!field || typeof inner !== 'string') return [key, this.#body(inner, host, mayGuess)];
        const name = field.nameField && String(fields[field.nameField]);
        return [key, this.#id(inner, { kind: field.kind, host, name, mayGuess })];
      }),
    );
  }

  #id(recorded: string, reference: Reference): string {
    if (!ID.test(recorded)) return recorded;
    const { kind, host, name } = reference;
    const bound = this.#bound.get(recorded);
    if (bound && name === undefined) return bound;
    const candidates = this.#entries(host).filter((entry) => entry.kind === kind && (entry.machine ?? host) === host);
    if (candidates.some((entry) => entry.name === recorded)) return recorded;
    const isValid = candidates.some(({ id }) => id.startsWith(recorded));
    if (isValid && !this.hasShifted && name === undefined) return this.#bind(recorded, recorded, kind);
    // An id that no run with this seed could produce was mistyped, and is left unchanged.
    const position = this.#positionOf(recorded);
    if (position === null) return recorded;
    const named = candidates.find((entry) => entry.name === name);
    if (named) return this.#bind(recorded, named.id, kind);
    if (bound) return bound;
    // It was removed or rotated in this run as in the saved one.
    if (!isValid && !this.hasShifted && kind !== 'container' && this.#wasOfKind(recorded, kind)) return recorded;
    const taken = new Set(this.#bound.values());
    const free = candidates.filter(({ id }) => !taken.has(id));
    const answered = free.find(({ id }) => id === this.#lastAnswer.get(host));
    const found = answered ?? (reference.mayGuess ? this.#closest(position, kind, free) : undefined);
    if (found) return this.#bind(recorded, found.id, kind);
    this.lacksObject ||= !isValid;
    return recorded;
  }

  #wasOfKind(id: string, kind: Kind): boolean {
    return this.#seen.has(kind === 'token' ? id : `${kind} ${id}`);
  }

  #closest(position: number, kind: Kind, candidates: readonly DirectoryEntry[]): DirectoryEntry | undefined {
    const expected = position + (this.#shift.get(kind) ?? this.#shift.get('service') ?? 0);
    let best: DirectoryEntry | undefined;
    // A container is narrowed down by its host already.
    let least = kind === 'container' ? Number.POSITIVE_INFINITY : MAX_DISTANCE;
    for (const candidate of candidates) {
      const distance = Math.abs((this.#positionOf(candidate.id) ?? Number.POSITIVE_INFINITY) - expected);
      if (distance < least) [best, least] = [candidate, distance];
    }
    return best;
  }

  #bind(recorded: string, id: string, kind: Kind): string {
    this.#bound.set(recorded, id);
    if (id.startsWith(recorded)) return id;
    // Containers draw from a stream of their own, in an order that any delay changes.
    this.hasShifted ||= kind !== 'container';
    const [from, to] = [this.#positionOf(recorded), this.#positionOf(id)];
    if (from !== null && to !== null) this.#shift.set(kind, to - from);
    return id;
  }

  /** Of a join token, only the last part is drawn. */
  #positionOf(id: string): number | null {
    this.#locate ??= this.#world.idLocator();
    return this.#locate(id.slice(id.lastIndexOf('-') + 1));
  }

  #entries(host: string): DirectoryEntry[] {
    if (!this.#directory) {
      this.#directory = this.#world.directory(host);
      for (const { kind, id } of this.#directory) this.#seen.add(kind === 'token' ? id : `${kind} ${id}`);
    }
    return this.#directory;
  }
}
