/** The contract between the failure test and its experiments. */

import type { Node, Service } from '../../docker/engine-api.ts';
import type { Micros } from '../../protocol/events.ts';
import type { ExperimentKind, Failure } from '../../protocol/failure-test.ts';
import type { NodeView, Snapshot } from '../../protocol/snapshot.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { managerOf, type Standing } from '../../sandbox/observer/standing.ts';
import type { Evidence } from './evidence.ts';

/** Each `yield` lets a moment pass. */
export type Steps = Generator<void, void, void>;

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
  /** It competes for room on the nodes, so it shares its copy with no other experiment. */
  runsAlone?: boolean;
  /** The nodes that stay away. */
  lostNodes?: readonly string[];
  act(trial: Trial): void;
  /** Goes on after `act`. The experiment is not over before it has ended. */
  followUp?(trial: Trial): Steps;
  /** Returns false while the swarm has yet to notice what was done to it. */
  hasTakenEffect?(snapshot: Snapshot): boolean;
  /** Says whether the plan's service lacks tasks. */
  isShort?(standing: Standing): boolean;
  /** Returns true once waiting would change nothing. */
  isFinal?(snapshot: Snapshot): boolean;
  /** Finds a failure of its own kind, which takes the place of the usual ones about tasks and requests. */
  judge?(evidence: Evidence): Failure | null;
}

export function* wait({ world }: Trial, span: Micros): Steps {
  for (const end = world.now + span; world.now < end;) yield;
}

export function changeSpec<Stored extends Node | Service>(
  trial: Trial,
  path: string,
  specOf: (now: Stored) => Stored['Spec'],
  query: Record<string, string> = {},
): void {
  const manager = managerOf(trial.world.snapshot());
  const now = trial.get<Stored>(manager, path);
  if (!now) throw new Error(`${manager} cannot read ${path}`);
  trial.write(manager, 'POST', `${path}/update`, { ...query, version: String(now.Version.Index) }, specOf(now));
}

export function setAvailability(trial: Trial, { id }: NodeView, Availability: NodeView['availability']): void {
  changeSpec<Node>(trial, `/nodes/${id}`, ({ Spec }) => ({ ...Spec, Availability }));
}
