/** The bar above a replay of a student's exercise: their name, their latest command, and a way back to the results. */
import { t } from '@lingui/core/macro';
import { ArrowLeft, SkipForward } from 'lucide-react';
import type { JSX } from 'react';
import { seekTo, setPlaying } from '../../../actions/time-control.ts';
import { Button } from '../../../components/button.tsx';
import { Code } from '../../../components/code.tsx';
import { Popover } from '../../../components/popover.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { openDialog } from '../../../state/dialog.ts';
import { stateText } from './grade-text.tsx';
import { RunOutcome } from './student-details.tsx';
import { useWatchedRun } from './watch-run.ts';

const FIRST_BRANCH = 1;

export default function WatchedRunBar(): JSX.Element | null {
  const run = useWatchedRun((state) => state.watched);
  const commands = useWatchedRun((state) => state.commands);
  const typedCount = useCluster(({ snapshot }) => commands.findLastIndex(({ at }) => at <= (snapshot?.now ?? 0)) + 1);
  const isUnmodified = useCluster(({ branch, actions }) => branch === FIRST_BRANCH && actions.jumps === 0);
  if (!run) return null;
  const [last, next] = [commands[typedCount - 1], commands[typedCount]];
  const { name } = run.result;
  return (
    <aside
      aria-label={t`A student’s run`}
      className="order-first flex flex-none flex-wrap items-center gap-x-3 gap-y-1 bg-accent-soft px-3 py-0.5 phone:gap-x-1.5 phone:px-2"
    >
      <Button icon={ArrowLeft} onClick={() => openDialog('class-results')}>{t`Back to the results`}</Button>
      <div className="min-w-0 flex-1 basis-64 wrap-anywhere phone:order-first phone:basis-full">
        <p>
          <b>{t`Run of ${name}`}</b> · {run.lesson.title} · {stateText(run.grade.state)}
        </p>
        <p className="truncate text-small">
          {!isUnmodified ? (
            t`You have acted here, so this is no longer the student’s run.`
          ) : last ? (
            <Code>{`${last.host} $ ${last.command}`}</Code>
          ) : (
            t`No command so far`
          )}
        </p>
      </div>
      <Button
        icon={SkipForward}
        aria-label={t`Skip to the next command`}
        disabled={!next || !isUnmodified}
        onClick={() => next && void seekTo({ at: next.at }).then(() => setPlaying(true))}
      />
      <Popover
        title={t`Goals and commands`}
        placement="bottom end"
        content={() => (
          <div className="max-w-[560px]">
            <RunOutcome run={run} />
            <p className="mt-2 text-small text-t2">{t`What you do in this cluster does not change the score.`}</p>
          </div>
        )}
      >
        {t`Goals and commands`}
      </Popover>
    </aside>
  );
}
