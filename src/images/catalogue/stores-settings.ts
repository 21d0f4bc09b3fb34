/** Finds a server's command in a container, and reads its flags, variables and files as one list of settings. */
import type { StoreImage } from './stores-table.ts';

/** Mounted files by path. Null: the content is unknown. The path of a folder with unknown content ends in a slash. */
export type MountedTexts = ReadonlyMap<string, string | null>;

/** Variables keep their names. Other keys are in lower case, with `_` for `-`. Facts about the container begin with `@`. */
export type StoreSetting = readonly [key: string, value: string];

export interface ServerStart {
  words: string[];
  /** The other commands of its start script. Null: the script cannot be read. */
  script: string[] | null;
}

const WRAPPER = /^(exec|env|then|else|--|-g|\w+=.*|(.*\/)?(tini|dumb-init|([\w-]*docker-)?entrypoint\.sh))$/;
const SHELL = /^(.*\/)?(ba|a|da)?sh$/;
/** `serve` is the command of every image that the catalogue lacks. */
const IMAGE_COMMAND = /^(-.*|serve|(\/opt\/bitnami\/.*)?\/run\.sh|\/etc\/(confluent|kafka)\/docker\/run)$/;
const JOB_SCRIPT = /init|setup|backup|dump|restore|migrat|create|seed|cron/;
const MOST_NESTED_SCRIPTS = 3;

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const unquoted = (text: string): string => text.replace(/["']/g, '').trim();
const keyOf = (name: string): string => (name.length > 1 ? name.toLowerCase().replaceAll('-', '_') : name);
const wordsIn = (text: string): string[] => (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map(unquoted);
const withoutComments = (text: string): string => text.replace(/(^|\s)#.*|<!--[\s\S]*?-->/g, '');

/** Returns null if the command line starts no server. */
export function serverStart(
  image: StoreImage,
  line: readonly string[],
  files: MountedTexts,
  depth = 0,
): ServerStart | null {
  const at = line.findIndex((word) => files.has(word) || !WRAPPER.test(word));
  if (at < 0) return depth === 0 || line.at(-1)?.endsWith('.sh') ? { words: [], script: [] } : null;
  const [first = '', ...rest] = line.slice(at);
  const words = [first.startsWith('-') || first.endsWith('.conf') ? first : baseName(first), ...rest];
  const isServer = new RegExp(`^(${image.server.source})( |$)`).test(words.join(' '));
  if (isServer || (!files.has(first) && IMAGE_COMMAND.test(first) && (depth === 0 || at > 0 || first[0] === '/')))
    return { words, script: line.slice(0, at) };
  if (/^(gosu|su-exec)$/.test(first)) return serverStart(image, rest.slice(1), files, depth);
  if (depth >= MOST_NESTED_SCRIPTS) return null;
  if (SHELL.test(first)) {
    const operands = rest.slice(
      Math.max(
        0,
        rest.findIndex((word) => !/^(-|pipefail$)/.test(word)),
      ),
    );
    if (rest.some((word) => /^-[a-z]*c[a-z]*$/.test(word)))
      return inScript(image, operands[0]!, operands.slice(2), files, depth);
    return operands.length > 0 ? serverStart(image, operands, files, depth + 1) : null;
  }
  const text = files.get(first);
  if (text) return inScript(image, text, rest, files, depth);
  const mayServe = (files.has(first) || first.endsWith('.sh')) && !JOB_SCRIPT.test(baseName(first));
  return mayServe && (files.has(first) || /start|entry|run/.test(first)) ? { words, script: null } : null;
}

function inScript(
  image: StoreImage,
  text: string,
  args: string[],
  files: MountedTexts,
  depth: number,
): ServerStart | null {
  const commands = withoutComments(text)
    .replace(/\\\n|\n(?=\s*--)/g, ' ')
    .split(/[\n;&|]+/);
  const starts = commands.map((command) =>
    serverStart(
      image,
      wordsIn(command).flatMap((word) => (word === '$@' ? args : word)),
      files,
      depth + 1,
    ),
  );
  const at = starts.findLastIndex((one) => one !== null);
  const start = starts[at];
  if (!start) return null;
  return {
    words: start.words,
    script: start.script && [...start.script, ...commands.filter((_, other) => other !== at)],
  };
}

export function flagSettings(words: readonly string[]): StoreSetting[] {
  const all = words.flatMap((word) => (word.startsWith('-') ? wordsIn(word) : word));
  return all.flatMap((word, at): StoreSetting[] => {
    const [, dashes, name, value] = /^(-E|-*)([\w.-]+)(?:=(.*))?$/.exec(word) ?? [];
    if (!name || (!dashes && value === undefined)) return [];
    const next = all[at + 1] ?? '';
    return [[keyOf(name), value ?? (next.startsWith('-') ? '' : next)]];
  });
}

/** Some variables hold further flags, or a whole configuration file. */
export function variableSettings(env: readonly string[]): StoreSetting[] {
  return env.flatMap((entry): StoreSetting[] => {
    const [name = '', value = ''] = entry.split(/=(.*)/s);
    if (/_(FLAGS|ARGS)$/.test(name)) return flagSettings(wordsIn(value));
    return /_CONFIG(URATION)?$/.test(name) ? fileSettings(value) : [[name, unquoted(value)]];
  });
}

/** Reads INI, YAML, JSON, XML and the like alike, by the innermost key. */
export function fileSettings(text: string): StoreSetting[] {
  return withoutComments(text)
    .split(/\n|(?<!\$)\{|[}<]|,(?=\s*["\w]+\s*:\s|\s*")/)
    .flatMap((line): StoreSetting[] => {
      const [, name, value = ''] = /^(?:- )?([\w.-]+)\s*[:=>]?\s*(.*?),?$/.exec(unquoted(line)) ?? [];
      return name ? [[keyOf(name), value]] : [];
    });
}

export function hasSetting(settings: readonly StoreSetting[], pattern: RegExp | undefined): boolean {
  const whole = pattern && new RegExp(`^(${pattern.source})$`, 's');
  return settings.some((setting) => whole?.test(setting.join('=')));
}

/** Returns the distinct values of the first of these keys that is set. */
export function valuesOf(settings: readonly StoreSetting[], keys: readonly string[] = []): string[] {
  const first = keys.find((key) => settings.some(([name]) => name === key));
  return [...new Set(settings.flatMap(([name, value]) => (name === first ? value : [])))];
}
