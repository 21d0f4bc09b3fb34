/** Submits the form on a page of the user's own program, because all other requests of the test only read. */
import type { CallResult } from '../../protocol/network-call.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { standingsOf } from '../../sandbox/observer/standing.ts';
import { type Form, firstForm } from './page-form.ts';
import { type Route, send, works } from './routes.ts';
import type { Subject } from './subjects.ts';

export interface Write extends Form {
  /** The program that has the form. */
  serviceId: string;
  /** That of the answer, or of the page afterwards if that fails. Null: there was no answer. */
  status: number | null;
  /** Copies the cluster as a failure has left it, with the program's log. */
  aftermath: (() => Trial) | null;
  /** A database of the stack holds data afterwards. */
  isStored: boolean;
}

export const hasFailed = ({ status }: Pick<Write, 'status'>): boolean => status === null || status >= 500;
export const isAccepted = ({ status }: Write): boolean => status !== null && status < 400;

const statusOf = (result: CallResult): number | null => (result.ok ? result.response.status : null);

/** Submits one form for each route that has one. The trial keeps what they write. */
export async function submitForms(
  trial: Trial,
  routes: readonly Route[],
  services: readonly Subject[],
): Promise<Write[]> {
  const writes: Write[] = [];
  for (const route of routes.filter(works)) {
    const serviceId = services.find(({ id, isOwnCode }) => isOwnCode && route.reaches.has(id))?.id;
    const page = serviceId ? await send(trial, route) : null;
    const form = page?.ok && firstForm(page.response.body, route.path);
    if (!serviceId || !form) continue;
    const answer = statusOf(await send(trial, { ...route, path: form.path }, form.body));
    // A page may fail only once it has something to show.
    const after = hasFailed({ status: answer }) ? answer : statusOf(await send(trial, route));
    const isFailure = hasFailed({ status: after });
    const standings = standingsOf(trial.world.snapshot());
    writes.push({
      ...form,
      serviceId,
      status: isFailure ? after : answer,
      aftermath: isFailure ? trial.freeze() : null,
      isStored: services.some(({ id }) => standings.get(id)?.live.some(({ container }) => container.holds?.count)),
    });
  }
  return writes;
}
