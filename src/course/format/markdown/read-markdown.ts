/** Reads a lesson that is written in Markdown. `course/format/README.md` describes the format. */
import { t } from '@lingui/core/macro';
import type { Tokens } from 'marked';
import type * as v from 'valibot';
import { lessonScenario } from '../../../content/scenarios/lesson-scenario.ts';
import { scenarioNamed, scenarios } from '../../../content/scenarios/scenarios.ts';
import type { Start } from '../../../protocol/start.ts';
import { type Lesson, movesOf } from '../lesson.ts';
import { MAX_LESSON, MAX_STEPS } from '../lesson-schema.ts';
import { parseMove } from '../move.ts';
import { checkNoPlaceholder, fillPlaceholders, isPlainQuestion, stepsAsked, valueSetCount } from './attempts.ts';
import { withoutImageData } from './images.ts';
import { BadLesson, LessonMistake } from './mistake.ts';
import { fenceName, type KnownHosts, type Located, lineCount, locateTokens, readMoves } from './read-blocks.ts';
import { readStep } from './read-step.ts';
import { readYaml } from './read-yaml.ts';
import { frontMatterSchema } from './schemas.ts';

/** Limits that keep parsing quick. Only the saved cluster in the front matter and the data of images may be larger. */
export const MAX_LINES = 5000;
export const MAX_BODY = 200_000;

/** Captures the opening `---` line, and the YAML up to the closing one. */
export const FRONT_MATTER = /^(\s*---[ \t]*\n)([\s\S]*?\n)---[ \t]*(?:\n|$)/;

/** Parses one attempt, counted from 0, and gives the lesson this `id`. Throws `BadLesson`, with a line if possible. */
export function readMarkdownLesson(file: string, id: string, attempt = 0): Lesson {
  return readAttempt(file, id, attempt).lesson;
}

/** Reads the first attempts, which together have every question and every set of values. Throws `BadLesson`. */
export function readAttempts(file: string, id: string): Lesson[] {
  const { lesson, attempts } = readAttempt(file, id, 0);
  return Array.from({ length: attempts }, (_, attempt) => (attempt ? readMarkdownLesson(file, id, attempt) : lesson));
}

/** Returns the tokens before the first step, and then those of each step from its heading on. Throws `BadLesson`. */
export function readSections(file: string, attempt: number): Located[][] {
  return readAttempt(file, '', attempt).sections;
}

/**
 * Parses one attempt. Each time a student retries a quiz, `ask` picks other questions and `vary` other values.
 * `attempts` is how many it takes to cover them all.
 */
function readAttempt(
  file: string,
  id: string,
  attempt: number,
): { lesson: Lesson; attempts: number; sections: Located[][] } {
  if (file.length > MAX_LESSON) throw new BadLesson(t`This lesson file is too large.`);
  const source = file.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const [head, opening = '', yaml = ''] = FRONT_MATTER.exec(source) ?? [];
  if (head === undefined)
    throw new LessonMistake(1, t`A lesson begins with its title and settings between two lines of “---”.`);
  const firstBodyLine = lineCount(head) + 1;
  const { text: rawBody, imageData } = withoutImageData(source.slice(head.length), firstBodyLine);
  if (lineCount(source) > MAX_LINES || rawBody.length > MAX_BODY)
    throw new BadLesson(t`This lesson file is too large.`);
  const settings = readYaml(frontMatterSchema, yaml, lineCount(opening) + 1);
  const { title, about, minutes, view, moment, images, pass, ask, vary, hide, recording, decisions } = settings;
  const isLecture = Boolean(settings.lecture || recording || decisions);
  const start = scenarioOf(settings);
  // Host names cannot be checked if the lesson starts from a saved session (`moment`) or creates hosts.
  const hosts: KnownHosts =
    moment !== undefined || source.includes('machine create') || source.includes('!machine-create')
      ? null
      : new Set(start.hosts.map(({ name }) => name));

  if (vary) checkNoPlaceholder(head);
  const body = vary ? fillPlaceholders(rawBody, firstBodyLine, vary, attempt) : rawBody;
  if (body.length > MAX_BODY) throw new BadLesson(t`This lesson file is too large.`);

  const tokens = locateTokens(body, firstBodyLine, imageData);
  const headings = tokens.flatMap(({ token }, index) => (token.type === 'heading' && token.depth === 2 ? [index] : []));
  if (headings.length === 0)
    throw new LessonMistake(firstBodyLine, t`This lesson has no steps. Begin each step with “## Title”.`);
  if (headings.length > MAX_STEPS)
    throw new LessonMistake(tokens[headings[MAX_STEPS]!]!.line, t`A lesson can have at most ${MAX_STEPS} steps.`);
  const sections = [0, ...headings].map((at, index) => tokens.slice(at, headings[index]));
  const { setup, files } = readPreamble(sections[0]!, hosts);
  const steps = sections
    .slice(1)
    .map(([heading, ...rest]) => readStep(heading as Located<Tokens.Heading>, rest, hosts));
  if (!isLecture && [...setup.map(parseMove), ...steps.flatMap(movesOf)].some(({ at }) => at !== undefined))
    throw new LessonMistake(1, t`An action with a time, such as “@12.5”, needs “lecture: true”.`);
  const questions = steps.filter(isPlainQuestion).length;
  if (ask !== undefined && ask > questions)
    throw new LessonMistake(
      lineOfSetting(head, 'ask'),
      t`“ask” is ${ask}, but the number of steps with a question and no goals is ${questions}.`,
    );
  if (pass !== undefined && !steps.some(({ predict, kind }) => predict || kind === 'challenge'))
    throw new LessonMistake(lineOfSetting(head, 'pass'), t`“pass” needs a question or a challenge to give points for.`);
  const lesson: Lesson = {
    id,
    ...(settings.id && { fileId: settings.id }),
    title,
    about,
    start: {
      ...start,
      ...(Object.keys(files).length > 0 && { files }),
      // An author may make up the name of an image. A kept lecture must fail where its class did.
      ...(images ? { standIns: images } : !recording && { privateImages: true }),
    },
    ...(minutes !== undefined && { minutes }),
    ...(moment !== undefined && { moment }),
    ...(view && { view }),
    ...(isLecture && { isLecture }),
    ...(recording && { recorded: recording }),
    ...(decisions && { formerDecisions: decisions }),
    ...(hide && { hide }),
    ...(setup.length > 0 && { setup }),
    ...(pass !== undefined && { pass }),
    ...((pass ?? ask ?? vary) !== undefined && { attempt }),
    steps: ask === undefined ? steps : stepsAsked(steps, ask, attempt),
  };
  return {
    lesson,
    sections,
    attempts: Math.max(valueSetCount(vary), ask === undefined ? 1 : Math.ceil(questions / ask)),
  };
}

function lineOfSetting(frontMatter: string, key: string): number {
  return Math.max(1, frontMatter.split('\n').findIndex((line) => line.startsWith(`${key}:`)) + 1);
}

function scenarioOf(settings: v.InferOutput<typeof frontMatterSchema>): Start {
  const { title, start, cluster, moment, recording, decisions } = settings;
  if ([start, cluster, moment].filter((given) => given !== undefined).length > 1)
    throw new LessonMistake(1, t`Give only one of “start”, “cluster” and “moment”.`);
  if (decisions && moment !== undefined) throw new LessonMistake(1, t`“decisions” cannot be used with “moment”.`);
  if (decisions && recording) throw new LessonMistake(1, t`Give only one of “recording” and “decisions”.`);
  if (cluster) return lessonScenario(title, cluster);
  return start === undefined ? scenarios[0]! : scenarioNamed(start)!;
}

/** Reads what precedes the first step: the setup, and files for the home directories. */
function readPreamble(
  tokens: readonly Located[],
  hosts: KnownHosts,
): { setup: string[]; files: Record<string, string> } {
  const setup: string[] = [];
  const files: [string, string][] = [];
  for (const { token, line } of tokens) {
    // The relative path after `file=` on the opening fence, such as `app/stack.yml`.
    const name =
      token.type === 'code' ? /\sfile=((?:\w[\w.-]*\/)*\w[\w.-]*)(?:\s|$)/.exec(token.lang ?? '')?.[1] : undefined;
    if (files.some(([other]) => other === name))
      throw new LessonMistake(line, t`There is already a file with this name.`);
    if (token.type === 'code' && fenceName(token) === 'setup') setup.push(...readMoves({ token, line }, hosts));
    else if (token.type === 'code' && name !== undefined) files.push([name, `${token.text}\n`]);
    else
      throw new LessonMistake(
        line,
        t`Only a “setup” block and blocks with “file=NAME” can come before the first step. Begin a step with “## Title”.`,
      );
  }
  return { setup, files: Object.fromEntries(files) };
}
