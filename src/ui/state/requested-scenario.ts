/** The start that the page's address asks for. */
import { t } from '@lingui/core/macro';
import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Start } from '../../protocol/start.ts';

/** Under this name the tab keeps the start that a watched swarm was made into. */
export const IMPORTED_SCENARIO_KEY = 'swarmscope-taken-home';

/** The start the address asks for, or null for the usual one. Throws words for one that does not exist. */
export function scenarioFromUrl(search: string): Start | null {
  const imported = new URLSearchParams(search).has('simulate') ? sessionStorage.getItem(IMPORTED_SCENARIO_KEY) : null;
  if (imported !== null) return JSON.parse(imported) as Start;
  // `1+2` is typed as it is: in a query `+` would be a blank.
  const name = new URLSearchParams(search.replaceAll('+', '%2B')).get('start');
  if (name === null || name === '') return null;
  const start = scenarioNamed(name);
  if (!start) throw new Error(t`There is no scenario named "${name}".`);
  return start;
}

/** The start to begin with, and what to say when the address asks for one that does not exist. */
export function requestedScenario(search: string): { start: Start; failure: string } {
  const fallback = scenarioNamed(defaultScenario) as Start;
  try {
    return { start: scenarioFromUrl(search) ?? fallback, failure: '' };
  } catch (error) {
    return { start: fallback, failure: (error as Error).message };
  }
}
