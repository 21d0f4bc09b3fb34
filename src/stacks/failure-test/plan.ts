/** The contract between the failure test and its experiments. */

import type { Node, Service } from '../../lib/engine-api.ts';
import type { ExperimentKind, Failure } from '../../protocol/failure-test.ts';
import type { NodeView, Snapshot } from '../../protocol/snapshot.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import type { Evidence } from './failures.ts';
import { managerOf, type Standing } from './standing.ts';

/** The cluster before the experiments. */
export interface Subjects {
  snapshot: Snapshot;
  /** Those that are Ready. */
  nodes: readonly NodeView[];
  /** Those that run as they should. `name` lacks the stack's prefix. */
  services: readonly (Standing & { name: string })[];
}

/** One experiment. An optional field replaces the test's usual rule. */
export interface Plan {
  kind: ExperimentKind;
  subject: string;
  title: string;
  /** Only the routes that reach this service get requests. */
  serviceId?: string;
  /** Requests per second on each route. */
  rate?: number;
  /** The experiment replaces every task of the service, and is not over before that. */
  isUpdate?: true;
  /** Nothing is done to the cluster, so every failure was there before the test. */
  isBaseline?: true;
  /** Returns the id of its request, if it sends one. */
  act(trial: Trial): number | null;
  /** Returns false while the swarm has yet to notice what was done to it. */
  hasTakenEffect?(snapshot: Snapshot): boolean;
  /** Finds a failure although all services and routes have recovered. */
  judge?(evidence: Evidence): Failure | null;
}

/** Updates a node or a service, and returns the request's id. */
export function changeSpec<Stored extends Node | Service>(
  trial: Trial,
  path: string,
  specOf: (now: Stored) => Stored['Spec'],
): number {
  const manager = managerOf(trial.world.snapshot());
  const now = trial.get<Stored>(manager, path);
  if (!now) throw new Error(`${manager} cannot read ${path}`);
  return trial.write(manager, 'POST', `${path}/update`, { version: String(now.Version.Index) }, specOf(now));
}
