/**
 * A setting has decided against something else that you asked for, such as a rollback or a limit. The engine reports
 * each decision, and whether it defeats anything (`protocol/decision.ts`), so this one rule serves them all.
 */
import type { Outcome } from '../../../protocol/decision.ts';
import type { FindingCode } from '../../../protocol/finding.ts';
import { explainedBy } from '../explained-by.ts';
import type { Rule } from '../rule.ts';

const FAILING: readonly FindingCode[] = ['crash-loop', 'unhealthy', 'task-rejected'];
const FAILED: readonly FindingCode[] = [...FAILING, 'not-restarted'];

/** A decision about failed tasks matters only while they keep failing, which one of these findings says. */
const NEEDS: Partial<Record<Outcome, readonly FindingCode[]>> = {
  'attempts-not-counted': [...FAILING, 'task-failed'],
  'job-retried': [...FAILING, 'task-failed'],
  'failure-ignored': FAILED,
  'failure-tolerated': FAILED,
  'failure-unmonitored': FAILED,
  'history-pruned': FAILING,
};

/** These keep a service from answering properly, although its tasks run. */
const FAIL_REQUESTS: readonly Outcome[] = ['api-refused'];
const FAILED_REQUESTS: readonly FindingCode[] = ['request-failed', 'server-errors'];

export const settingDecided: Rule<'setting-decided'> = ({ snapshot }, found) =>
  (snapshot.decisions ?? []).flatMap((decision) => {
    const { defeats, outcome, subject, setting, since, event } = decision;
    if (!defeats) return [];
    const failsRequests = FAIL_REQUESTS.includes(outcome);
    const explains = explainedBy(subject, NEEDS[outcome] ?? (failsRequests ? FAILED_REQUESTS : []), found);
    if (NEEDS[outcome] && explains.length === 0) return [];
    const figures = { decision, explains, ...(failsRequests && { failsRequests }) };
    return { severity: 'note', subject, key: `${outcome} ${setting.name}`, since, event, figures };
  });
