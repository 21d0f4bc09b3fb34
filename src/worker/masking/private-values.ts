/**
 * Collects the variables, secrets and credentials of an imported stack or swarm. It reads only what saved work has always
 * held, the files and the requests, so it also covers the work of earlier releases and everything done since the import.
 */
import { parseDotEnv } from '../../cli/compose/project/dot-env.ts';
import { namedPaths, outlineOf } from '../../cli/compose/stack-references.ts';
import { decodeBase64Text } from '../../lib/base64.ts';
import { isCredentialPath, isEnvFile } from '../../lib/credential-names.ts';
import type { Assumption } from '../../protocol/import.ts';
import { fieldsOf } from '../../protocol/untrusted.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';
import {
  credentialsIn,
  credentialsOfSecret,
  credentialsOfSetting,
  credentialsOfVariable,
  isCredentialName,
} from './credentials.ts';
import { occursIn } from './replace-values.ts';

export interface Material {
  /** By the keys of `Start.files`. A path occurs once for each of its versions. */
  files: readonly (readonly [path: string, text: string])[];
  stackFiles: readonly string[];
  /** The names of the stack and its scenario. */
  names?: readonly string[];
  env?: Readonly<Record<string, string>> | undefined;
  choices?: Readonly<Record<string, string>> | undefined;
  assumptions?: readonly Assumption[];
  requests?: readonly { path: string; body?: unknown }[];
}

export interface Holder {
  /** `text` is a file, a label or a command. */
  kind: 'variable' | 'secret' | 'text';
  name: string;
  value: string;
  /** With `before`, a credential is only replaced after that text. */
  credentials: { value: string; before?: string }[];
  /** It comes from the environment, an env file or a secret, so a report shows none of it. */
  isUnpublished?: boolean;
}

export interface PrivateValues {
  holders: Holder[];
  /** The stack files' text, and the names of the files. */
  published: string;
  /** Names, images, ports and paths as the stack files spell them. */
  writtenStructure: string;
  /** The same with the variables filled in, and from the requests. A value that occurs here cannot be replaced. */
  structure: string;
}

/** Below these keys of a stack file or a request, Docker accepts any text. */
const FREE_TEXT = /^(env(ironment)?|labels|command|cmd|args|entrypoint|test|options|driver_?opts|password|x-.*)$/i;
const EXPORTED = /^export (\w+)=((?:'[^']*'|\\'|[^\s'])*)$/gm;

/** Stands for a variable without a value. It is too short to be replaced. */
const UNSET = 'x';

type Variable = [name: string, value: string];

const wrapped = (values: readonly string[]): Holder['credentials'] => values.map((value) => ({ value }));
const matches = (text: string, pattern: RegExp): Variable[] =>
  [...text.matchAll(pattern)].map(([, name, value]) => [name!, value!]);

export function findPrivateValues(material: Material): PrivateValues {
  const { stackFiles, names = [], env = {}, choices = {}, assumptions = [], requests = [] } = material;
  const chosen = (prefix: string): Variable[] =>
    Object.entries(choices).flatMap(([id, value]): Variable[] =>
      id.startsWith(prefix) ? [[id.slice(prefix.length), value]] : [],
    );
  const files = [...material.files, ...chosen('file:')];
  const isStack = (path: string, text: string): boolean =>
    stackFiles.includes(path) || (/\.ya?ml$/.test(path) && /^services:/m.test(text));
  const stacks = files.filter((file) => isStack(...file));
  const exported = files.filter(([path]) => isExports(path)).flatMap(([, text]) => exportsIn(text));
  const dotEnv = files.filter(([path]) => isDotEnv(path)).flatMap(([, text]) => dotEnvVariables(text));
  const variables = [...dotEnv, ...exported, ...Object.entries(env), ...chosen('variable:')];
  const values = new Map([['PWD', HOME], ...variables]);
  const roles = rolesOf(stacks, stackFiles, values);

  const scan = new Scan([...names, ...files.map(([path]) => resolvePath(HOME, path))]);
  const published = [...scan.structure, ...stacks.map(([, text]) => text)].join('\n');
  const trees = stacks.map(([, text]) => outlineOf(text));
  scan.tree(trees, filling(new Map()));
  const writtenStructure = [...scan.structure].join('\n');
  scan.tree(trees, filling(values));
  for (const request of requests) scan.request(request);
  for (const [name, value] of chosen('external:secret ')) scan.secret('secret', name, value);
  for (const [, value] of chosen('external:config ')) scan.text(value);
  for (const [name, value] of chosen('override:')) scan.setting(name, value);
  for (const [path, text] of files) {
    const role = roles.get(resolvePath(HOME, path));
    const holdsVariables = role === 'env_file' || (isEnvFile(path) && !isDotEnv(path));
    if (holdsVariables) variables.push(...envFileVariables(text));
    if (role === 'secret' && !isDotEnv(path)) scan.secret('text', path, text);
    else if (holdsVariables || isDotEnv(path) || isStack(path, text))
      scan.text(text.match(/(^|\s)#.*/g)?.join('\n') ?? '');
    else if (isCredentialPath(path)) scan.secret('text', path, text);
    else if (!isExports(path)) scan.text(text);
  }

  const services = new Set(trees.flatMap((tree) => entriesOf(tree.get('services')).map(([key]) => key)));
  // The stand-ins infer their calls from values such as `kafka:9092,kafka2:9092`.
  const isKnown = (value: string): boolean =>
    occursIn(published, value) || value.split(/[\s,;:=@/()]+/).some((word) => services.has(word));
  const assumed = new Map(assumptions.map(({ id, value }) => [id, value]));
  const given = [...new Map(variables.map((one) => [one.join('='), one])).values()].flatMap(
    ([name, value]): Holder[] => {
      const isChosen = choices[`variable:${name}`] === value;
      if (value === '' || (!isChosen && assumed.get(`variable:${name}`) === value)) return [];
      const credentials = wrapped(credentialsOfVariable(name, value, isKnown));
      return [{ kind: name === '' ? 'text' : 'variable', name, value, credentials, isUnpublished: !isChosen }];
    },
  );
  return {
    holders: [...given, ...scan.holders],
    published,
    writtenStructure,
    structure: [...scan.structure].join('\n'),
  };
}

const isDotEnv = (path: string): boolean => /(^|\/)\.env$/.test(path);
/** The import writes this script. */
const isExports = (path: string): boolean => path.endsWith('-variables.sh');

const exportsIn = (text: string): Variable[] =>
  matches(text, EXPORTED).map(([name, word]) => [name, word.replace(/'([^']*)'|\\(')/g, '$1$2')]);

function dotEnvVariables(text: string): Variable[] {
  const read = parseDotEnv(
    text,
    () => undefined,
    () => {},
  );
  return read.ok ? [...read.value] : envFileVariables(text);
}

/** Docker's error quotes a line that is no assignment, so such a line counts as a value without a name. */
function envFileVariables(text: string): Variable[] {
  return text.split(/[\r\n]+/).flatMap((line): Variable[] => {
    if (/^\s*(#|[A-Z_]*$)/.test(line)) return [];
    const [, name = '', value = line.trim()] = /^(?:export )?([\w.-]+) *=(?!=*$) *(.*)/.exec(line.trim()) ?? [];
    return /^[A-Z\d_]+=$/.test(value) ? [] : [[name, value.replace(/^(["'])(.*)\1$/, '$2')]];
  });
}

/** The env files and secret files, by absolute path. */
function rolesOf(
  stacks: Material['files'],
  stackFiles: readonly string[],
  values: ReadonlyMap<string, string>,
): Map<string, string> {
  return new Map(
    stacks.flatMap(([file, text]) => {
      const folder = parentOf(resolvePath(HOME, stackFiles.includes(file) ? stackFiles[0]! : file));
      return namedPaths(text, (name) => values.get(name))
        .filter(({ is }) => is === 'env_file' || is === 'secret')
        .map(({ is, path }) => [resolvePath(folder, path), is] as const);
    }),
  );
}

/** Unlike Docker's substitution it cannot fail, leaves a word for a variable that is not set, and omits long values. */
const filling =
  (values: ReadonlyMap<string, string>) =>
  (text: string): string =>
    text.replace(
      /\$(?:\$|(\w+)|\{(\w+)(?::?-([^}]*)|:?\?[^}]*)?\})/g,
      (whole, bare?: string, braced?: string, fallback?: string) => {
        const value = values.get(bare ?? braced ?? '') || fallback || UNSET;
        return whole === '$$' ? '$' : value.length > 1000 && value !== fallback ? UNSET : value;
      },
    );

const entriesOf = (value: unknown): [string, unknown][] =>
  value instanceof Map ? [...value] : Object.entries(fieldsOf(value));

/** Sorts the texts of stack files and requests into structure and holders of credentials. */
class Scan {
  readonly holders: Holder[] = [];
  readonly structure: Set<string>;

  constructor(names: readonly string[]) {
    this.structure = new Set(names);
  }

  tree(value: unknown, fill: (text: string) => string, key = '', field = ''): void {
    if (Array.isArray(value) && /^(command|cmd|args|entrypoint|test)$/i.test(key)) {
      this.setting('', value.map((word) => fill(String(word))).join(' '));
      for (const word of value) this.tree(word, fill, key, field);
    } else if (Array.isArray(value)) for (const item of value) this.tree(item, fill, key, field);
    else if (typeof value === 'object')
      for (const [name, item] of entriesOf(value)) {
        this.structure.add(name);
        this.tree(item, fill, name, FREE_TEXT.test(name) ? name : field);
      }
    else if (field === '') this.structure.add(fill(String(value)));
    else {
      const text = fill(String(value));
      const pair = key === field ? /^([\w.-]+)=(.*)$/s.exec(text) : null;
      this.setting(pair?.[1] ?? key, pair?.[2] ?? text, /^env/i.test(field));
    }
  }

  request({ path, body }: { path: string; body?: unknown }): void {
    // Other requests carry whole files, which are read from the hosts' disks.
    if (!/^\/(services|secrets|configs|networks|volumes|auth|containers\/(create|.*\/exec))/.test(path)) return;
    const { Data, ...rest } = fieldsOf(body);
    this.structure.add(path);
    this.tree(rest, (text) => text);
    if (typeof Data !== 'string') return;
    if (path.startsWith('/secrets')) this.secret('secret', String(rest.Name), decodeBase64Text(Data));
    else this.text(decodeBase64Text(Data));
  }

  setting(name: string, value: string, isVariable = false): void {
    const credentials = wrapped(credentialsOfSetting(name, value));
    if (value === '' || value === UNSET || (credentials.length === 0 && !isCredentialName(name))) return;
    this.holders.push({ kind: isVariable ? 'variable' : 'text', name, value, credentials });
  }

  secret(kind: Holder['kind'], name: string, value: string): void {
    this.holders.push({ kind, name, value, credentials: wrapped(credentialsOfSecret(value)), isUnpublished: true });
  }

  /** A plain word, as in `credentials: include`, may be a keyword in another file. */
  text(value: string): void {
    const credentials = credentialsIn(value).map((one) =>
      /^[a-z_.()]+$/i.test(one.value) ? one : { value: one.value },
    );
    this.holders.push({ kind: 'text', name: '', value, credentials });
  }
}
