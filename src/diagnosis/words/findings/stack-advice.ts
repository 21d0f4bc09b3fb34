/** Adapts advice to a service from a stack file, where the next deployment would undo what a flag has changed. */
import { t } from '@lingui/core/macro';
import { stackKeyOf } from '../../../docker/stack-keys.ts';
import { code } from '../wording.ts';
import { sentences } from './words.ts';

/** A piece of code that is only a flag, perhaps with its value. Whole commands stay as they are. */
const FLAG = /`--([a-z-]+)(?: ([^` ]+))?`/g;

export function inStackTerms(advice: string): string {
  const adapted = advice.replace(FLAG, (whole, flag: string, value?: string) => {
    const key = stackKeyOf(flag);
    if (!key) return whole;
    if (value === undefined) return code(key === 'healthcheck.disable' ? `${key}: true` : key);
    return code(flag.endsWith('-add') ? `${key}: [${value}]` : `${key}: ${value}`);
  });
  return adapted === advice ? advice : sentences(adapted, t`Make the change in the stack file, and deploy it again.`);
}
