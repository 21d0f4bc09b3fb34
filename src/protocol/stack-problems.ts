/** The problems that the failure test can find. Stack files name these ids to accept a problem, so they never change. */

/** An error is lost data, or an outage that the file could avoid. A risk is the price of a deliberate design. */
export type Severity = 'error' | 'risk';

/** In the order of a report. */
export const SEVERITIES = {
  'not-running': 'error',
  'needs-manager': 'error',
  'dead-route': 'error',
  'two-writers': 'error',
  'separate-databases': 'error',
  'data-outside-mount': 'error',
  'data-left-behind': 'error',
  'data-folder-changes': 'error',
  'volume-differs': 'error',
  'majority-lost': 'error',
  'not-restarted': 'error',
  'needless-pin': 'error',
  'stale-address': 'error',
  'long-outage': 'error',
  'update-stuck': 'error',
  'update-loses-requests': 'error',
  'broken-release': 'error',
  unconfirmed: 'risk',
  'old-docker-api': 'risk',
  'one-node': 'risk',
  'no-quorum': 'risk',
  pinned: 'risk',
  'members-stop-together': 'risk',
  'host-folder': 'risk',
  'no-spare-node': 'risk',
  'runs-once': 'risk',
  'slow-restart': 'risk',
  'no-rollback': 'risk',
} as const satisfies Record<string, Severity>;

export type ProblemId = keyof typeof SEVERITIES;

export const PROBLEM_IDS = Object.keys(SEVERITIES) as ProblemId[];
