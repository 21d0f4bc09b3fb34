/** The schemas of a Markdown lesson's YAML. A file is untrusted, so sizes are bounded and unknown fields are errors. */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { maxMachines, scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { COMMANDS, type Inquiry, MANAGERS_TABLE, NOTHING } from '../../../protocol/what-if.ts';
import { type LessonView, PANELS } from '../lesson.ts';
import { lessonIdSchema } from '../lesson-id.ts';
import {
  formatVersion,
  list,
  MAX_LESSON,
  MAX_STEPS,
  name,
  paragraph,
  savedCheckSchema,
  text,
} from '../lesson-schema.ts';
import { isMove, parseMove } from '../move.ts';
import { DRAWINGS, PAGE_PARTS, type RequestedDrawings, SWITCHED_LAYERS } from '../page-parts.ts';
import { formerDecisionsSchema, recordedSchema } from './decisions.ts';

const MAX_LIST = 40;
const MAX_REPLICAS = 1000;
const MAX_VALUES = 10;

const between = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const port = between(1, 65_535);

/** The ids of the views, by the names on their tabs. */
export const VIEWS = {
  overview: 'cluster',
  application: 'application',
  raft: 'raft',
  network: 'network',
  scheduler: 'orchestration',
} as const satisfies Record<string, LessonView>;

const view = v.pipe(
  v.picklist(Object.keys(VIEWS) as (keyof typeof VIEWS)[]),
  v.transform((tab): LessonView => VIEWS[tab]),
);

const service = v.strictObject({
  name,
  image: name,
  replicas: v.optional(between(0, MAX_REPLICAS)),
  mode: v.optional(v.picklist(['replicated', 'global']), 'replicated'),
  publish: v.optional(list(v.strictObject({ published: port, target: port }), MAX_LIST)),
});

const hosts = v.optional(between(0, maxMachines), 0);

const cluster = v.pipe(
  v.strictObject({
    managers: hosts,
    workers: hosts,
    blank: hosts,
    seed: v.optional(between(0, 2 ** 31)),
    profile: v.optional(v.picklist(['docker', 'paper'])),
    preVote: v.optional(v.boolean()),
    services: v.optional(list(service, MAX_LIST)),
  }),
  v.check(
    ({ managers, workers, blank }) => managers + workers + blank >= 1 && managers + workers + blank <= maxMachines,
    () => t`A cluster has 1 to ${maxMachines} hosts.`,
  ),
  v.check(
    ({ managers, workers, services = [] }) => managers > 0 || workers + services.length === 0,
    () => t`Workers and services need at least one manager.`,
  ),
);

/** YAML reads a text such as `3` as a number. */
const textOrNumber = v.pipe(v.union([name, v.number()]), v.transform(String));

const variedValue = v.pipe(
  textOrNumber,
  v.check(
    (value) => !/[\r\n]/.test(value),
    () => t`A value of “vary” must be on one line.`,
  ),
);

const vary = v.pipe(
  v.unknown(),
  v.check(
    (given) => !Array.isArray(given) && Object.keys(given ?? {}).length > 0,
    () => t`“vary” needs names, each with a list of values.`,
  ),
  v.record(
    v.pipe(
      v.string(),
      v.check(
        (key) => /^[\w-]+$/.test(key),
        () => t`A name in “vary” can contain only the letters a to z, digits, - and _.`,
      ),
    ),
    list(variedValue, MAX_VALUES),
  ),
  v.check(
    (lists) => Object.values(lists).every(({ length }, _, [first]) => length > 0 && length === first?.length),
    () => t`All lists of “vary” must have the same number of values, and at least one.`,
  ),
);

const pageParts = v.optional(list(v.picklist(PAGE_PARTS), PAGE_PARTS.length));

export const frontMatterSchema = v.strictObject({
  swarmscopeLesson: formatVersion([2], () => t`This lesson was made with a different version of Swarmscope.`),
  id: lessonIdSchema,
  title: name,
  about: v.optional(name, ''),
  minutes: v.optional(between(1, 600)),
  view: v.optional(view),
  start: v.optional(
    v.pipe(
      name,
      v.check(
        (scenario) => scenarioNamed(scenario) !== null,
        () => t`This lesson starts from an unknown scenario.`,
      ),
    ),
  ),
  cluster: v.optional(cluster),
  moment: v.optional(text(MAX_LESSON)),
  recording: v.optional(recordedSchema),
  decisions: v.optional(formerDecisionsSchema),
  lecture: v.optional(v.boolean()),
  images: v.optional(list(name, MAX_LIST)),
  pass: v.optional(between(1, 100)),
  ask: v.optional(between(1, MAX_STEPS)),
  vary: v.optional(vary),
  hide: pageParts,
});

/** A drawing's name, and then its subject if it takes one: `zone rack`. */
const drawing = v.pipe(
  name,
  v.transform((entry) => entry.trim().split(/\s+/)),
  v.check(
    ([first]) => DRAWINGS.some((known) => known === first),
    ({ input: [unknown = ''] }) => t`“${unknown}” is not a drawing. These are: ${DRAWINGS.join(', ')}.`,
  ),
);

const drawings = v.pipe(
  list(drawing, DRAWINGS.length),
  v.transform(
    (all): RequestedDrawings => Object.fromEntries(all.map(([first, ...subject]) => [first, subject.join(' ')])),
  ),
);

export const stepSettingsSchema = v.strictObject({
  kind: v.optional(v.picklist(['challenge', 'recap'])),
  puzzle: v.optional(v.boolean()),
  view: v.optional(view),
  panels: v.optional(list(v.picklist(PANELS), PANELS.length)),
  rows: v.optional(between(4, 14)),
  host: v.optional(name),
  url: v.optional(name),
  time: v.optional(v.picklist(['running', 'paused', 'steps', 'decisions'])),
  spotlight: v.optional(list(name, MAX_LIST)),
  draw: v.optional(drawings),
  layers: v.optional(v.record(v.picklist(SWITCHED_LAYERS), v.picklist(['on', 'off']))),
  follow: v.optional(v.boolean()),
  mark: v.optional(name),
  show: pageParts,
  hide: pageParts,
});

export const goalsSchema = list(
  v.strictObject({ say: name, check: savedCheckSchema, feedback: v.optional(paragraph) }),
  MAX_LIST,
);

const MAX_DRAWN = 9;
const term = between(1, 9999);
const drawnEntry = v.strictObject({ entry: v.optional(textOrNumber), term, committed: v.optional(v.boolean()) });

export const managersSchema = list(
  v.strictObject({
    name,
    role: v.optional(v.picklist(['leader', 'candidate', 'follower', 'off'])),
    term: v.optional(term),
    votedFor: v.optional(name),
    log: v.optional(list(drawnEntry, MAX_DRAWN)),
  }),
  MAX_DRAWN,
);

/** A hint with `when` appears by itself. The others wait for the Hint button. */
export const hintsSchema = list(v.strictObject({ say: paragraph, when: v.optional(savedCheckSchema) }), MAX_LIST);

const experimentLines = v.optional(
  list(
    v.pipe(
      paragraph,
      v.check(
        (line) => isMove(line) && !/^@|\{\{/.test(line) && ['command', 'fault', 'wait'].includes(parseMove(line).kind),
        () => t`An experiment takes commands, faults and waits, with the names of hosts.`,
      ),
    ),
    MAX_LIST,
  ),
  [],
);

/**
 * The table of managers has actions of its own. `latest` is the last action in the student's own cluster, among those
 * that do what `about` lists.
 */
const experiment = v.pipe(
  v.strictObject({
    setup: experimentLines,
    action: v.optional(
      v.lazy((given) => (given === 'latest' ? v.literal('latest') : experimentLines)),
      [],
    ),
    about: v.optional(list(paragraph, MAX_LIST)),
    setting: v.optional(name),
    value: v.optional(textOrNumber),
    commands: v.optional(paragraph),
    only: v.optional(v.literal('election')),
  }),
  v.check(
    ({ action, setting }) => action.length > 0 || setting === MANAGERS_TABLE,
    () => t`An experiment needs an “action”.`,
  ),
  v.transform(({ setup, action, about, only, setting = NOTHING, value, commands }): Inquiry => {
    const change = commands ? { setting: COMMANDS, commands, ...(value && { value }) } : { setting, value };
    return action !== 'latest' && action.length > 0
      ? { subject: { is: 'scenario', setup, action, only }, ...change }
      : { ...(about && { about }), ...change };
  }),
);

export const predictionSchema = v.strictObject({
  question: paragraph,
  experiment: v.optional(experiment),
  verdict: v.optional(v.picklist(['next'])),
  answers: v.pipe(
    list(
      v.strictObject({ say: textOrNumber, feedback: v.optional(paragraph), right: v.optional(v.boolean(), false) }),
      10,
    ),
    v.check(
      (answers) => answers.length > 1 && answers.some(({ right }) => right),
      () => t`A question needs at least two answers, and at least one with “right: true”.`,
    ),
    v.check(
      (answers) => answers.every(({ right, feedback }) => !right || feedback !== undefined),
      () => t`A right answer needs “feedback” that explains it.`,
    ),
  ),
});
