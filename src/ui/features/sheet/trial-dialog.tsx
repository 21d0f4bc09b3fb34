/** The trial is a dry run of a lab sheet on a separate cluster. This dialog runs it and lists the problem blocks. */
import { plural, t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useState } from 'react';
import type { Sheet, SheetDocument, SheetPart } from '../../../course/sheets/sheet.ts';
import type { PartVerdict } from '../../../protocol/sheet-trial.ts';
import { Button } from '../../components/button.tsx';
import { Code } from '../../components/code.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { WithCode } from '../../components/with-code.tsx';
import { Failure } from '../../player/controls/failure.tsx';
import { changePart, forgetVerdicts, revealBlock, type SheetState, useSheet } from '../../player/sheet/sheet-store.ts';
import { call, onMessage } from '../../state/worker-client.ts';
import { openSetup } from './setup-dialog.tsx';

interface Props {
  document: SheetDocument;
  sheet: Sheet;
  onClose(): void;
}

const MAX_BUTTONLESS_ROWS = 50;

const OUTCOME_LABELS: Record<PartVerdict['outcome'], string> = {
  works: t`Works`,
  ran: t`Ran`,
  fails: t`Fails`,
  'needs-user': t`Needs you`,
};

export function TrialDialog({ document, sheet: { parts, buttonless }, onClose }: Props): JSX.Element {
  const end = useTrial(document);
  const verdicts = useSheet((state) => state.verdicts);
  const runnableParts = parts.filter(({ kind }) => kind !== 'output');
  const rows = runnableParts.flatMap((part) => (verdicts[part.id] ? { ...verdicts[part.id]!, part } : []));
  const [total, played] = [runnableParts.length, rows.length];
  const working = rows.filter(({ outcome }) => outcome === 'works').length;
  const result =
    total === 0
      ? t`No commands or files were found in this sheet's code blocks.`
      : t`Blocks that work: ${working} of ${total}.`;
  const closeAnd = (act: () => void) => (): void => {
    onClose();
    act();
  };
  // `buttonless` are the commands in the text for which the sheet has no Run button.
  const buttonlessCount = buttonless.length;
  const listItem = (key: string | number, scrollTarget: SheetState['goal'], content: ReactNode): JSX.Element => (
    <li key={key} className="flex items-start gap-3 border-t border-line py-2">
      <div className="min-w-0 flex-1">{content}</div>
      <Button size="small" onClick={closeAnd(() => revealBlock(scrollTarget))}>{t`Go to the block`}</Button>
    </li>
  );
  // Lists the blocks with a problem or a remark. One with a `cause` appears below the block that caused it instead.
  const notable = rows.filter(({ outcome, reason, cause }) => (outcome !== 'works' || reason) && !cause);
  const untried = end ? buttonless.slice(0, MAX_BUTTONLESS_ROWS) : [];
  return (
    <Dialog title={t`Try this sheet`} onClose={onClose}>
      <p role="status" className="font-semibold">
        {end ? result : t`Playing the sheet on a copy…`}{' '}
        {end &&
          buttonlessCount > 0 &&
          plural(buttonlessCount, { one: '# command has no button.', other: '# commands have no button.' })}
      </p>
      {!end && (
        <progress aria-label={t`Blocks played`} value={played} max={total} className="mt-1 w-full accent-accent" />
      )}
      <p className="mt-1 text-small text-t2">{t`Your cluster stays as it is. A block works if its commands succeed, or get the error that the sheet shows. Their output is checked only for errors, unanswered pings and empty lists.`}</p>
      <Failure message={end?.failure} />
      <ul className="mt-2 text-small wrap-anywhere">
        {notable.map((row) => listItem(row.part.id, { part: row.part.id }, <RootVerdict root={row} rows={rows} />))}
        {untried.map(({ command, block }, index) => listItem(index, { block }, <Untried command={command} />))}
      </ul>
      {!end && <Button className="mt-2" onClick={onClose}>{t`Cancel`}</Button>}
      {end && working < total && <Button className="mt-2" onClick={closeAnd(openSetup)}>{t`Hosts and files…`}</Button>}
    </Dialog>
  );
}

type Row = Omit<PartVerdict, 'part'> & { part: SheetPart };

function Verdict({ part, outcome, reason }: Row): JSX.Element {
  return (
    <>
      <Code className="line-clamp-2 font-mono whitespace-pre-line">{`${part.host}: ${part.path || part.text}`}</Code>
      <b className={outcome === 'fails' ? 'text-danger' : ''}>{OUTCOME_LABELS[outcome]}.</b> <WithCode text={reason} />
    </>
  );
}

function Untried({ command }: { command: string }): JSX.Element {
  return (
    <>
      <Code className="line-clamp-2 font-mono">{command}</Code>
      <b>{t`No button.`}</b> {t`It was not tried. Students have to type it themselves.`}
    </>
  );
}

/** Shows a block's verdict, and below it the later blocks that fail because of it. */
function RootVerdict({ root, rows }: { root: Row; rows: readonly Row[] }): JSX.Element {
  const dependents = rows.filter(({ cause }) => cause === root.part.id);
  const count = dependents.length;
  if (count === 0) return <Verdict {...root} />;
  return (
    <>
      <Verdict {...root} />
      <details className="mt-1">
        <summary className="min-h-6 cursor-pointer text-t2">
          {plural(count, {
            one: '# later block fails for the same reason',
            other: '# later blocks fail for the same reason',
          })}
        </summary>
        <ul className="space-y-1.5 border-l-2 border-line pl-2.5">
          {dependents.map((row) => (
            <li key={row.part.id}>
              <Verdict {...row} />
            </li>
          ))}
        </ul>
      </details>
    </>
  );
}

/** Runs the trial. Returns null until it has ended. */
function useTrial(document: SheetDocument): { failure?: string } | null {
  const [end, setEnd] = useState<{ failure?: string } | null>(null);
  useEffect(() => {
    const run = Math.random().toString(36);
    let isMounted = true;
    forgetVerdicts();
    onMessage(
      'sheet-verdict',
      ({ run: runId, verdict }) => isMounted && runId === run && changePart(verdict.part, { is: 'tried', verdict }),
    );
    call({ call: 'try-sheet', run, document }).then(
      ({ isComplete }) =>
        isMounted && setEnd(isComplete ? {} : { failure: t`The trial stopped before the end of the sheet.` }),
      ({ message }: Error) => isMounted && setEnd({ failure: message }),
    );
    return () => {
      isMounted = false;
      void call({ call: 'cancel-playtest', run });
    };
  }, [document]);
  return end;
}
