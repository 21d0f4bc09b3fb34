/** The recap at the end of a story: two or three sentences with its real figures. A story that is stuck has its finding's words. */

import { plural, t } from '@lingui/core/macro';
import type { Election, ReturnedNode, StoryOutcome, StoryRecap } from '../../protocol/story.ts';
import { isNumbered } from '../../protocol/task-slot.ts';
import { changePhrases } from '../words/change-summary.ts';
import { stillRunningText } from '../words/findings/node-words.ts';
import { lockedText } from '../words/findings/outage-text.ts';
import { newTaskFailure } from '../words/findings/service-words.ts';
import { type CaptionText, duration, listOf, say } from '../words/wording.ts';
import { describeAvailability, describeRejoined, settingsText } from './phase-text.ts';
import { describePlacements } from './placement-text.ts';

type Outcome<Name extends StoryOutcome['is']> = Extract<StoryOutcome, { is: Name }>;

export function describeRecap({ outcome, seconds, requests }: StoryRecap): CaptionText {
  const [lead = '', ...rest] = describeOutcome(outcome, duration(seconds)).filter(Boolean);
  // That nothing failed is news only where something was taken away.
  const isRelevant = !['service', 'job', 'changed'].includes(outcome.is) || (requests?.failed ?? 0) > 0;
  // A return names no time that covers its outage, and neither does a loss whose beginning is unknown.
  const hasSpan = outcome.is !== 'nodes' || (outcome.returned.length === 0 && outcome.down?.seconds !== null);
  return say(lead, ...rest, isRelevant && hasSpan ? describeRequests(requests) : '');
}

function describeOutcome(outcome: StoryOutcome, time: string): string[] {
  switch (outcome.is) {
    case 'new-cluster': {
      const { leader } = outcome;
      return [
        t`${leader} now leads as the only manager.`,
        t`It has kept the services and dropped any other managers from Raft. Add managers to tolerate a failure.`,
      ];
    }
    case 'drain': {
      const { node, moved, globalTasks } = outcome;
      const placements = describePlacements(moved);
      return [
        t`${node} is drained.`,
        moved.length > 0 ? t`After ${time}, new tasks ran in place of its own: ${placements}.` : '',
        globalTasks > 0 ? t`Tasks of global services are not replaced elsewhere.` : '',
        moved.length === 0 ? t`A drained node stays in the swarm, but gets no tasks.` : '',
      ];
    }
    case 'job': {
      const { service, completed, unfinished = [] } = outcome;
      const nodes = listOf(unfinished);
      return [
        t`The job ${service} has finished in ${time}.`,
        plural(completed, {
          one: 'Its task completed, and is not restarted.',
          other: 'Its # tasks completed, and are not restarted.',
        }),
        nodes && t`The managers count no completed task on ${nodes}.`,
      ];
    }
    case 'changed': {
      const { service, stopped = 0, added = 0 } = outcome;
      const summary = changePhrases(outcome.changes).join(', ');
      return [
        summary ? t`${service} changed: ${summary}.` : t`The update of ${service} is stored.`,
        stopped > 0
          ? plural(stopped, {
              one: 'The desired state of # task is now Shutdown.',
              other: 'The desired state of # tasks is now Shutdown.',
            })
          : '',
        added > 0 ? addedText(added) : '',
        stopped + added === 0 ? t`No task was replaced.` : '',
      ];
    }
    case 'nodes':
      return describeNodes(outcome, time);
    case 'quorum': {
      const { reachable, total } = outcome.quorum;
      return [
        reachable === 0
          ? t`With no manager at work, the swarm accepts no changes.`
          : t`With ${reachable} of ${total} managers in contact, the swarm accepts no changes.`,
        lockedText(outcome.locked),
        describeProspect(outcome),
      ];
    }
    case 'container': {
      const { task, node } = outcome;
      if (node === null) return [t`${task} has ended.`];
      return [
        isNumbered(task)
          ? t`${task} is running again, as a new task on ${node}.`
          : t`A new task of ${task} runs on ${node}.`,
        t`Replacing it took ${time}, including any restart delay.`,
      ];
    }
    case 'service':
      return describeService(outcome, time);
    case 'update':
      return [...describeUpdate(outcome, time), skippedText(outcome.skipped)];
  }
}

function describeProspect({ quorum: { needed }, containers, isFinal }: Outcome<'quorum'>): string {
  if (isFinal) return t`Too few managers can return, so the quorum cannot come back by itself.`;
  if (containers === 0) return t`It recovers once the quorum of ${needed} is back.`;
  return plural(containers, {
    one: `# container keeps running, and the swarm recovers once the quorum of ${needed} is back.`,
    other: `# containers keep running, and the swarm recovers once the quorum of ${needed} is back.`,
  });
}

function describeNodes(outcome: Outcome<'nodes'>, time: string): string[] {
  const { election, down, returned, unseated, interrupted = [] } = outcome;
  const [first] = returned;
  const nodes = listOf(returned.map(({ name }) => name));
  const outside = returned.filter(({ isOutsideRaft }) => isOutsideRaft);
  const names = listOf(outside.map(({ name }) => name));
  const isOwnElection = returned.length === 1 && first?.role === 'leader';
  return [
    !first ? '' : returned.length === 1 ? describeRejoined(first) : t`${nodes} have rejoined the swarm.`,
    returned.length > 1 && outside.length > 0
      ? plural(outside.length, { one: `${names} takes no part in Raft.`, other: `${names} take no part in Raft.` })
      : '',
    first && !outcome.hasNoTasks && interrupted.length === 0 ? describeBalance(returned) : '',
    unseated ? t`A higher term made ${unseated} step down.` : '',
    election && !isOwnElection ? describeElection(election, first !== undefined && !unseated) : '',
    ...(down ? describeLoss(outcome, down, time) : []),
    describeInterrupted(interrupted),
  ];
}

function describeInterrupted(names: readonly string[]): string {
  const nodes = listOf(names);
  return (
    nodes &&
    plural(names.length, {
      one: `${nodes} was not heard in time and was marked Down for a while, which ends its tasks.`,
      other: `${nodes} were not heard in time and were marked Down for a while, which ends their tasks.`,
    })
  );
}

function describeElection({ leader, rounds, seconds, followsStepDown }: Election, followsReturn: boolean): string {
  const wait = duration(seconds);
  if (followsReturn) return t`${leader} was elected leader ${wait} after the return.`;
  if (rounds === 1 && seconds <= 0.1) return t`${leader} was elected leader at once.`;
  if (followsStepDown) return t`${leader} was elected leader ${wait} after the old leader stepped down.`;
  return rounds > 1
    ? t`${leader} was elected leader after ${wait} and ${rounds} rounds of voting.`
    : t`${leader} was elected leader after ${wait}.`;
}

function describeLoss(
  { moved, hasMovedEarlier, globalTasks, jobTasks = 0, stillRunning, hadTasks, rejoined = [] }: Outcome<'nodes'>,
  down: NonNullable<Outcome<'nodes'>['down']>,
  time: string,
): string[] {
  const [nodes, wait, placements] = [listOf(down.nodes), duration(down.seconds ?? 0), describePlacements(moved)];
  const count = down.nodes.length;
  const marked =
    down.seconds === null
      ? plural(count, { one: `${nodes} is marked Down.`, other: `${nodes} are marked Down.` })
      : down.left
        ? plural(count, {
            one: `${nodes} left, and was marked Down after ${wait}.`,
            other: `${nodes} left, and were marked Down within ${wait}.`,
          })
        : plural(count, {
            one: `${nodes} was marked Down after ${wait}.`,
            other: `${nodes} were marked Down within ${wait}.`,
          });
  return [
    marked,
    ...rejoined.map((node) => t`${node} has joined again as a new node.`),
    stillRunning > 0 ? stillRunningText(stillRunning) : '',
    moved.length === 0
      ? ''
      : down.seconds === null || hasMovedEarlier
        ? t`Running again: ${placements}.`
        : t`After ${time}, new tasks were running: ${placements}.`,
    globalTasks > 0 ? t`Tasks of global services are not replaced elsewhere.` : '',
    jobTasks > 0 ? t`Tasks of jobs are not replaced elsewhere.` : '',
    moved.length + globalTasks + jobTasks + stillRunning === 0 && !hadTasks
      ? t`No task was left there to reschedule.`
      : '',
  ];
}

function describeBalance(returned: readonly ReturnedNode[]): string {
  const tasks = returned.reduce((sum, node) => sum + node.tasks, 0);
  const closed = returned.find(({ availability, hasFullDisk }) => availability !== 'active' || hasFullDisk);
  if (tasks === 0 && closed)
    return returned.length === 1
      ? describeAvailability(closed)
      : t`Nothing is rebalanced: running tasks stay where they are.`;
  if (tasks === 0) return t`Nothing is rebalanced: running tasks stay where they are, and only new tasks can go there.`;
  return plural(tasks, {
    one: '# task runs there; no running task was moved back.',
    other: '# tasks run there; no running task was moved back.',
  });
}

function describeService({ services: changes, started, nodes }: Outcome<'service'>, time: string): string[] {
  const services = listOf(changes.map(({ name }) => name));
  const [{ from, to } = { from: null, to: null }] = changes;
  const isScaled = changes.length === 1 && from !== null && to !== null;
  const startedTasks =
    started === 1
      ? t`One new task started.`
      : plural(nodes, {
          one: `${started} new tasks started on one node.`,
          other: `${started} new tasks started on # nodes.`,
        });
  const lead = isScaled
    ? plural(to, {
        one: `${services} was scaled from ${from} to # replica in ${time}.`,
        other: `${services} was scaled from ${from} to # replicas in ${time}.`,
      })
    : plural(changes.length, {
        one: `${services} was deployed in ${time}.`,
        other: `${services} were deployed in ${time}.`,
      });
  if (started > 0) return [lead, startedTasks];
  if (isScaled && to === 0) return [lead, t`The service still exists, but wants no tasks.`];
  return [lead, isScaled && to < from ? t`Scaling down restarts no other task.` : t`No task had to be started.`];
}

function describeUpdate(outcome: Outcome<'update'>, time: string): string[] {
  const { service, image, keepsImage, changes, result, done, added = 0, total, error } = outcome;
  const replaced = done - added;
  const cause = newTaskFailure(outcome);
  switch (result) {
    case 'completed':
      return [
        t`${service} was updated in ${time}.`,
        keepsImage
          ? plural(replaced, { one: '# task was replaced.', other: '# tasks were replaced.' })
          : plural(replaced, {
              one: `# task was replaced and now runs ${image}.`,
              other: `# tasks were replaced and now run ${image}.`,
            }),
        added > 0 ? addedText(added) : '',
        settingsText(changes),
      ];
    case 'rolled-back': {
      if (outcome.isAutomatic)
        return [
          t`${service} is back at its previous version, ${time} after the update began.`,
          cause || t`A new task failed or ended early.`,
        ];
      if (!keepsImage) return [t`${service} was rolled back to ${image} in ${time}.`, cause];
      const summary = changePhrases(changes).join(', ');
      // Docker completes such a rollback at once, before any added task runs.
      if (replaced === 0 && !cause)
        return [t`${service} was rolled back.`, summary && t`Changes: ${summary}.`, t`No task was replaced.`];
      return [
        t`${service} was rolled back in ${time}.`,
        cause,
        summary && t`Changes: ${summary}.`,
        replaced > 0 ? t`Its tasks run ${image}.` : '',
      ];
    }
    case 'paused':
      return [t`The update of ${service} is paused at ${done} of ${total}.`, cause];
    case 'blocked':
      return [t`The update of ${service} is stuck at ${done} of ${total}.`, t`Scheduler: ${error}.`];
  }
}

function skippedText(names: readonly string[] = []): string {
  const nodes = listOf(names);
  return (
    nodes &&
    plural(names.length, {
      one: `The task on ${nodes} was not replaced, because that node is paused.`,
      other: `The tasks on ${nodes} were not replaced, because those nodes are paused.`,
    })
  );
}

const addedText = (added: number): string => plural(added, { one: '# task was added.', other: '# tasks were added.' });

function describeRequests(requests: StoryRecap['requests']): string {
  if (!requests) return '';
  const { failed, total } = requests;
  if (failed === 0) return t`During that time, no client request failed.`;
  return plural(total, {
    one: 'During that time, the only client request failed.',
    other: `During that time, ${failed} of # client requests failed.`,
  });
}
