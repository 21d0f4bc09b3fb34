/** Says that a student's solution of a challenge (a graded exercise) is being replayed, or why it does not count. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { type ChallengeNotice as Notice, useChallenge } from '../../player/homework/graded-challenge.ts';
import { stepOf, useLesson } from '../../player/store/lesson-store.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { DeadEndNote } from './dead-end-note.tsx';

export function ChallengeNotice({ className }: { className: string }): JSX.Element {
  const isCurrent = useLesson((state) => state.stepIndex === state.reached);
  const notice = useChallenge((state) => (isCurrent ? state.notice : null));
  const isPlaying = useCluster((state) => state.time.playing);
  // A first replay that misses goals may only lag behind the page. While time plays, the next replay is awaited.
  const isChecking = notice?.is === 'checking' || (notice?.is === 'unconfirmed' && notice.isFirst && isPlaying);
  return (
    <div role="status" className={`flex-none text-small wrap-anywhere ${className}`}>
      {isChecking && <p className="mt-1.5 text-t2">{t`Checking your solution by replaying it…`}</p>}
      {notice && !isChecking && (
        <DeadEndNote action={t`Restart the exercise`} className="mt-1.5">
          <Reason notice={notice} />
        </DeadEndNote>
      )}
    </div>
  );
}

function Reason({ notice }: { notice: Exclude<Notice, { is: 'checking' }> }): JSX.Element {
  const goals = useLesson((state) => stepOf(state)?.goals);
  if (notice.is === 'unrecorded')
    return (
      <p>{t`This does not count: you went back to a time before the exercise began, or the run is too long to be recorded.`}</p>
    );
  if (notice.is === 'failed') {
    const { why } = notice;
    return <p>{t`This exercise could not be prepared or checked: ${why}`}</p>;
  }
  return (
    <>
      <p className="font-semibold">{t`This does not count yet. A replay of your run, which your teacher will get too, has missed:`}</p>
      <ul className="max-h-20 list-disc overflow-y-auto pl-4">
        {[...notice.goals.entries()].map(
          ([index, { isMet, saw }]) =>
            !isMet && (
              <li key={index}>
                <InlineText text={[goals?.[index]?.say, saw].filter(Boolean).join(': ')} />
              </li>
            ),
        )}
      </ul>
    </>
  );
}
