/** Words the managers' state, such as "Raft: 2 of 3 managers, quorum 2", and finds the links between them. */

import { plural, t } from '@lingui/core/macro';
import { assess } from '../../../../diagnosis/assessment/assess.ts';
import { isBackedOff } from '../../../../diagnosis/assessment/backoff.ts';
import { hasNoRunningManager } from '../../../../diagnosis/assessment/quorum.ts';
import { isIntroduced } from '../../../../diagnosis/words/introduced-terms.ts';
import { raftBlockOf } from '../../../../protocol/reachability.ts';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { machineNamed } from '../../../state/rows.ts';
import { isAlive } from '../../shared/node-status.ts';

/** Two managers that exchange Raft messages, or would if they could. */
export interface RaftLink {
  from: string;
  to: string;
  broken: boolean;
  /** The link works again, and TCP has yet to resend. */
  isWaiting?: true;
}

export interface RaftModel {
  /** Wordings of the group's state, longest first. */
  titles: string[];
  hasQuorum: boolean;
  links: RaftLink[];
  /** The group gets no band and no title, as when a single manager leads. */
  isUnframed: boolean;
  /** It has a leader and all its members. */
  isHealthy?: boolean;
}

export function raftOf(snapshot: Snapshot): RaftModel | null {
  const { stale } = snapshot;
  const { quorum } = assess(snapshot);
  if (quorum.members.length === 0) {
    if (!hasNoRunningManager(snapshot)) return null;
    return { titles: [t`Raft: no manager is running`], hasQuorum: false, links: [], isUnframed: false };
  }
  // The managers do not tell the current state, so the snapshot's counts are outdated.
  if (stale) {
    const unknown = stale.cause === 'no-leader' ? t`Raft: no known leader` : t`Raft: state unknown`;
    const titles = [stale.cause === 'lost-quorum' && isIntroduced('quorum') ? t`Raft: quorum lost` : unknown];
    return { titles, hasQuorum: false, links: [], isUnframed: false };
  }
  const { total, needed, inContact: up, backoff, hasQuorum, term, leader, elected, staleLeader } = quorum;
  const hasLeader = leader !== null || elected !== null;
  const hasMajority = hasQuorum && up >= needed;
  const hidesTerm = term === 'unknown' || !isIntroduced('term');
  const counts = t`Raft: ${up} of ${total} managers, quorum ${needed}`;
  let titles = hidesTerm ? [counts] : [t`Raft: ${up} of ${total} managers, quorum ${needed}, term ${term}`, counts];
  if (!isIntroduced('quorum')) titles = plainTitles(up, total, hasMajority, hasLeader);
  else if (!hasQuorum)
    titles = [t`Raft: quorum lost, ${up} of ${total} managers, ${needed} needed`, t`Raft: quorum lost`];
  else if (!hasLeader && staleLeader)
    titles = [t`Raft: no working leader, ${up} of ${total} managers`, t`Raft: no working leader`];
  else if (!hasLeader) titles = [t`Raft: no leader, ${up} of ${total} managers, quorum ${needed}`, t`Raft: no leader`];
  else if (total === 1)
    titles = [...(hidesTerm ? [] : [t`Raft: 1 of 1 manager, term ${term}`]), t`Raft: 1 of 1 manager`];
  else titles.push(t`Raft: ${up} of ${total} managers`);
  if (backoff.managers.length > 0) titles = [...titles.map((title) => t`${title}, waiting for TCP`), ...titles];
  const isHealthy = hasQuorum && hasLeader && up === total;
  return {
    titles,
    hasQuorum: hasMajority,
    links: raftLinks(snapshot),
    isUnframed: total === 1 && hasQuorum && hasLeader,
    isHealthy,
  };
}

/** Returns simpler titles for a student who has not yet learned the term quorum, and perhaps not Raft either. */
function plainTitles(up: number, total: number, hasQuorum: boolean, hasLeader: boolean): string[] {
  const count = plural(total, { one: `${up} of # manager`, other: `${up} of # managers` });
  const problem = hasQuorum ? t`no leader` : t`no majority`;
  const titles = hasQuorum && hasLeader ? [count] : [`${count}, ${problem}`, problem];
  return isIntroduced('raft') ? titles.map((title) => `Raft: ${title}`) : titles;
}

/** Links every leader and candidate with all members, and every follower with the leader that it still believes in. */
function raftLinks(snapshot: Snapshot): RaftLink[] {
  const { machines, links: faults = [] } = snapshot;
  const { backoff } = assess(snapshot).quorum;
  const links = new Map<string, RaftLink>();
  const isUp = (machine: MachineView): boolean =>
    !machine.troubles?.paused && isAlive(machine) && machine.cable && machine.raft !== null;
  const add = (a: string, b: string): void => {
    const [from, to] = a < b ? [a, b] : [b, a];
    const isCut = faults.some((link) => link.cut && [a, b].includes(link.from) && [a, b].includes(link.to));
    const [one, other] = [machineNamed(snapshot, a), machineNamed(snapshot, b)];
    const works = one && other && isUp(one) && isUp(other) && !raftBlockOf(one, other, faults);
    const broken = isCut || !works;
    const isWaiting = !broken && isBackedOff(backoff, a, b);
    if (a !== b) links.set(`${from} ${to}`, { from, to, broken, ...(isWaiting && { isWaiting }) });
  };
  for (const machine of machines) {
    const { name, raft } = machine;
    if (!raft || !isAlive(machine)) continue;
    if (raft.role !== 'follower') for (const member of raft.members) add(name, member);
    else if (raft.leaderMachine !== undefined) add(raft.leaderMachine, name);
  }
  return [...links.values()];
}
