/** Offers the review while there are missed questions. */
import { plural } from '@lingui/core/macro';
import { Repeat } from 'lucide-react';
import { type JSX, useMemo } from 'react';
import { Button } from '../../../components/button.tsx';
import { openDialog } from '../../../state/dialog.ts';
import { useLesson } from '../lesson-store.ts';
import { questionsToReview } from './missed-questions.ts';

export function ReviewButton(): JSX.Element | null {
  const missed = useLesson((state) => state.progress.missed);
  const count = useMemo(() => questionsToReview(missed).length, [missed]);
  if (count === 0) return null;
  return (
    <Button icon={Repeat} onClick={() => openDialog('review')}>
      {plural(count, { one: 'Review # missed question', other: 'Review # missed questions' })}
    </Button>
  );
}
