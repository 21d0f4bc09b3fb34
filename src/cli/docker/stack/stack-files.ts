/**
 * Loads the stack files of a command line, either to print them or to deploy them with warnings about unsupported
 * options.
 * Source: `cli: cli/command/stack/config.go, loader/loader.go` (`LoadComposefile`).
 */

import { validateImage } from '../../../docker/image-reference.ts';
import type { Misfit, Omissions } from '../../../protocol/command-report.ts';
import { fileMismatchOf } from '../../compose/file-mismatch.ts';
import { keyMisfit } from '../../compose/key-misfit.ts';
import { loadStackFiles } from '../../compose/load.ts';
import type { LoadContext } from '../../compose/load-context.ts';
import { dotEnvOf, omissionsOf, unreadVariables, unsetVariables } from '../../compose/omissions.ts';
import { printStack } from '../../compose/print-stack.ts';
import {
  deprecatedProperties,
  forbiddenProperties,
  propertyNotes,
  unsupportedProperties,
} from '../../compose/property-notes.ts';
import { stackProblemOf } from '../../compose/slips.ts';
import { readStackFiles, type StackSource } from '../../compose/source-files.ts';
import type { StackFile } from '../../compose/stack-file.ts';
import type { VariableUse } from '../../compose/variable-uses.ts';
import { type ParseResult, parsed, unparsable } from '../../flags/flag.ts';
import { orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { composeFiles, skipInterpolation } from './deploy-flags.ts';

/** `docker stack config`. */
export async function printStackFiles(context: CommandContext): Promise<number> {
  const { flags } = context;
  const source = orFail(await readSource(context));
  const options = { skipInterpolation: flags.get(skipInterpolation) };
  const stack = loadStackFiles(source.files, source.context, options);
  if (!stack.ok) {
    reportCause(context, source, stack.message);
    return context.fail(stack.message);
  }
  context.out(printStack(stack.value));
  return 0;
}

/** A stack to be deployed, and where its files are. */
export interface DeployableStack {
  file: StackFile;
  context: LoadContext;
  /** By service: what `docker compose` would honour but `docker stack deploy` leaves out. */
  omissions: ReadonlyMap<string, Omissions>;
  /** The uses of variables that have neither a value nor a default. */
  unset: readonly VariableUse[];
}

export async function loadForDeployment(context: CommandContext): Promise<ParseResult<DeployableStack>> {
  const source = await readSource(context);
  if (!source.ok) return source;
  const configs = source.value.files.map(({ config }) => config);
  const stack = loadStackFiles(source.value.files, source.value.context);
  if (!stack.ok) {
    reportCause(context, source.value, stack.message);
    const forbidden = forbiddenProperties(configs);
    if (forbidden.size === 0 || stack.message !== 'Configuration contains forbidden properties') return stack;
    return unparsable(`Compose file contains unsupported options:\n\n${propertyNotes(forbidden)}\n`);
  }
  const ignored = unsupportedProperties(configs);
  if (ignored.length > 0) context.err(`Ignoring unsupported options: ${ignored.join(', ')}\n\n`);
  const old = deprecatedProperties(configs);
  if (old.size > 0) context.err(`Ignoring deprecated options:\n\n${propertyNotes(old)}\n\n`);
  const diagnostic = validateImages(stack.value);
  if (diagnostic !== null) {
    reportCause(context, source.value, diagnostic);
    return unparsable(diagnostic);
  }
  return parsed({
    file: stack.value,
    context: source.value.context,
    omissions: omissionsOf(source.value, stack.value),
    unset: unsetVariables(source.value),
  });
}

const readSource = ({ flags, process, reports }: CommandContext): Promise<ParseResult<StackSource>> =>
  readStackFiles(process, flags.get(composeFiles), (name, text) =>
    reports.recordMismatch(fileMismatchOf(name, text, stackProblemOf, 'stack')),
  );

/** Tells the page why the files did not load: variables that only `.env` sets, an unset variable or a wrong line. */
function reportCause({ reports }: CommandContext, source: StackSource, message: string): void {
  const { files, context } = source;
  const unread = neededFromDotEnv(source);
  const configs = files.map(({ config }) => config);
  const misfit = keyMisfit(message, configs) ?? neededVariable(source);
  reports.recordMissingVariables(unread);
  reports.recordUsageError(misfit);
  if (unread.length > 0 || misfit?.is === 'variable') return;
  const problemOf = (lines: readonly string[]): string | null => stackProblemOf(lines, context);
  const refused = files.find(({ text = '' }) => problemOf([text]) !== null);
  reports.recordMismatch(refused && fileMismatchOf(refused.name, refused.text ?? '', problemOf, 'stack'));
}

/** Stand-in values for unset variables, tried in turn: a number, a name, a duration and a path. */
const TRIAL_VALUES = ['1', 'name', '1s', '/path'];
/** Limits how many variables are tested, because each test loads the files again. */
const MAX_TRIALS = 20;

/** Finds an unset variable without which the files do not load, although they do once all are set. */
function neededVariable(source: StackSource): Misfit | null {
  const names = [...new Set(unsetVariables(source).map(({ name }) => name))];
  const loads = (value: string, except?: string): boolean =>
    loadsWith(source, new Map(names.filter((name) => name !== except).map((name) => [name, value])));
  // Finds a value with which the files load when every variable has it, then leaves out one variable at a time.
  const value = names.length > 0 && TRIAL_VALUES.find((one) => loads(one));
  const word = value && names.slice(0, MAX_TRIALS).find((name) => !loads(value, name));
  return word ? { is: 'variable', word, form: `export ${word}=VALUE` } : null;
}

/** Returns the unread variables of `.env`, if the files would have loaded with them. */
function neededFromDotEnv(source: StackSource): string[] {
  const { files, context } = source;
  const dotEnv = dotEnvOf(source);
  const variables = unreadVariables(
    files.map(({ config }) => config),
    context.lookup,
    dotEnv,
  );
  return variables.length > 0 && loadsWith(source, dotEnv) ? variables : [];
}

function loadsWith({ files, context }: StackSource, variables: ReadonlyMap<string, string>): boolean {
  const lookup = (name: string): string | undefined => context.lookup(name) ?? variables.get(name);
  const stack = loadStackFiles(files, { ...context, lookup, warn: () => {} });
  return stack.ok && validateImages(stack.value) === null;
}

function validateImages({ services }: StackFile): string | null {
  for (const name of [...services.keys()].sort()) {
    const { image } = services.get(name)!;
    const problem = image === '' ? 'no image specified' : validateImage(image);
    if (problem !== null) return `invalid image reference for service ${name}: ${problem}`;
  }
  return null;
}
