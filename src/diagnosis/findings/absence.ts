/** Helpers for the rules about absent nodes: selects the failed and the rejoining ones, and finds the causes. */
import type { NodeFigures } from '../../protocol/finding.ts';
import { blockTowards, dropsRaft } from '../../protocol/reachability.ts';
import type { EventRef } from '../facts/history/event-ref.ts';
import { type AbsentNode, hasDeparted, unreachableLeader } from '../facts/situation/absent-nodes.ts';
import { REJOINS_WITHIN, type ReturnedMachine } from '../facts/situation/returned-nodes.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { silencingClock } from './clock-wrong/rule.ts';
import { hasBadLink } from './link-degraded/rule.ts';
import type { FindingEntry, FindingSet } from './rule.ts';

/** The repaired nodes that are not back in the swarm yet, and still may be, such as a host that has just booted. */
export function rejoiningNodes({ returned, now, reach }: Situation, found: FindingSet): ReturnedMachine[] {
  // A node may work in the other swarm, and never return to this one.
  if (found.ofCluster('several-swarms')) return [];
  // Without a quorum, a worker cannot rejoin however long it waits.
  const isInTime = ({ machine, repaired }: ReturnedMachine): boolean =>
    now - repaired.at < REJOINS_WITHIN || (!reach.hasQuorum && machine.role === 'worker');
  return returned.filter((one) => one.rejoined === null && isInTime(one));
}

/** The absent nodes that have neither left nor been repaired. */
export function failedNodes(situation: Situation, found: FindingSet): AbsentNode[] {
  const returning = new Set(rejoiningNodes(situation, found).map(({ machine }) => machine.nodeId));
  return situation.absent.filter(({ id, outage }) => !hasDeparted(outage) && !returning.has(id));
}

/** Returns the finding's `agent` field, which says why a running node's agent is not heard. */
export function agentField(
  { name, machine, outage }: AbsentNode,
  { assessment, history, reach }: Situation,
): Pick<NodeFigures, 'agent'> {
  if (outage || assessment.nodes.get(name)?.outage === 'unknown') return {};
  const error = history.machine(name)?.refused?.error ?? null;
  const cutFrom = unreachableLeader(machine, reach, history);
  return { agent: { error, ...(machine?.dropsReplies && { dropsReplies: true }), ...(cutFrom && { cutFrom }) } };
}

/** Returns the finding's `also` field, which lists the node's further faults. */
export function otherFaultsField(
  { name, machine, outage }: AbsentNode,
  situation: Situation,
): Pick<NodeFigures, 'also'> {
  if (!machine || !outage) return {};
  const { reach, history, snapshot } = situation;
  // Without a quorum, it could form a majority with any of the managers.
  const managers = reach.hasQuorum ? reach.group : snapshot.machines.filter(({ role }) => role === 'manager');
  const others = managers.filter((manager) => manager.name !== name);
  const isCut = others.length > 0 && others.every((manager) => history.links.cutSince(name, manager.name));
  const also = (['cable', 'partition'] as const).filter(
    (fault) => fault !== outage && (fault === 'cable' ? !machine.cable : isCut),
  );
  return also.length > 0 ? { also } : {};
}

/**
 * Returns the possible causes of a node's absence, the likeliest first. `run-rules.ts` skips the empty entries, and
 * takes the first that began in time.
 */
export function absenceCauses(
  { id, name, outage, since, wasCutOff }: AbsentNode,
  found: FindingSet,
  situation: Situation,
): (FindingEntry | EventRef | null | undefined)[] {
  const { reach, history } = situation;
  if (outage === 'partition' || wasCutOff) return [found.ofCluster('partition'), since];
  if (outage === 'error') return [found.get(id, 'manager-stopped', 'disk-full'), since];
  if (outage) return [since];
  if (history.machine(name)?.refused) {
    // The managers refuse its certificate, so look for a clock that shows a wrong time at the normal speed (rate 1).
    const hosts = [history.raft.lastLeadership?.leader, name];
    return hosts.map((host) =>
      found.withCode('clock-wrong').find(({ subject, figures }) => subject.name === host && figures.rate === 1),
    );
  }
  // The host works, so the cause is a partition, a stopped manager, a slow clock, a firewall or a bad link.
  const isCutFromManager = reach.group.some((manager) => history.links.cutSince(name, manager.name));
  const degradedLinks = found.ofCluster('link-degraded');
  const machine = situation.machineNamed(name);
  const hasBadLinkToManager = reach.group.some(
    (manager) => machine && hasBadLink([machine, manager], situation.snapshot.links),
  );
  // The node's own firewall is the likeliest cause, then the leader's. An agent can avoid any other manager.
  const leader = history.raft.lastLeadership?.leader;
  const likelihood = ({ subject }: FindingEntry): number => [leader, name].indexOf(subject.name);
  const firewalls = found
    .withCode('port-blocked')
    .filter(
      ({ subject, figures: { carries, from } }) =>
        carries === 'management' && (from?.includes(subject.name === name ? (leader ?? '') : name) ?? true),
    )
    .sort((a, b) => likelihood(b) - likelihood(a));
  // Rules that leave a node no manager to turn to are certain to silence it, and a bad link is not.
  // `blockTowards` gets no links here, so that only firewalls count.
  const isLockedOut =
    machine && (machine.raft !== null || reach.group.every((manager) => blockTowards(machine, manager, undefined)));
  return [
    found.withCode('partition').find(({ figures }) => figures.disconnected || isCutFromManager),
    found.get(id, 'manager-stopped'),
    silencingClock(name, situation, found),
    isLockedOut ? firewalls.find((entry) => entry.figures.from && likelihood(entry) >= 0) : null,
    hasBadLinkToManager && !reach.group.every(dropsRaft) ? degradedLinks : null,
    ...firewalls,
  ];
}
