/** Says what each decision (`protocol/decision.ts`) was, and why. The sentences stay true after the fact. */
import { t } from '@lingui/core/macro';
import type { Decision } from '../../protocol/decision.ts';
import { taskName } from './names.ts';
import type { ReasonText } from './reason-text.ts';

export function decisionText({ outcome, subject, setting, ...where }: Decision): ReasonText {
  const [service, node, task] = [subject.name, where.node ?? '', taskName(where.name, where.node)];
  const change = setting.name.startsWith('rollback') ? t`The rollback of ${service}` : t`The update of ${service}`;
  const failedUpdate = {
    symptom: t`${change} was not stopped, although a new task failed.`,
    command: `docker service inspect --pretty ${service}`,
    advice:
      setting.name.startsWith('update') &&
      t`To undo the update, run \`docker service rollback ${service}\` before any other change.`,
  };
  const onlySpreads = t`A preference only spreads tasks evenly. To keep them on certain nodes, use a constraint.`;
  switch (outcome) {
    case 'restarted':
      return { symptom: t`${task} was replaced.`, reason: t`Its restart policy asks for that` };
    case 'delayed':
      return { symptom: t`The replacement of ${task} was held back.`, reason: t`Its restart policy has a delay` };
    case 'not-restarted':
      return { symptom: t`${task} was not replaced.`, reason: t`Its restart policy allowed no more restarts` };
    case 'attempts-not-counted':
      return {
        symptom: t`${task} is restarted beyond its limit of attempts.`,
        reason: t`Its attempts are not used up, because only restarts within the window count`,
      };
    case 'started-beside-old':
      return {
        symptom: t`The replacement of ${task} was started before the old task had stopped.`,
        reason: t`Swarm waits only one minute, however long the grace period is`,
      };
    case 'job-retried':
      return {
        symptom: t`The job ${service} has run a failed task again.`,
        reason: t`Whenever a task ends, a job makes up its missing completions, whatever its restart policy`,
      };
    case 'batched':
      return {
        symptom: t`${change} was divided into batches.`,
        reason: t`Its parallelism is their size, and 0 means all tasks`,
      };
    case 'stopped-first':
      return { symptom: t`${change} stops each old task first.`, reason: t`Its slot is empty until the new task runs` };
    case 'started-first':
      return { symptom: t`${change} starts each new task first.`, reason: t`The old task stops once the new one runs` };
    case 'nothing-to-update':
      return { symptom: t`${change} replaced no task.`, reason: t`Its spec was the same as before` };
    case 'not-moved':
      return {
        symptom: t`The new placement of ${service} has moved no task.`,
        reason: t`The scheduler applies it only to new tasks`,
      };
    case 'paused':
      return { symptom: t`${change} was paused.`, reason: t`A new task had failed` };
    case 'rolled-back':
      return { symptom: t`${change} was rolled back.`, reason: t`A new task had failed` };
    case 'failure-ignored':
      return { ...failedUpdate, reason: t`The update ignores failures, and goes on without a pause or a rollback` };
    case 'failure-tolerated':
      return {
        ...failedUpdate,
        reason: t`The update tolerates that many failures, without a pause or a rollback`,
      };
    case 'failure-unmonitored':
      return {
        ...failedUpdate,
        reason: t`A failure after the monitor period neither pauses an update nor rolls it back`,
      };
    case 'nothing-to-undo':
      return {
        symptom: t`${service} was not rolled back when a task ended.`,
        reason: t`The failure action applies only to updates, and there has been none`,
      };
    case 'nodes-excluded':
      return {
        symptom: t`Some nodes were not eligible for ${service}.`,
        reason: t`A filter of the scheduler ruled them out`,
      };
    case 'spread':
      return {
        symptom: t`The tasks of ${service} were spread by a label.`,
        reason: t`Each of its values gets an equal share`,
      };
    case 'unlabelled-share':
      return {
        symptom: t`Tasks of ${service} went to ${node}, which lacked the label of their preference.`,
        reason: t`Nodes without the label form one more group, with an equal share`,
        advice: onlySpreads,
      };
    case 'preference-ignored':
      return {
        symptom: t`The placement preference of ${service} had no effect.`,
        reason: t`It applies only to a replicated service, and needs a label that some node has`,
        advice: onlySpreads,
      };
    case 'evicted':
      return { symptom: t`A task of ${service} had to leave ${node}.`, reason: t`The node was no longer eligible` };
    case 'marked-down':
      return {
        symptom: t`The leader gave up waiting for ${node}.`,
        reason: t`Its heartbeats had stayed away for too long`,
      };
    case 'history-pruned':
      return {
        symptom: t`Old tasks of ${service} were deleted, with their logs.`,
        reason: t`Swarm deletes ended tasks and their logs beyond the history limit`,
      };
    case 'marked-unhealthy':
      return { symptom: t`${task} became unhealthy.`, reason: t`Enough health checks in a row had failed` };
    case 'killed-after-grace':
      return { symptom: t`${task} was killed.`, reason: t`It had not exited by the end of its grace period` };
    case 'out-of-memory':
      return { symptom: t`${task} was killed.`, reason: t`It needed more memory than its limit` };
    case 'api-refused':
      return {
        symptom: t`${task} cannot read the swarm through Docker’s socket.`,
        reason: t`${service} runs on the worker ${node}, and only a manager can list services and nodes`,
        command: `docker service logs ${service}`,
      };
  }
}
