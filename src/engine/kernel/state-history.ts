/**
 * Takes successive read-only copies of one changing state. Whatever has not changed since the previous copy is shared
 * with it, so a copy costs only the memory of what changed. As in `copyState`, two references to one object stay one.
 */
import { byId } from './by-id.ts';
import { assertPlain } from './copy-state.ts';

/** Estimated bytes, by the serial number of the copy that first held them. */
export type BytesBySerial = Map<number, number>;

/** The latest copy of an object. */
interface Version {
  copy: object | null;
  /** The serial number of the copy that made this version. */
  born: number;
  /** The serial number of the copy that last visited the object. */
  visited: number;
  /** Its parts are being copied. */
  isOpen: boolean;
}

/** With an allowance for the strings and fractions that an object refers to. */
const OBJECT_BYTES = 56;
const FIELD_BYTES = 8;
/** A hash table has a header, and keeps about half of its slots free. */
const TABLE_BYTES = 160;
const TABLE_FIELD_BYTES = 16;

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
  /** The keys and copied values of the open objects. One stack serves all, so an unchanged object allocates nothing. */
  private readonly parts: unknown[] = [];
  private serial = 0;
  private tally: BytesBySerial = new Map();

  /** Objects in `shared` keep their identity. */
  constructor(shared: Pick<WeakSet<object>, 'has'>) {
    this.shared = shared;
  }

  /** `serial` must be greater than that of every earlier copy. Throws on anything that is not plain data. */
  take<State>(state: State, serial: number): { copy: State; bytes: BytesBySerial } {
    this.serial = serial;
    this.tally = new Map();
    return { copy: this.copy(state) as State, bytes: this.tally };
  }

  private copy(value: unknown): unknown {
    if (typeof value === 'function' || typeof value === 'symbol')
      throw new Error(`a ${typeof value} in the state of a world`);
    if (typeof value !== 'object' || value === null || this.shared.has(value)) return value;
    const { parts, serial } = this;
    let version = this.versions.get(value);
    if (!version) {
      version = { copy: null, born: 0, visited: 0, isOpen: false };
      this.versions.set(value, version);
    }
    // An object in a cycle is needed before it can be compared, so it counts as changed.
    if (version.visited === serial)
      return version.isOpen && version.born !== serial ? this.renew(version, value) : version.copy;
    version.visited = serial;
    version.isOpen = true;
    const from = parts.length;
    this.pushParts(value);
    version.isOpen = false;
    if (version.born === serial) fill(version.copy!, parts, from);
    else if (!version.copy || !holds(version.copy, parts, from)) fill(this.renew(version, value), parts, from);
    const fields = isCollection(value) ? parts.length - from : (parts.length - from) / 2;
    addBytes(this.tally, version.born, bytesOf(value, fields));
    while (parts.length > from) parts.pop();
    return version.copy;
  }

  private renew(version: Version, value: object): object {
    version.born = this.serial;
    version.copy = blankLike(value);
    return version.copy;
  }

  private pushParts(value: object): void {
    const { parts } = this;
    if (isList(value)) for (let i = 0; i < value.length; i++) parts.push(this.copy(value[i]));
    else if (value instanceof Set) for (const item of value) parts.push(this.copy(item));
    else if (value instanceof Map)
      value.forEach((item, key) => {
        parts.push(this.copy(key), this.copy(item));
      });
    else for (const key in value) parts.push(key, this.copy((value as Record<string, unknown>)[key]));
  }
}

function isList(value: object): value is unknown[] {
  return Array.isArray(value) || ArrayBuffer.isView(value);
}

function isCollection(value: object): boolean {
  return isList(value) || value instanceof Map || value instanceof Set;
}

/** Returns an object of the same kind and size for `fill`. Cloning gives the most compact layout. */
function blankLike(value: object): object {
  if (isList(value)) return value.slice();
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  assertPlain(value);
  return Object.getPrototypeOf(value) === null ? byId() : { ...value };
}

function fill(copy: object, parts: readonly unknown[], from: number): void {
  const end = parts.length;
  if (isList(copy)) for (let i = from; i < end; i++) copy[i - from] = parts[i];
  else if (copy instanceof Set) for (let i = from; i < end; i++) copy.add(parts[i]);
  else if (copy instanceof Map) for (let i = from; i < end; i += 2) copy.set(parts[i], parts[i + 1]);
  else for (let i = from; i < end; i += 2) (copy as Record<string, unknown>)[parts[i] as string] = parts[i + 1];
}

/** Returns true if `copy` consists of exactly the parts from `from` on, in that order. */
function holds(copy: object, parts: readonly unknown[], from: number): boolean {
  let at = from;
  if (isList(copy) || copy instanceof Set) {
    for (const item of copy) if (!Object.is(item, parts[at++])) return false;
  } else if (copy instanceof Map) {
    for (const [key, item] of copy) if (!Object.is(key, parts[at++]) || !Object.is(item, parts[at++])) return false;
  } else {
    for (const key in copy)
      if (key !== parts[at++] || !Object.is((copy as Record<string, unknown>)[key], parts[at++])) return false;
  }
  return at === parts.length;
}
