/** The texts of the steps on the time bar and in the History panel: labels in several lengths, and durations. */
import { t } from '@lingui/core/macro';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import type { ChapterStep } from '../../../protocol/beat.ts';
import type { Micros } from '../../../protocol/events.ts';

type Labels = [whole: string, ...short: string[]];

const MAX_NAMES = 3;
/** These steps happen on the surviving nodes, so naming the failed ones would mislead. */
const UNNAMED_STEPS: readonly ChapterStep[] = ['timers', 'election', 'takeover'];

/** Returns a step's label and its short forms. `names` are its subjects, if several changes overlap. */
export function stepLabels(step: ChapterStep, nodes: readonly string[], names: readonly string[] = []): Labels {
  if (names.length === 0 || UNNAMED_STEPS.includes(step)) return plainLabels(step, nodes);
  const [full, ...short] = plainLabels(step, []);
  const subjects = subjectsText(names);
  const named = (label: string): string => namedLabel(label, names);
  const [whole, ...brief]: Labels =
    step === 'rescheduled'
      ? [t`Tasks of ${subjects} rescheduled`, t`Tasks of ${subjects}`]
      : [named(full), ...short.map(named)];
  // Several names would take the space of the words that say what happens.
  return [whole, ...(names.length === 1 ? brief : []), full, ...short];
}

const subjectsText = (names: readonly string[]): string =>
  names.length > MAX_NAMES ? `${names[0]} +${names.length - 1}` : names.join(', ');

export function namedLabel(label: string, names: readonly string[]): string {
  const subjects = subjectsText(names);
  return t`${subjects}: ${label}`;
}

function plainLabels(step: ChapterStep, nodes: readonly string[]): Labels {
  const node = nodes.length === 1 && nodes[0]!.length <= 12 ? nodes[0] : undefined;
  const labels: Record<ChapterStep, [string, ...string[]]> = {
    founded: [t`Swarm founded`, t`Founded`],
    authority: [t`Join tokens created`, t`Tokens`],
    token: [t`Join token`, t`Token`],
    certificate: [t`Certificate`],
    'new-role': [t`New certificate`, t`Certificate`],
    'joins-raft': [t`Joins the Raft group`, t`Raft`],
    'log-copied': [t`Copy of the log`, t`Log`],
    registers: [t`Registers`],
    'leaves-raft': [t`Leaves the Raft group`, t`Raft`],
    'leader-fails': [t`Leader fails`, t`Failure`],
    'node-fails': [t`Node fails`, t`Failure`],
    timers: [t`Timers run out`, t`Timers`],
    election: [t`Election`, t`Votes`],
    takeover: [t`New leader`, t`Leader`],
    heartbeats: [t`Heartbeats missed`, t`Silence`],
    down: [node ? t`${node} marked Down` : t`Marked Down`, t`Down`],
    rescheduled: [t`Tasks rescheduled`, t`New tasks`, t`Tasks`],
    'quorum-lost': [t`Quorum lost`, t`Failure`],
    'no-leader': [t`Leadership ends`, t`Leader`],
    'changes-refused': [t`Changes refused`, t`Refused`],
    'still-serving': [t`Containers keep running`, t`Still running`],
    'nothing-runs': [t`Nothing runs`],
    returns: [t`Node returns`, t`Returns`],
    rejoins: [t`Rejoins the swarm`, t`Rejoins`],
    'no-rebalance': [t`Nothing is rebalanced`, t`Tasks stay`],
    'task-fails': [t`Task ends`, t`Ends`],
    'restart-delay': [t`Restart delay`, t`Delay`],
    'new-task': [t`New task runs`, t`Running`],
    stored: [t`Desired state stored`, t`Stored`],
    created: [t`Tasks created`, t`Created`],
    scheduled: [t`Tasks scheduled`, t`Placed`],
    started: [t`Tasks started`, t`Started`],
    stopped: [t`Tasks stopped`, t`Stopped`],
    'update-starts': [t`Update starts`, t`Update`],
    slots: [t`Replacing tasks`, t`Replacing`],
    completed: [t`Update completed`, t`Done`],
    paused: [t`Update paused`, t`Paused`],
    'rolled-back': [t`Rolled back`, t`Done`],
    'node-leaves': [t`Node leaves`, t`Leaves`],
    partition: [t`Partition`, t`Split`],
    heals: [t`Partition heals`, t`Heals`],
    unseated: [t`Leader unseated`, t`Unseated`],
    'leader-steps-down': [t`Leader steps down`, t`Steps down`],
    'new-cluster': [t`New cluster forced`, t`Forced`],
    drained: [t`Node drained`, t`Drain`],
    'crash-loop': [t`Exits again`],
    'job-runs': [t`Tasks run`],
    'job-completed': [t`Job completed`, t`Done`],
    'rollback-starts': [t`Rollback starts`, t`Rollback`],
  };
  return labels[step];
}

/** Formats a duration in whole units: `5 ms`, `13 s`. */
export function durationText(span: Micros): string {
  const [ms, seconds] = [Math.round(span / 1000), Math.round(span / 1e6)];
  if (ms === 0 || seconds >= 100) return spanText(span);
  return ms < 1000 ? `${ms} ms` : `${seconds} s`;
}
