/** Some goals test a solution with a failure on a copy of the cluster. This offers to watch it on the visible one. */

import { t } from '@lingui/core/macro';
import { Zap } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { Goal } from '../../../course/format/lesson.ts';
import { resolveHostPlaceholders } from '../../../course/format/move.ts';
import { testedFailureOf } from '../../../course/goals/tested-failure.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { latestSnapshot, performMoves } from '../../player/play/lesson-moves.ts';
import { afterLeavingStory } from '../../player/play/step-request.ts';
import { duringActivity } from '../../state/activity/switching.ts';

export function WatchFailureOffer({ goals }: { goals: readonly Goal[] }): JSX.Element | null {
  const [wasShown, setShown] = useState(false);
  const moves = testedFailureOf(goals);
  if (moves.length === 0 || wasShown) return null;
  const show = async (signal: AbortSignal): Promise<void> => {
    setShown(true);
    const snapshot = await latestSnapshot();
    setPlaying(true);
    const resolvedMoves = moves.map((move) => resolveHostPlaceholders(move, snapshot));
    await performMoves(resolvedMoves, signal);
  };
  return (
    <div className="mt-1 flex items-center gap-2">
      <p className="flex-1 text-small text-t2">{t`Your solution survived a failure on a copy of the cluster.`}</p>
      <Button
        size="small"
        icon={Zap}
        onClick={() => void afterLeavingStory(() => duringActivity(show))}
      >{t`Watch it`}</Button>
    </div>
  );
}
