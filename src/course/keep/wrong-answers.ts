/**
 * Proposes the wrong answers of a prediction: other outcomes of what really happened, worded like the right answer. Each
 * is false for the run that it is proposed for. Where there is no such outcome, none is proposed.
 */
import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { spanText } from '../../diagnosis/words/span-text.ts';
import { shortList } from '../../diagnosis/words/wording.ts';
import type { ReplayedChapter, Topic } from '../../protocol/kept-lecture.ts';
import type { AskedNote } from '../../protocol/lecture-note.ts';
import type { StoreChange, StoryOutcome } from '../../protocol/story.ts';
import { NOTHING } from '../../protocol/what-if.ts';

/** A number that is no part of a name, such as node2, web.3 or nginx:1.27. */
const FIGURE = /(?<![\w.:-])\d/;
const DURATION = /(?<![\w.:-])(?:(\d+)\smin\s)?(\d+(?:[.,]\d+)?)(\sm?s)\b/g;
/** The right figure must not always be the least, the greatest or the middle one. */
const FACTORS = [
  [3, 1 / 3],
  [3, 6],
  [1 / 3, 1 / 6],
] as const;

/** For a question to What if. Its note has the other outcomes, unless 2.0.0 wrote it. */
export function wrongAnswersToQuestion({ answer: [right = ''], wrong, setting }: AskedNote): string[] {
  const even = t`No clear difference.`;
  return inFormOf(right, wrong ?? when(setting !== NOTHING && !right.startsWith(even.slice(0, -1)), even));
}

/** For a chapter with this right answer. */
export function wrongAnswersToChapter(
  right: string,
  topic: Topic,
  { recaps, began }: Pick<ReplayedChapter, 'recaps' | 'began'>,
): string[] {
  const moment = recaps.at(-1);
  // A chapter without a story of its own still has the one before it.
  const phase = moment?.story && moment.story.startedAt >= began.at ? moment.story.phase : undefined;
  const isRunning = moment?.tasks.some(({ state }) => state === 'running');
  return inFormOf(right, [
    ...(phase?.is === 'recap' ? otherOutcomes(phase.outcome) : []),
    ...when(
      isRunning && (topic === 'repair' || topic === 'node'),
      t`Swarm has moved running tasks, to even out the load.`,
    ),
    ...when(topic === 'failed', t`Docker accepts the command.`),
  ]);
}

/** Adds the same outcomes with other durations. A figure would give the right answer away if the others had none. */
function inFormOf(right: string, others: readonly string[]): string[] {
  const alike = FIGURE.test(right) ? others.filter((other) => FIGURE.test(other)) : others;
  const [first, second] = FACTORS[right.length % FACTORS.length]!;
  const scaledOnes =
    alike.length > 0
      ? [right, ...alike].map((one) => scaled(one, first))
      : [scaled(right, first), scaled(right, second)];
  return [...new Set([...alike, ...(FIGURE.test(right) ? scaledOnes : [])])].filter((one) => one !== right);
}

function scaled(sentence: string, factor: number): string {
  return sentence.replace(DURATION, (_whole, minutes: string | undefined, figure: string, unit: string) => {
    const value = (60 * Number(minutes ?? 0) + Number(figure.replace(',', '.'))) * factor;
    if (minutes) return spanText(value * 1e6);
    const maximumFractionDigits = value < 3 || /\D/.test(figure) ? 1 : 0;
    return `${value.toLocaleString(i18n.locale, { maximumFractionDigits, useGrouping: false })}${unit}`;
  });
}

const when = (holds: unknown, ...sentences: string[]): string[] => (holds ? sentences : []);

function otherOutcomes(outcome: StoryOutcome): string[] {
  switch (outcome.is) {
    case 'nodes':
      return afterLoss(outcome);
    case 'quorum':
      return [
        t`The swarm carries on, and accepts changes as before.`,
        ...when(outcome.containers > 0, t`The swarm has no leader, and all its containers have stopped.`),
      ];
    case 'membership': {
      const nodes = shortList(outcome.nodes);
      const isWorker = outcome.role === 'worker';
      return [
        ...when(isWorker && outcome.change === 'join', t`The managers have copied their Raft log to ${nodes}.`),
        ...when(
          isWorker && outcome.change === 'demote',
          t`The swarm has lost ${nodes}, and the tasks there have stopped.`,
        ),
        ...when(outcome.change === 'promote', t`The managers now keep all tasks away from ${nodes}.`),
      ];
    }
    case 'accepted':
      return outcome.changes.slice(-1).flatMap(afterChange);
    case 'drain': {
      const { node } = outcome;
      return when(
        outcome.moved.length > 0,
        t`${node} is drained, and its tasks keep running there.`,
        t`${node} is drained, and its containers have moved to other nodes with their memory.`,
      );
    }
    case 'container': {
      const { task } = outcome;
      return [
        t`${task} is running again, in the same container.`,
        ...when(outcome.node && !outcome.problem, t`${task} stays stopped until someone starts it.`),
      ];
    }
    case 'service':
      return outcome.services.slice(-1).flatMap(({ name, from, to }) => {
        if (outcome.problem)
          return [t`All tasks of ${name} are running.`, t`Docker has refused the change to ${name}.`];
        if (from === null) return when(outcome.started > 0, t`${name} was created, and waits to be started.`);
        const sum = from + (to ?? 0);
        return when(
          from > 0 && to && outcome.services.length === 1 && !outcome.file,
          t`${name} was scaled from ${from} to ${sum} replicas.`,
          t`${name} was scaled from ${from} to ${to!} replicas, and all its tasks were restarted.`,
        );
      });
    case 'update': {
      const { service, result, isAutomatic } = outcome;
      return [
        ...when(result === 'completed', t`${service} was updated in place, and no container was replaced.`),
        ...when(result === 'paused' || result === 'blocked', t`${service} was rolled back automatically.`),
        ...when(isAutomatic, t`The update of ${service} is paused.`),
        ...when(result === 'paused' || isAutomatic, t`All tasks of ${service} were updated, and run.`),
      ];
    }
    default:
      return [];
  }
}

function afterLoss({ down, returned, moved, election, problem }: StoryOutcome & { is: 'nodes' }): string[] {
  if (returned.length > 0) {
    const nodes = shortList(returned.map(({ name }) => name));
    return [t`Swarm accepts ${nodes} only after a new \`docker swarm join\`.`];
  }
  if (!down) return when(election, t`The swarm stays without a leader until someone promotes a node.`);
  const nodes = shortList(down.nodes);
  const outcomes = [
    ...when(election, t`The swarm never elects a new leader without ${nodes}.`),
    ...when(moved.length > 0 && !problem, t`The tasks of ${nodes} are not replaced, and stay missing.`),
    ...when(moved.length > 0, t`The containers of ${nodes} have moved to other nodes, with their memory.`),
  ];
  return outcomes.length > 0 || down.left ? outcomes : [t`The managers have removed ${nodes} from the list of nodes.`];
}

function afterChange({ is, object, name }: StoreChange): string[] {
  if (is === 'removed')
    return when(object === 'service', t`The leader has removed the service ${name}, but its containers keep running.`);
  if (is !== 'created') return [];
  if (object === 'network') return [t`The leader has connected all services to the network ${name}.`];
  return when(object === 'secret' || object === 'config', t`The leader has given ${name} to every container.`);
}
