/** Builds the rows of the Details tab that say what is inside a task: its ports, connections and open requests. */
import { plural, t } from '@lingui/core/macro';
import { containerTitle } from '../../../diagnosis/words/names.ts';
import { dropReasonText } from '../../../diagnosis/words/reasons.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ContainerSockets, OpenConnections } from '../../../protocol/sockets.ts';
import type { DetailRow } from './detail-rows.ts';

/** A database has a line for each of its clients. The list ends with a count after this many. */
const MOST_LINES = 6;
const SECOND: Micros = 1_000_000;

/** Shorter times than a second would only flicker. */
const roughSpan = (span: Micros): string => (span < 60 * SECOND ? `${Math.round(span / SECOND)} s` : spanText(span));

export function socketRows(sockets: ContainerSockets): DetailRow[] {
  const { at: now, listening, connections, failedCalls, lost } = sockets;
  const [connecting, open] = [true, false].map((is) =>
    connections.filter(({ state }) => (state === 'connecting') === is),
  );
  const attempts = failedCalls.map(({ target: { host, port }, count, reason, at }) => {
    const [address, result, ago] = [`${host}:${port}`, dropReasonText(reason), roughSpan(now - at)];
    return plural(count, {
      one: `${address} failed ${ago} ago (${result})`,
      other: `${address} failed # times, last ${ago} ago (${result})`,
    });
  });
  const losses = lost.map(({ peer: end, at }) => {
    const [peer, ago] = [containerTitle(end), roughSpan(now - at)];
    return t`to ${peer}, ${ago} ago`;
  });
  return [
    row(t`Listens on`, listening.length > 0 ? listening.map(listenerText) : [t`No port`]),
    row(
      t`Connections`,
      open!.map((one) => connectionText(one, now)),
    ),
    row(t`Attempts`, [...connecting!.map((one) => connectionText(one, now)), ...attempts]),
    row(t`Lost connection`, losses),
    row(t`Unanswered`, unansweredTexts(sockets)),
  ].filter(({ values }) => values.length > 0);
}

function row(name: string, all: readonly string[]): DetailRow {
  const texts = [...new Set(all)];
  const count = texts.length - MOST_LINES;
  const shown = count > 1 ? [...texts.slice(0, MOST_LINES), t`and ${count} more`] : texts;
  return { name, values: shown.map((text) => ({ text })), style: 'lines' };
}

function listenerText({ protocol, addresses, ...socket }: ContainerSockets['listening'][number]): string {
  const port = protocol === 'tcp' ? String(socket.port) : `${socket.port}/${protocol}`;
  const address = addresses?.join(', ');
  return address ? t`Port ${port}, only ${address}` : t`Port ${port}, every address`;
}

function connectionText(connections: OpenConnections, now: Micros): string {
  const { way, count, target } = connections;
  const outsider = way === 'out' ? `${target.host}:${target.port}` : t`a client`;
  const peer = connections.peer ? containerTitle(connections.peer) : outsider;
  const state = stateText(connections, now);
  return way === 'out' ? t`${count} to ${peer}, ${state}` : t`${count} from ${peer}, ${state}`;
}

function stateText({ state, usedAt, gone, resendAt }: OpenConnections, now: Micros): string {
  const span = roughSpan(now - usedAt);
  const wait = resendAt !== undefined && roughSpan(Math.ceil((resendAt - now) / SECOND) * SECOND);
  if (gone) return wait ? t`other end gone, resends in ${wait}` : t`other end gone`;
  if (wait) return t`resends in ${wait}`;
  if (state === 'connecting') return t`connecting for ${span}`;
  return state === 'idle' ? t`idle for ${span}` : t`awaiting an answer for ${span}`;
}

function unansweredTexts({ at: now, unanswered, givenUp }: ContainerSockets): string[] {
  const [span, ago] = [roughSpan(now - (unanswered?.since ?? now)), roughSpan(now - (givenUp?.at ?? now))];
  return [
    unanswered &&
      plural(unanswered.count, { one: `# request, for ${span}`, other: `# requests, the oldest for ${span}` }),
    givenUp &&
      plural(givenUp.count, {
        one: `# client gave up ${ago} ago`,
        other: `# clients gave up, the last ${ago} ago`,
      }),
  ].filter((text) => text !== null);
}
