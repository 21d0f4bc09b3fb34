/**
 * The editions of the failure test. A result that a student has handed in keeps its score, so a lesson's goal is judged
 * by the edition that introduced it. Only this file knows the editions: other code asks for the one rule that it applies.
 * A new rule that can change a verdict gets a field, which `SURVIVES` turns off.
 */
import { isOneDatabase } from '../../images/catalogue/separate-data.ts';
import type { ExperimentKind } from '../../protocol/failure-test.ts';

export interface Criteria {
  // The experiments
  runsExperiment(kind: ExperimentKind): boolean;
  /** Experiments on unrelated services may run on one copy of the cluster. */
  sharesCopies: boolean;
  shortensUpdateDelay: boolean;
  /** A service behind Traefik is updated more than once, because a loss depends on when Traefik polls. */
  repeatsPolledUpdates: boolean;
  /** The simulator's settings on a service, such as `accept` and `data`, are respected. */
  readsSettings: boolean;

  // Tasks
  /** An outage fails if it lasts longer than `maxOutage`. */
  limitsOutages: boolean;
  /** A program that failed for want of another service gets the time to try again. */
  awaitsRetries: boolean;
  /** A task that was stopped as unhealthy has not finished its work, even if it exited with 0. */
  countsUnhealthyExits: boolean;
  /** A global service is short of a task on each node where it is not restarted. */
  countsAbandonedNodes: boolean;
  checksJobs: boolean;

  // Requests
  /** How many combinations of a host and a path are tried. */
  mostAddresses: number;
  /** Routes are kept even if there are more than one experiment can load. */
  keepsAllRoutes: boolean;
  /** A port that does not answer at first is tried again later. */
  awaitsSlowStarts: boolean;
  /** A status of 4xx on a route that used to work is a lost request. */
  countsRejections: boolean;
  /** A proxy's own 503 at `/` is no failure if another of its routes works. */
  excusesUnroutedRoot: boolean;
  /** An update may lose requests on the service's own host-mode port. */
  excusesHostPorts: boolean;
  /** Traefik must follow the rules in a service's labels. */
  checksServiceRules: boolean;
  /** The same holds for rules that are only on its containers. */
  checksContainerRules: boolean;

  // Data
  /** Databases and other stores are recognised. */
  readsStores: boolean;
  /** That includes those with `Store.isUngraded`, and the folders of those with `isFolderUngraded`. */
  knowsUngradedStores: boolean;
  /** Callers expect all replicas of this store to hold the same data, given that its data folder is mounted. */
  isOneDatabase(store: { family: string; isVolatile?: true }): boolean;
  /** A mount's path says whether it holds data, or only settings or a cache. */
  judgesMountsByPath: boolean;
  checksTransactionLogs: boolean;
  /** A volume that the real image declares hides a mount of its parent folder. */
  knowsImageVolumes: boolean;
  checksOutdatedMounts: boolean;
  /** The members of a clustered store must not stop together. */
  checksJointStops: boolean;
}

/** The test of the page and of `swarmscope check`. */
export const CURRENT: Criteria = {
  runsExperiment: () => true,
  sharesCopies: true,
  shortensUpdateDelay: true,
  repeatsPolledUpdates: true,
  readsSettings: true,
  limitsOutages: true,
  awaitsRetries: true,
  countsUnhealthyExits: true,
  countsAbandonedNodes: true,
  checksJobs: true,
  mostAddresses: 200,
  keepsAllRoutes: true,
  awaitsSlowStarts: true,
  countsRejections: true,
  excusesUnroutedRoot: true,
  excusesHostPorts: true,
  checksServiceRules: true,
  checksContainerRules: true,
  readsStores: true,
  knowsUngradedStores: true,
  isOneDatabase,
  judgesMountsByPath: true,
  checksTransactionLogs: true,
  knowsImageVolumes: true,
  checksOutdatedMounts: true,
  checksJointStops: true,
};

/** The test of release 2dd8a4c0. */
const SURVIVES: Criteria = {
  ...CURRENT,
  checksContainerRules: false,
  knowsUngradedStores: false,
  isOneDatabase: ({ family }) => ['postgres', 'mysql', 'mssql', 'mongodb'].includes(family),
  checksTransactionLogs: false,
  knowsImageVolumes: false,
  checksOutdatedMounts: false,
  checksJointStops: false,
};

/** The test of release a6967708. */
const PASSES: Criteria = {
  ...SURVIVES,
  runsExperiment: (kind) => ['node', 'drain', 'crash', 'update'].includes(kind),
  sharesCopies: false,
  shortensUpdateDelay: false,
  repeatsPolledUpdates: false,
  readsSettings: false,
  limitsOutages: false,
  awaitsRetries: false,
  countsUnhealthyExits: false,
  countsAbandonedNodes: false,
  checksJobs: false,
  mostAddresses: 60,
  keepsAllRoutes: false,
  awaitsSlowStarts: false,
  countsRejections: false,
  excusesUnroutedRoot: false,
  excusesHostPorts: false,
  checksServiceRules: false,
  readsStores: false,
  judgesMountsByPath: false,
};

/** By the value of a goal's `failureTest`. */
export const GOAL_CRITERIA = { survives: SURVIVES, passes: PASSES } as const;
