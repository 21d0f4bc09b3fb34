/** The caption's buttons for following a request, which replays its path hop by hop: start, replay and leave. */

import { t } from '@lingui/core/macro';
import { RotateCcw, Route } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import { recentFailure } from '../../../protocol/request-history.ts';
import { onClicker } from '../../actions/clicker.ts';
import { followRequest, seekStory, stopFollowing, useCanFollow } from '../../actions/follow-request.ts';
import { stepBeat } from '../../actions/step-by-step.ts';
import { seekTo, setPlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { followedIn } from '../../state/followed.ts';
import { useIsUnguided } from '../../state/guide.ts';
import { isLessonFigure } from '../../state/is-lesson-figure.ts';
import { useRequestHistory } from '../../state/request-history.ts';
import { requestToExplain } from '../../views/shared/request/typed-caption.ts';

/** The request to offer: the one that the user has just sent, or a recent failed one. */
export type RequestOffer = 'typed' | 'failed';

export function FollowButton({ offer }: { offer: RequestOffer }): JSX.Element | null {
  const request = useCluster(({ snapshot }) =>
    offer === 'typed'
      ? snapshot?.typedRequest && requestToExplain(snapshot.typedRequest)
      : recentFailure(useRequestHistory.getState().groups, snapshot?.now ?? 0),
  );
  if (!useCanFollow() || !request) return null;
  return (
    <Button variant="primary" size="large" icon={Route} onClick={() => void followRequest(request)}>
      {offer === 'typed' ? t`Follow this request` : t`Follow a failed request`}
    </Button>
  );
}

export function FollowingButtons(): JSX.Element {
  // A lesson may be paused before the end of its recording, so leaving it must not jump to the newest time.
  const isGuided = !useIsUnguided() || isLessonFigure;
  const isOver = useCluster((state) => followedIn(state)?.step.kind === 'recap');
  useEffect(
    () =>
      onClicker('story', (direction) => {
        void stepBeat(direction === 'next' ? 'next' : 'previous');
        return true;
      }),
    [],
  );
  return (
    <>
      {isOver && (
        <Button variant="quiet" icon={RotateCcw} onClick={() => void seekStory(0).then(() => setPlaying(true))}>
          {t`Replay`}
        </Button>
      )}
      <Button
        variant={isOver ? 'primary' : 'default'}
        size="large"
        shortcut="Escape"
        onClick={() => void (isGuided ? stopFollowing() : seekTo('now'))}
      >
        {t`Back to now`}
      </Button>
    </>
  );
}
