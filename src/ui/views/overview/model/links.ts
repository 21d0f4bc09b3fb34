/** Lists the control plane's links, drawn as arcs. Two nodes have at most one, for Raft, a session or both. */
import type { OverviewModel } from './model.ts';
import type { Session } from './sessions.ts';

export interface Link {
  /** With a session, this is the leader. */
  from: string;
  to: string;
  /** The two are managers that exchange Raft messages, or would. */
  isRaft: boolean;
  session: Session['state'] | null;
  /** The state of the Raft link if there is one, which is `seeking` during TCP's backoff, and else of the session. */
  state: Session['state'];
}

/** Arcs overlap, so those that work are drawn last, on top. */
const BACK_TO_FRONT: readonly Session['state'][] = ['broken', 'seeking', 'open'];

export function linksOf({ raft, nodes, leader }: OverviewModel): Link[] {
  const links = (raft?.links ?? []).map(({ from, to, broken, isWaiting }): Link => {
    const ends = to === leader ? { from: to, to: from } : { from, to };
    const state = isWaiting ? 'seeking' : 'open';
    return { ...ends, isRaft: true, session: null, state: broken ? 'broken' : state };
  });
  for (const { name, session } of nodes) {
    if (!leader || !session) continue;
    const shared = links.find(({ from, to }) => from === leader && to === name);
    if (shared) shared.session = session.state;
    else links.push({ from: leader, to: name, isRaft: false, session: session.state, state: session.state });
  }
  return links.sort((a, b) => BACK_TO_FRONT.indexOf(a.state) - BACK_TO_FRONT.indexOf(b.state));
}

/** Returns the node that the scheduler has just chosen. Of several, none stands out. */
export function chosenNode({ nodes }: OverviewModel): string | undefined {
  const chosen = nodes.filter(({ rank }) => rank?.verdict === 'chosen');
  return chosen.length === 1 ? chosen[0]!.name : undefined;
}
