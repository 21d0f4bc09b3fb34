/** The library: a simulated swarm in Node.js with the scripting interface of the page. Documented in docs/scripting.md. */

import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Start } from '../../protocol/start.ts';
import { createScripting, type Scripting } from '../../scripting/scripting.ts';
import { openLocalSession } from './local-session.ts';

export type { ApiMethod, ApiResponse } from '../../protocol/api.ts';
export type { FaultKind, FaultResult } from '../../protocol/faults.ts';
export type { Snapshot } from '../../protocol/snapshot.ts';
export type { AdvanceResult, RunResult } from '../../protocol/worker-messages.ts';
export type { Start };

export type Swarm = Scripting;

export interface SwarmOptions {
  /** A scenario's name, `MANAGERS+WORKERS`, `NODESxTASKS`, or a start of one's own. The default is `first-swarm`. */
  start?: string | Start;
  /** A whole number below 2^32. The default is the scenario's own. */
  seed?: number;
  /** Files to put in the home directory of every host, by name. */
  files?: Readonly<Record<string, string>>;
}

/** Creates a swarm whose time is paused: it passes only in calls that need it, so a script gives the same result each time. */
export async function createSwarm({ start = defaultScenario, seed, files }: SwarmOptions = {}): Promise<Swarm> {
  const known = typeof start === 'string' ? scenarioNamed(start) : start;
  if (!known) throw new Error(`There is no start named "${String(start)}".`);
  if (seed !== undefined && !(Number.isInteger(seed) && seed >= 0 && seed <= 0xffff_ffff))
    throw new RangeError('The seed must be a whole number below 2^32.');
  for (const [name, text] of Object.entries(files ?? {}))
    if (typeof text !== 'string') throw new TypeError(`The content of "${name}" must be a string.`);
  return createScripting(
    await openLocalSession({ ...known, seed: seed ?? known.seed, files: { ...known.files, ...files } }),
  );
}
