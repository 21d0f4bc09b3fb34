/** Sets the variable or the secret that a program asks for against those of its service. */
import { t } from '@lingui/core/macro';
import type { SettingMismatch } from '../../../protocol/mismatch.ts';
import { code, shortList } from '../wording.ts';
import type { Explanation } from './words.ts';

export function explainSetting({ is, ...mismatch }: SettingMismatch): Explanation {
  const [wanted, given] = [code(mismatch.wanted), shortList(mismatch.given.map((name) => code(name.trim())))];
  if (is === 'secret')
    return {
      cause: given
        ? t`It looks for ${wanted}, but its service has only ${given}.`
        : t`It looks for ${wanted}, but its service has no secret.`,
      remedy: t`Correct the path, or give the service that secret: list it under \`secrets\` in the stack file, or attach it with \`docker service update --secret-add\`.`,
    };
  if (given === wanted)
    return {
      cause: t`It asks for ${wanted}, but a space has become part of that variable's name.`,
      remedy: t`Write \`NAME=value\` without spaces around the equals sign.`,
    };
  return {
    cause: t`It asks for ${wanted}, but its service sets ${given}.`,
    remedy: t`Rename that variable to ${wanted}.`,
  };
}
