/**
 * Lessons as JSON, to be kept and handed on. What comes from outside is read with mistrust: sizes are bounded, only what a lesson has is taken,
 * and whatever is not as expected is refused in words. What a check asks for is plain data; of regular expressions only plain words are allowed, so
 * that none can take for ever.
 */
import { t } from '@lingui/core/macro';
import { scenarios } from '../scenarios/scenarios.ts';
import type { Check } from './check.ts';
import { type Goal, type Hint, type Lesson, moveOf, type Prediction, type Step } from './lesson.ts';

/** A text that holds no lesson, in words for whoever opened it. */
export class BadLesson extends Error {}

/** Characters of a file; most of them are the moment that it begins with. */
export const MAX_LESSON = 2_000_000;
const MAX_STEPS = 60;
const MAX_LIST = 40;
const MAX_CHECKS = 40;
const MAX_DEPTH = 6;
/** Characters of one: it is looked at with every picture. */
const MAX_CHECK = 2000;
const MAX_NAME = 200;
const MAX_PARAGRAPH = 4000;

/** The lesson as a file. */
export function writeLesson({ title, about, start, moment, lens, steps }: Omit<Lesson, 'id'>): string {
  const begins = moment === undefined ? { start: start.name } : { moment };
  return JSON.stringify({ swarmscopeLesson: 1, title, about, ...begins, lens, steps }, null, 2);
}

/**
 * Reads such a file. `id`: what it is called here. `isDraft`: it is still being written, and may have buttons that do nothing yet. Throws
 * `BadLesson`.
 */
export function readLesson(text: string, id: string, isDraft = false): Lesson {
  if (text.length > MAX_LESSON) throw new BadLesson(t`This lesson file is too large.`);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new BadLesson(t`This file is not a lesson: it is not valid JSON.`);
  }
  const file = fieldsOf(value);
  if (file?.swarmscopeLesson === undefined) throw new BadLesson(t`This file is not a Swarmscope lesson.`);
  if (file.swarmscopeLesson !== 1) throw new BadLesson(t`This lesson was made with a different version of Swarmscope.`);
  const steps = listOf(file.steps, MAX_STEPS, 'steps').map((step, index) =>
    readStep(step, t`Step ${index + 1}`, isDraft),
  );
  if (steps.length === 0) throw new BadLesson(t`This lesson has no steps.`);
  return {
    id,
    title: textOf(file.title, MAX_NAME, 'title'),
    about: textOf(file.about ?? '', MAX_NAME, 'description'),
    ...readBeginning(file),
    ...readLens(file),
    steps,
  };
}

/** A check as its maker has written it, in the form that files have. Throws `BadLesson`. */
export function readCheckText(text: string): Check {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new BadLesson(t`This check is not valid JSON.`);
  }
  return readCheck(value, t`The goal`);
}

/** The first thing in brackets that is no button, in a lesson that is still being written. */
export function unreadableButton(paragraphs: readonly string[]): string | null {
  for (const [, inner] of paragraphs.join('\n').matchAll(/`[^`]+`|\[([^\]]+)\]/g))
    if (inner !== undefined && !isMove(inner)) return `[${inner}]`;
  return null;
}

type Fields = Readonly<Record<string, unknown>>;

function readBeginning({ start: name, moment }: Fields): Pick<Lesson, 'start' | 'moment'> {
  if (moment !== undefined) return { start: scenarios[0]!, moment: textOf(moment, MAX_LESSON, 'moment') };
  const start = scenarios.find((one) => one.name === name);
  if (!start) throw new BadLesson(t`This lesson starts from an unknown scenario.`);
  return { start };
}

function readLens({ lens }: Fields): Pick<Lesson, 'lens'> {
  return lens === 'cluster' || lens === 'raft' || lens === 'network' ? { lens } : {};
}

function readStep(value: unknown, where: string, isDraft: boolean): Step {
  const step = fieldsOf(value);
  if (!step) throw new BadLesson(t`${where} is not a valid step.`);
  const text = listOf(step.text, MAX_LIST, `${where}: text`).map((part) =>
    textOf(part, MAX_PARAGRAPH, `${where}: text`),
  );
  const moves =
    step.solution === undefined
      ? null
      : listOf(step.solution, MAX_LIST, `${where}: solution`).map((move) =>
          textOf(move, MAX_PARAGRAPH, `${where}: solution`),
        );
  const unreadable = unreadableButton(text) ?? moves?.find((move) => !isMove(move));
  if (!isDraft && unreadable !== undefined && unreadable !== null)
    throw new BadLesson(t`${where} has an invalid button: ${unreadable.slice(0, 80)}`);
  const goals = step.goals === undefined ? [] : listOf(step.goals, MAX_CHECKS, `${where}: goals`);
  const hints = step.hints === undefined ? [] : listOf(step.hints, MAX_CHECKS, `${where}: hints`);
  return {
    title: textOf(step.title, MAX_NAME, `${where}: title`),
    text,
    ...(goals.length > 0 && { goals: goals.map((goal) => readGoal(goal, where)) }),
    ...(hints.length > 0 && { hints: hints.map((hint) => readHint(hint, where)) }),
    ...(step.predict !== undefined && { predict: readPrediction(step.predict, where) }),
    ...(moves && { solution: moves }),
    ...readLens(step),
  };
}

function readGoal(value: unknown, where: string): Goal {
  const { say, check } = fieldsOf(value) ?? {};
  return { say: textOf(say, MAX_NAME, `${where}: goal`), check: readCheck(check, where) };
}

function readHint(value: unknown, where: string): Hint {
  const { say, when } = fieldsOf(value) ?? {};
  return { when: readCheck(when, where), say: textOf(say, MAX_PARAGRAPH, `${where}: hint`) };
}

function readPrediction(value: unknown, where: string): Prediction {
  const { question, answers, right, because } = fieldsOf(value) ?? {};
  const texts = listOf(answers, 10, `${where}: answers`).map((answer) => textOf(answer, MAX_NAME, `${where}: answers`));
  if (typeof right !== 'number' || texts[right] === undefined)
    throw new BadLesson(t`${where}: no answer is marked as correct.`);
  return {
    question: textOf(question, MAX_PARAGRAPH, `${where}: question`),
    answers: texts,
    right,
    because: textOf(because ?? '', MAX_PARAGRAPH, `${where}: question`),
  };
}

// --- checks -----------------------------------------------------------------------------------------------------------------

type Test = (value: unknown) => boolean;

const isName: Test = (value) => typeof value === 'string' && value.length <= MAX_NAME;
const isNumber: Test = (value) => typeof value === 'number' && Number.isFinite(value);
const isFlag: Test = (value) => typeof value === 'boolean';
const isPair: Test = (value) => Array.isArray(value) && value.length === 2 && value.every(isName);
const isCount: Test = (value) => {
  const range = fieldsOf(value);
  if (!range) return isNumber(value);
  return Object.entries(range).every(([key, bound]) => (key === 'min' || key === 'max') && isNumber(bound));
};
const areFacts: Test = (value) =>
  Object.values(fieldsOf(value) ?? { none: {} }).every(
    (fact) => fact === null || isName(fact) || isNumber(fact) || isFlag(fact),
  );
/** Words with single blanks: as a regular expression they are found in one go. */
const areWords: Test = (value) => isName(value) && /^[\w.:=/@,-]+( [\w.:=/@,-]+)*$/.test(value as string);

/** By the field that names a kind of check: what else it can have; with `!`: what it must have. */
const checkForms: Readonly<Record<string, Readonly<Record<string, Test>>>> = {
  service: {
    service: isName,
    running: isCount,
    desired: isCount,
    image: isName,
    mode: isName,
    port: isNumber,
    update: isName,
  },
  tasks: { tasks: isName, on: isName, state: isName, desired: isName, err: isName, image: isName, 'count!': isCount },
  spread: { spread: isName, 'machines!': isCount },
  node: {
    node: isName,
    role: isName,
    state: isName,
    availability: isName,
    label: isPair,
    reachability: isName,
  },
  nodes: { nodes: isCount, role: isName, state: isName },
  machine: { machine: isName, power: isFlag, cable: isFlag, swarm: isName, container: isName, ports: isName },
  leader: { leader: isName },
  managers: { managers: isCount },
  volume: { volume: isName, on: isName, empty: isFlag },
  overlay: { overlay: isName, 'machines!': isCount },
  happened: { happened: isName, on: isName, where: areFacts, times: isCount },
  asked: { asked: isName, on: isName },
  typed: { typed: areWords, on: isName },
  answerers: { answerers: isCount },
  available: { available: isName, 'atLeast!': isNumber },
};

function readCheck(value: unknown, where: string, depth = 0): Check {
  const check = fieldsOf(value);
  const refuse = (): never => {
    throw new BadLesson(t`${where} has an unknown check: ${(JSON.stringify(value) ?? 'none').slice(0, 120)}`);
  };
  if (!check || depth > MAX_DEPTH || (depth === 0 && JSON.stringify(check).length > MAX_CHECK)) return refuse();
  const inner = (part: unknown): Check => readCheck(part, where, depth + 1);
  const keys = Object.keys(check);
  if (keys.length === 1) {
    if (keys[0] === 'all') return { all: listOf(check.all, 10, `${where}: check`).map(inner) };
    if (keys[0] === 'any') return { any: listOf(check.any, 10, `${where}: check`).map(inner) };
    if (keys[0] === 'not') return { not: inner(check.not) };
    if (keys[0] === 'ever') return { ever: inner(check.ever) };
  }
  if ('held' in check && keys.length === 2 && isNumber(check.seconds))
    return { held: inner(check.held), seconds: check.seconds as number };
  const form = Object.entries(checkForms).find(([kind]) => keys.includes(kind))?.[1];
  return form && fitsForm(check, form) ? (check as unknown as Check) : refuse();
}

function fitsForm(check: Fields, form: Readonly<Record<string, Test>>): boolean {
  const tests = new Map(Object.entries(form).map(([key, test]) => [key.replace('!', ''), test]));
  const musts = Object.keys(form).filter((key) => key.endsWith('!'));
  return (
    Object.entries(check).every(([key, value]) => tests.get(key)?.(value) ?? false) &&
    musts.every((key) => key.slice(0, -1) in check)
  );
}

// --- parts --------------------------------------------------------------------------------------------------------------------

function isMove(text: string): boolean {
  try {
    const move = moveOf(text);
    // Whoever presses the button waits for it.
    return move.kind !== 'wait' || move.seconds <= 3600;
  } catch {
    // It says why it is none to whoever writes our lessons.
    return false;
  }
}

function fieldsOf(value: unknown): Fields | null {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : null;
}

function textOf(value: unknown, longest: number, what: string): string {
  if (typeof value !== 'string') throw new BadLesson(t`This lesson is missing a required field: ${what}.`);
  if (value.length > longest) throw new BadLesson(t`This lesson has a text that is too long: ${what}.`);
  return value;
}

function listOf(value: unknown, most: number, what: string): unknown[] {
  if (!Array.isArray(value)) throw new BadLesson(t`This lesson is missing a required field: ${what}.`);
  if (value.length > most) throw new BadLesson(t`This lesson has a list that is too long: ${what}.`);
  return value;
}
