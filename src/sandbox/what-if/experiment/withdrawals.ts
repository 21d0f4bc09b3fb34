/** Finds the services that a change has taken away. They lose no task and no request, which would pass for a cure. */
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Run } from '../../../protocol/what-if.ts';

/** The names of the services that are meant to have tasks, and of those that publish a port. */
export interface Offering {
  desired: string[];
  published: string[];
}

/** Jobs are meant to end, and so are left out. */
export function offeringOf({ services }: Snapshot): Offering {
  const lasting = services.filter(({ mode }) => mode === 'replicated' || mode === 'global');
  return {
    desired: lasting.filter(({ desired }) => desired > 0).map(({ name }) => name),
    published: lasting.filter(({ ports }) => ports.length > 0).map(({ name }) => name),
  };
}

/** Returns what `one` has and `other` lacks. */
export const without = (one: Offering, other: Offering): Offering => ({
  desired: one.desired.filter((name) => !other.desired.includes(name)),
  published: one.published.filter((name) => !other.published.includes(name)),
});

export const isEmpty = ({ desired, published }: Offering): boolean => desired.length + published.length === 0;

/** A service that is shut down never recovers, and a count of failed requests means nothing once clients cannot call. */
export function withWithdrawals(run: Run, { desired, published }: Offering): Run {
  const figures = { ...run.figures };
  if (desired.length > 0 && 'recovered' in figures) figures.recovered = null;
  if (published.length > 0 && figures.failedRequests !== null) delete figures.failedRequests;
  const unpublished = published.filter((name) => !desired.includes(name));
  return {
    ...run,
    figures,
    ...(desired.length > 0 && { shutDown: desired }),
    ...(unpublished.length > 0 && { unpublished }),
  };
}
