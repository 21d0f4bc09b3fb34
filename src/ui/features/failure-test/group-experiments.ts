/** Arranges the experiments of a report so that nothing has to be read twice. */
import { plural, t } from '@lingui/core/macro';
import { duration, listOf } from '../../../diagnosis/words/wording.ts';
import type { Experiment, ExperimentKind, Failure } from '../../../protocol/failure-test.ts';

export interface FailedExperiment {
  readonly experiment: Experiment;
  /** `toldIn`: the experiment with which the cause and the remedy are shown already. Null if this is their first mention. */
  readonly failures: readonly (Failure & { readonly toldIn: Experiment | null })[];
}

export interface Card extends FailedExperiment {
  /** Later experiments that add no new reason. */
  readonly alike: FailedExperiment[];
}

export function cardsOf(experiments: readonly Experiment[]): Card[] {
  const cards = new Map<Experiment, Card>();
  const told = new Map<string, Experiment>();
  for (const experiment of experiments.filter(({ passed }) => !passed)) {
    const failures = experiment.failures.map((failure) => {
      const reason = reasonOf(failure);
      const toldIn = told.get(reason) ?? null;
      if (!toldIn) told.set(reason, experiment);
      return { ...failure, toldIn };
    });
    const home = failures.every(({ toldIn }) => toldIn) ? failures[0]?.toldIn : null;
    if (home) cards.get(home)!.alike.push({ experiment, failures });
    else cards.set(experiment, { experiment, failures, alike: [] });
  }
  return [...cards.values()];
}

/** Two failures have the same reason if the same change cures them, be it made to different services. */
function reasonOf({ is, finding, service, cause, remedy }: Failure): string {
  const names = [service, service.slice(service.indexOf('_') + 1)];
  const words = (finding ? remedy : `${cause} ${remedy}`).split(/([\w-]+)/).filter((word) => !names.includes(word));
  return JSON.stringify([is, finding, words.join('')]);
}

export interface PassedGroup {
  readonly title: string;
  readonly summary: string;
  readonly experiments: readonly Experiment[];
}

/** One group for each kind of experiment. */
export function passedGroupsOf(experiments: readonly Experiment[]): PassedGroup[] {
  const passed = experiments.filter((experiment) => experiment.passed);
  return [...new Set(passed.map(({ kind }) => kind))].map((kind) => {
    const members = passed.filter((experiment) => experiment.kind === kind);
    const { title, summary } = members[0]!;
    return members.length === 1
      ? { title, summary, experiments: members }
      : { title: groupTitle(kind, members.length) ?? title, summary: worstFigures(members), experiments: members };
  });
}

/** Null for the kinds of which a report has only one. */
function groupTitle(kind: ExperimentKind, count: number): string | null {
  return {
    start: null,
    leader: null,
    node: t`${count} nodes fail in turn`,
    drain: t`${count} nodes are drained in turn`,
    crash: t`${count} services lose a task in turn`,
    update: t`${count} services are updated in turn`,
    'second-crash': t`${count} services lose the same task twice`,
    'broken-release': t`${count} services get a broken release`,
    restart: null,
    zone: t`${count} zones fail in turn`,
    placement: t`${count} other placements`,
  }[kind];
}

function worstFigures(experiments: readonly Experiment[]): string {
  const longest = duration(Math.ceil(Math.max(...experiments.map(({ recoverySeconds }) => recoverySeconds ?? 0))));
  const lost = experiments.reduce((sum, { requests }) => sum + requests.lost, 0);
  const nodes = listOf(experiments.filter(({ isLeaderless }) => isLeaderless).map(({ subject }) => subject));
  const hasRequests = experiments.some(({ requests }) => requests.sent > 0);
  const services = listOf([...new Set(experiments.flatMap(({ untested = [] }) => untested))]);
  return [
    t`back within ${longest}`,
    hasRequests &&
      plural(lost, { 0: 'no request lost', one: '# request lost in all', other: '# requests lost in all' }),
    hasRequests && lost === 0 && services && t`but none tested the outage of ${services}`,
    nodes && t`no leader is left after ${nodes}`,
  ]
    .filter(Boolean)
    .join(', ');
}
