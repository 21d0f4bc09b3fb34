/**
 * Something waits for much longer than with Docker's defaults, or for ever. The engine reports every wait with its
 * setting (`protocol/wait.ts`), so this one rule serves them all. It also reports these codes:
 * - `stop-waiting`: A container runs on after its stop signal, so Docker waits.
 * - `rotation-blocked`: A root certificate rotation waits for a node that is Down.
 * - `demotion-blocked`: A demotion waits, because it would cost the quorum or the last manager.
 */
import type { FindingCode, WaitCode } from '../../../protocol/finding.ts';
import { type Wait, type WaitReason, waitKey } from '../../../protocol/wait.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import { explainedBy } from '../explained-by.ts';
import type { FindingSet, Rule, RuleReport } from '../rule.ts';

interface Limits {
  code: WaitCode;
  /** It is reported once it has lasted this many seconds, unless its deadline comes within `usual` of its start. */
  after: number;
  usual: number;
  /** The findings about its subject for which it is the reason. */
  explains: readonly FindingCode[];
  /** It matters only while its node has one of these findings, which is then its cause. */
  needs?: readonly FindingCode[];
}

const DEFAULTS: Limits = { code: 'long-wait', after: 5, usual: 40, explains: [] };

const UPDATE: readonly FindingCode[] = ['update-running'];
const START: readonly FindingCode[] = ['tasks-missing', 'requests-failing', 'request-failed', 'job-running', ...UPDATE];
const DOWN: readonly FindingCode[] = ['node-down', 'node-left'];

/** Null: it is over in a moment, or a finding that a watched swarm has too says what it waits for. */
const LIMITS: Record<WaitReason, Partial<Limits> | null> = {
  'restart-delay': { explains: [...START, 'task-failed', 'crash-loop', 'unhealthy', 'task-rejected'] },
  'old-task': null,
  'new-task': null,
  'update-turn': null,
  'update-delay': { explains: UPDATE },
  'update-monitor': { explains: UPDATE },
  'job-turn': { after: 40, explains: ['job-running'] },
  allocation: null,
  'eligible-node': null,
  heartbeat: { explains: ['node-silent'], needs: ['node-silent'] },
  'root-rotation': { code: 'rotation-blocked', after: 0, needs: DOWN },
  // The leader tries again every 5 s, and a leader that is demoted hands over first.
  demotion: { code: 'demotion-blocked', after: 10 },
  'last-manager': { code: 'demotion-blocked', after: 0 },
  // The story of the return, and the findings that it leads to, name this wait.
  'tcp-backoff': null,
  'image-pull': null,
  'first-check': { explains: START },
  // These two usually end long before their deadline.
  'check-result': { after: 35, explains: START },
  'start-period': { after: 35, explains: START },
  'health-retries': { usual: 100, explains: [...START, 'unhealthy', 'server-errors'] },
  // A program that handles the signal has usually exited by then.
  'stop-grace': { code: 'stop-waiting', after: 2, usual: 0 },
  convergence: null,
  'down-node': { after: 0, needs: DOWN },
  verification: {},
};

export const longWaits =
  <Code extends WaitCode>(code: Code): Rule<Code> =>
  ({ snapshot, now }, found) =>
    (snapshot.waits ?? []).flatMap((wait) => {
      const limits = LIMITS[wait.reason] && { ...DEFAULTS, ...LIMITS[wait.reason] };
      if (limits?.code !== code) return [];
      const report = reportOf(wait, limits, found);
      return report && now - report.since >= limits.after * SECOND ? (report as RuleReport<Code>) : [];
    });

function reportOf(wait: Wait, limits: Limits, found: FindingSet): (RuleReport<WaitCode> & { since: number }) | null {
  const { subject, until } = wait;
  if (until !== null && until - wait.since <= limits.usual * SECOND) return null;
  const cause = limits.needs
    ?.flatMap((code) => found.withCode(code))
    .find((one) => (subject.kind === 'node' ? one.subject.id === subject.id : one.subject.name === wait.node));
  if (limits.needs && !cause) return null;
  return {
    severity: 'note',
    subject,
    key: waitKey(wait).replace(` ${subject.id}`, ''),
    since: Math.max(wait.since, cause?.since.at ?? 0),
    causes: [cause],
    figures: { wait, explains: explainedBy(subject, limits.explains, found) },
  };
}
