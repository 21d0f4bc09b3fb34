/** The caption's buttons for requests: the offer to follow one, and the way back from its story. */
import { t } from '@lingui/core/macro';
import { RotateCcw, Route } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import { onClicker } from '../../actions/clicker.ts';
import { followRequest, seekStory, useCanFollow } from '../../actions/follow-request.ts';
import { stepBeat } from '../../actions/step-by-step.ts';
import { lookAt, setPlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { followedIn } from '../../state/followed.ts';

export type RequestOffer = 'typed' | 'failed';

export function FollowButton({ offer }: { offer: RequestOffer }): JSX.Element | null {
  const follow = (): void => {
    const { typedRequest, network } = useCluster.getState().snapshot!;
    const failed = network?.failedSample;
    const request = offer === 'typed' ? typedRequest?.ref : failed && { flow: failed.id, sentAt: failed.openedAt };
    if (request) void followRequest(request);
  };
  if (!useCanFollow()) return null;
  return (
    <Button variant="primary" icon={Route} onClick={follow}>
      {offer === 'typed' ? t`Follow this request` : t`Follow a failed request`}
    </Button>
  );
}

export function FollowingButtons(): JSX.Element {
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
        <Button icon={RotateCcw} onClick={() => void seekStory(0).then(() => setPlaying(true))}>
          {t`Replay`}
        </Button>
      )}
      <Button
        variant={isOver ? 'primary' : 'default'}
        size="large"
        shortcut="n"
        className="font-semibold"
        onClick={() => void lookAt('now')}
      >
        {t`Back to now`}
      </Button>
    </>
  );
}
