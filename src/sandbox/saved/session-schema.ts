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
import { EDITS, SLIPS, VALUE_TYPES } from '../../protocol/mismatch.ts';
import { pageNoteSchema } from '../../protocol/page-note-schema.ts';
import { decisionsSchema as decisions, startSchema, stringRecord } from '../../protocol/start-schema.ts';
import { TEXT_KINDS } from '../../protocol/text-kinds.ts';
import { jsonObject } from '../../protocol/untrusted.ts';
import { screenSchema } from '../../protocol/what-if-schema.ts';

const numberUpTo = (max = Number.MAX_SAFE_INTEGER) => v.pipe(v.number(), v.minValue(0), v.maxValue(max));
const count = (max?: number) => v.pipe(numberUpTo(max), v.integer());

const time = numberUpTo();
const name = v.string();

const outcome = v.object({
  engine: numberUpTo(),
  decisions,
  rejected: v.array(v.unknown()),
  summary: v.optional(
    v.object({
      leader: v.nullable(name),
      nodes: stringRecord,
      services: stringRecord,
      tasks: stringRecord,
      digest: v.string(),
    }),
  ),
});

const path = v.pipe(v.string(), v.startsWith('/'));
const texts = v.array(v.string());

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
  start: startSchema,
  earlier: v.optional(earlier),
  omitted: v.optional(v.array(v.object({ kind: v.picklist(TEXT_KINDS), name }))),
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

const valueType = v.picklist(VALUE_TYPES);
const fileMismatch = v.object({
  of: v.literal('file'),
  file: v.string(),
  line: count(),
  key: v.optional(v.string()),
  types: v.optional(v.object({ given: valueType, wanted: valueType, isItem: v.optional(v.boolean()) })),
  suitsCompose: v.optional(v.boolean()),
  counterpart: v.optional(v.string()),
  repair: v.optional(
    v.object({ is: v.picklist([...SLIPS, ...EDITS]), form: v.optional(v.string()), spaces: v.optional(count()) }),
  ),
});

const programMismatch = v.object({ of: v.literal('program'), first: v.string(), needsShell: v.boolean() });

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
        mismatch: v.optional(v.variant('of', [fileMismatch, programMismatch])),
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
        directory: v.optional(v.string()),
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
        containerName: v.optional(v.string()),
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
  v.object({
    is: v.literal('ended'),
    line: count(),
    exit: v.number(),
    stdin: v.optional(v.string()),
    silentLines: v.optional(v.array(count())),
    printed: v.optional(count()),
  }),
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
