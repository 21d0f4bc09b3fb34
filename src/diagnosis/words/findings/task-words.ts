/** User-facing sentences about a task that has exited, shared by several findings and stories. */

import { t } from '@lingui/core/macro';
import { loopbackErrorIn } from '../../../docker/loopback-error.ts';
import type { ExitFigures } from '../../../protocol/finding.ts';
import { memoryAdvice, wrongPlatformAdvice } from '../container-remedies.ts';
import { errorText } from '../docker-terms.ts';
import { isIntroduced } from '../introduced-terms.ts';
import { explainLoopback } from './loopback-words.ts';
import { explainSetting } from './setting-words.ts';
import { type Explanation, explanationOf } from './words.ts';

/** The errors of common resolvers and servers for a name that DNS does not know. */
const UNKNOWN_NAME =
  /host not found|name not found|no such host|could not translate host name|name or service not known|ENOTFOUND/i;

/** The exit code after SIGKILL. */
const KILLED = 137;

/** Explains the error with which PostgreSQL 18 refuses the mount of earlier versions. Its own words do not say so. */
export function explainOldMount(log: string): { cause: string; remedy: string } | null {
  if (!log.startsWith('Error: in 18+, these Docker images')) return null;
  return {
    cause: t`From version 18, PostgreSQL refuses a mount at /var/lib/postgresql/data.`,
    remedy: t`Mount the volume at /var/lib/postgresql. If it has the data of an older version, keep that version's tag.`,
  };
}

export function exitText({ task, node, exitCode }: Pick<ExitFigures, 'task' | 'node' | 'exitCode'>): string {
  if (exitCode === null || !node) return t`${task} has ended.`;
  if (exitCode === KILLED && !isIntroduced('exit-code')) return t`${task} on ${node} was killed.`;
  return t`${task} on ${node} exited with code ${exitCode}.`;
}

export function exitExplanation({ reason, log, node, variable, setting, error: message }: ExitFigures): Explanation {
  switch (reason.is) {
    case 'out-of-memory':
      return explanationOf(memoryAdvice(reason));
    case 'wrong-platform':
      return explanationOf(wrongPlatformAdvice(reason, node ?? ''));
    case 'finished':
      return {
        // A shell without input ends silently. An image whose program prints something may have no `sleep`.
        cause: log
          ? t`Its command ends without an error, and a service restarts whatever ends.`
          : t`A service restarts whatever ends, so give it a lasting command, such as \`sleep infinity\`.`,
        remedy: t`Give it a command that keeps running. For work that ends, remove the service and create it with \`--mode replicated-job\` or \`global-job\`.`,
      };
    case 'killed':
      return { cause: t`It was ended from outside.` };
    case 'unhealthy':
      return { cause: t`Swarm stopped it as unhealthy.` };
    case 'error': {
      if (loopbackErrorIn(log)) return { ...explainLoopback(), details: t`Its log says: “${log}”` };
      if (setting) return { ...explainSetting(setting), details: t`Its log says: “${log}”` };
      if (variable)
        return {
          cause: t`Its log asks for the variable \`${variable}\`: “${log}”`,
          remedy: t`Set the environment variable \`${variable}\`.`,
        };
      const error = errorText(message);
      const causeWithoutLog = (): string =>
        error ? t`Last error: “${error}”.` : t`Its log is empty, or its log driver keeps none.`;
      return (
        explainOldMount(log) ?? {
          cause: log ? t`Its log says: “${log}”` : causeWithoutLog(),
          remedy: remedyForLog(log),
        }
      );
    }
  }
}

/** Returns no advice for a log line that we do not know. */
function remedyForLog(log: string): string {
  if (UNKNOWN_NAME.test(log))
    return t`Check that a service has that name and a running task, and that both are on the same overlay network.`;
  return '';
}
