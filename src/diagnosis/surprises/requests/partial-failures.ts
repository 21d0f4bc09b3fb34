/** Finds the requests that keep failing on their way, although their service has working tasks. */
import type { RequestsCause, RequestsSurprise } from '../../../protocol/surprise.ts';
import { type Entry, type Found, isEntry } from '../../findings/rule.ts';

export function partialFailures(found: Found): RequestsSurprise[] {
  const failing = found.withCode('requests-failing').filter(({ severity }) => severity === 'problem');
  const faults = [...new Set(failing.map(({ cause }) => cause))]
    .filter(isEntry)
    .sort((a, b) => a.origin.id - b.origin.id);
  const absences = faults.filter(({ traits }) => traits.aspect === 'absence');
  const isOnly = failing.every(({ cause }) => isEntry(cause) && absences.includes(cause));
  // Requests meet the nodes that the leader has not given up on by turns, and the sentence should not change with each.
  const silent = found.withCode('node-silent').filter(({ figures }) => figures.outage !== null);
  const nodes = [...new Set([...absences, ...silent].map(({ subject }) => subject.name))].sort();
  return faults.flatMap((fault): RequestsSurprise | [] => {
    const cause = fault === absences[0] ? ({ is: 'absent-node', nodes, isOnly } as const) : causeOf(fault);
    // The service that has been failing for the longest time is named, so that the sentence holds still.
    const [first] = failing.filter((one) => one.cause === fault).sort((a, b) => a.since.at - b.since.at);
    if (!cause || !first) return [];
    const { id, origin } = fault;
    const services = [first.subject.name];
    return {
      is: 'requests',
      id: `requests:${id}`,
      effect: 'some',
      since: origin.at,
      event: origin.id,
      services,
      visits: [],
      cause,
      finding: id,
    };
  });
}

function causeOf({ code, traits, subject }: Entry): RequestsCause | null {
  if (traits.aspect === 'firewall') return { is: 'firewall', node: subject.name };
  if (traits.aspect === 'link') return { is: code === 'partition' ? 'partition' : 'degraded-link' };
  return null;
}
