/**
 * Decides which experiments share a copy of the cluster. With a copy for each, the time would grow with the square of
 * the number of services.
 */
import type { Baseline } from './baseline.ts';
import type { Plan } from './plan.ts';
import { MOST_ROUTES, type Route } from './routes.ts';
import { withCallers } from './subjects.ts';

/** Each kind of experiment gets this many copies, and more only for services that depend on each other. */
export const COPIES = 8;

export function routesFor({ serviceId, isBaseline }: Plan, { routes, suspect }: Baseline): Route[] {
  return (isBaseline ? suspect : routes)
    .filter(({ reaches }) => serviceId === undefined || reaches.has(serviceId))
    .slice(0, MOST_ROUTES);
}

/** Returns a function that tells whether a fault of one service can be felt in the other, or in its requests. */
export function relations({ snapshot, subjects, routes }: Baseline): (a: string, b: string) => boolean {
  const felt = new Map<string, Set<string>>();
  for (const { id, cluster } of subjects.values()) {
    const alongside = routes.flatMap(({ reaches }) => (reaches.has(id) ? [...reaches] : []));
    felt.set(id, new Set([...withCallers(id, snapshot), ...alongside, ...(cluster?.serviceIds ?? [])]));
  }
  return (a, b) => felt.get(a)!.has(b) || felt.get(b)!.has(a);
}

export function roundsOf(plans: readonly Plan[], baseline: Baseline): Plan[][] {
  const width = Math.ceil(baseline.services.length / COPIES);
  const areRelated = relations(baseline);
  const goTogether = (a: Plan, b: Plan): boolean =>
    a.kind === b.kind &&
    [a, b].every((one) => one.serviceId && !one.runsAlone) &&
    !areRelated(a.serviceId!, b.serviceId!);
  const rounds: Plan[][] = [];
  for (const plan of plans) {
    const round = rounds.find(
      (others) =>
        others.length < width &&
        others.every((other) => goTogether(plan, other)) &&
        [plan, ...others].flatMap((one) => routesFor(one, baseline)).length <= MOST_ROUTES,
    );
    if (round) round.push(plan);
    else rounds.push([plan]);
  }
  return rounds;
}
