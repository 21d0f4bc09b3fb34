/** The schemas that the fields of `calls.ts` are built from. The page does not load this file. */

import * as v from 'valibot';
import type { SavedBookmark } from './autosave.ts';
import { malformedFault, withoutUnknownFields } from './fault-checks.ts';
import type { Fault } from './faults.ts';
import type { ImportRequest } from './import.ts';
import { isRecord } from './is-record.ts';
import { SAVED_VIEW_KEY } from './saved-view-key.ts';
import type { Start } from './start.ts';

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
/** `v.record` drops the keys `__proto__` and `constructor`, which are valid names of files. */
export const stringRecord = v.custom<Readonly<Record<string, string>>>(
  (value) => isRecord(value) && Object.values(value).every((one) => typeof one === 'string'),
  'Invalid type: Expected an object whose values are strings',
);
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

const absolutePath = v.pipe(text, v.startsWith('/'));

const host = v.looseObject({
  name: v.pipe(text, v.nonEmpty()),
  address: v.pipe(text, v.regex(/^\d+(\.\d+){3}$/)),
  cpus: v.optional(v.pipe(finite, v.gtValue(0))),
  memoryBytes: v.optional(integer(1)),
  availability: v.optional(v.picklist(['active', 'pause', 'drain'])),
  labels: v.optional(stringRecord),
  architecture: v.optional(text),
  engineLabels: v.optional(stringRecord),
  resources: v.optional(v.array(v.looseObject({ kind: text, value: v.union([integer(), text]) }))),
  nodeId: v.optional(text),
  exports: v.optional(v.array(absolutePath)),
  poweredOff: v.optional(flag),
});

const provisions = v.looseObject({
  paths: v.optional(v.record(absolutePath, v.nullable(text))),
  sharedPaths: v.optional(v.array(absolutePath)),
  sharedVolumes: v.optional(v.array(text)),
  fileServers: v.optional(v.array(text)),
  volumePlugins: v.optional(v.array(v.looseObject({ name: text, shared: flag }))),
  images: v.optional(v.array(text)),
  logPlugins: v.optional(v.array(text)),
});

const service = v.looseObject({
  name: text,
  image: text,
  replicas: v.optional(integer(0, 50_000)),
  mode: v.optional(v.picklist(['replicated', 'global'])),
  publish: v.optional(v.array(v.looseObject({ published: port, target: port }))),
});

/** The first `managers` hosts are the managers. The first one must have power, and so must a majority of them. */
function isPowerOffAllowed(hosts: readonly v.InferOutput<typeof host>[], managers: number): boolean {
  if (hosts.some(({ poweredOff }, index) => poweredOff && (index === 0 || managers === 0))) return false;
  const managersOff = hosts.slice(0, managers).filter(({ poweredOff }) => poweredOff).length;
  return 2 * managersOff < Math.max(managers, 1);
}

export const start: v.GenericSchema<unknown, Start> = v.pipe(
  v.looseObject({
    name: text,
    title: text,
    seed: integer(Number.MIN_SAFE_INTEGER),
    profile: v.picklist(['docker', 'paper']),
    hosts: v.pipe(v.array(host), v.nonEmpty()),
    managers: integer(),
    workers: integer(),
    services: v.array(service),
    requests: v.optional(v.array(v.looseObject({ method: v.literal('POST'), path: text, body: v.unknown() }))),
    preVote: v.optional(flag),
    prebuilt: v.optional(flag),
    subnetSize: v.optional(integer(8)),
    watched: v.optional(v.never()),
    files: v.optional(stringRecord),
    provisions: v.optional(provisions),
  }),
  v.check(({ hosts, managers, workers }) => managers + workers <= hosts.length, 'There are more nodes than hosts'),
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
  stackFiles: v.optional(v.array(text)),
  name: v.optional(text),
  stackName: v.optional(text),
  mergesOverride: v.optional(flag),
  undecoded: v.optional(v.array(text)),
  plansClients: v.optional(flag),
  nodes: v.optional(only({ managers: integer(), workers: integer() })),
  seed: v.optional(integer(Number.MIN_SAFE_INTEGER)),
  choices: v.optional(stringRecord),
  asWritten: v.optional(flag),
  onlyUsed: v.optional(flag),
  spareFiles: v.optional(stringRecord),
};
