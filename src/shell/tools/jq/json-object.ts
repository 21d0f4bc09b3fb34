/**
 * Persistent JSON objects with cheap updates. All versions of an object share one map, which holds the members of the
 * most recently used version. Every other version stores only its difference from the next. Adding ten thousand members
 * one by one therefore does not copy the object ten thousand times.
 * Source: H. Baker, "Shallow Binding Makes Functional Arrays Fast".
 */
import type { Json } from './values.ts';

/** How a version differs from the next one: a member's value, or its absence. */
interface Difference {
  next: JsonObject;
  name: string;
  value: Json | undefined;
}

/** Members keep their insertion order, and any string can be a key. */
export class JsonObject implements Iterable<[string, Json]> {
  #members: Map<string, Json> | null;
  #difference: Difference | null = null;

  constructor(members: Iterable<readonly [string, Json]> = []) {
    this.#members = new Map(members);
  }

  /** Takes ownership of a map, which the caller must not change afterwards. */
  static over(members: Map<string, Json>): JsonObject {
    const object = new JsonObject();
    object.#members = members;
    return object;
  }

  static of(members: Readonly<Record<string, Json>>): JsonObject {
    return new JsonObject(Object.entries(members));
  }

  get size(): number {
    return this.#current().size;
  }

  get(name: string): Json | undefined {
    return this.#current().get(name);
  }

  has(name: string): boolean {
    return this.#current().has(name);
  }

  keys(): string[] {
    return [...this.#current().keys()];
  }

  values(): Json[] {
    return [...this.#current().values()];
  }

  [Symbol.iterator](): Iterator<[string, Json]> {
    return [...this.#current()][Symbol.iterator]();
  }

  /** The object with one member set: a new one comes last. */
  with(name: string, value: Json): JsonObject {
    const members = this.#current();
    const next = JsonObject.over(members);
    this.#leaveTo(next, name);
    members.set(name, value);
    return next;
  }

  /** The object without a member. */
  without(name: string): JsonObject {
    const members = new Map(this.#current());
    members.delete(name);
    return JsonObject.over(members);
  }

  /** Hands the map to another version, which is about to change the named member. */
  #leaveTo(next: JsonObject, name: string): void {
    this.#difference = { next, name, value: this.#members!.get(name) };
    this.#members = null;
  }

  /** The map, with the members of this version. */
  #current(): Map<string, Json> {
    if (this.#members) return this.#members;
    const versions: JsonObject[] = [];
    let at: JsonObject = this;
    while (at.#difference) {
      versions.push(at);
      at = at.#difference.next;
    }
    for (const version of versions.reverse()) {
      const { next, name, value } = version.#difference!;
      const members = next.#members!;
      next.#leaveTo(version, name);
      if (value === undefined) members.delete(name);
      else members.set(name, value);
      version.#members = members;
      version.#difference = null;
    }
    return this.#members!;
  }
}
