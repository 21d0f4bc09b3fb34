/**
 * The schemas of lesson files. A file is untrusted: sizes are bounded, and unknown fields are dropped, except in a check,
 * where they are an error. `lesson-file.ts` turns the issues into messages.
 */
import * as v from 'valibot';
import type { Check } from './check.ts';
import { isMove } from './move.ts';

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

/** The number of a Markdown format. It is optional, so that a file written by hand needs none. */
export const formatNumber = (known: number, refusal: () => string) =>
  v.optional(
    v.pipe(
      v.unknown(),
      v.check((format) => format === known, refusal),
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
const plainWords = v.pipe(
  name,
  v.regex(new RegExp(`^${WORD}(?: ${WORD})*$`)),
  v.check((words) => words.split('(').length - 1 <= MAX_CHOICES),
);

const MAX_REQUESTS = 30;
const upTo = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(max));
const port = upTo(65_535);
const url = v.pipe(name, v.regex(/^https?:\/\//), v.url());
const actions = list(v.pipe(v.string(), v.check(isMove)), MAX_OPERANDS);

const form = (required: v.ObjectEntries, optional: v.ObjectEntries = {}) =>
  v.strictObject({ ...required, ...v.partial(v.object(optional)).entries });

const simpleChecks = [
  form(
    { service: name },
    {
      running: count,
      desired: count,
      completed: count,
      image: name,
      mode: name,
      stack: name,
      port: count,
      update: name,
      network: name,
      mount: name,
      target: name,
    },
  ),
  form({ tasks: name, count }, { on: name, state: name, desired: name, err: name, image: name }),
  form({ spread: name, machines: count }),
  form(
    { node: name },
    { role: name, state: name, availability: name, label: v.strictTuple([name, name]), reachability: name },
  ),
  form({ nodes: count }, { role: name, state: name }),
  form(
    { machine: name },
    {
      power: v.boolean(),
      daemon: v.boolean(),
      cable: v.boolean(),
      swarm: name,
      container: name,
      ports: name,
      mtu: count,
    },
  ),
  form({ leader: name }),
  form({ managers: count }),
  form(
    { log: name },
    { entry: name, is: v.picklist(['uncommitted', 'conflicting']), behind: name, lacks: count, synced: v.boolean() },
  ),
  form({ volume: name }, { on: name, empty: v.boolean() }),
  form({ overlay: name, machines: count }, { encrypted: v.boolean() }),
  form({ happened: name }, { on: name, where: payload, times: count }),
  form({ asked: name }, { on: name }),
  form({ typed: plainWords }, { on: name }),
  form({ answerers: count }, { of: name, network: name }),
  form({ printed: name }, { on: name }),
  form({ failedRequests: count }),
  form({ available: name, atLeast: number }),
  form({ connects: name, to: name, port }),
  form({ isolated: name, from: name, port }),
  form(
    { request: url },
    { status: count, contains: name, host: name, by: name, from: name, times: upTo(MAX_REQUESTS) },
  ),
  form(
    { inspect: v.pipe(name, v.startsWith('/')), field: name },
    { is: v.union([count, name, v.boolean()]), contains: name, on: name },
  ),
  form({ keepsData: name, path: v.pipe(name, v.startsWith('/')) }, { after: actions }),
  form({ failureTest: v.literal('passes') }),
];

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

/** Any other view is ignored. */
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
  goals: v.optional(list(v.object({ say: name, check: checkSchema }), MAX_LIST)),
  hints: v.optional(list(v.object({ when: checkSchema, say: paragraph }), MAX_LIST)),
  predict: v.optional(prediction),
  solution: v.optional(list(paragraph, MAX_LIST)),
  lens: view,
});

/** Recognises a lesson file of any version. */
export const headerSchema = v.looseObject({ swarmscopeLesson: v.unknown() });

/** The steps are parsed one by one, so that an error can name its step. */
export const lessonSchema = v.object({
  steps: list(v.unknown(), MAX_STEPS),
  title: name,
  about: v.nullish(name, ''),
  start: v.optional(v.unknown()),
  moment: v.optional(text(MAX_LESSON)),
  lens: view,
});
