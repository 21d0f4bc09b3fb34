/** The sentences about failing tasks that several findings or stories share. */

import { t } from '@lingui/core/macro';
import type { ExitFigures } from '../../../protocol/finding.ts';
import { memoryAdvice, wrongPlatformAdvice } from '../container-remedies.ts';
import { errorText } from '../docker-terms.ts';
import { type FindingWords, sentences } from './words.ts';

export type Explanation = Pick<FindingWords, 'cause' | 'remedy'>;

/** The errors of common resolvers and servers for a name that DNS does not know. */
const UNKNOWN_NAME =
  /host not found|name not found|no such host|could not translate host name|name or service not known|ENOTFOUND/i;

export const mayStayUp = (service: string): string => t`It reaches ${service} again, so it may stay up now.`;

export function exitText({ task, node, exitCode }: Pick<ExitFigures, 'task' | 'node' | 'exitCode'>): string {
  if (exitCode === null || !node) return t`${task} has ended.`;
  return t`${task} on ${node} exited with code ${exitCode}.`;
}

/** Advice is a list of sentences, of which the last is the remedy. */
export const explanationOf = (advice: readonly string[]): Explanation => ({
  cause: sentences(...advice.slice(0, -1)),
  remedy: advice.at(-1) ?? '',
});

export function exitExplanation({ reason, log, node, error: message }: ExitFigures): Explanation {
  switch (reason.is) {
    case 'out-of-memory':
      return explanationOf(memoryAdvice(reason));
    case 'wrong-platform':
      return explanationOf(wrongPlatformAdvice(reason, node ?? ''));
    case 'finished':
      return {
        cause: t`Its command ends without an error, and a service restarts whatever ends.`,
        remedy: t`Give it a command that keeps running. For work that ends, remove the service and create it with --mode replicated-job or global-job.`,
      };
    case 'killed':
      return { cause: t`It was ended from outside.`, remedy: '' };
    case 'unhealthy':
      return { cause: t`Swarm stopped it as unhealthy.`, remedy: '' };
    case 'error': {
      const error = errorText(message);
      return {
        cause: log
          ? t`Its log says: “${log}”`
          : error
            ? t`Last error: ${error}.`
            : t`Its log is empty, or its log driver keeps none.`,
        remedy: UNKNOWN_NAME.test(log)
          ? t`Check that a service has that name and a running task, and that both are on the same overlay network.`
          : t`Read the whole log, then correct the command, the environment or the image with docker service update.`,
      };
    }
  }
}
