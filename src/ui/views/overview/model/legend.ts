/**
 * Chooses which kinds of messages get a name, such as "Raft heartbeat", on the arcs between the nodes: kinds that have
 * only just begun to flow, and those that a lesson requests.
 */

import { t } from '@lingui/core/macro';
import type { RequestedDrawings } from '../../../../course/format/page-parts.ts';
import { isIntroduced } from '../../../../diagnosis/words/introduced-terms.ts';
import type { Micros, TraceEvent } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { ServiceChange } from '../../../../protocol/story.ts';

export interface LegendEntry {
  mark: 'heartbeat' | 'entries' | 'node-heartbeat';
  text: string;
  /** The node on whose arc it stands. By default, the last that is connected. */
  node?: string;
}

/** A kind of message counts as new for this long. A scenario's setup uses part of that before anyone sees it. */
const NAMED_DURATION: Micros = 35_000_000;

export function legendEntries(
  snapshot: Snapshot,
  events: readonly TraceEvent[],
  requested: RequestedDrawings,
): LegendEntry[] {
  const { now, story, nodes, quorum } = snapshot;
  const isAboutJoin = story?.steps.some((step) => step === 'registers' || step === 'joins-raft');
  // New kinds are named only while the caption is idle, or sums up (`recap`) a node's join.
  const mayNameNew = !story || (story.phase.is === 'recap' && isAboutJoin === true);
  // A kind is new for a while after the first such event.
  const isNew = (first: TraceEvent['kind']): boolean =>
    mayNameNew && now < (events.find(({ kind }) => kind === first)?.at ?? -NAMED_DURATION) + NAMED_DURATION;
  const legend: LegendEntry[] = [];
  if ((quorum?.members.length ?? 0) > 1) {
    if (story && 'services' in story.phase) legend.push({ mark: 'entries', text: entryText(story.phase.services) });
    else if (isNew('raft.member.add') && isIntroduced('raft') && isIntroduced('heartbeat'))
      legend.push({ mark: 'heartbeat', text: t`Raft heartbeat` });
  }
  const isSessionNew = nodes.length > 1 && isNew('node.joined') && isIntroduced('heartbeat');
  const isSessionRequested = (requested.session ?? requested['node-heartbeat']) !== undefined;
  if (isSessionRequested || isSessionNew)
    legend.push({ mark: 'node-heartbeat', text: t`heartbeats to the leader, tasks back` });
  return legend;
}

function entryText([change, ...others]: readonly ServiceChange[]): string {
  if (!change || change.to === null || others.length > 0) return isIntroduced('log') ? t`log entry` : t`a change`;
  const { name: service, to: count } = change;
  return isIntroduced('log') ? t`log entry: ${count} × ${service} desired` : t`${count} × ${service} desired`;
}
