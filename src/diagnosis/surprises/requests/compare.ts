import type { RequestsSurprise } from '../../../protocol/surprise.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { Found } from '../../findings/rule.ts';

export function compareRequests(_situation: Situation, _found: Found): RequestsSurprise[] {
  return [];
}
