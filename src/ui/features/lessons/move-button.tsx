/**
 * The button for a move, which is an action in a lesson's text: a command, a fault, a wait or client traffic. If the
 * learner has seen the command before, they are first asked to recall it (`faded-move.tsx`).
 */

import { t } from '@lingui/core/macro';
import { Check, Clock3, CornerDownLeft, Send, Users, X, Zap } from 'lucide-react';
import { type JSX, useEffect, useMemo, useRef, useState } from 'react';
import { type Move, moveLabel, resolveHostPlaceholders } from '../../../course/format/move.ts';
import { commandFormOf, fadedCommand } from '../../../course/steps/fading.ts';
import { Button } from '../../components/button.tsx';
import { Code } from '../../components/code.tsx';
import { CommandBlockButton } from '../../components/command-block.tsx';
import { choice } from '../../components/control-classes.ts';
import { singlePress } from '../../components/single-press.ts';
import { playChapter } from '../../player/play/lesson-controller.ts';
import { type ActionOutcome, failureText, interruptHosts, performMove } from '../../player/play/lesson-moves.ts';
import { useRecording } from '../../player/play/recording-player.ts';
import { releaseTime } from '../../player/play/step-presentation.ts';
import { afterLeavingStory } from '../../player/play/step-request.ts';
import { type LessonState, stepOf, updateVisit, useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { Words } from '../../player/text/lesson-text.tsx';
import { PHONE } from '../../state/breakpoints.ts';
import { isUndone, useCluster } from '../../state/cluster-store.ts';
import { useMedia } from '../../state/hooks.ts';
import { call, onCommandRun } from '../../state/worker-client.ts';
import { GapCommand, TypeItPrompt } from './faded-move.tsx';
import { commandsSeenBefore } from './seen-commands.ts';

const icons = { command: CornerDownLeft, fault: Zap, wait: Clock3, request: Send, clients: Users };

interface Props {
  move: Move;
  /** Identifies the button within its step, and is the key under which its outcome is stored. */
  position: string;
  /** In a lecture's chapter, its index in the recording. */
  line: number | null;
}

export function MoveButton({ move: writtenMove, position, line }: Props): JSX.Element {
  const startSnapshot = useLesson((state) => visitOf(state).start) ?? useCluster.getState().snapshot;
  const isBusy = useLesson((state) => state.busy !== null);
  // `running` and `refused` are temporary, so they are local state. Final outcomes are kept in the lesson store.
  const [attempt, setAttempt] = useState<'running' | 'refused' | null>(null);
  const lastRun = useLesson((state) => visitOf(state).outcomes[position]);
  const wasUndone = useCluster((state) => lastRun !== undefined && isUndone(state, lastRun.serial));
  const recorded = useRecording(({ state }) =>
    state && line !== null && line < state.next ? (state.outcomes[line] ?? 'running') : 'new',
  );
  const phase = attempt ?? (lastRun && !wasUndone ? lastRun.outcome : recorded);
  const move = startSnapshot ? resolveHostPlaceholders(writtenMove, startSnapshot) : writtenMove;
  const faded = useMemo(
    () => (writtenMove.kind === 'command' ? fadedCommand(writtenMove.command) : null),
    [writtenMove],
  );
  // The command is offered as a button, with gaps to fill in, or as an instruction to type it.
  const form = useLesson((state) =>
    faded && line === null && state.lesson && !isStepOver(state)
      ? commandFormOf(faded, commandsSeenBefore(state.lesson.id, state.progress))
      : 'button',
  );
  const isPhone = useMedia(PHONE);
  const [isRevealed, setRevealed] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isRevealed) button.current?.focus();
  }, [isRevealed]);
  // A move that was refused for lack of a Raft message may work after the next manual Raft move.
  const lastMove = useCluster(({ snapshot }) => snapshot?.raftHold?.lastMove);
  useEffect(() => {
    if (lastMove) setAttempt((before) => (before === 'refused' ? null : before));
  }, [lastMove]);
  const [blockingCommand, setBlockingCommand] = useState<string | null>(null);
  const pendingOutcome = useRef<Promise<ActionOutcome> | null>(null);
  useEffect(() => onCommandRun((commandHost) => commandHost === hostOf(move) && setBlockingCommand(null)));
  // A command's outcome is its exit code.
  const isDone = phase === 'done' || phase === 0;
  const failure = failureText(phase);
  // A failure is grey, not red, once the step is over, because some steps ask for a command that Docker refuses.
  const failureColour = useLesson(isStepOver) ? 'text-t2' : 'text-danger';
  const UnfinishedIcon = failure ? X : icons[move.kind];
  const Icon = isDone ? Check : UnfinishedIcon;
  const usualColour = isDone ? 'text-good' : 'text-accent';
  const host = hostOf(move);
  // The label abbreviates a join token, which is long and means nothing to a reader. The button types the real one.
  const command = moveLabel(move).replace(/\{\{[a-z]+-token\}\}/, 'SWMTKN-1-…');
  const runMove = async (): Promise<void> => {
    setAttempt('running');
    releaseTime();
    if (host !== null) void call({ call: 'running-command', host }).then(({ command }) => setBlockingCommand(command));
    const ending = performAndRecord(move, position);
    pendingOutcome.current = ending;
    setAttempt((await ending) === 'refused' ? 'refused' : null);
  };
  // A line that has been played already is an action of the student's.
  const press = (): Promise<void> => {
    const { stepIndex, reached } = useLesson.getState();
    const isNext = line !== null && recorded === 'new' && stepIndex === reached;
    return isNext ? playChapter(line) : afterLeavingStory(runMove);
  };
  // Ctrl+C also discards the queued command, so it is typed again.
  const interrupt = async (): Promise<void> => {
    interruptHosts([move]);
    if ((await pendingOutcome.current) === 'refused') await press();
  };
  // A command that the learner should recall replaces the button until it is revealed or has been run.
  if (faded && host !== null && form !== 'button' && !isRevealed && !lastRun) {
    const props = { host, command: faded, isBusy, onReveal: () => setRevealed(true) };
    const run = (): void => {
      setRevealed(true);
      void press();
    };
    // On a phone, the terminal would cover the request while the learner types.
    return form === 'typed' && !isPhone ? <TypeItPrompt {...props} /> : <GapCommand {...props} onRun={run} />;
  }
  const Control = host === null ? 'button' : CommandBlockButton;
  return (
    <>
      <Control
        ref={button}
        type="button"
        data-move={move.kind}
        disabled={isBusy}
        aria-busy={phase === 'running'}
        {...singlePress}
        onClick={() => void press()}
        aria-label={host === null ? undefined : [t`Run on ${host}: ${command}`, failure].filter(Boolean).join('; ')}
        className={`flex w-full items-start gap-2 px-3 py-[7px] phone:items-center ${host === null ? `${choice} disabled:opacity-60` : ''}`}
      >
        <Icon
          size={14}
          aria-hidden="true"
          className={`mt-0.5 flex-none phone:mt-0 ${failure ? failureColour : usualColour}`}
        />
        <span className="grid min-w-0">
          {host === null ? (
            <span className="text-body font-semibold">{command}</span>
          ) : (
            <span translate="no" className="min-w-0 font-mono text-small">
              <span className="text-t3">{host}$ </span>
              {command.includes('\n') ? (
                <span className="whitespace-pre-wrap">{command}</span>
              ) : (
                <Words text={command} />
              )}
            </span>
          )}
          {failure && <span className={`text-small ${failureColour}`}>{failure}</span>}
        </span>
      </Control>
      {phase === 'running' && host !== null && blockingCommand !== null && (
        <div className="flex items-center gap-2 text-small text-t2">
          <p role="status" className="min-w-0 flex-1">
            {t`This waits, because the terminal of ${host} is still running:`}{' '}
            <Code className="line-clamp-1 font-mono">{blockingCommand}</Code>
          </p>
          <Button size="small" onClick={() => void interrupt()}>{t`Interrupt it`}</Button>
        </div>
      )}
    </>
  );
}

/** Performs a move, and records its outcome unless the step has begun again in the meantime. */
async function performAndRecord(move: Move, position: string): Promise<ActionOutcome> {
  const { stepIndex } = useLesson.getState();
  const { start } = visitOf(useLesson.getState());
  const outcome = await performMove(move);
  const visit = visitOf(useLesson.getState(), stepIndex);
  if (outcome !== 'refused' && visit.start === start) {
    const { serial } = useCluster.getState().actions;
    updateVisit(stepIndex, { outcomes: { ...visit.outcomes, [position]: { outcome, serial } } });
  }
  return outcome;
}

const hostOf = (move: Move): string | null => (move.kind === 'command' ? move.host : null);

/** Returns true once the step has nothing left to do. It then shows its commands. */
function isStepOver(state: LessonState): boolean {
  return state.stepIndex < state.reached || (stepOf(state)?.goals !== undefined && visitOf(state).isDone);
}
