/** Describes a surprise (an unexpected side effect of a change) in one sentence, which includes its cause. */
import type { Surprise } from '../../protocol/surprise.ts';
import { placementText } from './placement/words.ts';
import { requestsResultText, requestsText } from './requests/words.ts';
import { runningTasksText, shortageText } from './running-tasks/words.ts';
import { storedDataText } from './stored-data/words.ts';

export function surpriseText(surprise: Surprise): string {
  switch (surprise.is) {
    case 'requests':
      return requestsText(surprise);
    case 'running-tasks':
      return runningTasksText(surprise);
    case 'stored-data':
      return storedDataText(surprise);
    case 'placement':
      return placementText(surprise);
  }
}

/** Describes it without the cause, for use below a headline about that cause or the same service. */
export function surpriseResultText(surprise: Surprise): string {
  if (surprise.is === 'requests') return requestsResultText(surprise);
  return surprise.is === 'running-tasks' && surprise.difference === 'too-few'
    ? shortageText(surprise)
    : surpriseText(surprise);
}
