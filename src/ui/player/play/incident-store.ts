/** Stores the attempt at an incident (a troubleshooting exercise). It is autosaved, so a reload refunds no hint. */
import { create } from 'zustand';
import type { CauseId } from '../../../course/incidents/causes.ts';
import type { FixRecord } from '../../../course/incidents/review.ts';
import type { Inventory } from '../../../protocol/inventory.ts';

export interface IncidentAttempt {
  wrongGuesses: readonly CauseId[];
  /** The number of hints that each step has shown. */
  hints: readonly number[];
  /** The cause or the solution was shown, so it earns no points. */
  wasShown: boolean;
  /** The simulated time that the diagnosis took. Sessions of earlier versions do not have it. */
  diagnosisSeconds: number | null;
  /** The cluster when the incident began. Sessions of earlier versions do not have it. */
  before: Inventory | null;
  /** What the learner changed, once the repair is over. */
  fix: FixRecord | null;
  /** The outcome once it is fixed. `wasRewound` means that the learner went back to before the incident. */
  result: { seconds: number; points: number; wasRewound: boolean } | null;
}

export const newAttempt: IncidentAttempt = {
  wrongGuesses: [],
  hints: [],
  wasShown: false,
  diagnosisSeconds: null,
  before: null,
  fix: null,
  result: null,
};

export const useIncident = create<IncidentAttempt>()(() => newAttempt);

const set = useIncident.setState;

export const replaceAttempt = (attempt: IncidentAttempt): void => set(attempt);
export const setInitialInventory = (before: Inventory): void => set({ before });
export const noteHints = (hints: readonly number[]): void => set({ hints });
export const forfeitPoints = (): void => set({ wasShown: true });
export const noteDiagnosisTime = (diagnosisSeconds: number): void => set({ diagnosisSeconds });
export const noteFix = (fix: FixRecord): void => set({ fix });
export const noteIncidentResult = (result: IncidentAttempt['result']): void => set({ result });

export function noteWrongGuess(cause: CauseId): void {
  set(({ wrongGuesses }) => ({ wrongGuesses: [...new Set([...wrongGuesses, cause])] }));
}
