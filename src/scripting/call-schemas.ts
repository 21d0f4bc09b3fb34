/**
 * Schemas for the arguments of each call to a session. A session trusts its callers and stops the simulation on an
 * internal error, so calls from a socket or from another program are checked first. The page does not load this file.
 */

import * as v from 'valibot';
import { malformedFault, withoutUnknownFields } from '../protocol/fault-checks.ts';
import type { Fault } from '../protocol/faults.ts';
import { MASKED_AS } from '../protocol/import.ts';
import type { Start } from '../protocol/start.ts';
import { dotsSchema, questionSchema, screenSchema } from '../protocol/what-if-schema.ts';
import type { PageCall } from '../protocol/worker-messages.ts';
import { isTexts } from './options.ts';

export const text = v.string();
export const flag = v.boolean();
export const finite = v.pipe(v.number(), v.finite());
export const integer = (least = 0, most = Number.MAX_SAFE_INTEGER) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(least), v.maxValue(most));
/** Columns or rows. A terminal's size is 16 bits wide. */
export const terminalSize = integer(1, 65_535);

const port = integer(0, 65_535);
/** `v.record` drops the keys `__proto__` and `constructor`, which are valid names of files. */
const stringRecord = v.custom<Record<string, string>>(
  isTexts,
  'Invalid type: Expected an object whose values are strings',
);
const nonNegative = v.pipe(finite, v.minValue(0));
const marks = v.array(v.looseObject({ at: nonNegative, name: text }));
export const view = v.looseObject({ lens: v.optional(text), marks: v.optional(marks) });

/** One schema for a union whose members are told apart by the field `tag`. */
export function taggedUnion(tag: string, members: Readonly<Record<string, v.ObjectEntries>>): v.GenericSchema {
  const options = Object.entries(members).map(([name, fields]) => v.looseObject({ ...fields, [tag]: v.literal(name) }));
  return v.variant(tag, options);
}

const fault = v.pipe(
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

const start: v.GenericSchema<unknown, Start> = v.pipe(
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
function either(isFirst: (value: unknown) => boolean, first: v.GenericSchema, second: v.GenericSchema) {
  return v.lazy((value) => (isFirst(value) ? first : second));
}

const isText = (value: unknown): boolean => typeof value === 'string';
/** An object that may have no other fields. */
const only = (fields: v.ObjectEntries) => v.strictObject(fields);
const timeout = v.pipe(finite, v.minValue(0), v.maxValue(86_400_000));

const variables = v.pipe(
  stringRecord,
  v.check(
    (all) => Object.keys(all).every((name) => /^[a-z_]\w*$/i.test(name)),
    'A variable is named with letters, digits and _',
  ),
);

const webRoute = v.object({ port, host: text, path: text, tls: flag });

const importRequest = {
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

/** The schemas of each call's arguments, by the name of the call. */
const CALLS: Readonly<Record<PageCall['call'], v.ObjectEntries>> = {
  load: {
    start: either(isText, text, start),
    paused: v.optional(flag),
    clients: v.optional(v.union([flag, v.literal('visitors'), only({ web: v.array(webRoute) })])),
  },
  button: {
    request: taggedUnion('kind', {
      command: {
        terminal: text,
        host: text,
        command: text,
        queue: text,
        skipsSeconds: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(60))),
      },
      'add-node': { terminal: text, role: v.picklist(['manager', 'worker']), machine: v.optional(text) },
    }),
  },
  run: { host: text, command: text, columns: v.optional(terminalSize), timeout: v.optional(nonNegative) },
  request: {
    host: text,
    request: v.looseObject({
      method: v.picklist(['GET', 'HEAD', 'POST', 'PUT', 'DELETE']),
      path: text,
      query: v.optional(stringRecord),
      headers: v.optional(stringRecord),
    }),
  },
  fault: { fault },
  browse: {
    channel: integer(),
    connect: v.looseObject({
      kind: v.literal('connect'),
      target: v.looseObject({ host: text, port, protocol: v.picklist(['tcp', 'udp', 'icmp']) }),
      request: v.looseObject({
        protocol: v.picklist(['http', 'text']),
        method: text,
        path: text,
        host: text,
        headers: stringRecord,
        body: text,
        tls: v.optional(v.looseObject({ serverName: text, trusted: v.nullable(text), nowMs: finite })),
      }),
      timeoutMs: timeout,
      hold: v.optional(flag),
      idleMs: v.optional(timeout),
      firstAddressOnly: v.optional(flag),
    }),
  },
  'load-start': {
    order: v.looseObject({
      targets: v.array(v.looseObject({ host: text, port })),
      path: text,
      perSecond: finite,
      rushHour: v.optional(
        v.object({
          service: text,
          calmRate: v.pipe(finite, v.minValue(0), v.maxValue(1000)),
          route: v.optional(webRoute),
        }),
      ),
      web: v.optional(v.array(webRoute)),
      timeoutMs: timeout,
      ambient: v.optional(v.literal(true)),
      visitors: v.optional(flag),
    }),
  },
  'load-stop': { id: integer() },
  editor: {
    editor: integer(),
    question: taggedUnion('ask', {
      save: { text, name: v.optional(text) },
      check: { text, name: text },
      complete: { text, name: text, at: integer() },
    }),
  },
  snapshot: { of: v.optional(only({ now: finite, eventCount: integer(), branch: v.optional(integer()) })) },
  moment: {},
  advance: { seconds: v.pipe(v.number(), v.minValue(0)) },
  'wait-for': { condition: text, seconds: nonNegative },
  step: {},
  follow: {
    request: v.object({ flow: nonNegative, sentAt: nonNegative, copyOf: v.optional(v.string()) }),
    ms: v.optional(nonNegative),
  },
  'seek-story': { ms: v.nullable(nonNegative) },
  'typed-request': {},
  'step-beat': { direction: v.picklist(['previous', 'next']), bound: v.optional(nonNegative) },
  'play-frame': { ms: v.pipe(finite, v.minValue(0), v.maxValue(1000)), until: v.optional(nonNegative) },
  look: {
    target: v.union([
      v.picklist(['back', 'command', 'now']),
      only({ at: finite, upTo: v.optional(integer()) }),
      only({ event: integer() }),
      only({ before: integer() }),
    ]),
  },
  branch: { id: integer() },
  compare: { with: v.union([only({ branch: integer() }), only({ link: text })]) },
  'compare-end': {},
  'compare-both': { on: flag },
  'stop-at': { conditions: v.array(text) },
  events: { from: v.optional(finite), limit: v.optional(finite), object: v.optional(text) },
  'make-fit': { task: text, machine: text },
  'failure-test': {
    maxOutage: v.optional(v.pipe(v.number(), v.minValue(0))),
    failOn: v.optional(v.picklist(['error', 'risk'])),
  },
  'what-if': { question: questionSchema, ticket: v.optional(integer()) },
  'what-if-circumstances': { question: questionSchema },
  'what-if-watch': { question: questionSchema, dots: dotsSchema },
  'what-if-actions': {},
  'fixed-files': { problem: text },
  try: { check: v.looseObject({}) },
  'list-files': {},
  'return-files': {
    files: v.array(v.object({ host: v.string(), path: v.pipe(v.string(), v.startsWith('/')), text: v.string() })),
    inPlace: v.boolean(),
  },
  rehearse: { actions: v.array(text), checks: v.array(v.looseObject({})) },
  playtest: { run: v.string(), file: v.string() },
  'try-sheet': { run: v.string(), document: v.looseObject({}) },
  'read-file': { host: text, path: v.string() },
  'save-file': { host: text, path: v.string(), text: v.string() },
  'supply-files': { host: text, files: v.record(v.string(), v.string()) },
  'trace-command': { host: text, command: v.string() },
  'cancel-playtest': { run: v.string() },
  'prepare-challenge': { challenge: v.looseObject({}), seed: v.pipe(v.number(), v.safeInteger()) },
  'record-challenge': {
    hints: v.number(),
    metAt: v.optional(v.number()),
    challenge: v.optional(v.unknown()),
    published: v.optional(v.unknown()),
    keptNames: v.optional(v.array(text)),
  },
  'replay-challenge': {
    challenge: v.looseObject({}),
    recording: v.object({ link: v.string(), metAt: v.optional(v.number()), seal: v.string() }),
    withSession: v.optional(v.boolean()),
  },
  'watch-experiment': { id: text },
  'read-import': importRequest,
  deploy: {
    paths: v.pipe(v.array(text), v.nonEmpty()),
    local: v.optional(only(importRequest)),
    name: v.optional(text),
    env: v.optional(variables),
    choices: v.optional(stringRecord),
  },
  share: {
    lens: text,
    marks: v.optional(marks),
    privateValues: v.optional(v.union([flag, v.literal('needed')])),
    published: v.optional(v.unknown()),
    screen: v.optional(screenSchema),
  },
  mask: { value: v.nonOptional(v.unknown()), as: v.picklist(MASKED_AS), published: v.optional(v.unknown()) },
  'proxied-routes': {},
  'edited-files': {},
  inventory: {},
  'debug-info': { host: text, container: text },
  open: {
    moment: v.union([only({ link: text }), only({ file: text }), only({ kept: v.array(text) }), only({ copy: text })]),
    otherwise: v.optional(start),
    clients: v.optional(v.union([flag, v.literal('visitors')])),
  },
  'is-unused': { moment: v.union([only({ link: text }), only({ file: text })]) },
  keep: {},
  'keep-copy': {},
  undo: { floor: v.optional(integer()) },
  redo: {},
  'running-command': { host: text },
  kept: { ask: v.union([text, v.record(text, text)]) },
};

const anyCall = taggedUnion('call', CALLS);

export type CheckedCall = { ok: true; call: PageCall } | { ok: false; message: string };

/** The message names the first field that is wrong. */
export function checkCall(value: unknown): CheckedCall {
  const result = v.safeParse(anyCall, value, { abortEarly: true });
  if (result.success) return { ok: true, call: result.output as PageCall };
  const [issue] = result.issues;
  return { ok: false, message: `${v.getDotPath(issue) ?? 'call'}: ${issue.message}` };
}
