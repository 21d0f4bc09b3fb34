/**
 * Builds the second sentence of a joint story, which is the caption for several overlapping changes. The headline has
 * several subjects, so this sentence must not call one of them "it".
 */
import { plural, t } from '@lingui/core/macro';
import { type StoryOutcome, type StoryPart, type StoryPhase, subjectsOf } from '../../../protocol/story.ts';
import { type CaptionText, shortList } from '../../words/wording.ts';
import { drainRecap } from '../drain/words.ts';
import { jobRecap } from '../job/words.ts';
import { lossRecap } from '../loss/words.ts';
import { type Outcome, type Phase, taskList } from '../shared-words.ts';
import { updateRecap } from '../update/words.ts';
import { isLoss } from './headline.ts';

/**
 * Picks the second sentence from the phase's own caption (`text`): its headline (`lead`), or its second line (`rest`)
 * where the headline would only repeat the action.
 */
export function stepText(phase: StoryPhase, text: CaptionText): string {
  switch (phase.is) {
    case 'failed':
      return unnoticedText(phase) || text.rest;
    case 'returning': {
      if (phase.backoffSeconds) return text.rest;
      const nodes = shortList(phase.nodes);
      return plural(phase.nodes.length, {
        one: `${nodes} tries to rejoin the swarm.`,
        other: `${nodes} try to rejoin the swarm.`,
      });
    }
    case 'draining': {
      const tasks = taskList(phase);
      const { node } = phase;
      if (!tasks && phase.delayed) return t`A task that waits to start on ${node} may stay until its wait is over.`;
      return tasks ? t`The leader stops ${tasks} on ${node}.` : t`The leader replaces the tasks of ${node}.`;
    }
    case 'leader-stopped': {
      const { leader } = phase;
      return t`The disk of ${leader} was too full to store a change.`;
    }
    case 'down':
      return phase.seconds === null ? text.rest : text.lead;
    case 'unknown-nodes':
      return phase.isForced ? text.rest : text.lead;
    case 'updating':
      return phase.unplaced ? text.rest : text.lead;
    case 'healed':
    case 'task-failed':
    case 'quorum-lost':
      return text.rest;
    default:
      return text.lead;
  }
}

/** Says that the managers have yet to notice the newest failure. Returns '' if the lost quorum matters more. */
function unnoticedText({ role, quorum, leader, ...phase }: Phase<'failed'>): string {
  const nodes = shortList(phase.nodes);
  if (quorum.reachable < quorum.needed) return '';
  if (role === 'worker' && leader !== null) return t`The leader has yet to miss the heartbeats of ${nodes}.`;
  return role === 'leader' && phase.nodes.length === 1
    ? t`${nodes} was the leader, and the other managers do not know yet.`
    : '';
}

/** Returns true if the selected story's recap already names or counts everything that the joint story concerns. */
export function coversAll(outcome: StoryOutcome, parts: readonly StoryPart[]): boolean {
  if (outcome.is !== 'quorum') return parts.length === 1;
  const actions = parts.flatMap((part) => part.actions);
  return subjectsOf(actions).every((one) => actions.some(({ kind, name }) => kind === 'no-quorum' && name === one));
}

function outcomesOf<Name extends StoryOutcome['is']>(name: Name, parts: readonly StoryPart[]): Outcome<Name>[] {
  return parts.map(({ outcome }) => outcome).filter((outcome): outcome is Outcome<Name> => outcome?.is === name);
}

/** Says the most surprising result of any part. Returns an empty string if the headline has said it all. */
export function resultText(parts: readonly StoryPart[]): string {
  return (
    shortfallText(parts) ||
    lossText(parts) ||
    drainText(parts) ||
    returnText(parts) ||
    imageText(parts) ||
    startedText(parts)
  );
}

/** A job or an update can end without having done all that was asked of it. */
function shortfallText(parts: readonly StoryPart[]): string {
  const job = outcomesOf('job', parts).find(({ unfinished }) => unfinished);
  const update = outcomesOf('update', parts).find(({ skipped, isAutomatic }) => skipped || isAutomatic);
  const recap = job ? jobRecap(job, '') : update && updateRecap(update, '');
  return recap?.rest ?? '';
}

/**
 * Merges the outcomes of several node losses into one recap, and returns its second line. Returns '' while any of them
 * has no outcome yet.
 */
function lossText(parts: readonly StoryPart[]): string {
  const losses = parts.filter(isLoss);
  const all = outcomesOf('nodes', losses);
  const last = all.at(-1);
  if (!last || all.length < losses.length) return '';
  const sum = (count: (outcome: Outcome<'nodes'>) => number): number =>
    all.reduce((total, one) => total + count(one), 0);
  const isSettled = losses.every(({ state }) => state === 'done') || all.every(({ hasRecovered }) => hasRecovered);
  const withWaitingRequests = all.filter(({ hasRecovered, hasWaitingRequests }) => hasRecovered && hasWaitingRequests);
  const merged: Outcome<'nodes'> = {
    // Later outcomes override earlier ones, and the first with waiting requests overrides all.
    ...Object.assign({}, ...all, withWaitingRequests[0]),
    election: all.findLast(({ election }) => election)?.election ?? null,
    moved: isSettled ? all.flatMap(({ moved }) => moved) : [],
    stillRunning: sum(({ stillRunning }) => stillRunning),
    globalTasks: sum(({ globalTasks }) => globalTasks),
  };
  const named = withWaitingRequests.length > 0 ? withWaitingRequests : all;
  const lostNodes = named.flatMap(({ down }) => down?.nodes ?? []);
  return lossRecap(merged, lostNodes).rest;
}

function drainText(parts: readonly StoryPart[]): string {
  const drains = outcomesOf('drain', parts);
  const drain = drains.find(({ globalTasks }) => globalTasks > 0) ?? drains[0];
  return drain ? drainRecap(drain).rest : '';
}

function returnText(parts: readonly StoryPart[]): string {
  const isIdle = outcomesOf('nodes', parts).some(({ returned, hasNoTasks }) => returned.length > 0 && !hasNoTasks);
  return isIdle ? t`Swarm does not move running tasks to a node that returns.` : '';
}

function imageText(parts: readonly StoryPart[]): string {
  const [update, other] = outcomesOf('update', parts).filter(({ keepsImage }) => !keepsImage);
  if (!update) return '';
  const { service, image } = update;
  if (!other) return t`${service} runs ${image}.`;
  const { service: otherService, image: otherImage } = other;
  return t`${service} runs ${image}, and ${otherService} runs ${otherImage}.`;
}

function startedText(parts: readonly StoryPart[]): string {
  if (outcomesOf('container', parts).length > 0) return t`Swarm replaces a task that has ended, and never restarts it.`;
  const scalings = outcomesOf('service', parts);
  const started = scalings.reduce((sum, outcome) => sum + outcome.started, 0);
  if (started === 0 || scalings.length < parts.length) return '';
  return plural(started, { one: 'One new task started.', other: '# new tasks started.' });
}
