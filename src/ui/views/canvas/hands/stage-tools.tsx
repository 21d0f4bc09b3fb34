/** What belongs to the stage as a whole: the way back from a zoom and from cuts, and the tools to take into the hand. */
import { t } from '@lingui/core/macro';
import { Lasso, Scissors } from 'lucide-react';
import type { JSX } from 'react';
import { mendActs } from '../../../actions/link-acts.ts';
import { carryOut } from '../../../actions/perform.ts';
import { IconButton } from '../../../components/icon-button.tsx';
import { toggleTool, useTools } from '../../../state/tools.ts';
import { useWatched } from '../../../state/watched.ts';
import { useWorld } from '../../../state/world.ts';
import { ChecksButton } from '../checks-button.tsx';

/** Beside the narrator; on a phone among the chips. */
export default function StageTools({ phone = false }: { phone?: boolean }): JSX.Element {
  const hasHands = useWorld(({ lens }) => lens === 'cluster' || lens === 'raft');
  const watched = useWatched();
  const showAll = useTools((state) => state.showAll);
  const hasCuts = useWorld(({ snapshot }) => (snapshot?.links?.length ?? 0) > 0);
  const look =
    'h-8 rounded-control border border-line2 bg-stage px-3 text-small whitespace-nowrap hover:bg-raise max-[720px]:h-11';
  return (
    <div
      role="toolbar"
      aria-label={t`Stage`}
      className={phone ? 'flex flex-none items-center' : 'flex flex-none items-center gap-1 pr-4'}
    >
      {hasCuts && (
        <button
          type="button"
          className={look}
          onClick={() => {
            const { snapshot } = useWorld.getState();
            if (snapshot) carryOut(mendActs(snapshot));
          }}
        >
          {t`Mend all links`}
        </button>
      )}
      {hasHands && showAll && (
        <button type="button" className={look} onClick={showAll}>
          {t`Show all`}
        </button>
      )}
      <span className={phone ? 'min-w-[39px]' : ''}>
        <ChecksButton phone={phone} />
      </span>
      {hasHands && !watched && <ToolButtons />}
    </div>
  );
}

/** Tools that stay in the hand until the next gesture ends. */
function ToolButtons(): JSX.Element {
  const tool = useTools((state) => state.tool);
  const look = 'size-8 aria-pressed:bg-inverse aria-pressed:text-on-inverse max-[720px]:size-11';
  return (
    <>
      <IconButton
        icon={Scissors}
        name={t`Scissors: part the machines`}
        shortcut="x"
        pressed={tool === 'scissors'}
        onClick={() => toggleTool('scissors')}
        className={look}
      />
      <IconButton
        icon={Lasso}
        name={t`Lasso: select several`}
        shortcut="l"
        pressed={tool === 'lasso'}
        onClick={() => toggleTool('lasso')}
        className={look}
      />
    </>
  );
}
