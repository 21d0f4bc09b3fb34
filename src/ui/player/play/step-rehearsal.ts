/** Asks the worker whether actions would complete the furthest step from here. The learner's cluster stays as it is. */
import { openChecks } from '../../../course/dead-ends/open-checks.ts';
import { writeMove } from '../../../course/format/markdown/write-markdown.ts';
import { type Move, withRoles } from '../../../course/format/move.ts';
import { call } from '../../state/worker-client.ts';
import { useLesson, visitOf } from '../store/lesson-store.ts';

export async function wouldComplete(moves: readonly Move[]): Promise<boolean> {
  const state = useLesson.getState();
  const { lesson, reached, watched } = state;
  if (watched.broken.includes(true)) return false;
  const { start } = visitOf(state, reached);
  const actions = moves.map((move) => writeMove(start ? withRoles(move, start) : move));
  const checks = openChecks(lesson!.steps[reached]!, watched.goals);
  return (await call({ call: 'rehearse', actions, checks })).completes;
}
