/**
 * The Valibot schemas of checks and of JSON lesson files. A file is untrusted: sizes are bounded, and unknown fields
 * are dropped, except in a check, where they are an error. `lesson-file.ts` turns the issues into messages.
 */

import * as v from 'valibot';
import { SETTINGS } from '../../docker/behaviour/settings.ts';
import type { RaftDecision } from '../../protocol/raft-messages.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { NodeView, ServiceView, TaskStateName } from '../../protocol/snapshot.ts';
import type { Check } from './check.ts';
import { lessonIdSchema } from './lesson-id.ts';
import { migrateCheck } from './migrate-check.ts';
import { isMove, MAX_CLIENT_RATE } from './move.ts';

/** The most characters in a file. The saved session that a lesson starts from takes most of them. */
export const MAX_LESSON = 2_000_000;
export const MAX_STEPS = 60;
const MAX_LIST = 40;
const MAX_ANSWERS = 10;
const MAX_OPERANDS = 10;
const MAX_DEPTH = 6;
/** The most characters in a check, which is evaluated for every snapshot. */
const MAX_CHECK = 2000;

export const text = (maxLength: number) => v.pipe(v.string(), v.maxLength(maxLength));
export const list = <Item extends v.GenericSchema>(item: Item, maxLength: number) =>
  // The length comes first, so that the items of an overlong list are never parsed.
  v.pipe(v.array(v.unknown()), v.maxLength(maxLength), v.array(item));

/** The schema of a Markdown format's version number. It is optional, so that a file written by hand needs none. */
export const formatVersion = <const Version extends number>(known: readonly Version[], errorMessage: () => string) =>
  v.optional(
    v.pipe(
      v.unknown(),
      v.check((format) => known.some((one) => one === format), errorMessage),
      v.transform((format) => format as Version),
    ),
  );

export const name = text(200);
export const paragraph = text(4000);
const number = v.pipe(v.number(), v.finite());
/** Valibot's object schemas also accept arrays. */
const notArray = v.custom<unknown>((value) => !Array.isArray(value));
const count = v.union([number, v.pipe(notArray, v.strictObject({ min: v.optional(number), max: v.optional(number) }))]);
const payload = v.pipe(notArray, v.record(v.string(), v.union([v.null(), name, number, v.boolean()])));
const WORD = String.raw`(?:[\w.:=/@,-]+|\([\w.:=/@,-]+(?:\|[\w.:=/@,-]+)+\))`;
const MAX_CHOICES = 4;
/** Words and a few choices such as `(ls|list)`. They become a regular expression, which must not backtrack far. */
const commandPattern = v.pipe(
  name,
  v.regex(new RegExp(`^${WORD}(?: ${WORD})*$`)),
  v.check((words) => words.split('(').length - 1 <= MAX_CHOICES),
);

const MAX_REQUESTS = 30;
const positiveIntUpTo = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(max));
const port = positiveIntUpTo(65_535);
const url = v.pipe(name, v.regex(/^https?:\/\//), v.url());
const cpuTime = v.pipe(
  name,
  v.check((cost) => Boolean(SETTINGS.cpu.parse(cost))),
);
const actions = v.pipe(list(v.pipe(v.string(), v.check(isMove)), MAX_OPERANDS), v.readonly());

/** Returns the schema of one kind of check: an object with these required and optional fields, and no others. */
const form = <Required extends v.ObjectEntries, Optional extends v.ObjectEntries = Record<never, never>>(
  required: Required,
  optional = {} as Optional,
) => v.strictObject({ ...required, ...v.partial(v.object(optional)).entries });
/** Accepts any short string as a `Word`. An unknown value is no error, and never matches. */
const unvalidatedEnum = <Word extends string>() => name as v.GenericSchema as v.GenericSchema<Word>;
const taskState = unvalidatedEnum<TaskStateName>();
const nodeFields = { role: unvalidatedEnum<NodeView['role']>(), state: unvalidatedEnum<NodeView['state']>() };

export const stateChecks = [
  form(
    { service: name },
    {
      running: count,
      desired: count,
      /** The completed tasks of a job. */
      completed: count,
      /** A repository, or a repository and a tag. */
      image: name,
      mode: unvalidatedEnum<ServiceView['mode']>(),
      stack: name,
      /** A published port. */
      port: count,
      update: name,
      /** A network that it is attached to. */
      network: name,
      /** A volume or host path that it mounts. */
      mount: name,
      /** The path of a mount in the container. */
      target: name,
    },
  ),
  /** Counts a service's tasks, by default those that should run. `err` and `image` match substrings. */
  form({ tasks: name, count }, { on: name, state: taskState, desired: taskState, err: name, image: name }),
  /** The running tasks of a service are spread over this many machines. */
  form({ spread: name, machines: count }),
  /** This many requests are queued at the tasks of a service. */
  form({ queued: name, count }),
  /** A machine's node in the swarm. */
  form(
    { node: name },
    {
      ...nodeFields,
      availability: unvalidatedEnum<NodeView['availability']>(),
      label: v.strictTuple([name, name]),
      reachability: name,
    },
  ),
  form({ nodes: count }, nodeFields),
  form(
    { machine: name },
    {
      power: v.boolean(),
      /** Its Docker daemon runs, and is not paused. */
      daemon: v.boolean(),
      cable: v.boolean(),
      swarm: name,
      container: name,
      ports: name,
      /** The MTU of its network card. */
      mtu: count,
    },
  ),
  /** The leader is this machine, `somebody` or `nobody`. */
  form({ leader: name }),
  form({ managers: count }),
  /** The Raft state of a host, of `all` managers or of `any`. A manager that does not run matches nothing. */
  form(
    { raft: name },
    {
      role: v.picklist(['leader', 'candidate', 'follower']),
      term: count,
      /** A host, or `nobody`. */
      votedFor: name,
      /** The Raft rule that it applied to a recent message. While messages are held, only the latest move counts. */
      decided: unvalidatedEnum<RaftDecision['code']>(),
      /** How many managers match. */
      count,
    },
  ),
  /** The Raft log of a host, of `all` managers or of `any`. */
  form(
    { log: name },
    {
      /** The description or label of one of its newest entries, such as `web created` or `x = 1`. */
      entry: name,
      /** The state of that entry. It is `conflicting` if the leader has another at its index. */
      is: v.picklist(['committed', 'uncommitted', 'conflicting']),
      /** How many logs have that entry. */
      copies: count,
      /** How many of those copies the host knows of, as a leader. */
      acknowledged: count,
      /** A host whose log is more up to date. */
      behind: name,
      /** By how many entries the leader's log is longer. */
      lacks: count,
      /** The manager runs, follows the leader or is the leader, and has the leader's log. */
      synced: v.boolean(),
    },
  ),
  form({ volume: name }, { on: name, empty: v.boolean() }),
  /** An overlay that is present on so many machines. */
  form({ overlay: name, machines: count }, { encrypted: v.boolean() }),
] as const;

/** The checks on events and terminals. They count from the beginning of the step. */
export const historyChecks = [
  /** Events of this kind. `where` lists payload fields that must match. */
  form({ happened: name }, { on: name, where: payload, times: count }),
  /** Engine API requests that change something: `POST /services`; the path may go on. */
  form({ asked: name }, { on: name }),
  /** A command line has matched this regular expression. A space matches any whitespace. */
  form({ typed: commandPattern }, { on: name }),
  /** So many different containers have answered requests: `of` one service only, or across one `network` only. */
  form({ answerers: count }, { of: name, network: name }),
  /** A terminal has shown this text. */
  form({ printed: name }, { on: name }),
] as const;

export const timeChecks = [
  /** So many requests of the background clients have failed since the step began. */
  form({ failedRequests: count }),
  /** At least this many tasks of the service have run at all times since the step began. */
  form({ available: name, atLeast: number }),
] as const;

export const trialChecks = [
  /** Every running task of the service connects to that name and port. */
  form({ connects: name, to: name, port }),
  /** Both services run, and no task of the first reaches the second by name, task address or published port. */
  form({ isolated: name, from: name, port }),
  /** A GET request to this URL, from outside or `from` a task of a service. `by` is a service that it must reach. */
  form(
    { request: url },
    { status: count, contains: name, host: name, by: name, from: name, times: positiveIntUpTo(MAX_REQUESTS) },
  ),
  /** A field of the Engine API's answer at this path. */
  form(
    { inspect: v.pipe(name, v.startsWith('/')), field: name },
    { is: v.union([count, name, v.boolean()]), contains: name, command: name, on: name },
  ),
  /** A file in this folder of a task is still there after the actions, or else after a crash of that task. */
  form({ keepsData: name, path: v.pipe(name, v.startsWith('/')) }, { after: actions }),
  form({ failureTest: v.picklist(['survives', 'passes']) }),
  /** The application serves this many requests per second from simulated visitors. */
  form(
    { serves: positiveIntUpTo(MAX_CLIENT_RATE) },
    {
      /** They are also served after any one such node has failed. */
      losing: v.literal('worker'),
      /** The CPU time per request that a service must keep, and the request rate that it must handle. */
      work: list(form({ service: name, cpu: cpuTime, perSecond: number }), MAX_OPERANDS),
      /** The most cores that a node may have. */
      cores: number,
    },
  ),
] as const;

const simpleChecks = [...stateChecks, ...historyChecks, ...timeChecks, ...trialChecks];

/** Returns the schema of a check in which others may be nested `depth` levels deep. */
function nestedCheck(depth: number): v.GenericSchema {
  if (depth === 0) return v.union(simpleChecks);
  const inner = nestedCheck(depth - 1);
  return v.union([
    ...simpleChecks,
    form({ all: list(inner, MAX_OPERANDS) }),
    form({ any: list(inner, MAX_OPERANDS) }),
    form({ not: inner }),
    form({ ever: inner }),
    // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format, and never a function
    form({ after: actions, then: inner }),
    form({ held: inner, seconds: number }),
  ]);
}

const anyCheck = nestedCheck(MAX_DEPTH);

/** A check is accepted or rejected as a whole, and keeps the order of its fields. */
export const checkSchema = v.custom<Check>(
  (value) => (JSON.stringify(value) ?? '').length <= MAX_CHECK && v.is(anyCheck, value),
);

/** A check as a lesson's file of any release has it. */
export const savedCheckSchema = v.pipe(checkSchema, v.transform(migrateCheck));

/** An unknown view is ignored. */
const view = v.fallback(v.optional(v.picklist(['cluster', 'raft', 'network'])), undefined);

const prediction = v.intersect([
  v.pipe(
    v.object({ answers: list(name, MAX_ANSWERS), right: v.number() }),
    v.forward(
      v.check(({ answers, right }) => answers[right] !== undefined),
      ['right'],
    ),
  ),
  v.object({ question: paragraph, because: v.nullish(paragraph, '') }),
]);

export const stepSchema = v.object({
  title: name,
  kind: v.optional(v.literal('challenge')),
  text: list(paragraph, MAX_LIST),
  goals: v.optional(list(v.object({ say: name, check: savedCheckSchema }), MAX_LIST)),
  hints: v.optional(list(v.object({ when: savedCheckSchema, say: paragraph }), MAX_LIST)),
  predict: v.optional(prediction),
  solution: v.optional(list(paragraph, MAX_LIST)),
  [SAVED_VIEW_KEY]: view,
});

/** Recognises a lesson file of any version. */
export const headerSchema = v.looseObject({ swarmscopeLesson: v.unknown() });

/** The steps are parsed one by one, so that an error can name its step. */
export const lessonSchema = v.object({
  id: lessonIdSchema,
  steps: list(v.unknown(), MAX_STEPS),
  title: name,
  about: v.nullish(name, ''),
  start: v.optional(v.unknown()),
  moment: v.optional(text(MAX_LESSON)),
  [SAVED_VIEW_KEY]: view,
});
