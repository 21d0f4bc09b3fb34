import type { RunningTasksSurprise } from '../../../protocol/surprise.ts';

export function runningTasksText(_surprise: RunningTasksSurprise): string {
  return '';
}
