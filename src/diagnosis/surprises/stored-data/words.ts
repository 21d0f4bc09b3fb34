import type { StoredDataSurprise } from '../../../protocol/surprise.ts';

export function storedDataText(_surprise: StoredDataSurprise): string {
  return '';
}
