/**
 * Completion for stack files: keys that the schema allows at the cursor, known values of a key, and names that the file
 * defines. A half-typed file is seldom valid YAML, so the key path is derived from the indentation.
 */
import type { EditorCompletion, EditorOption } from '../../protocol/editor.ts';
import { newestVersion, rulesFor } from './schema.ts';
import { type Rule, type TypeName, typeWord } from './validate.ts';

/** Returns the completions at offset `at`, or null if there are none. */
export function completeText(text: string, at: number): EditorCompletion | null {
  const lineStart = text.lastIndexOf('\n', at - 1) + 1;
  const before = text.slice(lineStart, at);
  const file = readOutline(text);
  // The cursor is in a key or a list item, as in `  - targ`. Groups: indentation, dashes, typed text.
  const key = /^(\s*)((?:- +)*)([\w.-]*)$/.exec(before);
  if (key) {
    const typed = key[3]!;
    const [column, isItem] = [before.length - typed.length, key[2] !== ''];
    const path = pathAt(text, lineStart, column, isItem);
    return completionOrNull(at - typed.length, [
      ...itemOptions(path, file, isItem),
      ...keyOptions(text, path, lineStart, column),
    ]);
  }
  // The cursor is in a value, as in `mode: glo` or `key: [a, "b`. Groups: indentation, dashes, key, typed text.
  const value = /^(\s*)((?:- +)*)([\w.-]+): +(?:\[(?:[^\]]*, *)?)?["']?([\w.-]*)$/.exec(before);
  if (!value) return null;
  const [, spaces, dashes, name, typed] = value;
  const path = [...pathAt(text, lineStart, spaces!.length + dashes!.length, dashes !== ''), name!];
  return completionOrNull(at - typed!.length, valueOptions(path, file));
}

/** Returns the key at offset `at`, if the schema allows it there. In its path, a name that the user has chosen is `*`. */
export function keyAt(text: string, at: number): { from: number; to: number; path: string[] } | null {
  const lineStart = text.slice(0, at).lastIndexOf('\n') + 1;
  const line = readLine(text.slice(lineStart).split('\n', 1)[0]!);
  if (!line?.key) return null;
  const from = text.indexOf(line.key, lineStart + line.column);
  const to = from + line.key.length;
  const path = [...pathAt(text, lineStart, line.column, line.dashes.length > 0), line.key];
  const rules = rulesFor(versionOf(text));
  if (at < lineStart + line.column || at > to || !rules || !descend(rules, path)) return null;
  return { from, to, path: path.map((part, depth) => (depth === 1 ? '*' : part)) };
}

function completionOrNull(from: number, options: EditorOption[]): EditorCompletion | null {
  return options.length === 0 ? null : { from, options };
}

// --- the key path at the cursor --------------------------------------------------------------------------------------

/** The path segment for a list item. */
const ITEM = '-';

interface Line {
  /** Column of the key, behind any dashes. */
  column: number;
  /** Columns of the dashes before it. */
  dashes: number[];
  key: string | null;
}

/** Returns null for a blank line or a comment. */
function readLine(line: string): Line | null {
  const match = /^(\s*)((?:- +|-$)*)(.*)\r?$/.exec(line);
  if (!match || match[3]!.startsWith('#') || (match[2] === '' && match[3] === '')) return null;
  const [, spaces, marks, rest] = match;
  const dashes = [...marks!.matchAll(/-/g)].map(({ index }) => spaces!.length + index);
  const key = /^["']?([^"':#\s][^"':]*)["']?:(?:\s|$)/.exec(rest!)?.[1] ?? null;
  return { column: spaces!.length + marks!.length, dashes, key };
}

/** Returns the key path from the root to the parent of a key in this column. List items appear as `-`. */
function pathAt(text: string, lineStart: number, column: number, inItem: boolean): string[] {
  const path: string[] = [];
  // Walks upwards from the cursor. Only a key or dash left of the column `limit` can be the next ancestor.
  let limit = column;
  const above = text.slice(0, lineStart).split('\n').slice(0, -1).reverse();
  const cursorLine = readLine(`${text.slice(lineStart).split('\n', 1)[0]} `);
  if (inItem) {
    path.unshift(ITEM);
    limit = cursorLine?.dashes[0] ?? limit;
    // A list may stand in the same column as its key.
    limit += 1;
  }
  for (const raw of above) {
    if (limit <= 0) break;
    const line = readLine(raw);
    if (!line) continue;
    const dash = line.dashes[0];
    if (dash !== undefined && dash < limit && line.column >= limit) {
      // A key of the item that begins on this line.
      if (line.column === limit || path[0] !== ITEM) path.unshift(ITEM);
      limit = dash + 1;
      continue;
    }
    if (line.key === null || line.column >= limit) continue;
    path.unshift(line.key);
    limit = line.column;
    if (dash !== undefined) {
      path.unshift(ITEM);
      limit = dash + 1;
    }
  }
  return path;
}

// --- keys -----------------------------------------------------------------------------------------------------------------------

function keyOptions(text: string, path: readonly string[], lineStart: number, column: number): EditorOption[] {
  const rules = rulesFor(versionOf(text));
  const rule = rules && descend(rules, path);
  if (!rule) return [];
  const taken = siblings(text, lineStart, column);
  const indent = ' '.repeat(column + 2);
  const options = new Map<string, EditorOption>();
  for (const alternative of alternatives(rule)) {
    for (const [label, property] of Object.entries(alternative.properties ?? {})) {
      if (taken.has(label) || options.has(label)) continue;
      options.set(label, { label, detail: kindOf(property), insert: insertionOf(label, property, indent) });
    }
  }
  return [...options.values()].sort((a, b) => (a.label < b.label ? -1 : 1));
}

function versionOf(text: string): string {
  const version = /^version: *["']?([\d.]+)/m.exec(text)?.[1] ?? newestVersion;
  return version === '3' ? newestVersion : version;
}

function alternatives(rule: Rule): Rule[] {
  return [rule, ...(rule.oneOf ?? []).flatMap(alternatives), ...(rule.suggests ? [rule.suggests] : [])];
}

/** Returns the rules that may apply at a key path, as one `oneOf` rule. Returns null if there are none. */
function descend(rule: Rule, path: readonly string[]): Rule | null {
  let rules = alternatives(rule);
  for (const part of path) {
    rules = rules.flatMap((one) => below(one, part)).flatMap(alternatives);
    if (rules.length === 0) return null;
  }
  return { oneOf: rules };
}

function below(rule: Rule, part: string): Rule[] {
  if (part === ITEM) return rule.items ? [rule.items] : [];
  const property = Object.hasOwn(rule.properties ?? {}, part) ? [rule.properties![part]!] : [];
  return [...property, ...(rule.patterns ?? []).filter(({ pattern }) => pattern.test(part)).map((one) => one.rule)];
}

/** Returns the keys that the mapping at the cursor already has. */
function siblings(text: string, lineStart: number, column: number): Set<string> {
  const keys = new Set<string>();
  const collect = (lines: readonly string[]): void => {
    for (const raw of lines) {
      const line = readLine(raw);
      if (!line) continue;
      if (line.column < column || (line.dashes.length > 0 && line.column > column)) break;
      if (line.column === column && line.key !== null) keys.add(line.key);
      if (line.dashes.length > 0 && line.column === column) break;
    }
  };
  collect(text.slice(0, lineStart).split('\n').slice(0, -1).reverse());
  collect(text.slice(lineStart).split('\n').slice(1));
  return keys;
}

function typesOf(rule: Rule): Set<TypeName> {
  return new Set(alternatives(rule).flatMap(({ types }) => types ?? []));
}

/** Names the type of value that a key takes, as the loader's errors do. */
function kindOf(rule: Rule): string {
  const types = [...typesOf(rule)].filter((type) => type !== 'null');
  if (rule.format === 'duration') return 'duration';
  return types.map(typeWord).join(' or ');
}

function insertionOf(label: string, rule: Rule, indent: string): string {
  const types = typesOf(rule);
  const takesText = types.has('string') || types.has('integer') || types.has('boolean') || types.has('number');
  if (types.has('array') && !takesText) return `${label}:\n${indent}- `;
  if (types.has('object') && !takesText) return `${label}:\n${indent}`;
  return `${label}: `;
}

// --- values -----------------------------------------------------------------------------------------------------------------------

/** The names defined in the file's top-level sections. */
type Outline = Readonly<Record<'services' | 'networks' | 'volumes' | 'secrets' | 'configs', string[]>>;

function readOutline(text: string): Outline {
  const outline: Outline = { services: [], networks: [], volumes: [], secrets: [], configs: [] };
  let section: string[] | null = null;
  let column: number | null = null;
  for (const raw of text.split('\n')) {
    const line = readLine(raw);
    if (!line || line.dashes.length > 0) continue;
    if (line.column === 0) {
      section = line.key !== null && Object.hasOwn(outline, line.key) ? outline[line.key as keyof Outline] : null;
      column = null;
      continue;
    }
    column ??= line.column;
    if (line.column === column && line.key !== null) section?.push(line.key);
  }
  return outline;
}

/** Offers the names that the file defines, for an item of a service's list such as `networks` or `depends_on`. */
function itemOptions(path: readonly string[], file: Outline, isItem: boolean): EditorOption[] {
  if (!isItem || path[0] !== 'services' || path.length !== 4) return [];
  const kind = path[2] === 'depends_on' || path[2] === 'links' ? 'services' : path[2];
  const names = kind !== undefined && Object.hasOwn(file, kind) ? file[kind as keyof Outline] : [];
  return names
    .filter((name) => name !== path[1])
    .map((label) => ({ label, detail: kind!.replace(/s$/, ''), ...(kind === 'volumes' && { insert: `${label}:` }) }));
}

/** The values to offer for a key. The pattern matches its path joined by spaces: `services web ports - mode`. */
const values: readonly (readonly [end: RegExp, ...values: string[]])[] = [
  [/deploy mode$/, 'replicated', 'global', 'replicated-job', 'global-job'],
  [/endpoint_mode$/, 'vip', 'dnsrr'],
  [/restart_policy condition$/, 'any', 'on-failure', 'none'],
  [/update_config failure_action$/, 'pause', 'continue', 'rollback'],
  [/rollback_config failure_action$/, 'pause', 'continue'],
  [/_config order$/, 'stop-first', 'start-first'],
  [/ports - mode$/, 'ingress', 'host'],
  [/ports - protocol$/, 'tcp', 'udp', 'sctp'],
  [/volumes - type$/, 'volume', 'bind', 'tmpfs', 'npipe', 'cluster'],
  [/bind propagation$/, 'rprivate', 'private', 'rshared', 'shared', 'rslave', 'slave'],
  [/preferences - spread$/, 'node.labels.'],
  [/^networks \S+ driver$/, 'overlay'],
  [/^volumes \S+ driver$/, 'local'],
  [/logging driver$/, 'json-file', 'local', 'journald', 'syslog', 'none'],
  [/ restart$/, 'no', 'always', 'on-failure', 'unless-stopped'],
  [/^version$/, '"3.8"', '"3.13"'],
];

function valueOptions(path: readonly string[], file: Outline): EditorOption[] {
  const keyPath = path.join(' ');
  const reference = /^services \S+ (secrets|configs|volumes) - source$/.exec(keyPath)?.[1];
  if (reference)
    return file[reference as keyof Outline].map((label) => ({ label, detail: reference.replace(/s$/, '') }));
  const known = values.find(([end]) => end.test(keyPath));
  if (known) return known.slice(1).map((label) => ({ label: String(label), detail: path.at(-1)! }));
  const rules = rulesFor(newestVersion);
  const rule = rules && descend(rules, path);
  return rule && typesOf(rule).has('boolean') ? ['true', 'false'].map((label) => ({ label, detail: 'boolean' })) : [];
}
