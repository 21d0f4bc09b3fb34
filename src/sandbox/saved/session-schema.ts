/**
 * The schemas of a saved session. They check the fields that a replay relies on, and bound only the numbers that the
 * engine bounds too: no length or duration is a reason to refuse work. Unknown fields are allowed, and the daemon
 * validates request bodies itself. Use them with `v.is`: their output is not the saved value.
 */

import * as v from 'valibot';
import { DIFFERENCES, MISFITS } from '../../protocol/command-report.ts';
import { EARLIER_RULES } from '../../protocol/earlier-rules.ts';
import { isFaultKind } from '../../protocol/fault-checks.ts';
import { FIREWALL_OPTIONS, UFW_ACTIONS } from '../../protocol/firewall.ts';
import { SWARM_PARTS } from '../../protocol/host-files.ts';
import { ASSUMPTION_KINDS } from '../../protocol/import.ts';
import { pageNoteSchema } from '../../protocol/page-note-schema.ts';
import { MAX_DECISIONS, MAX_DRAW_POSITION } from '../../protocol/replay.ts';
import { EXAMPLE_NAMES, MAX_HOSTS, UPDATE_STATES } from '../../protocol/start.ts';
import { jsonObject } from '../../protocol/untrusted.ts';
import { screenSchema } from '../../protocol/what-if-schema.ts';

const MAX_REPLICAS = 50_000;

const numberUpTo = (max = Number.MAX_SAFE_INTEGER) => v.pipe(v.number(), v.minValue(0), v.maxValue(max));
const count = (max?: number) => v.pipe(numberUpTo(max), v.integer());
/** Unlike `v.record`, this rejects arrays and also checks the values of keys such as `constructor`. */
const valuesOf = (values: v.GenericSchema<unknown[]>) =>
  v.pipe(
    jsonObject,
    v.transform((object) => Object.values(object)),
    values,
  );

const time = numberUpTo();
const name = v.string();

/**
 * A decision is a recorded random outcome, such as who wins an election. This checks those of one topic, by subject.
 * `max` bounds the numbers among them.
 */
const topic = (max?: number) =>
  v.pipe(
    valuesOf(v.array(v.array(v.union([count(max), name])))),
    v.check((subjects) => subjects.flat().length <= MAX_DECISIONS),
  );
const timesTopic = topic();
const positionsTopic = topic(MAX_DRAW_POSITION);

/** Decisions by topic. Their numbers are positions in a random stream, except under `leader`, where they are times. */
const decisions = v.pipe(
  jsonObject,
  v.maxEntries(2 * MAX_HOSTS),
  v.check((topics) =>
    Object.entries(topics).every(
      ([key, subjects]) => !(key in Object.prototype) && v.is(key === 'leader' ? timesTopic : positionsTopic, subjects),
    ),
  ),
);

const summaryTable = valuesOf(v.array(v.string()));

const outcome = v.object({
  engine: numberUpTo(),
  decisions,
  rejected: v.array(v.unknown()),
  summary: v.optional(
    v.object({
      leader: v.nullable(name),
      nodes: summaryTable,
      services: summaryTable,
      tasks: summaryTable,
      digest: v.string(),
    }),
  ),
});

const service = v.object({
  name,
  image: v.string(),
  replicas: v.optional(numberUpTo(MAX_REPLICAS)),
  publish: v.optional(v.array(v.object({ published: numberUpTo(65_535), target: numberUpTo(65_535) }))),
});

const path = v.pipe(v.string(), v.startsWith('/'));
const paths = v.array(path);
const texts = v.array(v.string());

const host = v.object({
  name,
  address: v.pipe(v.string(), v.regex(/^\d+(\.\d+){3}$/)),
  resources: v.optional(v.array(v.object({ kind: v.string(), value: v.union([count(), v.string()]) }))),
  nodeId: v.optional(v.string()),
  exports: v.optional(paths),
});

const provisions = v.object({
  paths: v.optional(
    v.pipe(
      jsonObject,
      v.check((texts) => v.is(paths, Object.keys(texts))),
      valuesOf(v.array(v.nullable(v.string()))),
    ),
  ),
  sharedPaths: v.optional(paths),
  sharedVolumes: v.optional(v.array(v.string())),
  fileServers: v.optional(texts),
  volumePlugins: v.optional(v.array(v.object({ name: v.string(), shared: v.boolean() }))),
  images: v.optional(texts),
  logPlugins: v.optional(texts),
});

const textsByKey = valuesOf(v.array(v.string()));

const imported = v.object({
  name,
  stackFiles: texts,
  ownFiles: texts,
  assumptions: v.array(
    v.object({
      ...v.entriesFromList(['id', 'name', 'value'], v.string()),
      kind: v.picklist(ASSUMPTION_KINDS),
      options: v.optional(texts),
      services: texts,
    }),
  ),
  request: v.object({
    text: v.optional(v.string()),
    name: v.optional(v.string()),
    stackName: v.optional(v.string()),
    nodes: v.optional(v.object({ managers: count(), workers: count() })),
    seed: v.optional(v.pipe(v.number(), v.safeInteger())),
    choices: v.optional(textsByKey),
  }),
});

const update = v.object({
  previousSpec: v.optional(jsonObject),
  status: v.optional(v.object({ state: v.picklist(UPDATE_STATES), message: v.string() })),
  outdated: v.optional(
    v.object({
      spec: jsonObject,
      reached: v.array(v.object({ slot: v.union([count(), name]), keepsOld: v.boolean() })),
    }),
  ),
  failure: v.optional(
    v.union([
      v.object({ is: v.picklist(['missing-image', 'unhealthy']) }),
      v.object({ is: v.literal('exit'), code: count(255) }),
    ]),
  ),
});

const request = v.object({ method: v.literal('POST'), path: v.string(), body: jsonObject, update: v.optional(update) });

const start = v.pipe(
  v.object({
    name: v.string(),
    title: v.string(),
    seed: v.pipe(v.number(), v.safeInteger()),
    profile: v.picklist(['docker', 'paper']),
    hosts: v.pipe(v.array(host), v.maxLength(MAX_HOSTS), v.nonEmpty()),
    managers: numberUpTo(),
    workers: numberUpTo(),
    services: v.array(service),
    requests: v.optional(v.array(request)),
    standIns: v.optional(v.array(v.string())),
    prebuilt: v.optional(v.boolean()),
    subnetSize: v.optional(v.pipe(numberUpTo(29), v.minValue(8))),
    example: v.optional(v.picklist(EXAMPLE_NAMES)),
    provisions: v.optional(provisions),
    files: v.optional(textsByKey),
    imported: v.optional(imported),
    decisions: v.optional(decisions),
    watched: v.optional(v.never()),
  }),
  v.check(({ hosts, managers, workers }) => managers + workers <= hosts.length && (managers > 0 || workers === 0)),
);

const earlier = v.array(v.picklist(EARLIER_RULES));

/** The inputs are checked separately, because their errors have messages of their own. */
const run = {
  inputs: v.array(v.unknown()),
  at: time,
  executed: numberUpTo(),
  hash: v.string(),
  marks: v.optional(v.array(v.object({ at: time, name: v.string() }))),
  outcome: v.optional(outcome),
};

export const sessionSchema = v.object({
  ...run,
  start,
  earlier: v.optional(earlier),
  branches: v.optional(v.array(v.unknown())),
  branch: v.optional(v.pipe(count(), v.minValue(1))),
  ...screenSchema.entries,
});

export const branchSchema = v.object({
  ...run,
  id: count(),
  shared: count(),
  from: v.nullable(v.object({ branch: count(), at: numberUpTo(), executed: numberUpTo(), inputs: count() })),
});

const webRoute = v.object({ port: numberUpTo(65_535), host: v.string(), path: v.string(), tls: v.boolean() });

const loadOrder = v.pipe(
  v.object({
    perSecond: v.pipe(numberUpTo(1000), v.minValue(1)),
    rushHour: v.optional(v.object({ service: v.string(), calmRate: numberUpTo(1000), route: v.optional(webRoute) })),
    timeoutMs: numberUpTo(),
    targets: v.array(v.unknown()),
    ambient: v.optional(v.unknown()),
    visitors: v.optional(v.boolean()),
    web: v.optional(v.array(webRoute)),
    follows: v.optional(numberUpTo(65_535)),
    host: v.optional(v.string()),
  }),
  v.check(({ targets, ambient }) => targets.length > 0 || ambient === true),
);

const part = v.picklist(SWARM_PARTS);
const ufwAction = v.picklist(UFW_ACTIONS);
const firewallRule = v.object({ matches: v.record(v.picklist(FIREWALL_OPTIONS), v.string()), target: v.string() });
const ufwRule = v.object({
  ...v.entriesFromList(['protocol', 'from', 'to', 'port', 'device', 'profile', 'comment'], v.string()),
  action: ufwAction,
  v6: v.boolean(),
});
const firewall = v.object({
  policy: v.picklist(['ACCEPT', 'DROP']),
  chains: v.strictObject(
    v.entriesFromList(
      ['INPUT', 'DOCKER-USER', 'ufw-before-input', 'ufw-user-input', 'ufw-reject-input'],
      v.exactOptional(v.array(firewallRule)),
    ),
  ),
  inputCuts: v.array(v.string()),
  ufw: v.object({ enabled: v.boolean(), incoming: ufwAction, rules: v.array(ufwRule) }),
});
const fileChange = v.variant('kind', [
  v.object({
    kind: v.literal('bind-source'),
    source: path,
    exists: v.boolean(),
    written: v.array(v.object({ path, text: v.nullable(v.string()) })),
    removed: v.array(path),
  }),
  v.object({ kind: v.literal('volume-write'), volume: v.string(), path, text: v.nullable(v.string()) }),
  v.object({ kind: v.literal('volume-remove'), volume: v.string(), path }),
  v.object({
    kind: v.literal('nfs-server'),
    server: v.object({
      running: v.boolean(),
      exports: v.array(v.object({ path, client: v.string(), options: v.array(v.string()) })),
    }),
  }),
  v.object({ kind: v.literal('swarm-copy'), part, copy: v.string() }),
  v.object({ kind: v.literal('swarm-replace'), part, copy: v.nullable(v.string()) }),
  v.object({ kind: v.literal('firewall'), firewall }),
  v.object({ kind: v.literal('bridge-delete'), device: v.string() }),
]);

const command = v.string();
const commandReport = v.variant('is', [
  v.object({
    is: v.literal('ended'),
    command,
    error: v.nullable(
      v.object({
        message: v.string(),
        variables: v.optional(texts),
        isPartial: v.optional(v.literal(true)),
        hadNoEffect: v.optional(v.literal(true)),
        misfit: v.optional(
          v.object({
            is: v.picklist(MISFITS),
            word: v.string(),
            form: v.string(),
            isSimilar: v.optional(v.literal(true)),
          }),
        ),
        exit: v.optional(count()),
      }),
    ),
  }),
  v.object({
    is: v.literal('waiting'),
    key: count(),
    command,
    wait: v.variant('for', [
      v.object({ for: v.literal('answer') }),
      v.object({ for: v.picklist(['logs', 'tasks']), service: v.string() }),
    ]),
  }),
  v.object({ is: v.literal('resumed'), key: count() }),
  v.object({
    is: v.literal('deployed'),
    file: v.optional(
      v.object({
        stack: v.string(),
        paths: texts,
        differences: v.optional(v.array(v.object({ is: v.picklist(DIFFERENCES), service: v.string(), names: texts }))),
        services: v.array(
          v.object({ name: v.string(), replicas: v.optional(v.number()), before: v.optional(v.number()) }),
        ),
      }),
    ),
    services: v.array(
      v.object({
        id: v.string(),
        name: v.string(),
        dependsOn: texts,
        ignored: v.optional(texts),
        variables: texts,
        addresses: v.array(v.object({ address: v.string(), port: count() })),
      }),
    ),
  }),
  v.object({ is: v.literal('built'), images: texts }),
]);

export const actionSchema = v.variant('kind', [
  v.object({ kind: v.literal('command'), host: v.string(), command: v.string() }),
  v.object({ kind: v.literal('fault'), fault: v.object({ kind: v.custom(isFaultKind) }) }),
  v.object({ kind: v.literal('add-node'), role: v.picklist(['manager', 'worker']) }),
  v.object({ kind: v.literal('clients'), perSecond: v.number(), visitors: v.optional(v.boolean()) }),
  v.object({ kind: v.literal('rush-hour'), service: v.string() }),
  v.object({ kind: v.literal('request'), method: v.string(), path: v.string() }),
]);

const lectureNote = v.variant('is', [
  v.object({ is: v.literal('typed'), line: count(), host: name, command: v.string() }),
  v.object({ is: v.literal('ended'), line: count(), exit: v.number(), stdin: v.optional(v.string()) }),
  v.object({ is: v.literal('saved'), host: name, file: v.optional(v.object({ path: v.string(), text: v.string() })) }),
  v.object({ is: v.literal('clicked') }),
  v.object({ is: v.literal('undone'), action: actionSchema }),
  v.object({ is: v.literal('followed'), sentAt: v.number() }),
  ...pageNoteSchema.options,
]);

const input = <Kind extends string, Fields extends v.ObjectEntries>(kind: Kind, fields: Fields) =>
  v.object({ kind: v.literal(kind), at: time, after: numberUpTo(), ...fields });

export const inputSchema = v.variant('kind', [
  input('request', { host: name, request: v.object({ method: v.string(), path: v.string() }) }),
  input('cancel', { id: numberUpTo() }),
  input('input', { id: numberUpTo(), text: v.nullable(v.string()) }),
  input('connect', { origin: v.union([v.literal('outside'), jsonObject]), call: jsonObject }),
  input('disconnect', { id: numberUpTo() }),
  // Earlier releases saved faults with malformed fields. Such a session opens, and the engine refuses that fault.
  input('fault', { fault: v.object({ kind: v.custom(isFaultKind) }) }),
  input('load-start', { order: loadOrder }),
  input('load-stop', { id: numberUpTo() }),
  input('files', { host: name, change: fileChange }),
  input('report', { host: name, report: commandReport }),
  input('abandon', {}),
  input('rules', { earlier }),
  input('reseed', { seed: v.pipe(v.number(), v.safeInteger()) }),
  input('typed', { host: name, command: v.string() }),
  input('note', { note: lectureNote }),
  input('steer', { decisions: v.nullable(decisions) }),
]);
