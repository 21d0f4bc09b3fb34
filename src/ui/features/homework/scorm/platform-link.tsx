/** Connects a SCORM package to the learning platform, and warns the student whenever their work is not saved. */
import { t } from '@lingui/core/macro';
import { useEffect } from 'react';
import { Button } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { noticeCard } from '../../../components/notice-card.ts';
import { type BlockingNotice, beginVisit, dismissBlockingNotice, useVisit } from './platform-visit.ts';

export default function PlatformLink() {
  const { obstacle, unsaved } = useVisit();
  useEffect(beginVisit, []);
  if (obstacle) return <BlockingDialog key={obstacle.is} obstacle={obstacle} />;
  if (!unsaved) return null;
  return (
    <aside
      aria-label={t`Learning platform`}
      className={`${noticeCard} flex-col items-start ring-2 ring-danger py-3! pr-4!`}
    >
      <div role="alert">
        <p>
          {unsaved.isKept
            ? t`The platform has not saved your latest work. Check your connection. If you leave, this browser keeps the work, and sends it when you open the activity here again.`
            : t`The platform has not saved your latest work. Keep this page open, check your connection and try again.`}
        </p>
        <p className="mt-1 text-small break-words text-t2">{unsaved.why}</p>
      </div>
      <Button onClick={unsaved.retry}>{t`Save again`}</Button>
    </aside>
  );
}

/** Blocks Escape. Chromium closes any dialog at a repeated Escape, and the assignment could then not be opened. */
function ignoreEscape(): () => void {
  const ignore = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') event.preventDefault();
  };
  addEventListener('keydown', ignore, true);
  return () => removeEventListener('keydown', ignore, true);
}

function BlockingDialog({ obstacle }: { obstacle: BlockingNotice }) {
  const { title, advice, action } = textsOf(obstacle);
  useEffect(ignoreEscape, []);
  return (
    <div className="pointer-events-auto contents">
      <Dialog title={title} width="w-[520px]">
        <div className="flex flex-col items-start gap-3">
          {'why' in obstacle && <p>{obstacle.why}</p>}
          {'items' in obstacle && (
            <ol className="list-inside list-decimal wrap-anywhere">
              {obstacle.items.map(({ id, lesson }) => (
                <li key={id}>{lesson.title}</li>
              ))}
            </ol>
          )}
          {/* The focus starts here, so that a stray Enter does not replace saved work. */}
          <p data-begin-here tabIndex={-1} className="outline-none">
            {advice}
          </p>
          {'proceed' in obstacle && (
            <Button
              onClick={() => {
                dismissBlockingNotice();
                obstacle.proceed();
              }}
            >
              {action}
            </Button>
          )}
        </div>
      </Dialog>
    </div>
  );
}

function textsOf(obstacle: BlockingNotice): { title: string; advice: string; action?: string } {
  switch (obstacle.is) {
    case 'no assignment':
      return {
        title: t`The assignment cannot be opened`,
        advice: t`Open the activity again from your course. If this happens again, tell your teacher.`,
      };
    case 'no platform':
      return {
        title: t`No connection to the learning platform`,
        advice: t`Close this page and open the activity again from your course. If you continue here, nothing is saved and the platform gets no score, but you can hand in a result file.`,
        action: t`Continue without the platform`,
      };
    case 'bad work':
      return {
        title: t`Your saved work cannot be opened`,
        advice: t`Starting over replaces that work and its score. To keep both, close this page and ask your teacher.`,
        action: t`Start over`,
      };
    case 'preview': {
      const { title } = obstacle;
      return {
        title: t`Preview: ${title}`,
        advice: t`This assignment is graded, so a preview shows no questions or answers. To work on it, go back to your course and open the activity without the preview.`,
      };
    }
    case 'not recorded':
      return {
        title: t`This visit is not recorded`,
        advice: t`The platform has opened this activity for review. Nothing that you do now is saved or changes your score.`,
        action: t`Continue`,
      };
  }
}
