/**
 * The schema of a scenario, which is also its type. It is plain data, so that a link or a test can carry it. This file
 * imports valibot, so other code takes the types from `start.ts`.
 */

import * as v from 'valibot';
import { type Dependencies, MAX_DEPENDENCY_BYTES } from './dependencies.ts';
import { ASSUMPTION_KINDS, type ImportedStack } from './import.ts';
import { isRecord } from './is-record.ts';
import { type Decisions, MAX_DECISIONS, MAX_DRAW_POSITION } from './replay.ts';
import { EXAMPLE_NAMES, MAX_HOSTS, UPDATE_STATES } from './start.ts';
import { jsonObject } from './untrusted.ts';

const MAX_REPLICAS = 50_000;

/** Accepts `undefined`, which a script may pass, and types the field as one that is absent then. */
const optional = <Schema extends v.GenericSchema>(schema: Schema) =>
  v.optional(schema) as unknown as v.ExactOptionalSchema<Schema, undefined>;
const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const count = (max = Number.MAX_SAFE_INTEGER) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max));
const amount = v.pipe(v.number(), v.finite(), v.minValue(0));
const seed = v.pipe(v.number(), v.safeInteger());
const text = v.string();
const flag = v.boolean();
const path = v.pipe(text, v.startsWith('/'));

/** Unlike `v.record`, this rejects arrays, and keeps keys such as `constructor`, which are valid names of files. */
const recordOf = <Value>(value: v.GenericSchema<Value>, what: string, key: v.GenericSchema<string> = text) =>
  v.custom<Readonly<Record<string, Value>>>(
    (input) => isRecord(input) && Object.entries(input).every(([name, one]) => v.is(key, name) && v.is(value, one)),
    `Invalid type: Expected an object whose ${what}`,
  );
export const stringRecord = recordOf(text, 'values are strings');

/** The recorded random outcomes of one topic, such as who wins an election, by subject. `max` bounds the numbers. */
const topic = (max?: number) =>
  v.pipe(
    recordOf(v.array(v.union([count(max), text])), 'values are lists'),
    v.check((subjects) => Object.values(subjects).flat().length <= MAX_DECISIONS),
  );
const timesTopic = topic();
const positionsTopic = topic(MAX_DRAW_POSITION);

/** Their numbers are positions in a random stream, except under `leader`, where they are times. */
export const decisionsSchema = v.custom<Decisions>(
  (topics) =>
    isRecord(topics) &&
    Object.keys(topics).length <= 2 * MAX_HOSTS &&
    Object.entries(topics).every(
      ([key, subjects]) => !(key in Object.prototype) && v.is(key === 'leader' ? timesTopic : positionsTopic, subjects),
    ),
);

/** A service that is there from the beginning. */
const service = v.object({
  name: text,
  image: text,
  replicas: optional(count(MAX_REPLICAS)),
  mode: optional(v.picklist(['replicated', 'global'])),
  publish: optional(v.array(v.object({ published: count(65_535), target: count(65_535) }))),
});

/** The defaults are 2 CPUs, 23.5 GiB, active, and no labels. */
const host = v.object({
  name: text,
  address: v.pipe(text, v.regex(/^\d+(\.\d+){3}$/)),
  cpus: optional(amount),
  memoryBytes: optional(amount),
  /** The availability of its node, if it is in the swarm. */
  availability: optional(v.picklist(['active', 'pause', 'drain'])),
  labels: optional(stringRecord),
  /** As `uname -m` and `docker node inspect` print it, such as `aarch64` or `armv7l`. Absent: `x86_64`. */
  architecture: optional(text),
  /** The daemon's labels, which constraints match as `engine.labels.KEY`. */
  engineLabels: optional(stringRecord),
  /** The daemon's generic resources, such as GPUs. */
  resources: optional(list(v.object({ kind: text, value: v.union([count(), text]) }))),
  /** The id that its node gets when it first joins. Absent: a random one. */
  nodeId: optional(text),
  /** The folders that it exports to all hosts by NFS. They are among the `paths` of the provisions. */
  exports: optional(list(path)),
  /** It joins the swarm and then loses power, so its node is Down. The first host and a majority of the managers must stay on. */
  poweredOff: optional(flag),
});

export const dependenciesSchema: v.GenericSchema<Dependencies> = v.pipe(
  v.object({
    packages: list(
      v.object({
        ...v.entriesFromList(['name', 'version', 'archive'], text),
        ...v.entriesFromList(['isNative', 'isOwn'], optional(v.literal(true))),
        needs: list(text),
        commands: optional(stringRecord),
        bytes: count(),
      }),
    ),
    trees: list(v.object({ places: recordOf(count(), 'values are indexes'), tooLarge: list(text) })),
  }),
  v.check(({ packages }) => packages.reduce((sum, { bytes }) => sum + bytes, 0) <= MAX_DEPENDENCY_BYTES),
  v.check(({ packages, trees }) =>
    trees.every(({ places }) => Object.values(places).every((at) => at < packages.length)),
  ),
);

/** Files, storage and plugins that every host has, beyond those of a fresh host. */
const provisions = v.object({
  /** Texts by absolute path. Null is a directory. */
  paths: optional(recordOf(v.nullable(text), 'keys are absolute paths and whose values are strings or null', path)),
  /** Those of `paths` that are on a network file system, so that all hosts see the same files. */
  sharedPaths: optional(list(path)),
  /** The names of volumes that have the same files on every host, without a driver or options that say so. */
  sharedVolumes: optional(list(text)),
  /** The names or addresses of NFS, CIFS and other file servers outside the swarm. */
  fileServers: optional(list(text)),
  /** With `shared`, a volume has the same files on every host. */
  volumePlugins: optional(list(v.object({ name: text, shared: flag }))),
  logPlugins: optional(list(text)),
  /** The images that are already pulled. */
  images: optional(list(text)),
  /** The packages that `npm install` finds, besides those that are built in. */
  dependencies: optional(dependenciesSchema),
});

/** The state that a service's last update left. Its specs have the form of the request's body. */
const update = v.object({
  previousSpec: optional(jsonObject),
  status: optional(v.object({ state: v.picklist(UPDATE_STATES), message: text })),
  /**
   * The spec of the tasks that the update has not replaced, and the slots that it has reached. A slot is a position from
   * 1, or a host name. With `keepsOld`, its old task runs beside the new one.
   */
  outdated: optional(
    v.object({ spec: jsonObject, reached: list(v.object({ slot: v.union([count(), text]), keepsOld: flag })) }),
  ),
  /** How every task with the current spec fails. */
  failure: v.optional(
    v.variant('is', [
      v.object({ is: v.literal('missing-image') }),
      v.object({ is: v.literal('unhealthy') }),
      v.object({ is: v.literal('exit'), code: count(255) }),
    ]),
  ),
});

/** An Engine API request that creates an object. The daemon validates its body. */
const request = v.object({
  method: v.literal('POST'),
  path: text,
  body: v.unknown(),
  /** For a service that is copied from another swarm. */
  update: optional(update),
});

/** The fields of an `ImportedStack` that are read again. */
const importedFields = v.object({
  name: text,
  stackFiles: list(text),
  ownFiles: list(text),
  assumptions: list(
    v.object({
      ...v.entriesFromList(['id', 'name', 'value'], text),
      kind: v.picklist(ASSUMPTION_KINDS),
      options: optional(list(text)),
      services: list(text),
    }),
  ),
  request: v.object({
    ...v.entriesFromList(['text', 'name', 'stackName'], optional(text)),
    nodes: optional(v.object({ managers: count(), workers: count() })),
    seed: optional(seed),
    choices: optional(stringRecord),
  }),
});

/** A scenario: its hosts, which of them form a swarm, and what runs on it. */
export const startSchema = v.pipe(
  v.object({
    name: text,
    title: text,
    seed,
    /** Constants of Raft and of the dispatcher: SwarmKit's own, or those of the Raft paper (elections of 150-300 ms). */
    profile: v.picklist(['docker', 'paper']),
    hosts: v.pipe(v.array(host), v.nonEmpty(), v.maxLength(MAX_HOSTS)),
    /** The first `managers` hosts are managers (the first one leads), the next `workers` hosts are workers; 0 = no swarm. */
    managers: count(),
    workers: count(),
    services: v.array(service),
    /**
     * Sent in order to the first host once the swarm has formed. A rejected request is skipped and reported in the trace.
     * Specs refer to secrets and configs by name.
     */
    requests: optional(list(request)),
    /**
     * Builds the converged state directly where simulating the way there is slow: the gossip member lists, and the tasks
     * and endpoints of `services`. Ids and placement differ from those of the same scenario without it.
     */
    prebuilt: optional(flag),
    /** The prefix length of the swarm's networks, including ingress (`--default-addr-pool-mask-length`). Absent: 24. */
    subnetSize: optional(v.pipe(count(29), v.minValue(8))),
    /** An example project that is running from the beginning. */
    example: optional(v.picklist(EXAMPLE_NAMES)),
    /** Managers ask before an election whether it can be won (pre-vote, Raft thesis 9.6). Absent: off, as in Swarm. */
    preVote: optional(flag),
    /**
     * Marks a real swarm under `npm run watch`; the other fields are then empty. `terminal` is the host on which commands
     * run, and `allowWrite` lets them change the swarm. It cannot be loaded or saved.
     */
    watched: optional(
      v.custom<{ terminal: string; allowWrite: boolean }>(() => false, 'A real swarm cannot be loaded'),
    ),
    /** Random decisions to repeat. A replay on a changed engine sets this. */
    decisions: optional(decisionsSchema),
    /** Files in the home of each host's shell, by name. */
    files: optional(stringRecord),
    /** The only images outside the catalogue that a registry has before any is pushed. Absent: all, as stand-ins. */
    standIns: optional(list(text)),
    /** A made-up name without a `/` pulls a stand-in, as in a lesson or the copy of a real swarm. Absent: it fails. */
    privateImages: optional(flag),
    provisions: optional(provisions),
    /** Present if it was made for an imported stack. */
    imported: optional(v.custom<ImportedStack>((value) => v.is(importedFields, value))),
  }),
  v.check(({ hosts, managers, workers }) => managers + workers <= hosts.length, 'There are more nodes than hosts'),
  v.check(({ managers, workers }) => managers > 0 || workers === 0, 'Workers need a manager'),
);

export type Start = v.InferOutput<typeof startSchema>;
