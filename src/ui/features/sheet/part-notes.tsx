/**
 * The notes below a part (code block) of a lab sheet: a question that its run waits for, its failure with remedies, its
 * progress, or its result in the trial, which is a dry run of the whole sheet.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { splitCommands } from '../../../course/sheets/commands.ts';
import { commandCode } from '../../../course/sheets/running/outcomes.ts';
import type { SheetPart } from '../../../course/sheets/sheet.ts';
import { Button } from '../../components/button.tsx';
import { Code } from '../../components/code.tsx';
import { WithCode } from '../../components/with-code.tsx';
import type { PartResult } from '../../player/sheet/part-state.ts';
import { changePart, useSheet } from '../../player/sheet/sheet-store.ts';
import { isUndone, useCluster } from '../../state/cluster-store.ts';
import { FileRemedies } from './file-remedies.tsx';
import { usePieces, valuesIn } from './pieces.ts';
import { PreparationButton } from './preparation-button.tsx';
import { HostButtons, lacksFiles, Remedies, RewordButton } from './remedies.tsx';
import { NoteRow } from './remedy-parts.tsx';
import { runPart, skipCommand } from './run-part.ts';
import type { ShownProblem } from './use-start-problem.ts';
import { ValueForm } from './value-form.tsx';

/** Returns the result of a part's last run, unless Undo has taken that run back. */
export function usePartResult(id: string): PartResult | undefined {
  const result = useSheet(({ ends }) => ends[id]);
  return useCluster((state) => (result && !isUndone(state, result.serial) ? result : undefined));
}

interface Props {
  trouble: ShownProblem;
  part: SheetPart;
  onEdit(): void;
}

/**
 * Shows only the first note that applies. `trouble` says why a service or container that the part deployed did not
 * start.
 */
export function PartNotes({ part, trouble, onEdit }: Props): JSX.Element | null {
  const { id, host, path } = part;
  const run = useSheet(({ runs }) => runs[id]);
  const verdict = useSheet(({ verdicts }) => verdicts[id]);
  const result = usePartResult(id);
  // Looks for values in the waiting command alone, because markup in another line can hide them in the whole block.
  const textAt = (index: number): string | undefined =>
    part.kind === 'file' ? part.text : splitCommands(part.text)[index];
  const waitingText = run?.is === 'asking' ? textAt(run.next) : '';
  const values = valuesIn(usePieces(waitingText ?? '', host));
  const askedValue = run?.is === 'asking' && values.find(({ key }) => key === run.key);
  // An earlier step may have supplied the value since. Only a run that is half done still needs the form to continue.
  if (askedValue && (askedValue.value === null || run.next > 0))
    return (
      <ValueForm
        key={askedValue.key}
        piece={askedValue}
        onClose={() => changePart(id, { is: 'abandoned' })}
        onSet={() => void runPart(part, run.next)}
        onSkip={() => skipCommand(part, run.next)}
      >
        <HostButtons part={part} hosts={askedValue.hosts ?? []} from={run.next} />
        <RewordButton part={part} command={waitingText ?? ''} from={run.next} />
      </ValueForm>
    );
  if (run?.is === 'asking-host')
    return (
      <NoteRow>
        <p role="status" className="w-full text-t2">{t`The sheet does not say clearly which host this is for.`}</p>
        <HostButtons part={part} hosts={useSheet.getState().open!.sheet.setup.hosts} from={0} limit={Infinity} />
      </NoteRow>
    );
  if (run?.is === 'blocked')
    return (
      <NoteRow>
        <p role="status" className="w-full text-t2">
          {t`The terminal of ${host} is still running:`} <Code className="line-clamp-2 font-mono">{run.command}</Code>
        </p>
        <Button size="small" onClick={() => void runPart(part, run.next, 'interrupt')}>{t`Interrupt it`}</Button>
        <Button size="small" onClick={() => void runPart(part, run.next, 'type')}>{t`Type into it`}</Button>
      </NoteRow>
    );
  if (run?.is === 'overwriting')
    return (
      <NoteRow>
        <p role="status" className="w-full text-t2">{t`${path} on ${host} has other contents, which would be lost.`}</p>
        <Button size="small" onClick={() => skipCommand(part, 0)}>{t`Keep my file`}</Button>
        <Button size="small" onClick={() => void runPart(part, 0, 'replace')}>{t`Replace the file`}</Button>
      </NoteRow>
    );
  if (result?.failure)
    return (
      <>
        <p role="status" className="text-small whitespace-pre-line text-danger">
          <WithCode text={result.failure} />
        </p>
        <Remedies part={part} end={result} onEdit={onEdit} />
      </>
    );
  const { reason, advice, kind, name = '' } = trouble;
  if (reason)
    return (
      <NoteRow>
        <p role="status" className="w-full text-danger">
          <WithCode text={reason} />
        </p>
        {advice && (
          <p className="w-full text-t2">
            <WithCode text={advice} />
          </p>
        )}
        {kind && <PreparationButton lack={{ kind, name }} command={part.text} host={host} />}
        <Button size="small" onClick={onEdit}>{t`Edit`}</Button>
      </NoteRow>
    );
  const progress = result ? progressText(part, result) : '';
  if (progress)
    return (
      <p role="status" className="text-small text-t2">
        <WithCode text={progress} />
      </p>
    );
  // The trial's verdict is shown only until the part has been run to its end.
  const hasRunToEnd = result !== undefined && result.next === undefined;
  if (hasRunToEnd || !verdict?.reason) return null;
  return (
    <NoteRow>
      <p className="w-full text-t2">
        <b>{t`In the trial:`}</b> <WithCode text={verdict.reason} />
      </p>
      {lacksFiles(verdict.lack) && !verdict.cause && (
        <FileRemedies
          part={part}
          lack={verdict.lack}
          directory=""
          onSupplied={() => changePart(id, { is: 'tried', verdict: undefined })}
        />
      )}
    </NoteRow>
  );
}

/** Says how far a run has got. `next` is the index of the command at which it has stopped, if it has. */
function progressText({ kind, text }: SheetPart, { next, isSkipped, note = '' }: PartResult): string {
  const commands = kind === 'file' ? [] : splitCommands(text);
  const command = next ? commandCode(commands[next] ?? '') : '';
  if (next) return next < commands.length ? t`Run continues with ${command}.` : '';
  if (!isSkipped) return note;
  return commands.length > 1 ? t`Not all of its commands were run.` : t`Skipped.`;
}
