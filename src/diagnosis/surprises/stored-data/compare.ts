import type { StoredDataSurprise } from '../../../protocol/surprise.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { Found } from '../../findings/rule.ts';

export function compareStoredData(_situation: Situation, _found: Found): StoredDataSurprise[] {
  return [];
}
