/** The rows of the messages in flight and of the links that have a fault. */
import type { LinkView, MessageView } from '../../protocol/snapshot.ts';
import type { Envelope, Hardware } from '../hardware/hardware.ts';

export function messageViews(hardware: Hardware): MessageView[] {
  const views: MessageView[] = [];
  for (const envelope of hardware.state.inFlight.values())
    if (envelope.from !== envelope.to && !envelope.quiet) views.push(messageView(envelope));
  return views;
}

/** A message as the page shows it. */
export function messageView(envelope: Envelope): MessageView {
  const { id, from, to, departs, arrives, kind, label, dropped } = envelope;
  return {
    id,
    from,
    to,
    departs,
    arrives,
    kind: kind.startsWith('relay.') ? kind.slice('relay.'.length) : kind,
    ...label,
    ...(dropped && { dropped }),
  };
}

export function linkViews(hardware: Hardware): LinkView[] {
  const views: LinkView[] = [];
  for (const { from, to, link } of hardware.changedLinks()) {
    const { cut, clogged, delay, jitter, loss } = link;
    views.push({ from, to, cut, clogged, delayMs: delay / 1000, jitterMs: jitter / 1000, loss });
  }
  return views;
}
