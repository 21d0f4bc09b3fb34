/** Reads the requests that the user has sent to the stack, in the Browser or from a host's shell, from the recording. */
import { headerOf } from '../../lib/header-of.ts';
import { type Destination, destinationOf, isPreflight } from '../../protocol/browser-request.ts';
import type { CallRequest } from '../../protocol/network-call.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import { isRead } from '../../sandbox/simulation/world-driver.ts';
import { isMeantToFail, shapeOf } from './page/page-call.ts';
import type { TestOrder } from './test-order.ts';

export interface OwnRequest extends CallRequest {
  input: RecordedInput;
  /** How many inputs came before it. */
  index: number;
  port: number;
  destination: Destination | null;
  /** No service has changed since. */
  isCurrent: boolean;
  /** It is a `GET` that any client could send. */
  isPlain: boolean;
}

const MOST_READS = 12;
/** Beyond these, only the latest write to each address is repeated. */
const MOST_WRITES = 30;
const USUAL_HEADER = /^(accept.*|user-agent|host|referer|origin|sec-.*|connection|cache-control|content-.*|if-.*)$/i;
const SERVICE_CHANGE = /^service\.(created|updated|rolled-back)$/;

export const isNodeName = (host: string, { machines }: Snapshot): boolean =>
  /^(localhost|127\.0\.0\.1|0\.0\.0\.0)$/.test(host) ||
  machines.some(({ name, address }) => host === name || host === address);

/** Returns them oldest first. Of the reads of one address, only the latest is among them. */
export function ownRequestsOf({
  world,
  run,
  copiedInputs = [],
}: Pick<TestOrder, 'world' | 'run' | 'copiedInputs'>): OwnRequest[] {
  const inputs = [...(run?.inputs ?? []), ...copiedInputs];
  const snapshot = world.snapshot();
  const { stack, at: deployedAt = 0 } = snapshot.commands?.file ?? {};
  const services = snapshot.services.filter((one) => one.stack === stack);
  const ports = services.flatMap((one) => one.ports.map(({ published }) => published));
  const changedAt = [...world.events()].findLast(({ kind }) => SERVICE_CHANGE.test(kind))?.at ?? 0;
  const all = inputs.flatMap((input, index): OwnRequest | [] => {
    if (input.kind !== 'connect' || input.call.kind !== 'connect') return [];
    const { origin, call } = input;
    const { request, target } = call;
    const destination = destinationOf(request);
    const isToStack =
      ports.includes(target.port) && (origin === 'outside' || (!origin.container && isNodeName(target.host, snapshot)));
    const isLasting =
      (call.hold && !request.keepAlive) ||
      headerOf(request.headers, 'upgrade') ||
      headerOf(request.headers, 'accept') === 'text/event-stream';
    const isCall =
      request.protocol === 'http' && /^(document|empty)$/.test(destination ?? 'empty') && !isPreflight(request);
    if (!isToStack || !isCall || isLasting || isMeantToFail(request.path)) return [];
    const isPlain = request.method === 'GET' && Object.keys(request.headers).every((name) => USUAL_HEADER.test(name));
    const isCurrent = input.at >= Math.max(deployedAt, changedAt);
    return { ...request, input, index, port: target.port, destination, isCurrent, isPlain };
  });
  const latest = (some: readonly OwnRequest[]): OwnRequest[] =>
    [...Map.groupBy(some.toReversed(), ({ method, port, path }) => `${method} ${port} ${shapeOf(path)}`).values()].map(
      ([one]) => one!,
    );
  const writes = all.filter((one) => !isRead(one));
  const chosen = new Set([
    ...latest(all.filter(isRead)).slice(0, MOST_READS),
    ...latest(writes).slice(0, MOST_WRITES),
    ...writes.filter(({ isCurrent }) => isCurrent).slice(-MOST_WRITES),
  ]);
  return all.filter((one) => chosen.has(one));
}

/** Two lists with the same signature lead to the same verdict on the same cluster. */
export const signatureOf = (requests: readonly OwnRequest[]): string =>
  requests
    .map((one) =>
      isRead(one) ? `${one.port} ${shapeOf(one.path)} ${one.isPlain} ${one.isCurrent}` : String(one.index),
    )
    .sort()
    .join();
