/** Describes the top-level variables of the user's files. It calls no getter, no trap of a proxy and no `toString`. */

import type { Variable } from '../../../../protocol/code-lines.ts';
import { native } from './host.ts';
import { isOwnFile, lineOf, type Site } from './sites.ts';

export type Reader = readonly [name: string, site: Site, read: () => unknown];

const MOST = { items: 6, depth: 3, characters: 60, variables: 200 };

const { apply, getOwnPropertyDescriptor, getPrototypeOf } = Reflect;
const getterOf = (owner: object, key: string) => getOwnPropertyDescriptor(owner, key)!.get!;
const fileOf = getterOf(Function.prototype, 'fileName');
const { getTime, toJSON } = Date.prototype;
const COLLECTIONS = {
  Map: { size: getterOf(Map.prototype, 'size'), entries: Map.prototype.entries },
  Set: { size: getterOf(Set.prototype, 'size'), entries: Set.prototype.entries },
};

/** By file. A file that is loaded again replaces its variables. */
const readers = new Map<string, readonly Reader[]>();

export function addVariables(list: readonly Reader[]): void {
  native.unmetered(() => readers.set(lineOf(list[0]![1]).file, list));
}

const ownValue = (owner: object, key: string): unknown => getOwnPropertyDescriptor(owner, key)?.value;

const cut = (text: string): string => (text.length > MOST.characters ? `${text.slice(0, MOST.characters)}…` : text);

const listed = (items: readonly string[], count: number): string =>
  [...items, ...(count > items.length ? ['…'] : [])].join(', ');

/** Returns the name of the user's class, '' for a plain object, and null for an object of Node.js or a package. */
function ownClassOf(value: object): string | null {
  const prototype = getPrototypeOf(value);
  if (prototype === null || prototype === Object.prototype) return '';
  const type = native.classOf(prototype) === 'Proxy' ? null : ownValue(prototype, 'constructor');
  if (typeof type !== 'function' || native.classOf(type) === 'Proxy') return null;
  const name = ownValue(type, 'name');
  return isOwnFile(apply(fileOf, type, [])) && typeof name === 'string' ? name : null;
}

/** Returns null for what is no data, such as a function, a server or a pool. */
function describe(value: unknown, depth: number): string | null {
  if (typeof value === 'string') return JSON.stringify(cut(value));
  if (typeof value === 'bigint') return cut(`${value}n`);
  if (typeof value === 'function') return null;
  if (typeof value !== 'object' || value === null) return String(value);
  const inner = (one: unknown): string => describe(one, depth + 1) ?? '…';
  const property = (key: string): string => {
    const found = getOwnPropertyDescriptor(value, key);
    return found?.get || found?.set ? '…' : inner(found?.value);
  };
  const shown = depth < MOST.depth ? MOST.items : 0;
  const kind = native.classOf(value);
  if (kind === 'Date') return apply(toJSON, new Date(apply(getTime, value, [])), []) ?? 'Invalid Date';
  if (kind === 'Map' || kind === 'Set') {
    const size: number = apply(COLLECTIONS[kind].size, value, []);
    const entries: [unknown, unknown][] = apply(COLLECTIONS[kind].entries, value, []).take(shown).toArray();
    const items = entries.map(([key, one]) => (kind === 'Map' ? `${inner(key)} => ${inner(one)}` : inner(key)));
    return size === 0 ? `${kind}(0)` : `${kind}(${size}) {${listed(items, size)}}`;
  }
  if (kind === 'Array') {
    const { length } = value as unknown[];
    const items = Array.from({ length: Math.min(length, shown) }, (_, index) => property(`${index}`));
    return `${length > 1 ? `(${length}) ` : ''}[${listed(items, length)}]`;
  }
  const name = kind === 'Object' ? ownClassOf(value) : null;
  if (name === null) return null;
  const keys = Object.keys(value);
  const items = keys.slice(0, shown).map((key) => `${cut(key)}: ${property(key)}`);
  return `${name && `${name} `}${keys.length > shown ? `(${keys.length}) ` : ''}{${listed(items, keys.length)}}`;
}

/** Returns `Variable[]` as JSON. It runs on a copy of the memory, which is then thrown away. */
export function describeVariables(): string {
  Reflect.set(Error, 'prepareStackTrace', undefined);
  const variables = [...readers.values()].flat().flatMap(([name, site, read]): Variable[] => {
    try {
      const value = describe(read(), 0);
      return value === null ? [] : [{ ...lineOf(site), name, value }];
    } catch (error) {
      // The program has not reached its declaration.
      if (error instanceof ReferenceError) return [];
      throw error;
    }
  });
  return JSON.stringify(variables.slice(0, MOST.variables));
}
