/** The recap at the end of a story: two or three sentences with its real figures. */
import { plural, t } from '@lingui/core/macro';
import type { StoryOutcome, StoryRecap, TaskProblem } from '../../../protocol/story.ts';
import { describeRejoined } from './phase-text.ts';
import { describePlacements } from './placement-text.ts';
import { describeWatchedOutcome } from './watched-story-text.ts';
import { type CaptionText, duration, listOf, say } from './wording.ts';

type Outcome<Name extends StoryOutcome['is']> = Extract<StoryOutcome, { is: Name }>;

export function describeRecap({ outcome, seconds, requests }: StoryRecap): CaptionText {
  const [lead = '', ...rest] = describeOutcome(outcome, duration(seconds)).filter(Boolean);
  // That nothing failed is news only where something was taken away.
  const isRelevant = outcome.is !== 'service' || (requests?.failed ?? 0) > 0;
  return say(lead, ...rest, isRelevant ? describeRequests(requests) : '');
}

function describeOutcome(outcome: StoryOutcome, time: string): string[] {
  switch (outcome.is) {
    case 'watched':
      return describeWatchedOutcome(outcome.result);
    case 'nodes':
      return describeNodes(outcome, time);
    case 'quorum': {
      const { reachable, total, needed } = outcome.quorum;
      return [
        t`With ${reachable} of ${total} managers in contact, the swarm accepts no changes.`,
        outcome.containers === 0
          ? t`It recovers once the quorum of ${needed} is back.`
          : plural(outcome.containers, {
              one: `# container keeps running, and the swarm recovers once the quorum of ${needed} is back.`,
              other: `# containers keep running, and the swarm recovers once the quorum of ${needed} is back.`,
            }),
      ];
    }
    case 'container': {
      const { task, exitCode, node, problem } = outcome;
      if (problem || node === null) return [t`${task} exited with code ${exitCode}.`, describeProblem(problem)];
      return [
        t`${task} is running again, as a new task on ${node}.`,
        t`Replacing it took ${time}, including the restart delay.`,
      ];
    }
    case 'service':
      return describeService(outcome, time);
    case 'update':
      return describeUpdate(outcome, time);
  }
}

function describeNodes(outcome: Outcome<'nodes'>, time: string): string[] {
  const { election, down, moved, globalTasks, problem, returned } = outcome;
  const sentences: string[] = [];
  const [first] = returned;
  if (first) {
    const nodes = listOf(returned.map(({ name }) => name));
    sentences.push(returned.length === 1 ? describeRejoined(first) : t`${nodes} have rejoined the swarm.`);
  }
  if (election && !(returned.length === 1 && first?.role === 'leader')) {
    const { leader, rounds } = election;
    const wait = duration(election.seconds);
    sentences.push(
      rounds > 1
        ? t`${leader} was elected leader after ${wait} and ${rounds} rounds of voting.`
        : t`${leader} was elected leader after ${wait}.`,
    );
  }
  if (down) {
    const [nodes, wait, placements] = [listOf(down.nodes), duration(down.seconds), describePlacements(moved)];
    const count = down.nodes.length;
    sentences.push(
      moved.length > 0
        ? plural(count, {
            one: `${nodes} was marked Down after ${wait}, and after ${time} its work had moved: ${placements}.`,
            other: `${nodes} were marked Down within ${wait}, and after ${time} their work had moved: ${placements}.`,
          })
        : plural(count, {
            one: `${nodes} was marked Down after ${wait}.`,
            other: `${nodes} were marked Down within ${wait}.`,
          }),
    );
    if (problem) sentences.push(describeProblem(problem));
    else if (globalTasks > 0) sentences.push(t`Tasks of global services are not replaced elsewhere.`);
    else if (moved.length === 0) sentences.push(t`There were no tasks to reschedule.`);
  } else if (first) {
    if (outcome.hasNoTasks) return sentences;
    const tasks = returned.reduce((sum, node) => sum + node.tasks, 0);
    sentences.push(
      tasks === 0
        ? t`Nothing is rebalanced: running tasks stay where they are until you scale or update a service.`
        : plural(tasks, {
            one: '# task runs there; no running task was moved back.',
            other: '# tasks run there; no running task was moved back.',
          }),
    );
  } else sentences.push(t`No node was marked Down.`);
  return sentences;
}

function describeService({ services: changes, started, nodes, problem }: Outcome<'service'>, time: string): string[] {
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
  if (problem)
    return [
      describeProblem(problem),
      started > 0 ? startedTasks : '',
      t`The desired state is stored, so the swarm keeps trying.`,
    ];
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
  if (isScaled && to === 0) return [lead, t`The service still exists, but runs no tasks.`];
  return [lead, isScaled && to < from ? t`The other tasks kept running.` : t`No task had to be started.`];
}

function describeUpdate(outcome: Outcome<'update'>, time: string): string[] {
  const { service, image, keepsImage, result, done, total, error } = outcome;
  const cause = error && t`A new task failed: ${error}.`;
  switch (result) {
    case 'completed':
      return [
        t`${service} was updated in ${time}.`,
        keepsImage
          ? plural(done, { one: '# task was replaced.', other: '# tasks were replaced.' })
          : plural(done, {
              one: `# task was replaced and now runs ${image}.`,
              other: `# tasks were replaced and now run ${image}.`,
            }),
      ];
    case 'rolled-back':
      return [t`${service} was rolled back to ${image} in ${time}.`, cause];
    case 'paused':
      return [t`The update of ${service} is paused at ${done} of ${total}.`, cause];
    case 'blocked':
      return [t`The update of ${service} is stuck at ${done} of ${total}.`, t`Scheduler: ${error}.`];
  }
}

function describeProblem(problem: TaskProblem | null): string {
  if (!problem) return '';
  const { task, count, error } = problem;
  switch (problem.reason) {
    case 'unschedulable':
      return plural(count, { one: `${task} stays Pending: ${error}.`, other: `# tasks stay Pending: ${error}.` });
    case 'failing':
      return plural(count, { one: `The new ${task} failed: ${error}.`, other: `# new tasks failed: ${error}.` });
    case 'unallocated':
      return plural(count, {
        one: `${task} stays New, waiting for a network address.`,
        other: '# tasks stay New, waiting for a network address.',
      });
    case 'not-restarted':
      return plural(count, {
        one: `The restart policy does not allow a new ${task}.`,
        other: 'The restart policy does not allow new tasks in # slots.',
      });
  }
}

function describeRequests(requests: StoryRecap['requests']): string {
  if (!requests) return '';
  const { failed, total } = requests;
  if (failed === 0) return t`No client request failed.`;
  return plural(total, {
    one: 'The only client request failed.',
    other: `During that time, ${failed} of # client requests failed.`,
  });
}
