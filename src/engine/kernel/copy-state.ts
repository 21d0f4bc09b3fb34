/**
 * Copies simulation state faster, and into less memory, than a structured clone. State is plain data (objects, arrays,
 * maps, sets, typed arrays), and immutable objects (trace events, log entries, store objects) are shared instead of
 * copied. Two references to the same object still refer to one object in the copy.
 */
import { byId } from './by-id.ts';

/** Which objects are shared. */
type Shared = Pick<WeakSet<object>, 'has'>;

/**
 * Copies `state`. Objects in `shared`, and everything reachable from them, keep their identity. `weight` is the number
 * of objects copied. Throws on anything that is not plain data.
 */
export function copyState<State>(state: State, shared: Shared = new Set<object>()): { copy: State; weight: number } {
  const copier = new Copier(shared);
  return { copy: copier.copy(state) as State, weight: copier.copies.size };
}

/** Throws if an object is an instance of a class. */
export function assertPlain(value: object): void {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null)
    throw new Error(`an object of class ${value.constructor.name} in the state of a world`);
}

class Copier {
  readonly copies = new Map<object, object>();
  private readonly shared: Shared;

  constructor(shared: Shared) {
    this.shared = shared;
  }

  copy(value: unknown): unknown {
    if (typeof value === 'function' || typeof value === 'symbol')
      throw new Error(`a ${typeof value} in the state of a world`);
    if (typeof value !== 'object' || value === null || this.shared.has(value)) return value;
    return this.copies.get(value) ?? this.copyObject(value);
  }

  private copyObject(value: object): object {
    if (Array.isArray(value))
      return this.fill(value, [] as unknown[], (copy) => {
        for (let i = 0; i < value.length; i++) copy[i] = this.copy(value[i]);
      });
    if (value instanceof Map)
      return this.fill(value, new Map<unknown, unknown>(), (copy) => {
        for (const [key, item] of value) copy.set(this.copy(key), this.copy(item));
      });
    if (value instanceof Set)
      return this.fill(value, new Set<unknown>(), (copy) => {
        for (const item of value) copy.add(this.copy(item));
      });
    if (ArrayBuffer.isView(value)) return this.fill(value, (value as Uint8Array).slice(), () => {});
    assertPlain(value);
    const prototype: unknown = Object.getPrototypeOf(value);
    return this.fill(value, prototype === null ? byId<unknown>() : ({} as Record<string, unknown>), (copy) => {
      for (const key in value) copy[key] = this.copy((value as Record<string, unknown>)[key]);
    });
  }

  /** Registers the copy before filling it, because its contents may refer back to it. */
  private fill<Copy extends object>(original: object, copy: Copy, fill: (copy: Copy) => void): Copy {
    this.copies.set(original, copy);
    fill(copy);
    return copy;
  }
}
