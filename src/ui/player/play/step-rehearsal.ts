/** Asks the worker whether actions would complete the furthest step. It tries them on a copy of the cluster. */
import { remainingChecks } from '../../../course/dead-ends/remaining-checks.ts';
import { writeMove } from '../../../course/format/markdown/write-markdown.ts';
import { type Move, resolveHostPlaceholders } from '../../../course/format/move.ts';
import { call } from '../../state/worker-client.ts';
import { useLesson, visitOf } from '../store/lesson-store.ts';

export async function wouldCompleteStep(moves: readonly Move[]): Promise<boolean> {
  const state = useLesson.getState();
  const { lesson, reached, watched } = state;
  if (watched.broken.includes(true)) return false;
  const { start } = visitOf(state, reached);
  const actions = moves.map((move) => writeMove(start ? resolveHostPlaceholders(move, start) : move));
  const checks = remainingChecks(lesson!.steps[reached]!, watched.goals);
  return (await call({ call: 'rehearse', actions, checks })).completes;
}
