/** The start that the page's address asks for. */
import { t } from '@lingui/core/macro';
import { defaultStart, startNamed } from '../../content/scenarios/scenarios.ts';
import type { Start } from '../../protocol/start.ts';

/** Under this name the tab keeps the start that a watched swarm was made into. */
export const TAKEN_HOME = 'swarmscope-taken-home';

/** The start the address asks for, or null for the usual one. Throws words for one that does not exist. */
export function startFromAddress(search: string): Start | null {
  const taken = new URLSearchParams(search).has('simulate') ? sessionStorage.getItem(TAKEN_HOME) : null;
  if (taken !== null) return JSON.parse(taken) as Start;
  // `1+2` is typed as it is: in a query `+` would be a blank.
  const name = new URLSearchParams(search.replaceAll('+', '%2B')).get('start');
  if (name === null || name === '') return null;
  const start = startNamed(name);
  if (!start) throw new Error(t`There is no scenario named "${name}".`);
  return start;
}

/** The start to begin with, and what to say when the address asks for one that does not exist. */
export function requestedStart(search: string): { start: Start; failure: string } {
  const usual = startNamed(defaultStart) as Start;
  try {
    return { start: startFromAddress(search) ?? usual, failure: '' };
  } catch (error) {
    return { start: usual, failure: (error as Error).message };
  }
}
