/**
 * Traefik's settings as one flat table, whether they come from flags, variables, labels or files. Keys are in lower
 * case and joined by dots. Lists of values are joined by commas, and lists of tables are numbered.
 * Simplified: files are read line by line, so YAML anchors, and values that span lines, are reported as not modelled.
 */
import type { ProgramContext } from '../../../engine/runtime/program.ts';

export type Settings = Record<string, string>;

export interface ParsedFile {
  readonly settings: Settings;
  /** The numbers of the lines that were not understood. */
  readonly skipped: number[];
}

const DEFAULT_FILES = ['/etc/traefik/traefik', 'traefik'].flatMap((base) =>
  ['toml', 'yaml', 'yml'].map((ending) => `${base}.${ending}`),
);

/** The static configuration has one source: a file, or else flags, or else environment variables. */
export function staticSettings(
  { files, config }: { files: Pick<ProgramContext['files'], 'read'>; config: Pick<ProgramContext['config'], 'env'> },
  args: readonly string[],
): ParsedFile & { source: string } {
  const flags: Settings = {};
  for (const [at, word] of args.entries()) {
    const [, key, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = args[at + 1];
    if (key !== undefined)
      flags[key.toLowerCase()] = value ?? (next === undefined || next.startsWith('-') ? 'true' : next);
  }
  const path = [flags.configfile ?? [], DEFAULT_FILES].flat().find((name) => files.read(name) !== null);
  if (path !== undefined) return { ...parseFile(path, files.read(path)!), source: `file: ${path}` };
  if (Object.keys(flags).length > 0) return { settings: flags, skipped: [], source: 'flags.' };
  const entries = config.env.map((entry) => /^TRAEFIK_(\w+)=(.*)$/s.exec(entry)).filter((match) => match !== null);
  const settings = Object.fromEntries(
    entries.map(([, key, value]) => [key!.toLowerCase().replaceAll('_', '.'), value!]),
  );
  return { settings, skipped: [], source: 'environment variables.' };
}

export function parseFile(path: string, text: string): ParsedFile {
  const file: ParsedFile = { settings: {}, skipped: [] };
  const read = path.endsWith('.toml') ? tomlReader(file.settings) : yamlReader(file.settings);
  for (const [index, row] of text.split(/\r?\n/).entries()) {
    const line = row.replace(/("[^"]*"|'[^']*')|(?:^|\s)#.*/g, '$1').trimEnd();
    if (line !== '' && line !== '---' && !read(line)) file.skipped.push(index + 1);
  }
  return file;
}

function scalar(text: string): string {
  if (/^\[.*\]$/.test(text))
    return text
      .slice(1, -1)
      .split(',')
      .map((item) => scalar(item.trim()))
      .join(',');
  return text === '{}' ? 'true' : text.replace(/^(["'])(.*)\1$/, '$2');
}

/** Returns a function that reads one line, and returns false if it cannot. */
function yamlReader(settings: Settings): (line: string) => boolean {
  let open: { indent: number; key: string }[] = [];
  let items = 0;
  return (line) => {
    const [, space = '', dash = '', rest = ''] = /^(\s*)(-\s+)?(.*)$/.exec(line)!;
    // A list may be indented as far as its key.
    const indent = space.length + (dash === '' ? 0 : 0.5);
    open = open.filter((level) => level.indent < indent);
    const path = (): string => open.map((level) => level.key).join('.');
    const [, key, value = ''] = /^["']?([\w.@-]+)["']?:(?:\s+(.*))?$/.exec(rest) ?? [];
    if (key === undefined) {
      if (dash !== '')
        settings[path()] = [...listOf(settings[path()]).filter((item) => item !== 'true'), scalar(rest)].join(',');
      return dash !== '';
    }
    if (dash !== '') open.push({ indent, key: String(items++) });
    open.push({ indent: space.length + dash.length, key: key.toLowerCase() });
    settings[path()] = value === '' ? 'true' : scalar(value);
    return !/^([&*|>]|\{.*:)/.test(value);
  };
}

function tomlReader(settings: Settings): (line: string) => boolean {
  let table = '';
  let items = 0;
  return (line) => {
    const [, brackets, name] = /^\s*(\[\[?)([^\]]+)\]\]?$/.exec(line) ?? [];
    const [, key, value = ''] = /^\s*([\w.-]+)\s*=\s*(.*[^[])$/.exec(line) ?? [];
    if (name !== undefined) {
      table = `${name.toLowerCase().replaceAll('"', '')}${brackets === '[[' ? `.${items++}` : ''}.`;
      settings[table.slice(0, -1)] = 'true';
    } else if (key !== undefined) settings[`${table}${key.toLowerCase()}`] = scalar(value);
    return name !== undefined || key !== undefined;
  };
}

/** Returns the settings below a key, without that prefix. */
export function below(settings: Settings, key: string): Settings {
  const entries = Object.entries(settings).filter(([own]) => own.startsWith(`${key}.`));
  return Object.fromEntries(entries.map(([own, value]) => [own.slice(key.length + 1), value]));
}

/** Returns the named tables below a key, such as the routers of `http.routers`. */
export function tables(settings: Settings, key: string): [name: string, settings: Settings][] {
  const inner = below(settings, key);
  return [...new Set(Object.keys(inner).map((own) => own.split('.')[0]!))].map((name) => [name, below(inner, name)]);
}

/** A feature is on if its key is set, or any key below it. */
export function isOn(settings: Settings, key: string): boolean {
  return settings[key]?.toLowerCase() !== 'false' && (key in settings || Object.keys(below(settings, key)).length > 0);
}

export function listOf(value: string | undefined): string[] {
  return (value ?? '')
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/** Returns the keys that a pattern does not match, leaving out those that only hold other keys. */
export function keysOutside(settings: Settings, modelled: RegExp): string[] {
  return Object.keys(settings).filter((key) => !modelled.test(key) && Object.keys(below(settings, key)).length === 0);
}
