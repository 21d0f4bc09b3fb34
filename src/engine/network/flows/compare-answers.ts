/**
 * Compares how the tasks of one service have answered the user's requests. A task that asks no other service answers
 * from its own memory and files, so a disagreement shows state that the tasks do not share. Answers that differ only in
 * a host name, an address or a time are no disagreement.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { Disagreement, SocketEnd } from '../../../protocol/sockets.ts';

export interface Answer {
  readonly server: SocketEnd;
  /** Tasks with other images or settings may well answer differently. */
  readonly version: string;
  readonly at: Micros;
  readonly method: string;
  readonly path: string;
  /** The request's cookies and authorization. */
  readonly credentials: string;
  readonly requestBody: string;
  readonly status: number;
  /** Without the task's own names and addresses. */
  readonly body: string;
  /** The `name=value` of a cookie that it has set. */
  readonly cookie: string | undefined;
  /** The task called another service meanwhile. */
  readonly hasCalled: boolean;
  readonly hasVolume: boolean;
  /** The number of requests that the task had received by then, from anybody. */
  readonly received: number;
}

type Verdict = Pick<Disagreement, 'about' | 'server' | 'other' | 'status'>;

/** The statuses with which a program says that it does not know a visitor or an item. */
const REFUSALS = [302, 303, 400, 401, 403, 404, 410];
const NUMBER = /\d+(?:\.\d+)?/g;

const isRead = ({ method }: Answer): boolean => method === 'GET' || method === 'HEAD';
const isAccepted = ({ status }: Answer): boolean => status >= 200 && status < 300;
const shapeOf = ({ body }: Answer): string => body.replace(NUMBER, '0');
const isByOther = (a: Answer, b: Answer): boolean => a.server.id !== b.server.id;

const isSameRequest = (a: Answer, b: Answer): boolean =>
  a.method === b.method && a.path === b.path && a.credentials === b.credentials && a.requestBody === b.requestBody;

/** Returns the disagreement that the last of these answers shows. They are in order of time. */
export function disagreementIn(answers: readonly Answer[]): Verdict | null {
  const last = answers.at(-1)!;
  const all = answers.filter(
    ({ server, version }) => server.workload.id === last.server.workload.id && version === last.version,
  );
  // Another request may have changed what the answer should be. Even a GET may write to a volume that the tasks share.
  const mayChange = (one: Answer): boolean => !isRead(one) || one.cookie !== undefined || one.hasVolume;
  const changedAt = all.findLastIndex((one) => !isSameRequest(one, last) && mayChange(one));
  const repeats = all.slice(changedAt + 1).filter((one) => isSameRequest(one, last));
  return refusal(repeats, all) ?? ownCount(repeats) ?? ownContent(repeats, all);
}

function refusal(repeats: readonly Answer[], all: readonly Answer[]): Verdict | null {
  const refused = repeats.findLast(({ status }) => REFUSALS.includes(status));
  if (!refused || refused.hasCalled) return null;
  // A task that has also accepted the request has changed its mind, as after a logout.
  if (repeats.some((one) => isAccepted(one) && !isByOther(one, refused))) return null;
  const { server, status, credentials } = refused;
  const isAboutVisitor = credentials !== '' && status !== 404 && status !== 410;
  const accepted = repeats.findLast((one) => isAccepted(one) && isByOther(one, refused));
  if (accepted) return { about: isAboutVisitor ? 'session' : 'missing', server, other: accepted.server, status };
  // Only the first use of a cookie is judged by itself. If its issuer refuses it too, the cause is another.
  const login = all.at(-2);
  const isFromOther = login?.cookie && !login.hasCalled && login.status < 400 && isByOther(login, refused);
  return isFromOther && status === 401 && credentials.includes(login.cookie)
    ? { about: 'session', server, other: login.server, status }
    : null;
}

/** Finds a number that rises with each task's own requests, and not with those of the other. */
function ownCount(repeats: readonly Answer[]): Verdict | null {
  const last = repeats.at(-1)!;
  const other = repeats.findLast((one) => isByOther(one, last));
  if (!other || repeats.some((one) => one.hasCalled || !isAccepted(one) || shapeOf(one) !== shapeOf(last))) return null;
  const numbers = repeats.map(({ body }) => (body.match(NUMBER) ?? []).map(Number));
  const isOwnCount = (_: number, place: number): boolean => {
    const values = numbers.map((row) => row[place]!);
    const steps = repeats.flatMap((one, at) => {
      const before = repeats.findLastIndex((earlier, index) => index < at && !isByOther(earlier, one));
      return before < 0 ? [] : { rise: values[at]! - values[before]!, most: one.received - repeats[before]!.received };
    });
    const isShared = values.every((value, at) => at === 0 || value > values[at - 1]!);
    const isPlausible = steps.length > 1 || repeats.every(({ received }, at) => values[at]! <= received);
    return steps.length > 0 && steps.every(({ rise, most }) => rise >= 1 && rise <= most) && !isShared && isPlausible;
  };
  return numbers[0]!.some(isOwnCount)
    ? { about: 'count', server: last.server, other: other.server, status: last.status }
    : null;
}

function ownContent(repeats: readonly Answer[], all: readonly Answer[]): Verdict | null {
  const last = repeats.at(-1)!;
  const write = all.findLast((one) => !isRead(one) && one.status < 400);
  if (!write || write.hasCalled || !isRead(last) || repeats.some((one) => one.hasCalled || !isAccepted(one)))
    return null;
  const [away, home] = [true, false].map((isAway) => repeats.filter((one) => isByOther(one, write) === isAway));
  const [stale, fresh] = [away!.at(-1), home!.at(-1)];
  if (!stale || !fresh || stale.body === fresh.body) return null;
  // A time or a random value differs too, so the difference has to last, or to be the text that was written.
  const isSteady = [away!, home!].some((own) => own.length > 1 && own.every(({ body }) => body === own[0]!.body));
  const isWritten = (write.requestBody.match(/\p{L}{3,}/gu) ?? []).some(
    (word) => fresh.body.includes(word) && !stale.body.includes(word),
  );
  return isSteady || isWritten
    ? { about: 'content', server: stale.server, other: fresh.server, status: stale.status }
    : null;
}
