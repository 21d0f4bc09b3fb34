/** Compares the variable or the secret that a program's log asks for with those that its service has. */
import { suggestSpellings } from '../../../lib/spelling-suggestions.ts';
import type { SettingMismatch } from '../../../protocol/mismatch.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';

const MISSING = /no such file|ENOENT|not found/i;
const SECRET_FILE = /\/run\/secrets\/[\w.-]*\w/;

export function settingMismatchOf(
  variable: string | undefined,
  log: string,
  { variables, secretFiles = [] }: ServiceView,
): SettingMismatch | undefined {
  // A watched swarm does not tell.
  if (!variables) return undefined;
  if (variable && !variables.includes(variable)) {
    const isAlike = (name: string): boolean => suggestSpellings(variable, [name.trim().toUpperCase()]).length > 0;
    const given = variables.filter(isAlike);
    return given.length === 1 ? { is: 'variable', wanted: variable, given } : undefined;
  }
  const [wanted] = (MISSING.test(log) && SECRET_FILE.exec(log)) || [];
  return wanted && !secretFiles.includes(wanted) ? { is: 'secret', wanted, given: [...secretFiles] } : undefined;
}
