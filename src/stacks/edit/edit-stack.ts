/** Edits the files of a stack. The edits change the files' values first, and `rewriteYaml` makes each text follow. */
import { readYaml } from '../../cli/compose/read-yaml.ts';
import { isMapping, type Value } from '../../cli/compose/value.ts';
import { isSame, rewriteYaml } from './rewrite-yaml.ts';

export type Plain = string | number | boolean | null | Plain[] | { [key: string]: Plain };
type Path = readonly string[];

/** Missing parents are created. A removal drops the parents that it empties, unless their name alone has a meaning. */
export type Edit = { path: Path } & (
  | { set: Plain }
  | { append: string }
  | { label: readonly [key: string, value: string] }
  | { remove: true }
  | { removeItems: RegExp }
);

/** Returns the changed files, or null if an edit cannot be made safely. `order` is that of the `-c` flags. */
export function editStack(
  files: Readonly<Record<string, string>>,
  order: readonly string[],
  edits: readonly Edit[],
): Record<string, string> | null {
  const roots = new Map<string, Value>();
  for (const name of order) {
    const read = readYaml(files[name] ?? '');
    if (!read.ok || !isMapping(read.value)) return null;
    roots.delete(name);
    roots.set(name, read.value);
  }
  if (!edits.every((edit) => apply([...roots.values()], edit))) return null;
  const changed: Record<string, string> = {};
  for (const [name, root] of roots) {
    const text = rewriteYaml(files[name]!, root);
    if (text === null) return null;
    if (text !== files[name]) changed[name] = text;
  }
  return changed;
}

function apply(roots: Value[], edit: Edit): boolean {
  const { path } = edit;
  if (path.length === 0) return false;
  if ('remove' in edit) return roots.every((root) => drop(root, path));
  if ('removeItems' in edit) return roots.every((root) => dropItems(root, path, edit.removeItems));
  // Docker merges services, but takes a volume, network, secret or config whole from the last file that has it.
  const live = /^(volume|network|secret|config)s$/.test(path[0]!) ? [closest(roots, path.slice(0, 2))] : roots;
  if ('label' in edit) return putLabel(live, path, ...edit.label);
  const root = closest(live, path);
  if ('append' in edit) {
    if (live.flatMap((each) => at(each, path)).includes(edit.append)) return true;
    const list = at(root, path) ?? [];
    return Array.isArray(list) && put(root, path, [...list, edit.append]);
  }
  const value = toValue(edit.set);
  if (Array.isArray(value) && value.length > 0) {
    const joined = live.flatMap((each) => at(each, path) ?? []);
    if (isSame(joined, value)) return true;
  }
  // Collections are joined with those of earlier files, and a zero value may not override.
  if (!value || typeof value === 'object')
    for (const other of live) if (other !== root && at(other, path) !== value) drop(other, path);
  return put(root, path, value);
}

/** Returns the last of the files that have the most of the path. */
function closest(roots: Value[], path: Path): Value {
  if (path.length === 0) return roots[0] ?? null;
  return roots.findLast((root) => at(root, path) !== undefined) ?? closest(roots, path.slice(0, -1));
}

function at(root: Value, path: Path): Value | undefined {
  return path.reduce<Value | undefined>((value, key) => (isMapping(value) ? value.get(key) : undefined), root);
}

function put(parent: Value, [key, ...rest]: Path, value: Value): boolean {
  if (!isMapping(parent)) return false;
  const child = rest.length === 0 ? value : (parent.get(key!) ?? new Map());
  parent.set(key!, child);
  return rest.length === 0 || put(child, rest, value);
}

function putLabel(roots: Value[], path: Path, key: string, value: string): boolean {
  const isEntry = (item: Value): boolean => typeof item === 'string' && item.split('=')[0] === key;
  const isIn = (labels?: Value): boolean =>
    Array.isArray(labels) ? labels.some(isEntry) : isMapping(labels) && labels.has(key);
  const root = roots.findLast((each) => isIn(at(each, path))) ?? closest(roots, path);
  const labels = at(root, path);
  if (!Array.isArray(labels)) return String(at(root, [...path, key])) === value || put(root, [...path, key], value);
  const index = labels.findLastIndex(isEntry);
  labels[index < 0 ? labels.length : index] = `${key}=${value}`;
  return true;
}

function drop(root: Value, path: Path): boolean {
  const above = path.slice(0, -1);
  const parent = at(root, above);
  if (!isMapping(parent)) return !Array.isArray(parent);
  if (!parent.delete(path.at(-1)!) || parent.size > 0 || above.length === 0) return true;
  const isDeclaration = /^(volumes|(services\/[^/]+\/)?networks)\/[^/]+$/.test(above.join('/'));
  return isDeclaration ? put(root, above, null) : drop(root, above);
}

function dropItems(root: Value, path: Path, pattern: RegExp): boolean {
  const list = at(root, path) ?? [];
  if (!Array.isArray(list)) return false;
  // A mount in the long syntax is known by its target.
  const textOf = (item: Value): Value | undefined => (isMapping(item) ? item.get('target') : item);
  const kept = list.filter((item) => typeof textOf(item) !== 'string' || String(textOf(item)).search(pattern) < 0);
  return kept.length === list.length || (kept.length > 0 ? put(root, path, kept) : drop(root, path));
}

function toValue(plain: Plain): Value {
  if (typeof plain === 'number' && Number.isInteger(plain)) return BigInt(plain);
  if (plain === null || typeof plain !== 'object') return plain;
  if (Array.isArray(plain)) return plain.map(toValue);
  return new Map(Object.entries(plain).map(([key, value]) => [key, toValue(value)]));
}
