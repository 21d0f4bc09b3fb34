import type { RequestEnd } from '../../../protocol/finding.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  told: ({ figures, code }) => (code === 'request-failed' && isUsersMistake(figures.end) ? 'as-answer' : 'as-symptom'),
};

/** Returns true for a failure that no fault of the cluster can account for. */
const isUsersMistake = (end: RequestEnd): boolean =>
  end.is === 'refused'
    ? end.refusal.is === 'other-port' || end.refusal.is === 'loopback'
    : ['name-outside', 'name-apart', 'default-bridge', 'loopback'].includes(end.is);
