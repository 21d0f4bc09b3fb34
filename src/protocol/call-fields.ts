/** The schemas that the fields of `calls.ts` are built from. The page does not load this file. */

import * as v from 'valibot';
import type { SavedBookmark } from './autosave.ts';
import { malformedFault, withoutUnknownFields } from './fault-checks.ts';
import type { Fault } from './faults.ts';
import type { ImportRequest } from './import.ts';
import { SAVED_VIEW_KEY } from './saved-view-key.ts';
import type { Start } from './start.ts';
import { dependenciesSchema, startSchema, stringRecord } from './start-schema.ts';

/** Gives a field its named type, where the schema checks only what the session could not survive. */
export const typed = <Value>(schema: v.GenericSchema): v.GenericSchema<unknown, Value> =>
  schema as v.GenericSchema<unknown, Value>;

/** A schema for each field of a named type. */
export type FieldSchemas<Fields> = { [Name in keyof Required<Fields>]: v.GenericSchema };

export const text = v.string();
export const texts = typed<readonly string[]>(v.array(text));
export const flag = v.boolean();
export const finite = v.pipe(v.number(), v.finite());
export const integer = (least = 0, most = Number.MAX_SAFE_INTEGER) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(least), v.maxValue(most));
/** Columns or rows. A terminal's size is 16 bits wide. */
export const terminalSize = integer(1, 65_535);

export const port = integer(0, 65_535);
export { stringRecord };
export const nonNegative = v.pipe(finite, v.minValue(0));
export const marks = typed<readonly SavedBookmark[]>(v.array(v.looseObject({ at: nonNegative, name: text })));
export const view = v.looseObject({ [SAVED_VIEW_KEY]: v.optional(text), marks: v.optional(marks) });

/** One schema for a union whose members are told apart by the field `tag`. */
export function taggedUnion(tag: string, members: Readonly<Record<string, v.ObjectEntries>>): v.GenericSchema {
  const options = Object.entries(members).map(([name, fields]) => v.looseObject({ ...fields, [tag]: v.literal(name) }));
  return v.variant(tag, options);
}

export const fault = v.pipe(
  v.unknown(),
  v.rawCheck(({ dataset, addIssue }) => {
    const message = malformedFault(dataset.value);
    if (message !== null) addIssue({ message });
  }),
  // The page tells faults apart by the fields that they have.
  v.transform((value) => withoutUnknownFields(value as Fault)),
);

/** The first `managers` hosts are the managers. The first one must have power, and so must a majority of them. */
function isPowerOffAllowed(hosts: Start['hosts'], managers: number): boolean {
  if (hosts.some(({ poweredOff }, index) => poweredOff && (index === 0 || managers === 0))) return false;
  const managersOff = hosts.slice(0, managers).filter(({ poweredOff }) => poweredOff).length;
  return 2 * managersOff < Math.max(managers, 1);
}

/** Saved work need not meet these further conditions, because it has been formed once already. */
export const start: v.GenericSchema<unknown, Start> = v.pipe(
  startSchema,
  v.check(
    ({ hosts }) => hosts.every(({ name, cpus, memoryBytes }) => name !== '' && cpus !== 0 && memoryBytes !== 0),
    'A host has no name, no cpus or no memoryBytes',
  ),
  v.check(
    ({ hosts, managers }) => isPowerOffAllowed(hosts, managers),
    'Only hosts of a swarm can start powered off, and neither the first nor half of the managers',
  ),
  v.check(
    ({ hosts }) => new Set(hosts.flatMap(({ name, address }) => [name, address])).size === 2 * hosts.length,
    'Two hosts have the same name or address',
  ),
);

/** Chooses a member of a union by a look at the value, so that an error names the wrong field. */
export function either(isFirst: (value: unknown) => boolean, first: v.GenericSchema, second: v.GenericSchema) {
  return v.lazy((value) => (isFirst(value) ? first : second));
}

export const isText = (value: unknown): boolean => typeof value === 'string';
/** An object that may have no other fields. */
export const only = (fields: v.ObjectEntries) => v.strictObject(fields);
export const timeout = v.pipe(finite, v.minValue(0), v.maxValue(86_400_000));

export const variables = v.pipe(
  stringRecord,
  v.check(
    (all) => Object.keys(all).every((name) => /^[a-z_]\w*$/i.test(name)),
    'A variable is named with letters, digits and _',
  ),
);

export const webRoute = v.object({ port, host: text, path: text, tls: flag });

export const importRequest: FieldSchemas<ImportRequest> = {
  text: v.optional(text),
  files: v.optional(stringRecord),
  dependencies: v.optional(dependenciesSchema),
  stackFiles: v.optional(v.array(text)),
  name: v.optional(text),
  stackName: v.optional(text),
  mergesOverride: v.optional(flag),
  undecoded: v.optional(v.array(text)),
  plansClients: v.optional(flag),
  buildsCode: v.optional(flag),
  dockerfiles: v.optional(stringRecord),
  unread: v.optional(v.array(text)),
  nodes: v.optional(only({ managers: integer(), workers: integer() })),
  seed: v.optional(integer(Number.MIN_SAFE_INTEGER)),
  choices: v.optional(stringRecord),
  asWritten: v.optional(flag),
  onlyUsed: v.optional(flag),
  spareFiles: v.optional(stringRecord),
};
