/** Passes the copy of a real swarm, with notes on its differences, to the simulator's page in the same tab. */

import type { Start } from '../../../protocol/start.ts';
import type { SwarmCopy } from '../../../stacks/docker-output/scenario-from-docker.ts';
import { IMPORTED_SCENARIO_KEY } from '../../state/requested-scenario.ts';

const NOTES_KEY = 'swarmscope-copy-notes';

export interface CopyNotes {
  notes: string[];
  /** The notes have been completed in the simulator and shown once. */
  wereShown: boolean;
}

export function storeCopy({ start, notes }: SwarmCopy): void {
  sessionStorage.setItem(IMPORTED_SCENARIO_KEY, JSON.stringify(start));
  storeNotes({ notes, wereShown: false });
}

export const storeNotes = (notes: CopyNotes): void => sessionStorage.setItem(NOTES_KEY, JSON.stringify(notes));

/** Returns the stored notes, or null unless this scenario is the stored copy. */
export function notesOn(start: Start): CopyNotes | null {
  if (!new URLSearchParams(location.search).has('simulate')) return null;
  if (sessionStorage.getItem(IMPORTED_SCENARIO_KEY) !== JSON.stringify(start)) return null;
  return JSON.parse(sessionStorage.getItem(NOTES_KEY) ?? 'null') as CopyNotes | null;
}
