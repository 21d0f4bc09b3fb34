/** Counts the requests that an experiment's clients send and lose. */
import type { Micros } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Route } from './routes.ts';

export interface Traffic {
  route: Route;
  sent: number;
  lost: number;
  /** Those of `lost` that got a status from 400 to 499, on a route that should give none. */
  rejected: number;
  /** The times of the first and the last loss are among these. */
  lostAt: Micros[];
}

/** A proxy that has lost a route answers 404, which the load generators take for an answer. */
export function trafficMeter(routes: ReadonlyMap<number, Route>): (snapshot: Snapshot) => Traffic[] {
  const rejections = new Map<number, { count: number; from: Micros; to: Micros }>();
  return ({ network, now }) =>
    (network?.loads ?? []).flatMap(({ id, sent, failed, failedBetween, clientErrors = 0 }) => {
      const route = routes.get(id);
      if (!route) return [];
      const rejected = route.misses || (route.status ?? 0) < 400 ? clientErrors : 0;
      const { count = 0, from = now } = rejections.get(id) ?? {};
      if (rejected > count) rejections.set(id, { count: rejected, from, to: now });
      const lostAt = [failedBetween, rejections.get(id)].flatMap((span) => (span ? [span.from, span.to] : []));
      return { route, sent, lost: failed + rejected, rejected, lostAt };
    });
}
