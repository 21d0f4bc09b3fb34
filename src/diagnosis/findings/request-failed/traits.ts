/** The ranking and display of the finding that the user's request has failed. ../traits.ts explains each field. */
import type { Finding, RequestEnd } from '../../../protocol/finding.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption shows it first, unless a problem of the cluster may be the reason.
  captionRole: ({ code, figures }, findings) =>
    code === 'request-failed' && (isUsersMistake(figures.end) || isUnrelated(figures.end, findings))
      ? 'as-answer'
      : 'as-symptom',
};

/** Returns true for a failure that no fault of the cluster can account for. */
const isUsersMistake = (end: RequestEnd): boolean =>
  end.is === 'refused'
    ? end.refusal.is === 'other-port' || end.refusal.is === 'loopback'
    : ['name-outside', 'name-apart', 'default-bridge', 'loopback'].includes(end.is);

/** Returns true if the worst problem is about another service than the one that was called. */
const isUnrelated = (end: RequestEnd, [worst]: readonly Finding[]): boolean =>
  'service' in end && worst?.subject.kind === 'service' && worst.subject.name !== end.service;
