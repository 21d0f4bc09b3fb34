/** Says why a terminal's command is waiting (time is paused, or the past is shown), with a button to continue. */

import { t } from '@lingui/core/macro';
import { ChevronsRight, Play } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import type { TerminalWait } from '../../../protocol/terminal-time.ts';
import { seekTo, setPlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useProjectedTerminal } from '../../state/projected-terminal.ts';
import { useStories } from '../../state/stories.ts';
import { requestTerminalFocus } from '../../state/terminal-sessions.ts';
import { ReplicasNotice } from './replicas-notice.tsx';

export function WaitNotice({ host }: { host: string }): JSX.Element {
  const wait = useCluster(({ terminalWaits }) => terminalWaits[host]);
  // The lesson has paused time on purpose, and its own button continues.
  const isExplained = useStories((state) => state.stepByDecision) && wait === 'paused';
  // A teacher who pauses a command's output to talk about it knows why it stands still.
  const hasOutput = useProjectedTerminal(({ height }) => height > 0);
  return (
    <div
      role="status"
      data-on-demand={hasOutput || undefined}
      className="flex-none [zoom:var(--overlay-zoom,1)] desktop:absolute desktop:right-4 desktop:bottom-0.5 desktop:z-[5]"
    >
      <ReplicasNotice key={host} host={host} />
      {wait && !isExplained && (
        <div className="flex min-h-7 items-center justify-between gap-3 rounded-control border border-line2 bg-card pr-px pl-3 text-small">
          <Reason wait={wait} />
        </div>
      )}
    </div>
  );
}

function Reason({ wait }: { wait: TerminalWait }): ReactNode {
  const isHeld = useCluster(({ snapshot }) => Boolean(snapshot?.raftHold));
  // Playing would only let the command time out.
  if (isHeld) return <span className="pr-3">{t`This command is waiting, because Raft messages are held.`}</span>;
  const isPaused = wait === 'paused';
  const resume = (): void => {
    if (isPaused) setPlaying(true);
    else void seekTo('now');
    // The button disappears. On a phone, the focus would open the keyboard.
    if (!isPhoneNow()) requestTerminalFocus();
  };
  return (
    <>
      {isPaused
        ? t`This command is waiting, because time is paused.`
        : t`This command is waiting, because you are viewing the past.`}
      <Button variant="inverse" size="small" icon={isPaused ? Play : ChevronsRight} onClick={resume}>
        {isPaused ? t`Play to continue` : t`Back to now`}
      </Button>
    </>
  );
}
