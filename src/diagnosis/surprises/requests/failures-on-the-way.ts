/** Finds requests that keep failing in the network although their service has working tasks, for the caption. */
import type { RequestsCause, RequestsSurprise } from '../../../protocol/surprise.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { type FindingEntry, type FindingSet, isFindingEntry } from '../../findings/rule.ts';
import { affectedVisits } from './affected-visits.ts';

type Failing = FindingEntry<'requests-failing'>;

/**
 * Returns a surprise for each fault (a firewall, a link) that `requests-failing` findings name as their `cause`. All
 * absent nodes share one.
 */
export function failuresOnTheWay(situation: Situation, found: FindingSet): RequestsSurprise[] {
  const all = found.withCode('requests-failing').filter(({ severity }) => severity === 'problem');
  // A service whose requests also fail for a reason of its own would not be answered without the fault either.
  const failing = all.filter(
    ({ subject, figures }) =>
      figures.from !== subject.name && all.every((one) => one.cause || one.subject.id !== subject.id),
  );
  const faults = [...new Set(failing.map(({ cause }) => cause))]
    .filter(isFindingEntry)
    .sort((a, b) => a.origin.id - b.origin.id);
  const absences = faults.filter(({ traits }) => traits.category === 'absence');
  // True if no request fails for another reason than an absent node.
  const isOnly = all.every(({ cause }) => isFindingEntry(cause) && absences.includes(cause));
  // Requests hit the silent nodes in turn, so all are named to keep the sentence stable.
  const silent = found.withCode('node-silent').filter(({ figures }) => figures.outage !== null);
  const nodes = [
    ...new Set([...absences, ...silent, ...found.withCode('node-rejoining')].map(({ subject }) => subject.name)),
  ].sort();
  return faults.flatMap((fault) => {
    const cause = fault === absences[0] ? ({ is: 'absent-node', nodes, isOnly } as const) : causeOf(fault);
    const caused = failing.filter((one) => one.cause === fault).sort((a, b) => a.since.at - b.since.at);
    return cause ? surpriseOf(fault, cause, caused, situation) : [];
  });
}

/** Names one service, to keep the sentence stable: one that is never answered, or else the first that failed. */
function surpriseOf(
  { id, origin }: FindingEntry,
  cause: RequestsCause,
  failing: readonly Failing[],
  situation: Situation,
): RequestsSurprise {
  const isUnanswered = ({ figures }: Failing): boolean =>
    situation.connections.some(
      ({ from, target, lastSuccessAt }) =>
        (from?.name ?? null) === figures.from &&
        target.host === figures.target &&
        target.port === figures.port &&
        (lastSuccessAt ?? 0) < origin.at + SECOND,
    );
  const unanswered = cause.is === 'absent-node' ? undefined : failing.find(isUnanswered);
  const { subject } = unanswered ?? failing[0]!;
  // A connection that has never been answered does not lead to its service, so the visits are found through its caller
  // too.
  const caller = situation.snapshot.services.find(({ name }) => name === unanswered?.figures.from);
  const visits = unanswered ? affectedVisits([subject.id, caller?.id ?? subject.id], false, situation) : [];
  const effect = visits.length > 0 ? 'all' : 'some';
  return {
    is: 'requests',
    id: `requests:${id}`,
    effect,
    since: origin.at,
    event: origin.id,
    services: [subject.name],
    visits,
    cause,
    finding: id,
  };
}

function causeOf({ code, traits, subject }: FindingEntry): RequestsCause | null {
  if (traits.category === 'firewall') return { is: 'firewall', node: subject.name };
  if (traits.category === 'link') return { is: code === 'partition' ? 'partition' : 'degraded-link' };
  return null;
}
