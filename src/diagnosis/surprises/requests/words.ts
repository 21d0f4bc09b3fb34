import type { RequestsSurprise } from '../../../protocol/surprise.ts';

export function requestsText(_surprise: RequestsSurprise): string {
  return '';
}
