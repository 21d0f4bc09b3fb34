/** Gives the variables of stack files their values: the user's choice, `.env`, an example of it, or a guess. */

import { t } from '@lingui/core/macro';
import { dotEnvProblem, parseDotEnv } from '../../cli/compose/project/dot-env.ts';
import { type Lookup, substitute } from '../../cli/compose/substitute.ts';
import { goText, isMapping, type Mapping, type Value } from '../../cli/compose/value.ts';
import { type VariableUse, variableUses } from '../../cli/compose/variable-uses.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Assumption } from '../../protocol/import.ts';
import { PASSWORD, type Surroundings, wordOf } from './guess-by-name.ts';
import { guessVariable, isFreeText } from './guess-variable.ts';
import { assumed } from './hosts/needs.ts';
import { checkedEnvFile, checkStackSize, checkVariables } from './limits.ts';
import type { Project } from './project.ts';
import { folderOf, keyOf } from './project-files.ts';

export const EXAMPLE_SUFFIXES = ['.example', '.sample', '.dist', '.template'];
export const DOT_ENV_EXAMPLES = [
  ...EXAMPLE_SUFFIXES.map((suffix) => `.env${suffix}`),
  'example.env',
  'sample.env',
  'env.example',
];

/** Exporting these would send the deployment to another daemon, or change how the shell works. */
const RESERVED = /^(DOCKER_(HOST|CONTEXT|CONFIG|TLS|TLS_VERIFY|CERT_PATH|API_VERSION)|IFS|PS[1-4]|COLUMNS|LINES)$/;

export interface SuppliedVariables {
  /** The variables to export before the deployment. */
  values: Map<string, string>;
  assumptions: Assumption[];
  /** The `.env` file, if a value came from it. */
  dotEnv: string | null;
  /** The names that the stack files use. */
  used: ReadonlySet<string>;
  /** All variables of `.env` and of its example, by file. */
  files: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

export interface VariableSources {
  /** The variables that every shell has. They win over `.env`, as in `docker compose`. */
  shell: Lookup;
  choices: Readonly<Record<string, string>>;
  usesExample: boolean;
}

export function supplyVariables(
  project: Project,
  configs: readonly Mapping[],
  { shell, choices, usesExample }: VariableSources,
): SuppliedVariables {
  const dotEnv = nearest(project, ['.env']);
  const dotEnvValues = dotEnv === null ? new Map<string, string>() : readDotEnv(project, dotEnv, shell);
  const example = usesExample ? exampleValues(project, shell) : new Map<string, string>();
  const values = new Map<string, string>();
  const known: Lookup = (name) =>
    shell(name) ?? choices[`variable:${name}`] ?? values.get(name) ?? (dotEnvValues.get(name) || example.get(name));
  checkStackSize(project, configs, known);
  const stack = surroundings(configs, known);
  const assumptions: Assumption[] = [];
  let readsDotEnv = false;
  const allUses = variableUses(configs, known);
  const used = new Set(allUses.map((use) => use.name));
  checkVariables(project.stackFiles.join(' + '), used.size);
  for (const name of used) {
    const uses = allUses.filter((use) => use.name === name);
    if (shell(name) !== undefined || RESERVED.test(name)) continue;
    const choice = choices[`variable:${name}`];
    const needed = uses.filter(({ form }) => form !== 'default');
    // An empty line of `.env` is kept where an empty value does no harm.
    const given = dotEnvValues.get(name) || (dotEnvValues.has(name) && needed.every(mayBeEmpty) ? '' : undefined);
    if (choice === undefined && given !== undefined) {
      values.set(name, given);
      readsDotEnv = true;
      continue;
    }
    const value = choice ?? (needed.length > 0 ? example.get(name) || guess(needed, stack) : null);
    if (value === null) continue;
    if (value !== '' || choice !== undefined) values.set(name, value);
    const services = uses.filter(({ section }) => section === 'services').map(({ owner }) => owner);
    assumptions.push(assumed('variable', name, value, services));
  }
  const files = new Map<string, Map<string, string>>();
  if (dotEnv !== null) files.set(dotEnv, dotEnvValues);
  if (example.size > 0) files.set(nearest(project, DOT_ENV_EXAMPLES)!, example);
  return { values, assumptions, dotEnv: readsDotEnv ? dotEnv : null, used, files };
}

/** A database does not start without its password. */
const isServerPassword = ({ key }: VariableUse): boolean => /^(POSTGRES|(MYSQL|MARIADB)_ROOT)_PASSWORD$/.test(key);

const mayBeEmpty = (use: VariableUse): boolean => isFreeText(use) && use.form !== 'required' && !isServerPassword(use);

/** Guesses a value that suits the strictest use. Returns null if the variable is only passed on from the shell. */
function guess(uses: readonly VariableUse[], stack: Surroundings): string | null {
  if (uses.some(isServerPassword) && uses.every(isFreeText)) return PASSWORD;
  const written = uses.filter(({ form }) => form !== 'inherited');
  if (written.length === 0) return null;
  for (const use of written.toSorted((a, b) => strictness(b) - strictness(a))) {
    const value = guessVariable(use, stack);
    if (value !== null) return value;
  }
  return written.some(({ form }) => form === 'required') ? wordOf(uses[0]!.name) : '';
}

/** Ranks how much a use restricts the value: free text lowest, then labels, then names, then all other fields. */
function strictness(use: VariableUse): number {
  if (isFreeText(use)) return use.field.endsWith('labels') ? 1 : 0;
  if (/(^|\.)(name|hostname|aliases|constraints)$/.test(use.field)) return 2;
  // A published port must be free. A value at the start decides whether the whole is a path.
  return 3 + Number(use.before === '') + Number(use.field === 'ports.published' || use.after.includes(':'));
}

/** Looks beside the first stack file, and then at the top of the folder. */
function nearest({ files, stackFiles }: Project, names: readonly string[]): string | null {
  const beside = names.map((name) => keyOf(`${folderOf(stackFiles[0]!)}/${name}`));
  return [...beside, ...names].find((key) => files.has(key)) ?? null;
}

/** Parses a user's `.env`, with any line ends. */
export const parseSavedDotEnv = (text: string, shell: Lookup): ReturnType<typeof parseDotEnv> =>
  parseDotEnv(text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n'), shell, () => {});

function readDotEnv({ files }: Project, key: string, shell: Lookup): Map<string, string> {
  const variables = parseSavedDotEnv(checkedEnvFile(key, files.get(key)!), shell);
  if (variables.ok) return variables.value;
  const { line, reason } = dotEnvProblem(variables.message);
  throw new CallError(t`${key}:${line}: The variables cannot be read: ${reason}`);
}

/** An example that cannot be read is no reason to refuse the stack. Its variables are guessed, and listed either way. */
function exampleValues(project: Project, shell: Lookup): Map<string, string> {
  const key = nearest(project, DOT_ENV_EXAMPLES);
  const variables = key === null ? null : parseSavedDotEnv(project.files.get(key)!, shell);
  return variables?.ok ? variables.value : new Map();
}

/** Returns what a guess may draw on: the stack's services, its declared objects, and ports that are still free. */
function surroundings(configs: readonly Mapping[], known: Lookup): Surroundings {
  const field = (value: Value | undefined, key: string): Value | undefined =>
    isMapping(value) ? value.get(key) : undefined;
  const entries = (section: string): [string, Value][] =>
    configs.map((config) => config.get(section)).flatMap((value) => (isMapping(value) ? [...value] : []));
  const declared = (section: string): string[] => [...new Set(entries(section).map(([key]) => key))];
  const filled = (value: Value | undefined): string => {
    const text = goText(value ?? '');
    const result = substitute(text, known);
    return (result.ok && result.value) || text;
  };
  const definitions = entries('services');
  const taken = new Set<number>();
  for (const port of definitions.flatMap(([, service]) => field(service, 'ports') ?? [])) {
    const published = isMapping(port) ? `${filled(port.get('published'))}:0` : filled(port);
    // Reads the published port or range, as in `8080:80` or `127.0.0.1:8000-8010:80`.
    const [, first = '0', last = first] = /(\d{1,5})(?:-(\d{1,5}))?:[^:]*$/.exec(published) ?? [];
    for (let number = Number(first); number <= Number(last); number++) taken.add(number);
  }
  return {
    services: declared('services').map((name) => ({
      name,
      image: filled(definitions.map(([key, service]) => key === name && field(service, 'image')).findLast(Boolean)),
    })),
    declared,
    freePort(wanted) {
      let port = wanted;
      while (taken.has(port)) port++;
      taken.add(port);
      return String(port);
    },
  };
}
