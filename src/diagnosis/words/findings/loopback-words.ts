/** Explains a refused call of a container to itself, for a request and for an exit. */
import { t } from '@lingui/core/macro';
import type { LoopbackMismatch } from '../../../protocol/mismatch.ts';
import { code } from '../wording.ts';

export function explainLoopback({ meant, ...mismatch }: LoopbackMismatch = {}): { cause: string; remedy: string } {
  const [given, name, variable] = [code('localhost'), code(meant ?? ''), code(mismatch.variable ?? '')];
  if (mismatch.variable && meant)
    return {
      cause: t`In a container, localhost is that container itself, so write ${name} in ${variable}.`,
      remedy: t`Write ${name} in place of ${given} in ${variable}.`,
    };
  if (meant)
    return {
      cause: t`In a container, localhost is that container itself, so use the service's name, ${name}.`,
      remedy: t`Write ${name} in place of ${given} in the caller's variables, command or code.`,
    };
  return {
    cause: mismatch.variable
      ? t`In a container, localhost is that container itself, so ${variable} needs a service's name.`
      : t`In a container, localhost is that container itself, where nothing listens on that port.`,
    remedy: t`Call the other program by its name. It needs a service or container of its own, on the same network.`,
  };
}
