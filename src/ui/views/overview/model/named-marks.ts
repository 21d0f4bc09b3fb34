/** Chooses the kinds of messages that are named on their links: new ones, and those that a lesson requests. */

import { t } from '@lingui/core/macro';
import type { RequestedDrawings } from '../../../../course/format/page-parts.ts';
import { isIntroduced } from '../../../../diagnosis/words/introduced-terms.ts';
import type { Micros, TraceEvent } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { ServiceChange } from '../../../../protocol/story.ts';

export interface NamedMark {
  mark: 'heartbeat' | 'entries' | 'node-heartbeat';
  text: string;
}

/** A kind of message counts as new for this long. A scenario's setup uses part of that before anyone sees it. */
const NEW_FOR: Micros = 35_000_000;

export function namedMarks(snapshot: Snapshot, events: readonly TraceEvent[], asked: RequestedDrawings): NamedMark[] {
  const { now, story, nodes, quorum } = snapshot;
  const phase = story?.phase.is ?? 'recap';
  const isNew = (first: TraceEvent['kind']): boolean =>
    phase === 'recap' && now < (events.find(({ kind }) => kind === first)?.at ?? -NEW_FOR) + NEW_FOR;
  const named: NamedMark[] = [];
  if ((quorum?.members.length ?? 0) > 1) {
    if (story && 'services' in story.phase) named.push({ mark: 'entries', text: entryText(story.phase.services) });
    else if (isNew('raft.member.add') && isIntroduced('raft') && isIntroduced('heartbeat'))
      named.push({ mark: 'heartbeat', text: t`Raft heartbeat` });
  }
  const isSessionNew = nodes.length > 1 && isNew('node.joined') && isIntroduced('heartbeat');
  if ((asked.session ?? asked['node-heartbeat']) !== undefined || isSessionNew)
    named.push({ mark: 'node-heartbeat', text: t`heartbeats to the leader, tasks back` });
  return named;
}

function entryText([change, ...others]: readonly ServiceChange[]): string {
  if (!change || change.to === null || others.length > 0) return isIntroduced('log') ? t`log entry` : t`a change`;
  const { name: service, to: count } = change;
  return isIntroduced('log') ? t`log entry: ${count} × ${service} desired` : t`${count} × ${service} desired`;
}
