/**
 * Takes successive blueprints of one changing state, which must be plain data: objects, arrays, maps, sets and typed
 * arrays. Whatever has not changed since the previous blueprint is shared with it, so each costs only the memory of what
 * changed. A bare `ArrayBuffer` is never changed, so all blueprints and copies share it.
 */
import type { Blueprint } from './blueprint.ts';

/** Estimated bytes, by the serial number of the blueprint that first held them. */
export type BytesBySerial = Map<number, number>;

const NONE: never[] = [];

/** The latest record of an object. */
interface Version {
  blueprint: Blueprint | null;
  /** The serial number at which the blueprint was made. */
  born: number;
  /** The serial number at which the object was last visited. */
  visited: number;
  /** The bytes of the object and of the parts that were first reached through it. -1 while they are being visited. */
  bytes: number;
}

const OPEN = -1;

const buffers = new WeakMap<ArrayBuffer, Pick<Version, 'born' | 'visited'>>();

/** With an allowance for the strings and fractions that an object refers to. */
const OBJECT_BYTES = 56;
const FIELD_BYTES = 8;
/** An object, with its blueprint and the links. */
const BLUEPRINT_BYTES = 112;
/** A hash table has a header, and keeps about half of its slots free. */
const TABLE_BYTES = 160;
const TABLE_FIELD_BYTES = 16;
/** Buffers are the memory of running code, which is about ten times slower to replay, and so deserves that much more room. */
const BUFFER_WEIGHT = 0.1;

/** Estimates the memory of an object that holds `fields` references, without what they refer to. */
export function bytesOf(value: object, fields: number): number {
  const isTable = value instanceof Map || value instanceof Set;
  return isTable ? TABLE_BYTES + fields * TABLE_FIELD_BYTES : OBJECT_BYTES + fields * FIELD_BYTES;
}

export function addBytes(tally: BytesBySerial, serial: number, bytes: number): void {
  tally.set(serial, (tally.get(serial) ?? 0) + bytes);
}

export class StateHistory {
  private readonly versions = new WeakMap<object, Version>();
  private readonly shared: Pick<WeakSet<object>, 'has'>;
  /** The keys and recorded values of the open objects. One stack serves all, so an unchanged object allocates nothing. */
  private readonly parts: unknown[] = [];
  /** The positions in `parts` that hold blueprints. */
  private readonly linked: number[] = [];
  private serial = 0;
  private tally: BytesBySerial = new Map();
  private total = 0;

  /** Objects in `shared` are immutable and keep their identity. */
  constructor(shared: Pick<WeakSet<object>, 'has'> = new Set()) {
    this.shared = shared;
  }

  /**
   * `serial` must be greater than every earlier one. The `untouched` parts of the state are known to be as they were
   * the last time, so they are not read. Throws on anything that is not plain data.
   */
  take<State extends object>(
    state: State,
    serial: number,
    untouched: readonly object[] = [],
  ): { blueprint: Blueprint<State>; bytes: BytesBySerial } {
    this.tally = new Map();
    this.total = 0;
    for (const part of untouched) {
      const version = this.versions.get(part);
      if (version?.visited !== this.serial) continue;
      version.visited = serial;
      addBytes(this.tally, version.born, version.bytes);
    }
    this.serial = serial;
    return { blueprint: this.visit(state) as Blueprint<State>, bytes: this.tally };
  }

  private visit(value: object): Blueprint {
    const { parts, linked, serial, total } = this;
    let version = this.versions.get(value);
    if (!version) this.versions.set(value, (version = { blueprint: null, born: 0, visited: 0, bytes: 0 }));
    if (version.visited === serial) {
      // An object in a cycle is needed before it can be compared, so it counts as changed.
      if (version.bytes === OPEN && version.born !== serial) this.renew(version, value);
      version.blueprint!.isAliased = true;
      return version.blueprint!;
    }
    const from = parts.length;
    const linkedFrom = linked.length;
    version.visited = serial;
    version.bytes = OPEN;
    // A list of numbers refers to nothing. On the stack, its members would be boxed one by one.
    const numbers = isNumbers(value) ? value : null;
    if (!numbers) pushParts(parts, value);
    for (let at = from; at < parts.length; at++) {
      const part = parts[at];
      if (typeof part === 'function' || typeof part === 'symbol')
        throw new Error(`a ${typeof part} in the state of a world`);
      if (typeof part !== 'object' || part === null || this.shared.has(part)) continue;
      if (part instanceof ArrayBuffer) {
        this.count(part);
        continue;
      }
      parts[at] = this.visit(part);
      linked.push(at);
    }
    if (
      version.born !== serial &&
      !(version.blueprint && holds(version.blueprint, numbers ?? parts, numbers ? 0 : from))
    )
      this.renew(version, value);
    const blueprint = version.blueprint!;
    if (version.born === serial) {
      if (numbers) blueprint.parts = numbers.slice();
      else this.fill(blueprint, value, from, linkedFrom);
    }
    const fields = blueprint.kind === 'object' ? (parts.length - from) / 2 : parts.length - from;
    const bytes =
      BLUEPRINT_BYTES + (ArrayBuffer.isView(value) ? value.byteLength : (numbers?.length ?? fields) * FIELD_BYTES);
    addBytes(this.tally, version.born, bytes);
    this.total += bytes;
    version.bytes = this.total - total;
    while (parts.length > from) parts.pop();
    while (linked.length > linkedFrom) linked.pop();
    return blueprint;
  }

  private count(buffer: ArrayBuffer): void {
    let seen = buffers.get(buffer);
    if (!seen) buffers.set(buffer, (seen = { born: this.serial, visited: 0 }));
    if (seen.visited === this.serial) return;
    seen.visited = this.serial;
    const bytes = Math.ceil((BLUEPRINT_BYTES + buffer.byteLength) * BUFFER_WEIGHT);
    addBytes(this.tally, seen.born, bytes);
    this.total += bytes;
  }

  private renew(version: Version, value: object): void {
    version.born = this.serial;
    version.blueprint = { kind: kindOf(value), parts: NONE, links: NONE, isAliased: false };
  }

  private fill(blueprint: Blueprint, value: object, from: number, linkedFrom: number): void {
    const { parts } = this;
    const linked = this.linked.length > linkedFrom ? this.linked.slice(linkedFrom) : NONE;
    if (blueprint.kind !== 'object') {
      blueprint.parts = parts.slice(from);
      if (linked !== NONE) blueprint.links = linked.map((at) => at - from);
      return;
    }
    // Cloning gives the most compact layout.
    const fields: Record<string, unknown> = { ...value };
    for (const at of linked) fields[parts[at - 1] as string] = parts[at];
    blueprint.parts = fields;
    if (linked !== NONE) blueprint.links = linked.map((at) => parts[at - 1] as string);
  }
}

function pushParts(parts: unknown[], value: object): void {
  // For `value[i]`, V8 would convert every array to its most general layout, and then recompile all code that uses them.
  if (isList(value)) for (let i = 0; i < value.length; i++) parts.push(value.at(i));
  else if (value instanceof Set) for (const item of value) parts.push(item);
  else if (value instanceof Map) value.forEach((item, key) => void parts.push(key, item));
  else for (const key in value) parts.push(key, (value as Record<string, unknown>)[key]);
}

function isList(value: object): value is unknown[] {
  return Array.isArray(value) || ArrayBuffer.isView(value);
}

function isNumbers(value: object): value is number[] {
  return Array.isArray(value) ? value.findIndex((item) => typeof item !== 'number') < 0 : ArrayBuffer.isView(value);
}

function kindOf(value: object): Blueprint['kind'] {
  if (isList(value)) return 'list';
  if (value instanceof Map) return 'map';
  if (value instanceof Set) return 'set';
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === null) return 'table';
  if (prototype === Object.prototype) return 'object';
  throw new Error(`an object of class ${value.constructor.name} in the state of a world`);
}

/** Returns true if the blueprint consists of exactly the parts from `from` on, in that order. */
function holds({ kind, parts: held }: Blueprint, parts: readonly unknown[], from: number): boolean {
  let at = from;
  if (kind === 'object') {
    for (const key in held)
      if (key !== parts[at++] || !Object.is((held as Record<string, unknown>)[key], parts[at++])) return false;
  } else for (const item of held as unknown[]) if (!Object.is(item, parts[at++])) return false;
  return at === parts.length;
}
