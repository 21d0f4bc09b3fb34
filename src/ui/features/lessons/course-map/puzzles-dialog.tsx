/** Lists the Raft exercises without the rest of the course. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Dialog } from '../../../components/dialog.tsx';
import { puzzles } from '../../../player/store/course.ts';
import { useLesson } from '../../../player/store/lesson-store.ts';
import { closeDialog } from '../../../state/dialog.ts';
import { LessonRow } from './chapter-list.tsx';

export default function PuzzlesDialog(): JSX.Element {
  const progress = useLesson((state) => state.progress);
  return (
    <Dialog title={t`Raft exercises`} onClose={closeDialog} width="w-[440px]">
      <p className="text-t2">{t`You are the network and the clock. Each exercise has its own cluster.`}</p>
      <ol className="-mx-1.5 mt-2">
        {puzzles.map((lesson) => (
          <LessonRow key={lesson.id} lesson={lesson} progress={progress} />
        ))}
      </ol>
    </Dialog>
  );
}
