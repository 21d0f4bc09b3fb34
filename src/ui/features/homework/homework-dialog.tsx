/** An assignment as the student sees it: their name, the items, the score, and handing in. */

import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, useState } from 'react';
import { BadLesson } from '../../../course/format/markdown/mistake.ts';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { singlePress } from '../../components/single-press.ts';
import { accentNote, dialogFooter } from '../../components/surfaces.ts';
import { type HomeworkProgress, homeworkProgress, itemsOf } from '../../player/homework/homework-items.ts';
import { type Homework, homeworkOf, useHomework } from '../../player/homework/homework-store.ts';
import { originText, pointsText } from '../../player/homework/homework-texts.ts';
import { StorageAlert } from '../../player/homework/storage-alert.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { closeDialog } from '../../state/dialog.ts';
import { type HandInResult, handIn } from './hand-in.ts';
import { HandInChoice } from './hand-in-choice.tsx';
import { ItemList } from './item-list.tsx';
import { useVisit } from './scorm/platform-visit.ts';
import { StudentForm } from './student-form.tsx';
import '../../player/store/whole-course.ts';

export default function HomeworkDialog(): JSX.Element | null {
  const homework = useHomework((state) => homeworkOf(state, state.shown));
  const isSimulated = useCapability('scenarios');
  const [draft, setDraft] = useState<string | null>(null);
  if (!homework || !isSimulated) return null;
  const { assignment, id, name, isOnPlatform } = homework;
  const standing = homeworkProgress(homework);
  const items = itemsOf(assignment);
  const isRenaming = name !== '' && draft !== null && draft.trim() !== name;
  return (
    <Dialog title={assignment.title} onClose={closeDialog} width="w-[680px] wrap-anywhere">
      <div {...singlePress} className="-mt-2 space-y-3">
        <p className="text-t2">
          {originText(homework)}{' '}
          {assignment.items.some(({ source }) => source !== undefined) &&
            homework.origin !== null &&
            t`It brings its own lessons, whose commands run only in the simulation.`}
        </p>
        {assignment.instructions?.trim() && (
          <section aria-label={t`Instructions`} className={`${accentNote} whitespace-pre-line`}>
            {assignment.instructions.trim()}
          </section>
        )}
        <StorageAlert homework={homework} />
        {isOnPlatform ? (
          <p className="font-semibold">{name}</p>
        ) : (
          <StudentForm key={id} homework={homework} draft={draft} setDraft={setDraft} />
        )}
        {items instanceof BadLesson ? (
          <Alert message={items.message} className="text-danger" />
        ) : (
          <fieldset disabled={isRenaming} className="min-w-0">
            <ItemList homework={homework} items={standing.items} />
          </fieldset>
        )}
        <p className="text-small text-t2">{t`Each item has one attempt: your first answer counts, and Hint and Show me cannot be taken back. Each item has its own cluster.`}</p>
        <ScoreFooter key={`result ${id}`} homework={homework} standing={standing} isRenaming={isRenaming} />
      </div>
    </Dialog>
  );
}

function ScoreFooter(props: { homework: Homework; standing: HomeworkProgress; isRenaming: boolean }): JSX.Element {
  const { homework, standing, isRenaming } = props;
  const isRecorded = useVisit((visit) => visit.isRecorded);
  const [handedIn, setHandedIn] = useState<HandInResult | 'writing' | null>(null);
  const [texts, setTexts] = useState<SharedItem[] | null>(null);
  const { isComplete, grade } = standing;
  const { percent } = grade;
  const downloadResult = async (included: string[] | null): Promise<void> => {
    if (handedIn === 'writing') return;
    setTexts(null);
    setHandedIn('writing');
    const result = await handIn(homework, included);
    if (Array.isArray(result)) setTexts(result);
    setHandedIn(Array.isArray(result) ? null : result);
  };
  return (
    <div className={`${dialogFooter} space-y-1.5`}>
      {texts && (
        <HandInChoice homework={homework} items={texts} onChosen={downloadResult} onClose={() => setTexts(null)} />
      )}
      <div className="flex items-center gap-3">
        <p className="flex-1 text-large font-[650]">
          {pointsText(grade)} {grade.total > 0 && t`(${percent}%)`}
        </p>
        {!homework.isOnPlatform && (
          <Button
            variant={isComplete ? 'primary' : 'default'}
            size="large"
            icon={Download}
            disabled={homework.name === '' || isRenaming}
            aria-busy={handedIn === 'writing'}
            onClick={() => void downloadResult(null)}
          >
            {t`Hand in`}
          </Button>
        )}
      </div>
      <div role="status" className="empty:hidden">
        {isRenaming && <p>{t`Confirm or undo the changed name before you hand in.`}</p>}
        {handedIn === 'writing'
          ? t`Writing the result…`
          : handedIn && <HandInNote {...handedIn} earned={grade.points} />}
      </div>
      <p className="text-small text-t2">
        {homework.isOnPlatform
          ? platformNote(isRecorded)
          : t`Hand in downloads a file for your teacher, also if you have not finished. It contains your name, the date, your score and answers, the help that you used, and a recording of each exercise with your commands. You choose which of your own text it holds.`}
      </p>
    </div>
  );
}

const platformNote = (isRecorded: boolean): string =>
  isRecorded
    ? t`Your score goes to the learning platform. You do not need to hand in a file.`
    : t`This visit is not recorded, so the platform gets no score.`;

function HandInNote({ file, failure, grade, earned }: HandInResult & { earned: number }): JSX.Element {
  const points = pointsText(grade);
  return (
    <p className={accentNote}>
      <b>{t`Send the file ${file} from your downloads to your teacher.`}</b>{' '}
      {grade.points < earned && t`Without the text that you left out, it earns ${points}.`}{' '}
      {t`Swarmscope sends nothing itself. If you work on, hand in again.`}{' '}
      {failure !== null && t`Unsolved exercises could not be checked first: ${failure}`}
    </p>
  );
}
