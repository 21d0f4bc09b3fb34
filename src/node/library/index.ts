/** The library: a simulated swarm in Node.js with the scripting interface of the page. Documented in docs/scripting.md. */

import { defaultScenario, limitExceededBy, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Start } from '../../protocol/start.ts';
import { checkOptions } from '../../scripting/options.ts';
import { createScripting, type Scripting } from '../../scripting/scripting.ts';
import { hostFiles, keyOfPath } from './host-files.ts';
import { openLocalSession } from './local-session.ts';
import { readStackFiles } from './read-stack-files.ts';

export type { ApiMethod, ApiResponse } from '../../protocol/api.ts';
export type { Experiment, ExperimentKind, Failure, FailureReport, FilePlace } from '../../protocol/failure-test.ts';
export type { FaultArguments, FaultKind, FaultResult } from '../../protocol/faults.ts';
export type { Finding } from '../../protocol/finding.ts';
export type { Assumption, AssumptionKind, Deployment, DeployOptions, ImportRequest } from '../../protocol/import.ts';
export type { Snapshot } from '../../protocol/snapshot.ts';
export type { AdvanceResult, RunResult } from '../../protocol/worker-messages.ts';
export type {
  Condition,
  ImportResult,
  RunOptions,
  WaitOptions,
  WhatIfOptions,
  WhatIfResult,
} from '../../scripting/scripting.ts';
export type { Start };

export type Swarm = Scripting;

export interface SwarmOptions {
  /** A scenario's name, `MANAGERS+WORKERS`, `NODESxTASKS`, or a start of one's own. The default is `first-swarm`. */
  start?: string | Start;
  /** A whole number below 2^32. The default is the scenario's own. */
  seed?: number;
  /** Files to put on every host, by path. A relative path starts at the home directory. */
  files?: Readonly<Record<string, string>>;
}

/** Creates a swarm whose time is paused: it passes only in calls that need it, so a script gives the same result each time. */
export async function createSwarm(options: SwarmOptions = {}): Promise<Swarm> {
  checkOptions('createSwarm', options, ['start', 'seed', 'files']);
  const { start = defaultScenario, seed, files = {} } = options;
  const known = typeof start === 'string' ? scenarioNamed(start) : start;
  if (!known) throw new Error(limitExceededBy(String(start)) ?? `There is no start named "${String(start)}".`);
  if (seed !== undefined && !(Number.isInteger(seed) && seed >= 0 && seed <= 0xffff_ffff))
    throw new RangeError('The seed must be a whole number below 2^32.');
  const onHosts = { ...known.files, ...hostFiles(files) };
  return createScripting({
    ...(await openLocalSession({ ...known, seed: seed ?? known.seed, files: onHosts })),
    readLocal(paths, env) {
      const [given, local] = [true, false].map((is) =>
        paths.find((path) => Object.hasOwn(onHosts, keyOfPath(path)) === is),
      );
      if (local === undefined) return null;
      if (given === undefined) return readStackFiles(paths, env);
      throw new Error(`deploy: ${given} is in files and ${local} is not; the files of a stack must be in one place`);
    },
  });
}
