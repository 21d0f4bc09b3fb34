/**
 * The network is partitioned. Links between hosts are cut, or the only manager is disconnected from all other nodes and
 * the clients.
 */
import { earliest } from '../../facts/history/event-ref.ts';
import { disconnectedManager } from '../../facts/situation/absent-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { faultyPairsOf } from '../link-pairs.ts';
import { CLUSTER_SUBJECT, type FindingSet, type Rule, type RuleReport } from '../rule.ts';

/** One fault cuts many links at once, so a sample of them tells when it began. */
const SAMPLE = 64;

export const partition: Rule<'partition'> = (situation, found) => [
  ...disconnection(situation),
  ...cutLinks(situation, found),
];

function disconnection({ snapshot, reach, history }: Situation): RuleReport<'partition'>[] {
  const manager = disconnectedManager(reach);
  if (!manager) return [];
  const cutOff = snapshot.nodes.map(({ machine }) => machine).filter((name) => name && name !== manager.name);
  const [first = manager.name] = cutOff;
  const since = history.machine(manager.name)?.conditions.cable;
  const link: [string, string] = [manager.name, first];
  const figures = { cutOff, link, pairs: cutOff.length, disconnected: manager.name };
  return [{ severity: 'problem', subject: CLUSTER_SUBJECT, key: manager.name, since, causes: [since], figures }];
}

function cutLinks(
  { snapshot, history, absent, reach, machineNamed }: Situation,
  found: FindingSet,
): RuleReport<'partition'>[] {
  const cut = faultyPairsOf(snapshot.links).cut.filter(({ from, to }) => machineNamed(from) && machineNamed(to));
  if (cut.length === 0) return [];
  // If both sides have a leader, neither is cut off from its managers.
  const cutOff = found.ofCluster('several-swarms') ? [] : absent.filter(({ outage }) => outage === 'partition');
  const cuts = cut.slice(0, SAMPLE).map(({ from, to }) => history.links.cutSince(from, to));
  const since = earliest([...cuts, ...cutOff.map((node) => node.since)]);
  const names = new Set(cutOff.map(({ name }) => name));
  const isolatingCuts = cut.filter(({ from, to }) => names.has(from) || names.has(to));
  const { from, to } = isolatingCuts[0] ?? cut[0]!;
  const isOneWay = !snapshot.links?.some((back) => back.cut && back.from === to && back.to === from);
  const isCutFromLeader = (host: string): boolean =>
    cut.some(({ from, to }) => (from === host && to === reach.leader) || (to === host && from === reach.leader));
  // Managers that have lost their link to the leader, but are not cut off from the swarm.
  const unreachable = snapshot.nodes
    .filter(({ machine, manager }) => manager?.reachability === 'unreachable' && !names.has(machine))
    .map(({ machine }) => machine)
    .filter((host) => isCutFromLeader(host) && !absent.some(({ name }) => name === host));
  const figures = {
    cutOff: [...names],
    link: [from, to] as [string, string],
    pairs: cut.length,
    ...(isolatingCuts.length > 0 &&
      isolatingCuts.length < cut.length && { unrelated: cut.length - isolatingCuts.length }),
    ...(isOneWay && { isOneWay }),
    ...(unreachable.length > 0 && { unreachable }),
  };
  return [{ severity: 'problem', subject: CLUSTER_SUBJECT, since, causes: [since], figures }];
}
