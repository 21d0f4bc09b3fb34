/** The names of the five promises, and what the caption says about them. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { Checklist, PromiseId, PromiseVerdict } from '../../../protocol/checklist.ts';
import { type Announcement, type ChecklistState, shownVerdict } from '../../state/checklist.ts';

export const promiseName = (id: PromiseId): string =>
  ({
    answers: t({ message: 'Answers', context: 'promise' }),
    survives: t`Survives each node`,
    data: t`Keeps its data`,
    updates: t`Updates without errors`,
    rollback: t({ message: 'Rolls back', context: 'promise' }),
  })[id];

/** One word, for a phone's row. */
export const shortPromiseName = (id: PromiseId): string =>
  ({
    answers: promiseName('answers'),
    survives: t({ message: 'Survives', context: 'promise' }),
    data: t({ message: 'Data', context: 'promise' }),
    updates: t({ message: 'Updates', context: 'promise' }),
    rollback: t({ message: 'Rollback', context: 'promise' }),
  })[id];

export const stateName = (state: PromiseVerdict['state']): string =>
  ({
    waiting: t`being tested`,
    kept: t({ message: 'kept', context: 'promise' }),
    assumed: t`not proven`,
    open: t({ message: 'open', context: 'promise' }),
    broken: t({ message: 'broken', context: 'promise' }),
    untested: t`not tested`,
  })[state];

/** Returns the sentence for the promises that rest on stand-ins, or an empty text. */
export function standInCaveat(verdicts: readonly PromiseVerdict[]): string {
  const names = shortList([
    ...new Set(verdicts.flatMap(({ state, standIns }) => (state === 'assumed' ? standIns : []))),
  ]);
  return names && t`This rests on a stand-in or an imitation of ${names}: the real program did not run.`;
}

const isHeld = (state: PromiseVerdict['state']): boolean => state === 'kept' || state === 'assumed';

const isSettled = ({ verdicts }: Checklist): boolean =>
  verdicts.every(({ state, awaitsData }) => isHeld(state) || (state === 'untested' && !awaitsData));

/** The last test, on empty volumes, runs after all five verdicts are in. */
export const isReadyForHosts = ({ checklist, isRunning }: ChecklistState): boolean =>
  !isRunning && checklist !== null && isSettled(checklist) && isHeld(checklist.verdicts[0]!.state);

/** Returns null while there is nothing to say yet. */
export function announcementOf(state: ChecklistState, edited?: string): Omit<Announcement, 'at'> | null {
  const verdict = shownVerdict(state);
  if (verdict?.breach) {
    const { lead: headline, rest: lead, experiment } = verdict.breach;
    return { headline, lead, experiment: experiment.startsWith('start:') ? null : experiment };
  }
  if (verdict) {
    const headline = `${promiseName(verdict.id)}: ${stateName(verdict.state)}.`;
    return { headline, lead: `${verdict.note} ${standInCaveat([verdict])}`.trim(), experiment: null };
  }
  const open = state.isRunning ? undefined : state.checklist?.verdicts.find((one) => one.state === 'open');
  if (open) {
    const promise = promiseName(open.id);
    return { headline: t`The promise "${promise}" is still open.`, lead: open.note, experiment: null };
  }
  const awaiting = state.isRunning ? undefined : state.checklist?.verdicts.find(({ awaitsData }) => awaitsData);
  if (awaiting)
    return { headline: t`One promise is still open: does it keep its data?`, lead: awaiting.note, experiment: null };
  if (state.isRunning || !state.checklist || !isSettled(state.checklist)) return null;
  if (edited)
    return {
      headline: t`You have edited ${edited}.`,
      lead: t`Deploy it to have the promises tested again.`,
      experiment: null,
    };
  const { stack, verdicts } = state.checklist;
  const untested = verdicts.filter((one) => one.state === 'untested');
  const kept = verdicts.filter((one) => one.state === 'kept').length;
  const names = untested.map(({ id }) => promiseName(id)).join(', ');
  const reads = verdicts.some(({ isReadOnly }) => isReadOnly) && t`Only reads were tried.`;
  const caveats = [reads, names && t`Nothing to test: ${names}.`, standInCaveat(verdicts)].filter(Boolean).join(' ');
  return {
    headline:
      kept === verdicts.length
        ? t`${stack} keeps all five promises.`
        : kept > 0
          ? t`${stack} keeps ${kept} of five promises, and breaks none.`
          : t`${stack} breaks no promise, but none is proven.`,
    lead: caveats || t`Kill a node to see it, or take the project to real hosts.`,
    experiment: null,
    ...(!standInCaveat(verdicts) && { isSuccess: true }),
  };
}
