/** Words a health check that misses a server which runs. */
import { t } from '@lingui/core/macro';
import { checkMismatchIn } from '../../../protocol/check-mismatch.ts';

export function explainCheck(output: string): { cause: string; remedy: string } | null {
  const mismatch = checkMismatchIn(output);
  if (!mismatch) return null;
  if (mismatch.is === 'ipv6')
    return {
      cause: t`Alpine's \`wget\` takes localhost for ::1, where the program does not listen, so use 127.0.0.1.`,
      remedy: t`In the health check, replace localhost with 127.0.0.1.`,
    };
  const { port, ports } = mismatch;
  return {
    cause: t`The check calls port ${port}, but the program listens on ${ports}.`,
    remedy: t`A health check runs inside the container, so give it the program's own port, not the published one.`,
  };
}
