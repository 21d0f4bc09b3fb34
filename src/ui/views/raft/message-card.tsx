/** The popover for clicked Raft messages: their fields, their outcome, and buttons to deliver or drop them. */
import { t } from '@lingui/core/macro';
import { Fragment, type JSX, type MouseEvent, useEffect } from 'react';
import { create } from 'zustand';
import { linkFailureText } from '../../../diagnosis/words/reasons.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import { dropMessage, makeRaftMove, pauseForMove } from '../../actions/raft-moves.ts';
import { Button } from '../../components/button.tsx';
import { AnchoredPopover } from '../../components/popover.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { decisionText } from './decision-text.ts';
import { messageFields, messageTitle } from './message-text.ts';
import { paperDifference } from './paper-differences.ts';

interface OpenCard {
  anchor: Element;
  messages: readonly MessageView[];
  resume(): void;
}

const useOpenCard = create<{ opened: OpenCard | null }>()(() => ({ opened: null }));

/** Time is paused while the card is open. */
export function openMessages(anchor: Element, messages: readonly MessageView[]): void {
  useOpenCard.setState(({ opened }) => ({ opened: { anchor, messages, resume: opened?.resume ?? pauseForMove() } }));
}

let isKeyboardMove = false;

/** Returns true once after Deliver or Drop was pressed by keyboard, so that the ring can focus the next message. */
export function takeKeyboardMove(): boolean {
  const wasKeyboardMove = isKeyboardMove;
  isKeyboardMove = false;
  return wasKeyboardMove;
}

function close(): void {
  useOpenCard.getState().opened?.resume();
  useOpenCard.setState({ opened: null });
}

export function MessageCard(): JSX.Element | null {
  const { opened } = useOpenCard();
  useEffect(() => close, []);
  if (!opened) return null;
  return (
    <AnchoredPopover anchor={opened.anchor} title={t`Message`} placement="bottom" onClose={close}>
      <div className="flex max-w-[min(840px,calc(100vw-56px))] flex-wrap gap-x-5 gap-y-3">
        {opened.messages.map((message) => (
          <Message key={message.id} message={message} />
        ))}
        {opened.messages.length === 0 && t`Only the latest messages are kept, and none from before the scenario began.`}
      </div>
    </AnchoredPopover>
  );
}

function Message({ message }: { message: MessageView }): JSX.Element {
  const { id, from, to, dropped } = message;
  const isHeld = useCluster(({ snapshot }) => Boolean(snapshot?.raftHold));
  const pending = useCluster(({ snapshot }) => snapshot?.messages)?.filter(({ isPending }) => isPending) ?? [];
  const isPending = pending.some((one) => one.id === id);
  const isBehind = pending.some((one) => one.from === from && one.to === to && one.id < id);
  const hasMoves = useHiddenParts(({ hidden }) => !hidden.includes('moves'));
  const arrival = useCluster(({ snapshot }) => snapshot?.recentMessages?.find((one) => one.id === id)?.arrival);
  const title = messageTitle(message);
  const difference = paperDifference(message, arrival?.decision);
  const thenClose =
    (act: () => void) =>
    ({ detail }: MouseEvent): void => {
      // A click that the keyboard has caused has a click count (`detail`) of 0.
      isKeyboardMove = isHeld && detail === 0;
      act();
      close();
    };
  return (
    <section aria-label={title} className="flex w-64 flex-col gap-1.5">
      <h3 className="font-bold">{title}</h3>
      <dl className="grid grid-cols-[auto_1fr] gap-x-3 text-small">
        {messageFields(message).map(([name, value]) => (
          <Fragment key={name}>
            <dt className="font-mono text-t2">{name}</dt>
            <dd className="min-w-0 font-semibold break-words">{value}</dd>
          </Fragment>
        ))}
      </dl>
      {dropped?.reasonCode && <p className="text-danger">{linkFailureText(dropped.reasonCode)}</p>}
      {!dropped && arrival && <p>{decisionText(to, arrival).sentence}</p>}
      {difference && (
        <p className="border-t border-line pt-1.5 text-small text-t2">
          <b className="block font-semibold">{t`The paper and etcd, Swarm's Raft library`}</b>
          {difference}
        </p>
      )}
      {!dropped && hasMoves && (
        <div className="mt-auto flex items-center gap-2 text-small text-t2">
          {isHeld && isPending && !isBehind && (
            <Button
              variant="primary"
              autoFocus
              onClick={thenClose(() => makeRaftMove({ kind: 'raft-deliver', from, to }))}
            >
              {t`Deliver`}
            </Button>
          )}
          <Button data-destructive variant="danger" onClick={thenClose(() => dropMessage(message))}>{t`Drop`}</Button>
          {!isPending && t`Goes back to before it arrived.`}
          {isHeld && isPending && isBehind && t`It waits behind an older message.`}
        </div>
      )}
    </section>
  );
}
