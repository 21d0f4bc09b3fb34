import type { RunningTasksSurprise } from '../../../protocol/surprise.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { Found } from '../../findings/rule.ts';

export function compareRunningTasks(_situation: Situation, _found: Found): RunningTasksSurprise[] {
  return [];
}
