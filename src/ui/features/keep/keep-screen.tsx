/** The screen that turns the current branch of the history into a lesson. The cluster is paused meanwhile. */
import { t } from '@lingui/core/macro';
import { Check, LoaderCircle, Redo2, TriangleAlert, Undo2 } from 'lucide-react';
import { type JSX, type KeyboardEvent, useEffect } from 'react';
import { changesCluster, type Draft, tickedOf } from '../../../course/keep/draft.ts';
import { pauseMeanwhile } from '../../actions/time-control.ts';
import { Button, CloseButton, IconButton } from '../../components/button.tsx';
import { Modal } from '../../components/dialog.tsx';
import { LoadingBar } from '../../components/progress-bar.tsx';
import { card } from '../../components/surfaces.ts';
import { HandOutButtons } from '../../player/handout/hand-out-buttons.tsx';
import { markdownDraft, useUserLessons } from '../../player/store/user-lessons.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { ChapterList } from './chapter-list.tsx';
import { ChapterPage } from './chapter-page.tsx';
import {
  beginKeeping,
  handOver,
  type RecapOf,
  redoEdit,
  renameLesson,
  selectChapter,
  selectedIn,
  storeLesson,
  undoEdit,
  useKeep,
} from './keep-state.ts';
import { missingTextVerdict, undecidedWordsVerdict } from './missing-values.ts';
import { ChosenText, LectureChoice } from './own-text.tsx';
import { type Verdict, verdictOf } from './verdict.ts';

/** Stands in for the lesson while its buttons are disabled. */
const NO_LESSON = markdownDraft('', '');

interface Props {
  recapOf: RecapOf;
  /** Opens the stored lesson with this id in the Markdown editor. */
  onEdit(id: string): void;
}

export function KeepScreen({ recapOf, onEdit }: Props): JSX.Element {
  const { lecture, draft, lesson, edits, undone, failure, isWriting, repeated, wordChoices } = useKeep();
  // After a reload, this screen can open before the cluster has.
  const session = useCluster(({ snapshot, isRecorded, sessionNumber }) =>
    snapshot && !isRecorded ? sessionNumber : null,
  );
  useEffect(() => {
    if (session === null) return;
    void beginKeeping(recapOf);
    return pauseMeanwhile();
  }, [session, recapOf]);
  const hasChapters = draft !== null && draft.chapters.length > 0;
  return (
    <Modal
      aria-label={t`Keep as a lesson`}
      onClose={closeDialog}
      onKeyDown={undoByKey}
      className="h-dvh max-h-none w-dvw max-w-none bg-stage p-0 text-t1"
    >
      <div className="flex h-[calc(100*var(--dvh))] flex-col gap-3 overflow-y-auto px-7 py-3.5 [zoom:var(--overlay-zoom,1)] phone:px-3">
        <header className="flex flex-none flex-wrap items-center gap-x-2">
          <h2 data-begin-here tabIndex={-1} className="text-title font-bold outline-none phone:flex-1">
            {hasChapters ? t`Keep as a lesson:` : t`Keep as a lesson`}
          </h2>
          {hasChapters && (
            <>
              <input
                aria-label={t`Lesson title`}
                maxLength={200}
                value={draft.title}
                onChange={({ target }) => renameLesson(target.value)}
                className="mr-auto max-w-full min-w-40 border-b border-dashed border-line2 bg-transparent text-title font-bold [field-sizing:content] phone:order-1 phone:min-h-11 phone:basis-full"
              />
              <IconButton icon={Undo2} aria-label={t`Undo`} disabled={edits.length === 0} onClick={undoEdit} />
              <IconButton icon={Redo2} aria-label={t`Redo`} disabled={undone.length === 0} onClick={redoEdit} />
              <Button
                variant="quiet"
                className="phone:order-2"
                disabled={!lesson || undecidedWordsVerdict(repeated, wordChoices) !== null}
                inert={isWriting}
                onClick={() => onEdit(handOver())}
              >
                {t`Edit as Markdown`}
              </Button>
            </>
          )}
          <CloseButton
            aria-label={t`Close`}
            tooltip={false}
            className={hasChapters ? '' : 'ml-auto'}
            onClick={closeDialog}
          />
        </header>
        {hasChapters ? (
          <Chapters draft={draft} actions={lecture!.actions} />
        ) : (
          <div
            role="status"
            className={`${card} grid flex-1 place-content-center justify-items-center gap-3 p-6 text-center text-large`}
          >
            {failure ||
              (draft
                ? t`Nothing has happened in this cluster yet. Type commands or cause faults, and come back. Nothing needs to be recorded.`
                : t`Reading the history…`)}
            {!draft && !failure && <LoadingBar className="w-48" />}
          </div>
        )}
      </div>
      <LectureChoice />
    </Modal>
  );
}

function Chapters({ draft, actions }: { draft: Draft; actions: number }): JSX.Element {
  const { lecture, selected, replayed, lesson, failure, isStored, isWriting, repeated, wordChoices } = useKeep();
  const isLost = useUserLessons((state) => state.isLost);
  const chapter = selectedIn(draft, selected)!;
  const own = verdictOf(draft, replayed, lesson, failure);
  const lacking = missingTextVerdict(
    lecture,
    lesson && replayed?.difference,
    draft.chapters.every((one) => one.isTicked || !changesCluster(one)),
  );
  const verdict = undecidedWordsVerdict(repeated, wordChoices) ?? (own.is === 'differs' && lacking ? lacking : own);
  const disabled = verdict.is === 'waiting' || verdict.is === 'broken';
  const exits = { lesson: lesson ?? NO_LESSON, disabled, onUse: storeLesson };
  return (
    <>
      <div className="grid min-h-0 flex-1 grid-cols-[minmax(260px,1fr)_minmax(0,2fr)] gap-4 phone:flex phone:flex-none phone:flex-col">
        <div className={`${card} flex min-h-0 flex-col phone:max-h-[45dvh]`}>
          <ChapterList draft={draft} actions={actions} selected={chapter.key} />
          <ChosenText />
        </div>
        <ChapterPage draft={draft} chapter={chapter} exits={{ ...exits, chapter: tickedOf(draft).indexOf(chapter) }} />
      </div>
      <footer className="flex flex-none flex-wrap items-center justify-end gap-2">
        <VerdictLine verdict={verdict}>
          {isStored && (isLost ? t`This browser cannot store the lesson. Save it as a file.` : t`Saved under Teach.`)}
        </VerdictLine>
        <div className="contents" inert={isWriting}>
          <HandOutButtons {...exits} />
        </div>
      </footer>
    </>
  );
}

const LOOKS = {
  waiting: { Icon: LoaderCircle, colour: 'text-t2' },
  same: { Icon: Check, colour: 'text-good' },
  differs: { Icon: TriangleAlert, colour: 'text-t1' },
  broken: { Icon: TriangleAlert, colour: 'text-danger' },
} as const;

function VerdictLine({ verdict, children }: { verdict: Verdict; children: string | false }): JSX.Element {
  const { is, text, chapter } = verdict;
  const { Icon, colour } = LOOKS[is];
  return (
    <div className="flex min-w-64 flex-1 items-center gap-2 phone:basis-full">
      <Icon
        size={18}
        aria-hidden="true"
        className={`flex-none ${colour} ${is === 'waiting' ? 'motion-safe:animate-spin' : ''}`}
      />
      <p role="status" className={`min-w-0 text-prominent wrap-anywhere ${colour}`}>
        {text} {children && <span className="text-t3">{children}</span>}
      </p>
      {chapter !== undefined && (
        <Button size="small" onClick={() => selectChapter(chapter)}>{t`Show the chapter`}</Button>
      )}
    </div>
  );
}

/** A text field has an Undo of its own, and so has a dialog above this one. */
function undoByKey(event: KeyboardEvent): void {
  const target = event.target as Element;
  const isOwn =
    !target.matches('textarea, input:not([type=checkbox])') && target.closest('dialog') === event.currentTarget;
  if (!isOwn || !(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'z') return;
  event.preventDefault();
  event.stopPropagation();
  if (event.shiftKey) redoEdit();
  else undoEdit();
}
