/**
 * Collects the variables, secrets and credentials of an imported stack or swarm. It reads only what saved work has always
 * held, the files and the requests, so it also covers the work of earlier releases and everything done since the import.
 */
import { parseDotEnv } from '../../cli/compose/project/dot-env.ts';
import { namedPaths, outlineOf, substitutedVariables } from '../../cli/compose/stack-references.ts';
import { type VariableUse, variableUses } from '../../cli/compose/variable-uses.ts';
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
  type Usage,
} from './credentials.ts';
import { occursIn } from './replace-values.ts';

export interface Material {
  /** By the keys of `Start.files`. A path occurs once for each of its versions. */
  files: readonly (readonly [path: string, text: string])[];
  stackFiles: readonly string[];
  /** The names of the stack and its scenario. */
  names?: readonly string[];
  /** Words that mean something to the cluster. A variable that equals one does so by chance. */
  vocabulary?: string;
  /** Texts that are known to be secrets. */
  passwords?: readonly string[];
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
  /** The paths of the files that are no stack file, env file or secret. */
  plainFiles: Set<string>;
  /** Each version of each stack file that can be parsed. */
  stackTexts: string[];
  /** Fills the variables into a value of a stack file. */
  fill(text: string): string;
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
/** A variable's default, as in `${PASSWORD:-word}`. Filling it in would lose the name that shows it to be private. */
const DEFAULTED = /\$\{(\w+):?-([^}]+)\}/g;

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
    stackFiles.includes(path) ||
    names.some((name) => path.replace(/^_+/, '') === `${name}-overrides.yml`) ||
    (/\.ya?ml$/.test(path) && /^services:/m.test(text));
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
  for (const text of material.passwords ?? []) scan.secret('text', '', text);
  const uses = variableUses(
    trees.map((tree) => new Map(tree)),
    () => undefined,
  );
  // Docker takes the rest of the password `k7$abc` for a variable, and `*abc` for an alias. Its messages name both.
  for (const { name, key, before } of uses)
    if (before !== '' && !values.get(name) && !/^([A-Z\d_]+|[a-z_]+)$/.test(name)) scan.setting(key, name);
  for (const [index, [, text]] of stacks.entries())
    if (trees[index]!.size === 0) scan.text(text.replaceAll(': *', ': '));
  const plainFiles = new Set<string>();
  for (const [path, text] of files) {
    const role = roles.get(resolvePath(HOME, path));
    const holdsVariables = role === 'env_file' || (isEnvFile(path) && !isDotEnv(path));
    if (holdsVariables) variables.push(...envFileVariables(text));
    if (role === 'secret' && !isDotEnv(path)) scan.secret('text', path, text);
    else if (holdsVariables || isDotEnv(path) || isStack(path, text))
      scan.text(text.match(/(^|\s)#.*/g)?.join('\n') ?? '');
    else if (isCredentialPath(path)) scan.secret('text', path, text);
    else if (!isExports(path)) {
      scan.text(text);
      plainFiles.add(path);
    }
  }

  const services = new Set(trees.flatMap((tree) => entriesOf(tree.get('services')).map(([key]) => key)));
  // The stand-ins infer their calls from values such as `kafka:9092,kafka2:9092`.
  const isKnown = (value: string): boolean =>
    occursIn(published, value) || value.split(/[\s,;:=@/()]+/).some((word) => services.has(word));
  const scripts = files.flatMap(([path, text]) => (plainFiles.has(path) ? text : [])).join('\n');
  const usedAs = usesByName(uses, values, [
    ...substitutedVariables(scripts),
    ...(published.match(/(?<=\$\$\{?)\w+/g) ?? []),
  ]);
  const keywords = `${material.vocabulary ?? ''}\n${scripts}`;
  const assumed = new Map(assumptions.map(({ id, value }) => [id, value]));
  const given = [...new Map(variables.map((one) => [one.join('='), one])).values()].flatMap(
    ([name, value]): Holder[] => {
      const isChosen = choices[`variable:${name}`] === value;
      if (value === '' || (!isChosen && assumed.get(`variable:${name}`) === value)) return [];
      const usage: Usage = {
        as: usedAs.get(name) ?? 'value',
        isKnown: isKnown(value),
        isKeyword: () => occursIn(keywords, value),
      };
      const credentials = wrapped(credentialsOfVariable(name, value, usage));
      return [{ kind: name === '' ? 'text' : 'variable', name, value, credentials, isUnpublished: !isChosen }];
    },
  );
  // A command stays one when an env file also passes it on.
  const scanned = scan.holders.filter(
    ({ name, value }) => usedAs.get(name) !== 'command' || values.get(name) !== value,
  );
  return {
    holders: [...given, ...scanned],
    plainFiles,
    stackTexts: stacks.flatMap(([, text], index) => (trees[index]!.size > 0 ? text : [])),
    fill: filling(values),
    published,
    writtenStructure,
    structure: [...scan.structure].join('\n'),
  };
}

/** `expanded` are the variables that a container's shell or template fills in. */
function usesByName(
  uses: readonly VariableUse[],
  values: ReadonlyMap<string, string>,
  expanded: readonly string[],
): Map<string, Usage['as']> {
  const usedAs = new Map<string, Usage['as']>(expanded.map((name) => [name, 'argument']));
  const isRun = ({ field }: VariableUse): boolean => /^(command|entrypoint|healthcheck\.test)$/.test(field);
  for (const use of uses)
    if (isRun(use) || use.field.endsWith('labels') || usedAs.has(use.key)) usedAs.set(use.name, 'argument');
  for (const { name, before, after, context } of uses.filter(isRun))
    if (
      before + after === '' &&
      values.get(name)?.includes(' ') &&
      (typeof context !== 'string' || /^(CMD(-SHELL)?|-c)$/.test(context))
    )
      usedAs.set(name, 'command');
  return usedAs;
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
      for (const [name, fallback] of matches(String(value), DEFAULTED)) this.setting(name, fallback);
      const text = fill(String(value));
      const pair = key === field ? /^([\w.-]+)=(.*)$/s.exec(text) : null;
      this.setting(pair?.[1] ?? key, pair?.[2] ?? text, /^env/i.test(field) && (pair !== null || key !== field));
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
    if (value === '' || value === UNSET || (credentials.length === 0 && !isVariable && !isCredentialName(name))) return;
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
