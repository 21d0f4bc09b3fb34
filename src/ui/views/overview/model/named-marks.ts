/** The picture has no legend. A mark is named while it is new, and whenever a lesson asks for it. */
import type { AskedDrawings } from '../../../../course/format/page-parts.ts';
import type { Micros, TraceEvent } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';

export type NamedMark = 'heartbeat' | 'entries' | 'node-heartbeat';

/** A scenario takes a part of this time to form, before anyone sees it. */
const NEW_FOR: Micros = 35_000_000;

export function namedMarks(snapshot: Snapshot, events: readonly TraceEvent[], asked: AskedDrawings): NamedMark[] {
  const { now, story, nodes, quorum } = snapshot;
  const phase = story?.phase.is ?? 'recap';
  const isNew = (first: TraceEvent['kind']): boolean =>
    phase === 'recap' && now < (events.find(({ kind }) => kind === first)?.at ?? -NEW_FOR) + NEW_FOR;
  const named: NamedMark[] = [];
  if ((quorum?.members.length ?? 0) > 1) {
    if (phase === 'storing' || phase === 'stored') named.push('entries');
    else if (isNew('raft.member.add')) named.push('heartbeat');
  }
  if ((asked.session ?? asked['node-heartbeat']) !== undefined || (nodes.length > 1 && isNew('node.joined')))
    named.push('node-heartbeat');
  return named;
}
