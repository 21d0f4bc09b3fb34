/** Finds the writes that the user's program keeps only in its memory. */
import { isRead } from '../../../sandbox/simulation/world-driver.ts';
import { type Attempt, isAccepted } from '../attempts.ts';
import type { Baseline } from '../baseline.ts';
import { type Request, shapeOf } from '../page/page-call.ts';
import { send } from '../routes.ts';

/** With digits before it, a number stays a number. */
const MARK = '907135';
/** The start of each value of a form, and of each string value of JSON. */
const TEXT_START = /(?<=(?:^|&)[^=&{]+=|": ?")(?=[\p{L}\d%])/gu;
const MOST_WRITES = 3;

/** Each write is repeated with marked text. It is kept if a page then shows the mark, although it reached no storage. */
export async function writesKeptInMemory(baseline: Baseline): Promise<Request[]> {
  const { attempts, markers, routes, services, visit } = baseline;
  if (markers.length === 0) return [];
  const hasStorage = (id: string): boolean =>
    baseline.looseFiles.has(id) ||
    Boolean(baseline.subjects.get(id)?.store) ||
    markers.some(({ serviceId }) => serviceId === id);
  const suspects = attempts.filter((one) => !isRead(one) && isAccepted(one) && ![...one.reaches].some(hasStorage));
  const distinct = new Map(suspects.map((one): [string, Attempt] => [`${one.method} ${shapeOf(one.path)}`, one]));
  const kept: Request[] = [];
  for (const { method, path, port, headers, body, reaches } of [...distinct.values()].slice(-MOST_WRITES)) {
    const entry = routes.find((route) => route.port === port);
    const marked = body.replace(TEXT_START, MARK);
    if (!entry || marked === body) continue;
    const trial = baseline.copy();
    const sent = Object.fromEntries(Object.entries(headers).filter(([name]) => !/^content-length$/i.test(name)));
    await send(trial, { ...entry, path }, { method, headers: sent, body: marked });
    // The balancer takes the replicas in turn.
    const replicas = Math.max(1, ...services.flatMap(({ id, live }) => (reaches.has(id) ? live.length : [])));
    for (const page of visit.answered.flatMap((one) => Array.from({ length: replicas }, () => one))) {
      const result = await send(trial, page);
      if (!result.ok || !result.response.body.includes(MARK)) continue;
      kept.push({ method, path: shapeOf(path) });
      break;
    }
  }
  return kept;
}
