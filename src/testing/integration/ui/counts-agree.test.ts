// @module-tag medium
/** The count of requests is that of the band's requests in the stated period, and the one that a lesson's goals judge. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { solutionOf } from '../../../course/format/lesson.ts';
import { parseMove } from '../../../course/format/move.ts';
import type { StepWatch } from '../../../course/goals/step-watch.ts';
import { countOf } from '../../../ui/features/timeline/request-bars.ts';
import { requestTotal } from '../../../ui/state/request-count.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';
import { courseLessons } from '../../lessons/course-files.ts';

const failuresInBand = ({ world }: LessonPlayer, since = 0): number =>
  countOf(world.requestHistory.groups, ({ outcome, first }) => outcome === 'failed' && first.sentAt >= since);

function expectTotalsOfBand(player: LessonPlayer): void {
  const { world } = player;
  const failed = requestTotal(world.snapshot(), 'failed');
  expect(failed).toBe(failuresInBand(player));
  expect(requestTotal(world.snapshot(), 'answered') + failed).toBe(countOf(world.requestHistory.groups));
}

test.each([
  '!power-off node1',
  '!cable-cut node4',
  'node1: docker service scale -d web=0',
  'node1: docker service update -d --label-add swarmscope.cpu=5s web',
])('after %s, no change of the rate loses a request', async (move) => {
  const player = await LessonPlayer.begin({ start: scenarioNamed('first-swarm') });
  await player.play(parseMove(move));
  for (const rate of [5, 10, 0, 2]) {
    player.setClientRate(rate);
    await player.pass(8);
    expectTotalsOfBand(player);
  }
  expect(failuresInBand(player)).toBeGreaterThan(0);
});

const judgesRequests = (part: unknown): boolean => JSON.stringify(part).includes('"failedRequests"');
const lessons = courseLessons().filter(({ id, steps }) => judgesRequests(steps) && !id.startsWith('test-'));

test.each(lessons)('each step of $id counts its own failures', { tags: ['long'], timeout: 120_000 }, async (lesson) => {
  const player = await LessonPlayer.begin(lesson);
  for (const step of lesson.steps) {
    // The step's own goals would run slow trials.
    player.watch({ ...step, hints: [], goals: [{ say: '', check: { failedRequests: 0 } }] });
    for (const move of [...(step.run ?? []).map(parseMove), ...solutionOf(step), parseMove('wait 20')]) {
      await player.play(move);
      expectTotalsOfBand(player);
      const { requests, state }: StepWatch = player.stepWatch;
      // The band knows a request's time only to within an interval.
      const { interval } = player.world.requestHistory;
      expect(requests.failed, step.title).toBeGreaterThanOrEqual(failuresInBand(player, requests.began + interval));
      expect(requests.failed, step.title).toBeLessThanOrEqual(failuresInBand(player, requests.began - interval));
      expect(state.failedRequests, step.title).toBe(requests.failed);
    }
  }
});
