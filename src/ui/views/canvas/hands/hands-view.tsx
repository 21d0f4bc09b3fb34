/**
 * Words and buttons of the hands on the stage: tools to take, what the gesture under way would do, the islands that cuts have made, and what can
 * be done to several things at once.
 */

import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import { ActionButtons } from '../../../actions/action-buttons.tsx';
import { partitionActs } from '../../../actions/link-acts.ts';
import { carryOut } from '../../../actions/perform.ts';
import { IconButton } from '../../../components/icon-button.tsx';
import { refName, splitRef } from '../../../state/rows.ts';
import type { Island } from '../../../state/tools.ts';
import { type Gesture, useTools } from '../../../state/tools.ts';
import { useWorld } from '../../../state/world.ts';
import { LetterTag } from './cut-strip.tsx';
import { LinkPanelPlace } from './link-panel.tsx';
import { namesText } from './reach.ts';

/** What is over the stage. */
export default function HandsView(): JSX.Element {
  return (
    <>
      <HandsFoot />
      <LinkPanelPlace />
    </>
  );
}

/** Over the foot of the stage: what a gesture would do, else what can be done to all that is selected. */
function HandsFoot(): JSX.Element | null {
  const gesture = useTools((state) => state.gesture);
  const tool = useTools((state) => state.tool);
  const picked = useWorld((state) => state.picked);
  if (gesture) return <Foot label={t`What letting go does`}>{<GestureWords gesture={gesture} />}</Foot>;
  if (tool)
    return (
      <Foot label={t`What letting go does`}>
        {tool === 'scissors'
          ? t`Draw a line between machines, or a ring around some: it cuts all links that it crosses. Esc puts the scissors away.`
          : t`Draw a ring around what you want to select. Esc puts the lasso away.`}
      </Foot>
    );
  if (picked.length > 1) return <PickedBar picked={picked} />;
  return null;
}

function Foot({ label, children }: { label: string; children: ReactNode }): JSX.Element {
  return (
    <div
      role="status"
      aria-label={label}
      className="pointer-events-none absolute inset-x-0 bottom-2 mx-auto w-fit max-w-[calc(100%-32px)] border border-line2 bg-chrome px-3 py-2 text-small text-t1 shadow-[0_8px_24px_#0006]"
    >
      {children}
    </div>
  );
}

function GestureWords({ gesture }: { gesture: Gesture }): JSX.Element {
  if (gesture.kind === 'lasso') return <>{lassoWords(gesture.refs)}</>;
  if (gesture.kind !== 'scissors') return <>{gesture.words}</>;
  if (gesture.islands.length < 2) return <>{t`Nothing is between: no link is cut.`}</>;
  return (
    <ul className="flex flex-col gap-1">
      {gesture.islands.map((island) => (
        <IslandLine key={island.letter} island={island} />
      ))}
    </ul>
  );
}

function IslandLine({ island: { letter, machines, verdict } }: { island: Island }): JSX.Element {
  return (
    <li className="flex items-center gap-2">
      <LetterTag letter={letter} />
      <span>
        <b>{namesText(machines)}</b>: {verdict}
      </span>
    </li>
  );
}

function lassoWords(refs: readonly string[]): string {
  if (refs.length === 0) return t`Nothing is inside.`;
  if (refs[0]!.startsWith('machine:'))
    return refs.length > 1 ? t`${refs.length} machines inside.` : t`1 machine inside.`;
  return refs.length > 1 ? t`${refs.length} tasks inside.` : t`1 task inside.`;
}

/** Buttons for all that is selected: what an action means for the last one it means for the others. */
function PickedBar({ picked }: { picked: readonly `${string}:${string}`[] }): JSX.Element | null {
  const last = picked.at(-1)!;
  const names = useWorld((state) => picked.map((ref) => refName(state.snapshot, ref)).join('\n')).split('\n');
  const machines = picked.map(splitRef).filter(({ kind }) => kind === 'machine');
  const look =
    'inline-flex h-8 items-center gap-[6px] rounded-control border border-line2 px-[10px] text-small hover:bg-raise max-[720px]:h-11';
  return (
    <fieldset
      aria-label={t`Do something to all that is selected`}
      className="absolute inset-x-0 bottom-2 mx-auto flex w-fit max-w-[calc(100%-16px)] flex-wrap items-center gap-2 border border-line2 bg-chrome px-3 py-2 text-small shadow-[0_8px_24px_#0006]"
    >
      <span className="pr-1">
        <b>
          {picked.length} {t`selected:`}
        </b>{' '}
        {namesText(names)}
      </span>
      <ActionButtons reference={last} className="" />
      {machines.length === picked.length && (
        <button
          type="button"
          onClick={() => {
            const { snapshot } = useWorld.getState();
            if (!snapshot) return;
            carryOut(
              partitionActs(
                snapshot,
                machines.map(({ id }) => id),
              ),
            );
          }}
          className={look}
        >
          {t`Cut off from the rest`}
        </button>
      )}
      {machines.length === 2 && picked.length === 2 && (
        <button
          type="button"
          onClick={() => useTools.getState().set({ link: { from: machines[0]!.id, to: machines[1]!.id } })}
          className={look}
        >
          {t`Link between them…`}
        </button>
      )}
      <IconButton
        icon={X}
        name={t`Select nothing`}
        onClick={() => useWorld.getState().select(null)}
        className="size-8 max-[720px]:size-11"
      />
    </fieldset>
  );
}
