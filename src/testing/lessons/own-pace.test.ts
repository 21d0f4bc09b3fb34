// @module-tag slow
/** A lesson waits for the student at a story's decisions, and judges a prediction only when they have seen it happen. */
import { afterEach, beforeAll, expect, test } from 'vitest';
import { bundleBarePage } from '../fixtures/bundle-bare-page.mjs';
import { PacedLesson } from './paced-lesson.mjs';

let code = '';
let tab: PacedLesson;

beforeAll(async () => {
  code = await bundleBarePage('src/testing/lessons/lesson-page.mjs');
});
afterEach(() => tab?.close());

/** Returns the phases at which time has waited until the step could be left, and whether the verdict came before that. */
async function watch(move: string): Promise<{ waits: string[]; wasEarly: boolean }> {
  const waits = new Set<string>();
  let wasEarly = false;
  tab.page.answer();
  void tab.page.press(move);
  await tab.until('the step can be left', ({ story, isPlaying, isJudged, canContinue }) => {
    if (story && story.phase.is !== 'recap') {
      if (!isPlaying) waits.add(story.phase.is);
      wasEarly ||= isJudged || canContinue;
    }
    return canContinue;
  });
  return { waits: [...waits], wasEarly };
}

test.for([
  ['ten-minutes', 3, '!container-crash node4 web 137', ['task-failed', 'restart-delay']],
  ['leader-dies', 3, '!power-off node1', ['election', 'majority', 'down', 'rescheduling']],
  ['create-and-scale', 3, 'node1: docker service scale web=6', ['stored', 'scheduled']],
  ['create-and-scale', 6, 'node1: docker service update --replicas 3 web', []],
] as const)('in %s, step %i waits only where it asks to, and is judged at the end', async ([id, step, move, waits]) => {
  tab = await PacedLesson.open(code, id, step);
  await tab.until('the earlier story ends', ({ story }) => !story || story.phase.is === 'recap');
  expect(await watch(move)).toEqual({ waits, wasEarly: false });
  expect(tab.page.shown().isJudged).toBe(true);
});

test('a question is not judged before the next step has shown its answer', async () => {
  tab = await PacedLesson.open(code, 'ten-minutes', 7);
  tab.page.answer();
  await tab.until('the step can be left', ({ canContinue }) => canContinue);
  expect(tab.page.shown().isJudged).toBe(false);
});
