/**
 * Probes disaster recovery. All managers but one are lost with their disks, the survivor forces a new cluster, and the
 * others join as new machines. No committed write may be lost, and the swarm must converge again.
 */
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';

const SECOND = 1_000_000;

/** Needs a converged swarm. Throws `Violation`. */
export function probeRecovery(run: RunContext): void {
  const { cluster, driver } = run;
  const leader = run.leader();
  if (!leader) return;
  const managers = cluster.machines.filter(({ swarm }) => swarm.manager !== null);
  // Skip a manager that was removed from the group and never notified.
  const { members } = leader.swarm.manager!.raftNode.raft.state.configuration;
  const survivor =
    managers.find((one) => one !== leader && members.has(one.swarm.manager!.raftNode.state.raftId)) ?? leader;
  const [own, led] = [survivor, leader].map(({ swarm }) => swarm.manager!.raftNode.raft.state.log);
  // Let the survivor catch up. Otherwise it would legitimately lose entries, and there would be nothing to compare it
  // with.
  run.advance(cluster.now + 5 * SECOND, () => own!.applied === led!.commit);
  const lost = managers.filter((machine) => machine !== survivor);
  for (const { name: machine } of lost) driver.fault({ kind: 'power-off', machine });
  run.advance(cluster.now + 25 * SECOND);
  driver.command(survivor.name, { op: 'swarm force', address: survivor.hardwareState.address });
  run.advance(cluster.now + 15 * SECOND);
  if (run.leader() !== survivor)
    throw new Violation('converges', `${survivor.name} does not lead the cluster that it has made by force`);
  for (const { name: machine } of lost) {
    driver.fault({ kind: 'disk-lost', machine, what: 'everything' });
    driver.fault({ kind: 'power-on', machine });
  }
  run.settle();
}
