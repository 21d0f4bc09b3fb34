/** Sends the requests that the test's clients cannot send again and again: writes, and reads with a login. */
import type { CallRequest } from '../../protocol/network-call.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { standingsOf } from '../../sandbox/observer/standing.ts';
import type { Request } from './page/page-call.ts';
import {
  databaseErrorIn,
  PATIENT_MS,
  PLAIN_GET,
  type Route,
  reachedBy,
  send,
  sourceOfError,
  type Target,
} from './routes.ts';

export interface Attempt extends Request {
  /** A `form` was filled in with made-up values. A request of the user's is `earlier` if its own moment is of no use. */
  source: 'form' | 'user' | 'earlier';
  port: number;
  headers: CallRequest['headers'];
  body: string;
  /** That of the answer, or of a form's page afterwards if that fails. Null: there was no answer. */
  status: number | null;
  /** The ids of the services that it passed through. */
  reaches: ReadonlySet<string>;
  /** The innermost of them that has failed, if one has. */
  serviceId: string;
  databaseError: string | undefined;
  /** Copies the cluster as a failure has left it, with the program's log. */
  aftermath: (() => Trial) | null;
  /** A database holds data afterwards. */
  isStored: boolean;
}

export const hasFailed = ({ status }: Pick<Attempt, 'status'>): boolean => status === null || status >= 500;
export const isAccepted = ({ status, databaseError }: Attempt): boolean =>
  status !== null && status < 400 && !databaseError;

/** The trial keeps what it writes. */
export async function attempt(
  trial: Trial,
  source: Attempt['source'],
  target: Target,
  request: Pick<CallRequest, 'method' | 'headers' | 'body'>,
): Promise<Attempt> {
  const result = await send(trial, target, request, PATIENT_MS);
  const snapshot = trial.world.snapshot();
  const status = result.ok ? result.response.status : null;
  return {
    source,
    method: request.method,
    path: target.path,
    port: target.port,
    headers: request.headers,
    body: request.body,
    status,
    reaches: reachedBy(result.flow, snapshot).add(target.serviceId),
    serviceId: sourceOfError(result.flow, snapshot) ?? target.serviceId,
    databaseError: databaseErrorIn(result.flow, snapshot),
    aftermath: hasFailed({ status }) ? trial.freeze() : null,
    isStored: [...standingsOf(snapshot).values()].some(({ live }) =>
      live.some(({ container }) => container.holds?.count),
    ),
  };
}

export interface FilledForm {
  page: Route;
  path: string;
  body: string;
}

export async function submitForm(trial: Trial, { page, path, body }: FilledForm): Promise<Attempt> {
  const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
  const posted = await attempt(trial, 'form', { ...page, path }, { method: 'POST', headers, body });
  if (hasFailed(posted)) return posted;
  // A page may fail only once it has something to show.
  const { status, aftermath } = await attempt(trial, 'form', page, PLAIN_GET);
  return aftermath ? { ...posted, status, aftermath } : posted;
}
