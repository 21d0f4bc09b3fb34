/** Sentences for tasks, the allocator and the scheduler. */
import { plural, t } from '@lingui/core/macro';
import { eligibleNodes, isPreassignedNodeUnfit } from '../../../diagnosis/facts/decision-metrics.ts';
import { taskStateText, withoutPrefixLength } from '../../../diagnosis/words/docker-terms.ts';
import { allocationFailureText, dockerErrorText, taskReasonText } from '../../../diagnosis/words/reasons.ts';
import { captionLines, joinNames } from '../../../diagnosis/words/wording.ts';
import type { TaskPayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';

export const taskSentences: SentenceTable<TaskPayloads> = {
  'task.created': ({ reasonCode }, { taskOnNode: task }) =>
    captionLines(t`The task ${task} was created.`, reasonCode ? taskReasonText(reasonCode) : ''),
  'task.desired': ({ to, reasonCode }, { taskOnNode: task }) => {
    const state = taskStateText(to);
    return captionLines(t`The desired state of ${task} is now ${state}.`, reasonCode ? taskReasonText(reasonCode) : '');
  },
  'task.state': (status, { task }) => {
    const { hostname: node, err, exitCode } = status;
    const state = taskStateText(status.state);
    const lead = node ? t`${task} is ${state} on ${node}.` : t`${task} is ${state}.`;
    if (status.state === 'orphaned') return captionLines(lead, t`Its node was removed, or has been Down for too long.`);
    if (err) return captionLines(lead, dockerErrorText(err));
    const hasExited = exitCode !== null && (status.state === 'failed' || status.state === 'complete');
    return captionLines(lead, hasExited ? t`Exit code: ${exitCode}.` : '');
  },
  'task.rejected': ({ why }, { taskOnNode: task }) =>
    captionLines(t`The constraint enforcer rejected ${task}.`, dockerErrorText(why)),
  'task.left': ({ state, condition, maxAttempts }, { taskOnNode: task }) => {
    const lead = t`The task ${task} will not be restarted.`;
    if (condition === 'none' || (condition === 'on-failure' && state === 'complete'))
      return captionLines(lead, t`Its restart condition is ${condition}.`);
    // A job's task is not restarted once it is done or the job has been started again, whatever attempts are left.
    if (maxAttempts === 0 || state === 'complete') return captionLines(lead);
    return captionLines(
      lead,
      plural(maxAttempts, {
        one: 'It has used its only restart attempt.',
        other: 'It has used all # restart attempts.',
      }),
    );
  },
  'task.reaped': ({ reasonCode }, { taskOnNode: task }) =>
    captionLines(t`The leader is deleting the record of ${task}.`, taskReasonText(reasonCode)),
  'task.removed': (_, { taskOnNode: task }) => captionLines(t`The record of ${task} was deleted.`),
  'task.allocated': (allocation, { taskOnNode: task }) => {
    const count = allocation.addresses.length;
    const addresses = joinNames(allocation.addresses.map(withoutPrefixLength));
    if (count === 0) return captionLines(t`${task} needs no overlay IP address.`);
    return captionLines(
      plural(count, {
        one: `${task} was allocated the IP address ${addresses}.`,
        other: `${task} was allocated the IP addresses ${addresses}.`,
      }),
    );
  },
  'agent.task': (status, { host, task }) => {
    const state = taskStateText(status.state);
    return captionLines(t`The agent on ${host} reports ${task} as ${state}.`, dockerErrorText(status.err));
  },
  'allocator.waiting': ({ reasonCode }, { task, service, network, node }) => {
    const why = allocationFailureText(reasonCode);
    if (task) return captionLines(t`${task} stays New: the allocator cannot give it an IP address.`, why);
    if (service) return captionLines(t`The allocator cannot set up the endpoint of ${service}.`, why);
    return captionLines(
      network
        ? t`The allocator cannot set up the network ${network}.`
        : t`The allocator cannot attach ${node} to a network.`,
      why,
    );
  },
  'scheduler.decision': (decision, { task }) => {
    const { node, preassigned, tie, ranking } = decision;
    const candidates = eligibleNodes(decision);
    const lead = t`The scheduler assigned ${task} to ${node}.`;
    if (preassigned)
      return captionLines(lead, t`The task was created for this node, so the scheduler only applied its filters.`);
    return captionLines(
      lead,
      plural(candidates, { one: '# node was eligible.', other: '# nodes were eligible.' }),
      tie && (ranking?.[0]?.[0] ?? node) === node ? t`Several ranked equally, so it picked one at random.` : '',
    );
  },
  'scheduler.unfit': (unfit, { task }) =>
    captionLines(
      isPreassignedNodeUnfit(unfit)
        ? t`A task of ${task} cannot run on the node that it was created for.`
        : t`No node is eligible for ${task}.`,
      dockerErrorText(unfit.explanation),
    ),
  'scheduler.dropped': (_, { taskOnNode: task }) =>
    captionLines(t`The scheduler gave up on ${task}.`, t`The task is no longer needed.`),
};
