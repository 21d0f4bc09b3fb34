/** Writes and reads lesson files of format 1, which are JSON. `lesson-schema.ts` defines what a file may contain. */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { scenarios } from '../../content/scenarios/scenarios.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { Lesson, Step } from './lesson.ts';
import { headerSchema, lessonSchema, MAX_LESSON, stepSchema } from './lesson-schema.ts';
import { BadLesson } from './markdown/mistake.ts';
import { isMove } from './move.ts';

/** Returns the contents of the lesson's file. */
export function writeLesson({ fileId, title, about, start, moment, view, steps }: Omit<Lesson, 'id'>): string {
  const startFields = moment === undefined ? { start: start.name } : { moment };
  const savedSteps = steps.map(({ view, ...step }) => ({ ...step, [SAVED_VIEW_KEY]: view }));
  const file = {
    swarmscopeLesson: 1,
    id: fileId,
    title,
    about,
    ...startFields,
    [SAVED_VIEW_KEY]: view,
    steps: savedSteps,
  };
  return JSON.stringify(file, null, 2);
}

/** Parses a lesson file and gives the lesson this `id`. A draft may have invalid buttons. Throws `BadLesson`. */
export function readLesson(text: string, id: string, isDraft = false): Lesson {
  if (text.length > MAX_LESSON) throw new BadLesson(t`This lesson file is too large.`);
  const file = parseJson(text, t`This file is not a lesson: it is not valid JSON.`);
  if (!v.is(headerSchema, file)) throw new BadLesson(t`This file is not a Swarmscope lesson.`);
  if (file.swarmscopeLesson !== 1) throw new BadLesson(t`This lesson was made with a different version of Swarmscope.`);
  const {
    id: fileId,
    title,
    about,
    start: name,
    moment,
    [SAVED_VIEW_KEY]: view,
    steps,
  } = parse(lessonSchema, file, '');
  if (steps.length === 0) throw new BadLesson(t`This lesson has no steps.`);
  // `moment` is a saved cluster to start from. Without a `moment`, a scenario is named.
  const start = moment === undefined ? scenarios.find((scenario) => scenario.name === name) : scenarios[0];
  if (!start) throw new BadLesson(t`This lesson starts from an unknown scenario.`);
  return {
    id,
    ...(fileId && { fileId }),
    title,
    about,
    start,
    ...(moment !== undefined && { moment }),
    ...(view && { view }),
    steps: steps.map((step, index) => readStep(step, t`Step ${index + 1}`, isDraft)),
  };
}

/** Returns the first text in brackets that is not a valid button, or null if there is none. */
export function firstInvalidButton(paragraphs: readonly string[]): string | null {
  // The pattern matches code in backquotes first, so that brackets within code are skipped.
  for (const [, inner] of paragraphs.join('\n').matchAll(/`[^`]+`|\[([^\]]+)\]/g))
    if (inner !== undefined && !isMove(inner)) return `[${inner}]`;
  return null;
}

function readStep(value: unknown, where: string, isDraft: boolean): Step {
  const {
    title,
    kind,
    text,
    goals,
    hints,
    predict,
    solution,
    [SAVED_VIEW_KEY]: view,
  } = parse(stepSchema, value, where);
  const invalidButton = firstInvalidButton(text) ?? solution?.find((move) => !isMove(move));
  if (!isDraft && invalidButton !== undefined)
    throw new BadLesson(t`${where} has an invalid button: ${invalidButton.slice(0, 80)}`);
  return {
    title,
    ...(kind && { kind }),
    text,
    ...(goals?.length && { goals }),
    ...(hints?.length && { hints }),
    ...(predict && { predict }),
    ...(solution && { solution }),
    ...(view && { view }),
  };
}

function parseJson(text: string, failure: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new BadLesson(failure);
  }
}

/** Throws `BadLesson` for the first issue. `where` names the step or goal, and is empty for the lesson itself. */
function parse<Schema extends v.GenericSchema>(schema: Schema, value: unknown, where: string): v.InferOutput<Schema> {
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (!result.success) throw new BadLesson(issueText(result.issues[0], where));
  return result.output;
}

function issueText(issue: v.BaseIssue<unknown>, where: string): string {
  if (issue.type === 'custom')
    return t`${where} has an unknown check: ${(JSON.stringify(issue.input) ?? 'none').slice(0, 120)}`;
  const path = v.getDotPath(issue);
  if (path === null) return t`${where} is not a valid step.`;
  if (path === 'predict.right') return t`${where}: no answer is marked as correct.`;
  const what = where ? `${where}: ${path}` : path;
  if (issue.type !== 'max_length') return t`This lesson is missing a required field: ${what}.`;
  return Array.isArray(issue.input)
    ? t`This lesson has a list that is too long: ${what}.`
    : t`This lesson has a text that is too long: ${what}.`;
}
