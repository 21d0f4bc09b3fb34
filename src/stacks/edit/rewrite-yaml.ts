/**
 * Changes a YAML text, one splice at a time, until Docker would read a wanted value from it. The text is read again
 * after each splice, so an alias gets an override only if it still differs once its anchor has changed.
 */
import { diffArrays } from 'diff';
import { isAlias, isMap, isSeq, type ParsedNode, parseDocument, type YAMLMap, type YAMLSeq } from 'yaml';
import { readYaml } from '../../cli/compose/read-yaml.ts';
import { isMapping, type Mapping, type Value } from '../../cli/compose/value.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { type Collection, YamlText } from './yaml-text.ts';

/** Ends a rewrite that never reaches its value. */
const maxSplices = 1000;

/** Returns null unless the result reads as `want`. */
export function rewriteYaml(source: string, want: Value): string | null {
  const bom = source.startsWith('\uFEFF') ? '\uFEFF' : '';
  const seen = new Set<string>();
  let candidates: Iterator<string> = [source.slice(bom.length)].values();
  for (let next = candidates.next(); !next.done && seen.size < maxSplices; next = candidates.next()) {
    const text = next.value;
    if (seen.has(text)) return null;
    const have = readYaml(text);
    // The removal of an anchor has to wait until its aliases are gone.
    if (!have.ok) continue;
    if (isSame(have.value, want)) return bom + text;
    seen.add(text);
    const { contents, errors } = parseDocument(text, { schema: 'failsafe', keepSourceTokens: true });
    if (errors.length > 0 || !isMap(contents) || !isMapping(have.value) || !isMapping(want)) return null;
    candidates = mapChanges(new YamlText(text), contents, have.value, want);
  }
  return null;
}

export function isSame(a: Value | undefined, b: Value | undefined): boolean {
  if (isMapping(a)) return isMapping(b) && a.size === b.size && [...a].every(([key, it]) => isSame(it, b.get(key)));
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((it, at) => isSame(it, b[at]));
  return !isMapping(b) && deepEqual(a, b);
}

function* mapChanges(text: YamlText, map: YAMLMap.Parsed, have: Mapping, want: Mapping): Generator<string> {
  const keys = map.items.map(({ key }) => String(key));
  for (const [at, key] of keys.entries())
    if (want.has(key)) yield* changes(text, map, at, have.get(key)!, want.get(key)!);
  // An inherited key cannot be unset, so copies of the others take the place of `<<`.
  const mayInherit = [...have.keys()].every((key) => want.has(key) || keys.includes(key));
  const added = [...want].filter(
    ([key, value]) => !keys.includes(key) && !(mayInherit && isSame(have.get(key), value)),
  );
  if (added.length > 0) yield text.insert(map, text.placeForKeys(map), new Map(added));
  for (const [at, key] of keys.entries()) if (key === '<<' ? !mayInherit : !want.has(key)) yield text.remove(map, at);
}

function* listChanges(text: YamlText, list: YAMLSeq.Parsed, have: Value[], want: Value[]): Generator<string> {
  const parts = diffArrays(have, want, { comparator: isSame });
  const at = parts[0]!.added || parts[0]!.removed ? 0 : parts.shift()!.value.length;
  if (parts[0]!.added) yield text.insert(list, at, parts[0]!.value);
  else if (parts[1]?.added) yield* changes(text, list, at, have[at]!, want[at]!);
  else yield text.remove(list, at);
}

function changes(text: YamlText, parent: Collection, at: number, have: Value, want: Value): Iterable<string> {
  if (isSame(have, want)) return [];
  const node: ParsedNode | null = isMap(parent) ? parent.items[at]!.value : parent.items[at]!;
  if (!node) return [];
  if (isMapping(have) && isMapping(want) && want.size > 0) {
    if (isMap(node)) return mapChanges(text, node, have, want);
    if (isAlias(node)) return [text.inherit(parent, at, node)];
  }
  if (isSeq(node) && Array.isArray(have) && Array.isArray(want) && want.length > 0)
    return listChanges(text, node, have, want);
  return [text.replace(parent, at, node, want)];
}
