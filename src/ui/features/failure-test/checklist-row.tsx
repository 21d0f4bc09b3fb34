/** The row of five promises above the picture. While it is shown, the failure test fills it in and the caption tells of it. */
import { t } from '@lingui/core/macro';
import { Check, Circle, CircleDashed, CircleQuestionMark, type LucideIcon, Minus, Undo2, X } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { PROMISES, type PromiseVerdict } from '../../../protocol/checklist.ts';
import { keepChecking } from '../../actions/checklist.ts';
import { leaveBreach, withChecklistError } from '../../actions/watch-breach.ts';
import { Button } from '../../components/button.tsx';
import { Tooltip } from '../../components/tooltip.tsx';
import { WithCode } from '../../components/with-code.tsx';
import { useIsPhone } from '../../state/breakpoints.ts';
import { announce, choosePromise, shownVerdict, useChecklist, useEditedFile } from '../../state/checklist.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { announcementOf, promiseName, shortPromiseName, standInCaveat, stateName } from './checklist-words.ts';

const LOOKS: Record<PromiseVerdict['state'], { icon: LucideIcon; colours: string }> = {
  waiting: { icon: Circle, colours: 'bg-card text-t2' },
  kept: { icon: Check, colours: 'bg-card text-good' },
  assumed: { icon: CircleDashed, colours: 'bg-card text-t2' },
  open: { icon: CircleQuestionMark, colours: 'bg-card text-t2' },
  broken: { icon: X, colours: 'bg-danger-soft text-danger' },
  untested: { icon: Minus, colours: 'bg-card text-t2' },
};

const WAITING = PROMISES.map((id): PromiseVerdict => ({ id, state: 'waiting', note: '', standIns: [] }));

export default function ChecklistRow(): JSX.Element {
  const verdicts = useChecklist(({ checklist }) => checklist?.verdicts ?? WAITING);
  const isRunning = useChecklist((state) => state.isRunning);
  const shown = useChecklist((state) => shownVerdict(state)?.id);
  const branch = useCluster((state) => state.branch);
  const isWatching = useChecklist(({ watched }) => watched?.branch === branch);
  // A press brings a promise back to the caption, also if it is the same one.
  const [presses, setPresses] = useState(0);
  const edited = useEditedFile();
  const words = useChecklist(useShallow((state) => announcementOf(state, edited)));
  useEffect(keepChecking, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each press makes it news again.
  useEffect(() => {
    const { now = 0, lastAction } = useCluster.getState().snapshot ?? {};
    const at = useChecklist.getState().isRenewal && lastAction ? lastAction.at - 1 : now;
    announce(words && !isWatching ? { ...words, at } : null);
    return () => announce(null);
  }, [words, isWatching, presses]);
  const hasStandIns = standInCaveat(verdicts) !== '';
  return (
    <div
      data-promises
      className="flex min-h-8 flex-none items-start gap-2 px-5 desktop:low:px-2 phone:gap-1 phone:px-2"
    >
      <ul
        aria-label={t`Promises`}
        aria-busy={isRunning}
        className="flex min-w-0 flex-1 flex-wrap items-center gap-x-2 gap-y-1 pb-1 phone:flex-nowrap phone:gap-x-1"
      >
        {verdicts.map((verdict) => (
          <li key={verdict.id} className="phone:min-w-0 phone:flex-auto">
            <PromiseChip
              verdict={verdict}
              isShown={verdict.id === shown}
              isOutdated={edited !== undefined}
              onPress={() => {
                choosePromise(verdict.id);
                setPresses(presses + 1);
              }}
            />
          </li>
        ))}
        {edited && !isWatching && <li className="text-small text-t2 phone:sr-only">{t`before your edit`}</li>}
        {hasStandIns && !isWatching && <li className="text-small text-t2 phone:sr-only">{t`* with a stand-in`}</li>}
      </ul>
      {isWatching && (
        <Button
          size="small"
          variant="inviting"
          icon={Undo2}
          tooltip={t`Show the cluster that was tested`}
          onClick={() => void withChecklistError(leaveBreach)}
          className="h-7"
        >
          <span className="phone:sr-only">{t`Go back`}</span>
        </Button>
      )}
    </div>
  );
}

function PromiseChip(props: {
  verdict: PromiseVerdict;
  isShown: boolean;
  isOutdated: boolean;
  onPress(): void;
}): JSX.Element {
  const { verdict, isShown, isOutdated, onPress } = props;
  const { id, state, note } = verdict;
  const isPhone = useIsPhone();
  const { icon: Icon } = LOOKS[state];
  // What was kept says nothing about the text in the editor.
  const { colours } = LOOKS[isOutdated && state === 'kept' ? 'waiting' : state];
  const caveat = standInCaveat([verdict]);
  return (
    <Tooltip
      content={<WithCode text={`${note} ${caveat}`.trim() || t`Running experiments on copies of the cluster…`} />}
    >
      <button
        type="button"
        aria-current={isShown || undefined}
        aria-disabled={state === 'waiting'}
        onClick={() => state === 'waiting' || onPress()}
        className={`flex h-7 items-center gap-1.5 rounded-control px-2 text-small font-[650] whitespace-nowrap transition-colors duration-120 ease-chrome inset-ring-current/40 hover:inset-ring aria-[current]:inset-ring outlined:border outlined:border-line2 phone:h-11 phone:w-full phone:flex-col phone:justify-center phone:gap-0 phone:px-1 ${colours}`}
      >
        <Icon size={15} aria-hidden="true" className="flex-none" />
        {isPhone ? shortPromiseName(id) : promiseName(id)}
        {caveat && '*'}
        <span className="sr-only">{`: ${stateName(state)}. ${caveat}`}</span>
      </button>
    </Tooltip>
  );
}
