/** An assignment as the student sees it: their name, the items, the score, and handing in. */

import { plural, t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { BadLesson } from '../../../course/format/markdown/mistake.ts';
import type { Grade } from '../../../course/grading/grade.ts';
import type { SharedItem } from '../../../protocol/import.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { singlePress } from '../../components/single-press.ts';
import { accentNote, dialogFooter } from '../../components/surfaces.ts';
import { ValueList } from '../../components/value-list.tsx';
import { type HomeworkProgress, homeworkProgress, itemsOf } from '../../player/homework/homework-items.ts';
import { type Homework, homeworkOf, useHomework } from '../../player/homework/homework-store.ts';
import { originText, pointsText } from '../../player/homework/homework-texts.ts';
import { StorageAlert } from '../../player/homework/storage-alert.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { closeDialog } from '../../state/dialog.ts';
import { type HandInResult, handIn } from './hand-in.ts';
import { ItemList } from './item-list.tsx';
import { reviewedItems } from './result-values.ts';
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
  const [seen, setSeen] = useState<SharedItem[]>([]);
  const [withheld, setWithheld] = useState<string[]>([]);
  const idsWithout = (ids: readonly string[]): string[] => seen.flatMap(({ id }) => (ids.includes(id) ? [] : id));
  const reduced = useGradeWithout(homework, withheld);
  const { isComplete } = standing;
  const grade = typeof reduced === 'object' && reduced ? reduced : standing.grade;
  const { percent } = grade;
  const downloadResult = async (): Promise<void> => {
    if (handedIn === 'writing') return;
    setHandedIn('writing');
    const result = await handIn(homework, { seen, withheld });
    if (Array.isArray(result)) setSeen(result);
    setHandedIn(Array.isArray(result) ? null : result);
  };
  return (
    <div className={`${dialogFooter} space-y-1.5`}>
      {seen.length > 0 && (
        <section aria-label={t`Needed values`} className={`${accentNote} space-y-1.5`}>
          <p
            role="status"
            className="text-small font-[650]"
          >{t`Your points need these private values. Untick any that must stay here, and press Hand in again.`}</p>
          <ValueList
            items={seen}
            choice={{ included: idsWithout(withheld), onChange: (ids) => setWithheld(idsWithout(ids)) }}
          />
          <p role="status" className="text-small font-[650] empty:hidden">
            {reduced !== null && consequenceText(reduced, standing.grade)}
          </p>
        </section>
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
            disabled={homework.name === '' || isRenaming || typeof reduced === 'string'}
            aria-busy={handedIn === 'writing'}
            onClick={() => void downloadResult()}
          >
            {t`Hand in`}
          </Button>
        )}
      </div>
      <div role="status" className="empty:hidden">
        {isRenaming && <p>{t`Confirm or undo the changed name before you hand in.`}</p>}
        {handedIn === 'writing' ? t`Writing the result…` : handedIn && <HandInNote {...handedIn} />}
      </div>
      <p className="text-small text-t2">
        {homework.isOnPlatform
          ? platformNote(isRecorded)
          : t`Hand in downloads a file for your teacher, also if you have not finished. It contains your name, the date, your score and answers, the help that you used, and a recording of each exercise with your commands. Placeholders stand in for your own values and files.`}
      </p>
    </div>
  );
}

/** Returns the grade without the `withheld` values, or null if there are none. Until it is known, a text says why. */
function useGradeWithout(homework: Homework, withheld: string[]): Grade | string | null {
  const [known, setKnown] = useState<{ withheld: string[]; grade: Grade | string }>();
  useEffect(() => {
    if (withheld.length === 0) return;
    let isCurrent = true;
    void reviewedItems(homework, withheld)
      .then(
        ({ grade }) => grade,
        (error: unknown) => (error instanceof Error ? error.message : String(error)),
      )
      .then((grade) => isCurrent && setKnown({ withheld, grade }));
    return () => {
      isCurrent = false;
    };
  }, [homework, withheld]);
  if (withheld.length === 0) return null;
  return known?.withheld === withheld ? known.grade : t`Replaying your exercises without the unticked values…`;
}

function consequenceText(reduced: Grade | string, { points }: Grade): string {
  if (typeof reduced === 'string') return reduced;
  const lost = points - reduced.points;
  return lost > 0
    ? plural(lost, {
        one: 'Without the unticked values you lose # point. Your teacher sees that values were left out.',
        other: 'Without the unticked values you lose # points. Your teacher sees that values were left out.',
      })
    : t`Without the unticked values you keep your points. Your teacher sees that values were left out.`;
}

const platformNote = (isRecorded: boolean): string =>
  isRecorded
    ? t`Your score goes to the learning platform. You do not need to hand in a file.`
    : t`This visit is not recorded, so the platform gets no score.`;

function HandInNote({ file, failure }: HandInResult): JSX.Element {
  return (
    <p className={accentNote}>
      <b>{t`Send the file ${file} from your downloads to your teacher.`}</b>{' '}
      {t`Swarmscope sends nothing itself. If you work on, hand in again.`}{' '}
      {failure !== null && t`Unsolved exercises could not be checked first: ${failure}`}
    </p>
  );
}
