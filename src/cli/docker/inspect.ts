/**
 * The code that all `inspect` commands share: prints objects as indented JSON, as compact JSON, or through a template.
 * As in Docker, a template first runs on the "typed" object, which has the fields of its Go type. If that fails, it
 * runs on the daemon's raw JSON, where a missing key is an error.
 * Source: `docker/cli: cli/command/inspect/inspector.go`.
 */

import type { Execution } from '../../lib/go-template/execute.ts';
import { decodeJson, escapeHtml } from '../../lib/go-template/go-json.ts';
import { fromJson, type GoType } from '../../lib/go-template/go-value.ts';
import { createTemplate, type Template } from '../../lib/go-template/template.ts';
import { boolFlag } from '../flags/flag-types.ts';
import { describeOrRethrow } from './client.ts';
import type { CommandContext } from './command.ts';
import { inspectFormatFlag } from './format-flag.ts';

/** An object from the daemon, with its Go type if templates need one. */
export interface Inspected {
  raw: unknown;
  type?: GoType;
  /**
   * True if the command keeps only the typed object (nodes, services, volumes): its JSON has every field, and templates
   * have no raw fallback.
   */
  typedOnly?: boolean;
}

/** Resolves a reference to an object or an error line. It may throw API errors. */
export type FindObject = (reference: string) => Promise<Inspected | { error: string }>;

/** Per-command options. */
export interface InspectOptions {
  /** Exit status for a template that cannot be parsed. */
  badTemplateStatus?: number;
  /**
   * True to resolve references one at a time, because each may need several requests. Otherwise they are resolved
   * concurrently.
   */
  oneByOne?: boolean;
}

/** Prints all objects that were found, then a line for each that was not, or that the template does not fit. */
export async function inspectObjects(
  context: CommandContext,
  references: readonly string[],
  format: string,
  find: FindObject,
  { badTemplateStatus = 64, oneByOne = false }: InspectOptions = {},
): Promise<number> {
  const template = format === '' || format === 'json' ? null : createTemplate(format);
  if (template && !template.ok) return context.fail(`template parsing error: ${template.message}`, badTemplateStatus);
  const found = await findAll(references, find, oneByOne);
  const errors: string[] = [];
  let text = '';
  for (const object of found) {
    if ('error' in object) errors.push(object.error);
    else if (template) {
      const result = execute(template.template, object);
      if (result.ok) text += `${result.text}\n`;
      else errors.push(`template parsing error: ${result.message}`);
    }
  }
  if (template) context.out(text || '\n');
  else context.out(objectsJson(found.filter((object) => !('error' in object)) as Inspected[], format));
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}

export const prettyFlag = boolFlag({ name: 'pretty', description: 'Print for reading instead of as JSON' });

/** Runs an `inspect` that has `--pretty`, which prints all objects, or nothing if one is not found. */
export async function inspectOrPrettyPrint<T>(
  context: CommandContext,
  fetch: (reference: string) => Promise<T>,
  typing: Omit<Inspected, 'raw'>,
  prettyText: (object: T) => string | Promise<string>,
): Promise<number> {
  const { flags, args } = context;
  const format = flags.get(prettyFlag) ? 'pretty' : flags.get(inspectFormatFlag);
  if (!format.startsWith('pretty')) {
    const find = async (reference: string): Promise<Inspected> => ({ raw: await fetch(reference), ...typing });
    return inspectObjects(context, args, format, find, { badTemplateStatus: 1 });
  }
  if (format !== 'pretty') return context.fail('cannot supply extra formatting options to the pretty template');
  let text = '';
  for (const reference of args) text += await prettyText(await fetch(reference));
  context.out(text);
  return 0;
}

async function findAll(
  references: readonly string[],
  find: FindObject,
  oneByOne: boolean,
): Promise<(Inspected | { error: string })[]> {
  const asked: Promise<Inspected | { error: string }>[] = [];
  for (const reference of references) {
    asked.push(find(reference).catch((error: unknown) => ({ error: describeOrRethrow(error) })));
    if (oneByOne) await asked.at(-1);
  }
  return Promise.all(asked);
}

function objectsJson(objects: readonly Inspected[], format: string): string {
  const values = objects.map(({ raw, type, typedOnly }) => (type && typedOnly ? decodeJson(type, raw) : raw));
  const json = JSON.stringify(values, null, format === 'json' ? undefined : 4);
  const escaped = objects.some((object) => object.typedOnly) ? escapeHtml(json) : json;
  return `${escaped}\n`;
}

function execute(template: Template, { raw, type, typedOnly }: Inspected): Execution {
  const typed = type && template.execute({ type, value: raw });
  return typed && (typed.ok || typedOnly) ? typed : template.execute(fromJson(raw), { missingKeyIsError: true });
}
