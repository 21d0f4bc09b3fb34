/** The caption while Raft messages are held: they wait until the user delivers or drops them (a "move"). */

import { t } from '@lingui/core/macro';
import { Undo2 } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import type { CaptionText } from '../../../diagnosis/words/wording.ts';
import type { RaftMove } from '../../../protocol/faults.ts';
import { actionName } from '../../actions/action-name.ts';
import { holdMessages, letCommandRun, makeRaftMove, undoRaftMove } from '../../actions/raft-moves.ts';
import { useUndoTarget } from '../../actions/undo.ts';
import { Button, type ButtonProps } from '../../components/button.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { onCommandNeedsTime } from '../../state/paused-commands.ts';
import { FittedText } from './fitted-text.tsx';
import { pendingCount } from './hold-text.ts';

export default function HoldCaption({ text }: { text: CaptionText }): JSX.Element {
  const isEmpty = useCluster(({ snapshot }) => !snapshot || pendingCount(snapshot) === 0);
  const isRaftView = useCluster(({ view }) => view === 'raft');
  const hasMoves = useHiddenParts(({ hidden }) => !hidden.includes('moves'));
  const isOutsideLesson = !useHasLesson();
  useEffect(() => onCommandNeedsTime(letCommandRun), []);
  return (
    <div data-caption data-control="hold-caption" className="@container flex-none">
      <div className="flex min-h-15 low:min-h-13 in-data-reading:min-h-0 items-center gap-x-4 px-5 @max-[560px]:flex-col @max-[560px]:items-stretch @max-[800px]:px-3">
        <div className="flex h-14 min-w-0 flex-1 in-data-reading:hidden @max-[560px]:h-11 @max-[560px]:flex-none">
          <FittedText text={text} className="flex-1" />
        </div>
        {hasMoves && isRaftView && <MoveButtons isEmpty={isEmpty} />}
        {isOutsideLesson && !isRaftView && (
          <Button onClick={() => holdMessages(false)}>{t`Stop holding messages`}</Button>
        )}
      </div>
    </div>
  );
}

/** Uses `aria-disabled` instead of `disabled`, so that the button keeps the keyboard focus. */
function MoveButton({ isIdle, onClick, ...button }: ButtonProps & { isIdle: boolean }): JSX.Element {
  return <Button {...button} aria-disabled={isIdle} className="phone:px-1.5!" onClick={isIdle ? undefined : onClick} />;
}

function MoveButtons({ isEmpty }: { isEmpty: boolean }): JSX.Element {
  const undo = useUndoTarget('undo');
  const name = undo && actionName(undo);
  const hasPaperTiming = useCluster(({ start }) => start?.profile === 'paper');
  // A tick lasts 15 ms with the Raft paper's timing, where a heartbeat takes 3 ticks, and 1 s with Docker's, where it
  // takes 1. The shortest election timeout is 10 ticks in both (`RAFT_TIMING`).
  const [heartbeatText, electionTimeoutText] = hasPaperTiming ? ['45 ms', '150 ms'] : ['1 s', '10 s'];
  const handlerFor = (move: RaftMove) => (): void => makeRaftMove(move);
  return (
    <div className="flex flex-none flex-col items-end gap-1 @max-[560px]:flex-row @max-[560px]:flex-wrap @max-[560px]:justify-between">
      <div className="flex gap-1.5 phone:gap-1">
        <MoveButton icon={Undo2} isIdle={!undo} tooltip={name && t`Undo: ${name}`} onClick={undoRaftMove}>
          <span className="phone:sr-only">{t({ message: 'Undo', context: 'move' })}</span>
        </MoveButton>
        <MoveButton
          data-destructive
          isIdle={isEmpty}
          onClick={handlerFor({ kind: 'raft-drop-all' })}
        >{t`Drop all`}</MoveButton>
        <MoveButton variant="primary" isIdle={isEmpty} onClick={handlerFor({ kind: 'raft-deliver-all' })}>
          {t`Deliver all`}
        </MoveButton>
      </div>
      <fieldset aria-label={t`Advance the timers`} className="flex items-center gap-1.5 text-small text-t2 phone:gap-1">
        <span aria-hidden="true" className="phone:hidden">{t`Advance the timers`}</span>
        <Button
          size="small"
          tooltip={t`A leader sends a heartbeat.`}
          onClick={handlerFor({ kind: 'raft-tick', ticks: hasPaperTiming ? 3 : 1 })}
        >
          +{heartbeatText}
        </Button>
        <Button
          size="small"
          tooltip={t`After this long without a heartbeat, a follower listens to candidates.`}
          onClick={handlerFor({ kind: 'raft-tick', ticks: 10 })}
        >
          +{electionTimeoutText}
        </Button>
      </fieldset>
    </div>
  );
}
