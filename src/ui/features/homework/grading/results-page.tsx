/** The full-window page on which a teacher grades a class's result files. It accepts files dropped anywhere. */
import { plural, t } from '@lingui/core/macro';
import { Files, FolderOpen, X } from 'lucide-react';
import { type DragEvent, type JSX, useEffect, useId, useMemo, useRef, useState } from 'react';
import { type RejectedFile, type Roster, rosterOf } from '../../../../course/grading/roster.ts';
import { Alert } from '../../../components/alert.tsx';
import { Button } from '../../../components/button.tsx';
import { type ChosenFile, listDroppedFiles } from '../../../components/chosen-files.ts';
import { Code } from '../../../components/code.tsx';
import { Modal } from '../../../components/dialog.tsx';
import { FileButton } from '../../../components/file-button.tsx';
import { Logo } from '../../../components/logo.tsx';
import { ProgressBar } from '../../../components/progress-bar.tsx';
import { card } from '../../../components/surfaces.ts';
import { closeDialog } from '../../../state/dialog.ts';
import { AssignmentCopyPicker } from './assignment-copy-picker.tsx';
import { addFiles, unusedCopies } from './class-files.ts';
import { CsvDownload } from './csv-download.tsx';
import { ExplainAgain } from './explain-again.tsx';
import { clearClass, forgetCopy, toggleGrading, useClassResults } from './results-store.ts';
import { RosterView } from './roster-view.tsx';
import { useGrading } from './use-grading.ts';
import { useWatchedRun } from './watch-run.ts';

/** Restores the scroll position when the teacher returns from watching a student's run. */
let scrollTop = 0;

const addChosen = (files: ChosenFile[]): void => void addFiles(Promise.resolve(files));

export default function ResultsPage(): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const titleId = useId();
  const [isDragging, setDragging] = useState(false);
  const hasResults = useClassResults(({ results }) => results.length > 0);
  useGrading();
  useEffect(() => {
    if (useWatchedRun.getState().watched) scroller.current?.scrollTo(0, scrollTop);
  }, []);
  const handleDrag = (event: DragEvent): void => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    setDragging(event.type === 'dragover');
    if (event.type === 'drop') void addFiles(listDroppedFiles(event.dataTransfer));
  };
  return (
    <Modal
      aria-labelledby={titleId}
      onClose={closeDialog}
      onDragOver={handleDrag}
      onDrop={handleDrag}
      onDragLeave={() => setDragging(false)}
      className="size-full max-h-none max-w-none flex-col bg-stage text-t1 open:flex"
    >
      <div className="flex min-h-11 flex-none items-center gap-2 pr-2 pl-5 phone:pl-4">
        <Logo />
        <h2 id={titleId} className="mr-auto text-[17px] font-bold">{t`Class results`}</h2>
        <Button variant="quiet" icon={X} className="order-last" onClick={closeDialog}>{t`Close`}</Button>
        {hasResults && <Button variant="quiet" onClick={clearClass}>{t`Another class`}</Button>}
      </div>
      <div
        ref={scroller}
        onScroll={({ currentTarget }) => {
          scrollTop = currentTarget.scrollTop;
        }}
        className={`min-h-0 flex-1 scroll-pt-10 overflow-y-auto ${isDragging ? 'outline-4 -outline-offset-4 outline-accent' : ''}`}
      >
        <Content />
      </div>
      <Alerts />
    </Modal>
  );
}

function Content(): JSX.Element {
  const { copy, foundCopies, results, unusable, graded, reading, isStopped } = useClassResults();
  const roster = useMemo(() => (copy ? rosterOf(graded) : { rows: [], rejected: [] }), [copy, graded]);
  const unusedFiles = useMemo(() => unusedCopies({ copy, foundCopies }), [copy, foundCopies]);
  const rejected = [...unusable, ...unusedFiles, ...roster.rejected];
  const isGrading = reading > 0 || (graded.length < results.length && !isStopped);
  const hasRows = copy !== null && roster.rows.length > 0;
  return (
    <div className="mx-auto grid max-w-[1600px] grid-cols-1 gap-3 px-8 py-4 phone:px-4">
      <div className="flex flex-wrap items-start justify-between gap-x-6 gap-y-2">
        <div className="min-w-0 flex-1 basis-80 wrap-anywhere">
          {copy && <h3 className="mb-1 text-[22px] leading-7 font-bold">{copy.scheme.title}</h3>}
          <GradingStatus roster={roster} rejected={rejected.length} />
        </div>
        {results.length > 0 && (
          <div className="flex flex-wrap gap-2">
            <FileButton onChoose={addChosen}>{t`Add files`}</FileButton>
            <FileButton takes="folder" onChoose={addChosen}>{t`Add a folder`}</FileButton>
            {copy && <CsvDownload scheme={copy.scheme} roster={{ ...roster, rejected }} isGrading={isGrading} />}
          </div>
        )}
      </div>
      <div className="grid grid-cols-1 items-start gap-x-8 gap-y-5 xl:grid-cols-[minmax(0,1fr)_clamp(320px,28%,440px)]">
        <div className="grid grid-cols-1 gap-5">
          {results.length === 0 ? <DropZone /> : !copy && <AssignmentCopyPicker />}
          {hasRows && <RosterView scheme={copy.scheme} rows={roster.rows} />}
          {rejected.length > 0 && <RejectedFiles files={rejected} />}
        </div>
        <div className="grid grid-cols-1 gap-4 wrap-anywhere">
          {hasRows && <ExplainAgain scheme={copy.scheme} rows={roster.rows} />}
          <ReplayLimits />
        </div>
      </div>
    </div>
  );
}

const REJECTED_ID = 'rejected-files';

function GradingStatus({ roster, rejected }: { roster: Roster; rejected: number }): JSX.Element {
  const { copy, results, graded, reading, isStopped } = useClassResults();
  const done = graded.length;
  const total = results.length;
  const isWaiting = copy !== null && done < total;
  const progress = isStopped
    ? t`Stopped after ${done} of ${total} files. The table and the CSV lack the others.`
    : t`Grading on this computer …`;
  const summary = plural(roster.rows.length, {
    one: '# result, graded on this computer. Nothing was uploaded.',
    other: '# results, graded on this computer. Nothing was uploaded.',
  });
  return (
    <div className="text-prominent text-t2">
      <div className="flex min-h-6 flex-wrap items-center gap-x-2">
        <p role="status">{reading > 0 ? t`Reading the files …` : isWaiting ? progress : done > 0 && summary}</p>
        {isWaiting && !isStopped && (
          <>
            <ProgressBar aria-label={t`Graded files`} value={done} max={total} className="w-40" />
            <span>{t`${done} of ${total}`}</span>
          </>
        )}
        {isWaiting && (
          <Button size="small" onClick={toggleGrading}>
            {isStopped ? t`Continue` : t`Cancel`}
          </Button>
        )}
        {!isWaiting && done > 0 && rejected > 0 && (
          <button
            type="button"
            onClick={() => document.getElementById(REJECTED_ID)?.focus()}
            className="text-danger underline phone:min-h-11"
          >
            {plural(rejected, { one: '# file was not counted', other: '# files were not counted' })}
          </button>
        )}
      </div>
      {done > 0 && (
        <p>{t`Exercises are replayed. Answers are as each file states them, and nothing proves who did the work.`}</p>
      )}
    </div>
  );
}

function DropZone(): JSX.Element {
  return (
    <div className="grid justify-items-center gap-3 rounded-area border-2 border-dashed border-line2 px-6 py-16 text-center">
      <p className="text-heading font-[650]">{t`Drop the files that your students handed in`}</p>
      <p className="max-w-[520px] text-prominent text-t2">
        {t`A folder with its subfolders, single files, or the zip from your learning platform. They are graded on this computer, and nothing is uploaded.`}
      </p>
      <div className="flex flex-wrap justify-center gap-2">
        <FileButton data-begin-here="" variant="primary" icon={Files} onChoose={addChosen}>
          {t`Choose files or a zip`}
        </FileButton>
        <FileButton icon={FolderOpen} takes="folder" onChoose={addChosen}>{t`Choose a folder`}</FileButton>
      </div>
    </div>
  );
}

function RejectedFiles({ files }: { files: readonly RejectedFile[] }): JSX.Element {
  const title = t`Files that were not counted`;
  return (
    <section id={REJECTED_ID} tabIndex={-1} aria-label={title} className="p-1 wrap-anywhere">
      <h3 className="text-heading font-[650]">{title}</h3>
      <ul>
        {[...files.entries()].map(([index, { file, reason }]) => (
          <li key={index} className="border-b border-line py-1.5">
            <Code className="text-small">{file}</Code>
            <p className="text-t2">{reason}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

function ReplayLimits(): JSX.Element {
  const copy = useClassResults((state) => state.copy);
  const hasResults = useClassResults(({ results }) => results.length > 0);
  const title = t`What a replay proves`;
  const file = copy?.file;
  return (
    <section aria-label={title} className={`${card} grid grid-cols-1 gap-2 px-[18px] py-3.5`}>
      <h3 className="text-heading font-[650]">{title}</h3>
      <p>{t`Each recording is played against your copy of the assignment. An exercise earns points only if its goals are met there, whatever the file claims.`}</p>
      <p>{t`It cannot prove who typed, or whether answers were looked up. Answers to questions, the use of Show me, the name and the date are as the file states them.`}</p>
      <p className="text-t2">{t`The results are not stored. Download the CSV before you close this tab.`}</p>
      {copy && (
        <p className="text-t2">
          {file ? t`Your copy is the file ${file}.` : t`Your copy is the one stored in this browser.`}
        </p>
      )}
      {copy && hasResults && <Button className="justify-self-start" onClick={forgetCopy}>{t`Use another copy`}</Button>}
    </section>
  );
}

/** Shows status and error messages at the bottom, outside the scrolling area. */
function Alerts(): JSX.Element {
  const failure = useClassResults((state) => state.failure);
  const name = useWatchedRun(({ opening }) => opening?.result.name);
  const classes = 'flex-none border-t border-line px-8 py-2 text-prominent wrap-anywhere phone:px-4';
  return (
    <>
      {name && <p role="status" className={`${classes} bg-accent-soft`}>{t`Opening the run of ${name} …`}</p>}
      <Alert message={failure} className={`${classes} bg-danger-soft text-danger`} />
    </>
  );
}
