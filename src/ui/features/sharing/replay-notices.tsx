/** Saved work is opened by replaying it. These notices report a replay that differs, is unverified or cancelled. */
import { plural, t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useState } from 'react';
import type { Holder } from '../../../protocol/text-kinds.ts';
import { openAgain } from '../../actions/share-link.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { noticeCard } from '../../components/notice-card.ts';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { labelOf } from '../../components/text-label.ts';
import { dismissCancelledNotice, dismissReplayNotice, useOpening } from '../../state/opening.ts';
import { differenceTexts } from './difference-text.ts';
import { useRemainingClusterText } from './remaining-cluster.ts';

const SHOWN_AT_FIRST = 3;

export function ReplayNotice(): JSX.Element | null {
  const replay = useOpening((state) => state.replay);
  if (!replay) return null;
  if (replay.omitted)
    return (
      <Notice
        title={t`The sender kept parts of this cluster private`}
        text={
          replay.match === 'different'
            ? t`It has turned out differently without these. Files are missing, and placeholders stand in for the rest.`
            : t`These stayed with the sender. Files are missing, and placeholders stand in for the rest.`
        }
        onDismiss={dismissReplayNotice}
      >
        <Sentences name={t`What the sender has withheld`} texts={omittedTexts(replay.omitted)} />
      </Notice>
    );
  return replay.match === 'different' ? (
    <Notice
      title={t`This cluster turned out differently`}
      text={t`Either the simulator has changed since it was saved, or the saved data was edited. You can keep working with it.`}
      onDismiss={dismissReplayNotice}
    >
      <Sentences name={t`What differs`} texts={differenceTexts(replay.differences)} />
    </Notice>
  ) : (
    <Notice
      title={t`This cluster could not be verified`}
      text={t`Either the simulator has changed since it was saved, or the saved data was edited. Its commands and faults were repeated, but it has no record of its state, so the leader or the tasks may differ from what was saved.`}
      onDismiss={dismissReplayNotice}
    />
  );
}

const omittedTexts = (omitted: readonly Holder[]): string[] => [
  ...new Set(
    omitted.map(({ kind, name }) => labelOf({ kind, name: name.replace(/~$/, ''), isEarlier: name.endsWith('~') })),
  ),
];

export function CancelledNotice(): JSX.Element | null {
  const cancelled = useOpening((state) => (state.opening ? null : state.cancelled));
  const whichCluster = useRemainingClusterText();
  if (!cancelled) return null;
  const { source } = cancelled;
  const isSaved = source !== null && 'kept' in source;
  return (
    <Notice
      title={t`Opening was cancelled`}
      text={isSaved ? t`${whichCluster} The saved one is still listed under Open.` : whichCluster}
      onDismiss={dismissCancelledNotice}
    >
      {source && <Button className="mt-2" onClick={() => openAgain(source)}>{t`Try again`}</Button>}
    </Notice>
  );
}

function Notice(props: { title: string; text: string; onDismiss: () => void; children?: ReactNode }): JSX.Element {
  return (
    <aside aria-label={t`Saved work`} className={`${noticeCard} items-start`}>
      <div className="min-w-0 flex-1 py-[6px]">
        <div role="status">
          <p className="font-semibold">{props.title}</p>
          <p className="text-t2">{props.text}</p>
        </div>
        {props.children}
      </div>
      <CloseButton aria-label={t`Dismiss`} onClick={props.onDismiss} />
    </aside>
  );
}

function Sentences({ name, texts }: { name: string; texts: readonly string[] }): JSX.Element {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? texts : texts.slice(0, SHOWN_AT_FIRST);
  const hidden = texts.length - shown.length;
  return (
    <>
      <ScrollRegion name={name} className="mt-1 max-h-[30dvh] overflow-y-auto">
        <ul className="list-disc pl-5 break-words">
          {shown.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </ScrollRegion>
      {hidden > 0 && (
        <Button className="mt-2" onClick={() => setShowsAll(true)}>
          {plural(hidden, { one: 'Show # more', other: 'Show # more' })}
        </Button>
      )}
    </>
  );
}
