/** Validates the name of a new service, network, volume or secret. */
import { t } from '@lingui/core/macro';

/** Returns the error of a form's field `name`, if it has one. */
export function nameErrors(name: string, taken: readonly string[]): { name?: string } {
  if (name === '') return { name: t`Enter a name.` };
  if (!/^[a-z\d]([\w-]{0,61}[a-z\d])?$/i.test(name))
    return { name: t`Use up to 63 letters, digits, - and _, and begin and end with a letter or digit.` };
  return taken.some((other) => other.toLowerCase() === name.toLowerCase())
    ? { name: t`The name ${name} is already in use.` }
    : {};
}
