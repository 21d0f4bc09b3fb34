/** Reads the scenario that the URL asks for. */
import { t } from '@lingui/core/macro';
import { defaultScenario, limitExceededBy, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Start } from '../../protocol/start.ts';
import type { OpeningClients } from '../../protocol/worker-messages.ts';
import { parameterIn } from './requested-session.ts';

/** The session storage key of a scenario that was imported from a watched swarm. */
export const IMPORTED_SCENARIO_KEY = 'swarmscope-taken-home';

/** Returns the scenario in the URL, or null for the default. Throws a message for the user if it does not exist. */
export function scenarioFromUrl(search: string): Start | null {
  const imported = new URLSearchParams(search).has('simulate') ? sessionStorage.getItem(IMPORTED_SCENARIO_KEY) : null;
  if (imported !== null) return JSON.parse(imported) as Start;
  // The plus in `1+2` is meant literally, but a query string would decode it as a space.
  const name = parameterIn(search.replaceAll('+', '%2B'), 'start');
  if (name === null || name === '') return null;
  const start = scenarioNamed(name);
  if (!start) throw new Error(limitExceededBy(name) ?? t`There is no scenario named "${name}".`);
  return start;
}

export const requestedClients = (search: string): OpeningClients =>
  new URLSearchParams(search).has('visitors') ? 'visitors' : true;

/** Returns the scenario to start with, and an error message if the URL names an unknown one. */
export function requestedScenario(search: string): { start: Start; failure: string } {
  const fallback = scenarioNamed(defaultScenario) as Start;
  try {
    return { start: scenarioFromUrl(search) ?? fallback, failure: '' };
  } catch (error) {
    return { start: fallback, failure: (error as Error).message };
  }
}

/** Chooses the clients of a scenario picked from the menu. An empty one gets no visitors, only the user's requests. */
export const clientsFromMenu = ({ example, requests, services }: Start): OpeningClients =>
  example || requests || services.some(({ publish }) => publish) ? 'visitors' : true;
