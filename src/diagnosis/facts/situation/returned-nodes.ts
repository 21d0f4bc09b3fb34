/** Finds the nodes whose fault was repaired recently, and whether and when they have rejoined the swarm. */
import { blockTowards } from '../../../protocol/reachability.ts';
import type { MachineView, NodeView } from '../../../protocol/snapshot.ts';
import { type EventRef, isAfter, latest, SECOND } from '../history/event-ref.ts';
import type { AbsentNode } from './absent-nodes.ts';
import { disconnectedManager, unreachableLeader } from './absent-nodes.ts';
import type { Observations } from './observations.ts';

export interface ReturnedMachine {
  machine: MachineView;
  /** Undefined while no manager runs. */
  node: NodeView | undefined;
  repaired: EventRef;
  /** A partition has healed, and the machine itself never stopped. */
  isHealed: boolean;
  /** Null until it has rejoined. */
  rejoined: EventRef | null;
}

/** A daemon takes at least this long to boot. */
export const BOOT_TIME = 0.6 * SECOND;
/** A node that has not rejoined by then has a problem. It covers an election and TCP's longest backoff in practice. */
export const REJOINS_WITHIN = 120 * SECOND;

/** A broken session is closed within this time: a heartbeat is due, and then times out. */
const SESSION_PROVED_AFTER = 11 * SECOND;

export function returnedMachines(situation: Observations, absent: readonly AbsentNode[]): ReturnedMachine[] {
  const { history, now } = situation;
  if (situation.lastInput === 'unknown') return watchedReturns(situation);
  // No node can rejoin while the only manager is disconnected.
  if (disconnectedManager(situation.reach)) return [];
  // First collect each host's latest repair: a restored link, or the end of a fault of its own.
  const repairs = new Map<string, Pick<ReturnedMachine, 'repaired' | 'isHealed'>>();
  const isRelevant = (ref: EventRef): boolean => now - ref.at < REJOINS_WITHIN || !isAfter(history.lastInput, ref);
  const leaderless = situation.reach.hasQuorum ? null : history.raft.lastLeadership?.ended;
  const awaitsQuorum = (name: string, repaired: EventRef): boolean =>
    Boolean(leaderless) && isAfter(repaired, leaderless) && situation.machineNamed(name)?.role === 'worker';
  const { restored } = history.links;
  if (restored && isRelevant(restored))
    for (const name of healedBy(restored, situation)) repairs.set(name, { repaired: restored, isHealed: true });
  const add = (name: string, repaired: EventRef, isHealed: boolean): void => {
    if (isAfter(repaired, repairs.get(name)?.repaired)) repairs.set(name, { repaired, isHealed });
  };
  for (const [name, { repaired, reconnected }] of history.nodes.machines) {
    if (!repaired || !(isRelevant(repaired) || awaitsQuorum(name, repaired))) continue;
    // The only manager has led all along without its cable, so it is the others that return.
    const managers = repaired === reconnected ? managersAt(repaired, situation) : [];
    const isOnlyManager = managers.length === 1 && managers[0] === name;
    if (!isOnlyManager) add(name, repaired, false);
    else for (const other of situation.snapshot.machines) if (other.name !== name) add(other.name, repaired, true);
  }
  // Then leave out the hosts that have failed, left, joined anew or been shut out since.
  const stillFaulty = new Set(absent.filter(({ outage }) => outage).map(({ id }) => id));
  return [...repairs].flatMap(([name, repair]) => {
    const machine = situation.machineNamed(name);
    const node = situation.nodeWithId(machine?.nodeId);
    if (!machine?.nodeId || stillFaulty.has(machine.nodeId) || (situation.snapshot.quorum && !node)) return [];
    const { removed, joined } = history.node(machine.nodeId) ?? {};
    const { departures = [], refused, entered } = history.machine(name) ?? {};
    if (removed || isAfter(latest([joined, entered]), repair.repaired)) return [];
    if (departures.some((departure) => isAfter(departure, repair.repaired))) return [];
    if (isKeptOut(machine, situation) || wasLostAgain(machine, repair.repaired, situation)) return [];
    const rejoined = rejoinedAt(machine, node, repair.repaired, situation);
    if (!rejoined && hasLostLeaderSince(machine, node, repair.repaired, situation)) return [];
    // A rotation of the root CA can refuse a working node for a moment.
    const isShutOut = refused && !(rejoined && isAfter(refused, rejoined));
    return isShutOut ? [] : { machine, node, ...repair, rejoined };
  });
}

/** Returns true if another fault stops every connection of a node to the managers. */
function isKeptOut(machine: MachineView, { reach, snapshot, history }: Observations): boolean {
  if (unreachableLeader(machine, reach, history)) return true;
  const isBlocked = (manager: MachineView): boolean =>
    manager !== machine && blockTowards(machine, manager, snapshot.links) !== null;
  // A manager that drops replies still registers and is not marked Down, so only `node-rejoining` reports it.
  return (
    (machine.dropsReplies === true && machine.role !== 'manager') || (reach.hasQuorum && reach.group.every(isBlocked))
  );
}

/** Returns true if the agent's session (its connection to a manager) has lasted long enough to be the working one. */
const hasKeptSession = (name: string, repaired: EventRef, { history, now }: Observations): boolean =>
  (history.nodes.sessionless.get(name)?.at ?? now) - repaired.at >= SESSION_PROVED_AFTER;

/** Returns true if a worker's session outlasted its fault, so that only the leader's later loss keeps it unheard. */
function hasLostLeaderSince(
  { name, role }: MachineView,
  node: NodeView | undefined,
  repaired: EventRef,
  { history }: Observations,
): boolean {
  const { sessionless, nodes } = history.nodes;
  const { down, ready } = nodes.get(node?.id ?? '') ?? {};
  const { ended } = history.raft.before(repaired) ?? {};
  const closed = sessionless.get(name);
  return role === 'worker' && isAfter(ended, repaired) && !isAfter(down, ready) && (!closed || isAfter(closed, ended));
}

/** Returns true if a node has been marked Down since it rejoined. */
function wasLostAgain({ name, nodeId }: MachineView, repaired: EventRef, situation: Observations): boolean {
  const { nodes, machines } = situation.history.nodes;
  const { down, ready } = nodes.get(nodeId ?? '') ?? {};
  if (!down || situation.nodeWithId(nodeId)?.state !== 'down') return false;
  const heard = latest([ready, machines.get(name)?.firstSession]);
  const back = isAfter(heard, repaired) ? heard : hasKeptSession(name, repaired, situation) ? repaired : null;
  return back !== null && down.at - back.at >= SESSION_PROVED_AFTER;
}

/** A watched (real) swarm shows no repair, only a node that is Ready after it was Down. */
function watchedReturns({ history, now, machineNamed, nodeWithId }: Observations): ReturnedMachine[] {
  return [...history.nodes.nodes].flatMap(([id, { down, ready }]) => {
    if (!down || !ready || !isAfter(ready, down) || now - ready.at >= REJOINS_WITHIN) return [];
    const node = nodeWithId(id);
    const machine = machineNamed(node?.machine);
    return machine && node?.state === 'ready'
      ? { machine, node, repaired: ready, isHealed: false, rejoined: ready }
      : [];
  });
}

/** Returns the names of the managers at the time of this event. */
const managersAt = (event: EventRef, { snapshot, history, machineNamed }: Observations): string[] =>
  (snapshot.quorum?.members ?? [])
    .map(({ machine }) => machine)
    .filter((name) => !isAfter(history.raft.admitted.get(machineNamed(name)?.nodeId ?? ''), event));

/** Returns the machines that were cut off from the largest group of managers before this event, and are not now. */
function healedBy(restored: EventRef, situation: Observations): string[] {
  const { machines } = situation.snapshot;
  const { links } = situation.history;
  const managers = managersAt(restored, situation);
  const canTalk = (a: string, b: string, event: number): boolean => a === b || !links.cutSince(a, b, event);
  const largestGroupBefore = (event: number): string[] => {
    const groups = managers
      .map((one) => managers.filter((other) => canTalk(one, other, event)))
      .sort((a, b) => b.length - a.length);
    const contacts = ([one = '']: string[]): number => machines.filter(({ name }) => canTalk(one, name, event)).length;
    // Of managers that are each alone, the one that reaches the most hosts stands for the swarm.
    return (groups[0]?.length === 1 ? groups.sort((a, b) => contacts(b) - contacts(a)) : groups)[0] ?? [];
  };
  const reaches = (name: string, group: readonly string[], event: number): boolean =>
    group.some((manager) => canTalk(name, manager, event));
  const after = largestGroupBefore(restored.id + 1);
  // No node has returned merely because a different lone manager now represents the swarm.
  const before = after.length === 1 ? after : largestGroupBefore(restored.id);
  const isHealed = ({ name }: MachineView): boolean =>
    !reaches(name, before, restored.id) && reaches(name, after, restored.id + 1);
  return machines.filter((one) => isHealed(one) || regainsLeader(one, restored, situation)).map(({ name }) => name);
}

/** Returns true if a manager was Down for a cut link to the leader, which this event restored. */
function regainsLeader({ name, nodeId, role }: MachineView, restored: EventRef, { history }: Observations): boolean {
  if (role !== 'manager') return false;
  const { leader = name, ended } = history.raft.before(restored) ?? {};
  const { down, ready } = history.node(nodeId) ?? {};
  const wasDown = Boolean(down) && isAfter(restored, down) && (!isAfter(ready, down) || isAfter(ready, restored));
  const isCutAt = (event: number): boolean => history.links.cutSince(name, leader, event) !== null;
  return wasDown && (!ended || isAfter(ended, restored)) && isCutAt(restored.id) && !isCutAt(restored.id + 1);
}

/**
 * Returns when a repaired node was back at work, or null if it is not yet. Its agent needs a session with a manager,
 * and a manager also has to follow the leader again.
 */
function rejoinedAt(
  machine: MachineView,
  node: NodeView | undefined,
  repaired: EventRef,
  situation: Observations,
): EventRef | null {
  const { now, history, reach } = situation;
  if (now < repaired.at + BOOT_TIME || machine.daemon !== 'running') return null;
  const { firstSession = null, managerFailed } = history.machine(machine.name) ?? {};
  const { ready = null } = history.node(machine.nodeId) ?? {};
  const ifSinceRepair = (ref: EventRef | null | undefined): EventRef | null =>
    ref && isAfter(ref, repaired) ? ref : null;
  // A registration that was on its way can make a node Ready long before its agent has a session.
  const booted = { id: repaired.id, at: repaired.at + BOOT_TIME };
  const backAt = latest([booted, ifSinceRepair(ready) ?? ifSinceRepair(firstSession)]);
  // No manager runs any more, so only the history knows.
  if (!node) return ifSinceRepair(firstSession) && backAt;
  // A worker is back once it has a session. A manager must also follow a leader, unless it has failed on a full disk or
  // a later command or fault has followed its return.
  const wasMember =
    machine.role === 'manager' && node.manager !== null && !ifSinceRepair(history.raft.admitted.get(node.id));
  const needsNoLeader =
    !wasMember || Boolean(managerFailed && machine.troubles?.diskFull) || isAfter(history.lastInput, backAt);
  const hasSession =
    Boolean(ifSinceRepair(firstSession) || ifSinceRepair(ready) || hasKeptSession(machine.name, repaired, situation)) &&
    node.state !== 'down';
  if (hasSession && needsNoLeader) return backAt;
  // Its log proves that it has followed a leader since, even if a bad link makes it lose that one now and then.
  const elected = history.raft.after(repaired);
  if (hasSession && elected && (machine.raft?.entries.at(-1)?.term ?? 0) >= elected.term)
    return latest([backAt, elected]);
  const term = reach.group.find(({ name }) => name === reach.leader)?.raft?.term;
  // A manager that was removed from the Raft group while it was away has no leader to follow.
  const followsLeader =
    machine.raft === null || node.manager === null || (machine.raft.leader !== null && machine.raft.term === term);
  const isBack =
    reach.leader !== null && followsLeader && machine.sessionWith !== null && node.state === 'ready' && !node.silence;
  return isBack ? latest([backAt, machine.raft && ifSinceRepair(history.raft.lastLeadership)]) : null;
}
