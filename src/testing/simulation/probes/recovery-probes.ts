/**
 * Disaster recovery, under all checkers: every manager but one is lost with its disk, that one makes a new cluster by force, and the others
 * join as new machines. Nothing that was decided may be lost, and the swarm has to come to rest again.
 */
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';

const SECOND = 1_000_000;

/** For a swarm at rest. Throws `Violation`. */
export function probeRecovery(run: RunContext): void {
  const { cluster, hand } = run;
  const leader = run.leader();
  if (!leader) return;
  const managers = cluster.machines.filter(({ swarm }) => swarm.manager !== null);
  // Not one that was taken out of the group and never told.
  const { members } = leader.swarm.manager!.raftNode.raft.state.configuration;
  const survivor =
    managers.find((one) => one !== leader && members.has(one.swarm.manager!.raftNode.state.raftId)) ?? leader;
  const [own, led] = [survivor, leader].map(({ swarm }) => swarm.manager!.raftNode.raft.state.log);
  // Whoever is behind loses what it lacks, rightly: then there would be nothing to hold it against.
  run.advance(cluster.now + 5 * SECOND, () => own!.applied === led!.commit);
  const lost = managers.filter((machine) => machine !== survivor);
  for (const { name: machine } of lost) hand.fault({ kind: 'power-off', machine });
  run.advance(cluster.now + 25 * SECOND);
  hand.command(survivor.name, { op: 'swarm force', address: survivor.hardwareState.address });
  run.advance(cluster.now + 15 * SECOND);
  if (run.leader() !== survivor)
    throw new Violation('converges', `${survivor.name} does not lead the cluster that it has made by force`);
  for (const { name: machine } of lost) {
    hand.fault({ kind: 'disk-lost', machine, what: 'everything' });
    hand.fault({ kind: 'power-on', machine });
  }
  run.settle();
}
