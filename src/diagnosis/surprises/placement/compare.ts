import type { PlacementSurprise } from '../../../protocol/surprise.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { Found } from '../../findings/rule.ts';

export function comparePlacement(_situation: Situation, _found: Found): PlacementSurprise[] {
  return [];
}
