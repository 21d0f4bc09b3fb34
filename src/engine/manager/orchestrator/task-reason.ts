/**
 * Formats a task's reason as the `why` of its events. Scripts and saved lessons may match this text, so it must not
 * change.
 */
import type { TaskReason } from '../../../protocol/reasons.ts';
import type { Task } from '../../store/objects.ts';

/** The reason as an event's payload carries it. */
export const reasonFields = (reasonCode: TaskReason): { why: string; reasonCode: TaskReason } => ({
  why: reasonText(reasonCode),
  reasonCode,
});

/** Why a task that has ended needs a replacement. */
export const endedReason = ({ status: { err, message } }: Task): TaskReason =>
  err ? { code: 'task-error', error: err } : { code: 'task-stopped', message };

const FIXED = {
  'replica-missing': 'a replica is missing',
  'scaled-down': 'the service was scaled down',
  'slot-unused': 'its slot is used no more',
  'service-gone': 'its service is gone',
  'service-removed': 'its service was removed',
  'marked-for-removal': 'it was to be removed',
  'node-unavailable': 'its node is lost or drained',
  'node-ineligible': 'its node no longer fits',
  'constraints-unmet': 'its node does not satisfy the constraints',
  'stopped-on-paused-node': 'it has stopped on a paused node',
  'global-task-missing': 'the node has no task of the service',
  'global-task-outdated': 'the node has no task of the service as it is now',
  'global-task-superseded': 'the node has a newer task of the service',
  'job-incomplete': 'the job is not complete',
  'job-rerun': 'the job has a newer iteration',
  'job-not-run-on-node': 'the node has not run the job',
  failed: 'it has failed',
  'failed-during-delay': 'it failed during its restart delay',
  'delay-over': 'its delay is over and the task before it has stopped',
  update: 'update to a new spec',
  rollback: 'rollback to the previous spec',
} as const;

const NODE_FATE = { 'node-down': 'is down', 'node-drained': 'is drained', 'node-removed': 'was removed' } as const;

function reasonText(reason: TaskReason): string {
  switch (reason.code) {
    case 'node-down':
    case 'node-drained':
    case 'node-removed':
      return `${reason.node === undefined ? 'its node' : `node ${reason.node}`} ${NODE_FATE[reason.code]}`;
    case 'task-error':
      return reason.error;
    case 'task-stopped':
      return `it has stopped (${reason.message})`;
    case 'history-limit':
      return `the history of a slot is limited to ${reason.limit} tasks`;
    case 'replaces':
      return `replaces task ${reason.task}: ${reasonText(reason.because)}`;
    case 'replaced-by':
      return `task ${reason.task} replaces it: ${reasonText(reason.because)}`;
    case 'successor-running':
      return `task ${reason.task} runs in its place`;
    case 'successor-exists':
      return `task ${reason.task} has the new spec`;
    default:
      return FIXED[reason.code];
  }
}
