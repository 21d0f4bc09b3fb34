/** Probes node identity: role changes, certificate expiry and key rotation. */
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { create, nodeIdOf, pass, tasksOf, where, workerOf } from './lookups.ts';

const SECOND = 1_000_000;
const HOUR = 3600;
const ORPHANED = 832;

/**
 * N8 during a role change: a manager renews its certificate just as it is demoted, and is removed just as it rejoins
 * the Raft group. The checkers verify the outcome.
 */
export function probeRoleChanges(run: RunContext): void {
  const { manager, state } = run.leader()?.swarm ?? {};
  const node = [...run.history.tables.node.keys()].find((id) => id !== state?.identity?.nodeId);
  if (!manager || node === undefined) return;
  const make = (role: 'manager' | 'worker', stop?: () => boolean): void => {
    run.onManager({ op: 'node update', node, change: { role } });
    run.advance(run.cluster.now + 10 * SECOND, stop);
  };
  make('manager');
  run.onManager({ op: 'root rotate' });
  run.advance(run.cluster.now + 0.4 * SECOND);
  make('worker');
  const { log } = manager.raftNode.raft.state;
  make('manager', () => log.entries.at(-1)?.type === 'conf');
  run.onManager({ op: 'node rm', node, force: true });
  run.settle();
}

/** N8: all nodes get one-hour certificates, and each renews its own after 50% to 80% of that time. */
export function probeRenewal(run: RunContext): void {
  const { tables } = run.history;
  const hour = HOUR * SECOND;
  run.onManager({ op: 'swarm set', part: 'CAConfig', fields: { NodeCertExpiry: hour * 1000, ForceRotate: 1000 } });
  run.advance(run.cluster.now + 60 * SECOND);
  // One node has to work out its renewal time from its disk.
  const worker = workerOf(run);
  if (worker) run.driver.fault({ kind: 'daemon-restart', machine: worker.name });
  const nodes = [...tables.node.values()].filter(({ status }) => status.state === 'ready');
  run.advance(run.cluster.now + 0.8 * hour);
  for (const { id, description, certificate } of nodes) {
    const after = tables.node.get(id)!.certificate.issuedAt - certificate.issuedAt;
    if (after >= 0.5 * hour && after <= 0.8 * hour) continue;
    const when = after === 0 ? 'not in time' : `after ${after / SECOND} s`;
    throw new Violation('N8 renewal', `${description?.hostname} renews a certificate for an hour ${when}`);
  }
  run.settle();
}

/**
 * Needs one-hour certificates. A worker is disconnected for a day. Meanwhile the network keys rotate twice and its task
 * is orphaned, and on its return its certificate is rejected. `swarmkit: keymanager.go, dispatcher.go
 * moveTasksToOrphaned`
 */
export function probeAbsence(run: RunContext): void {
  const worker = workerOf(run);
  if (!worker) return;
  const { tables } = run.history;
  const keys = () => [...tables.cluster.values()][0]!.networkBootstrapKeys ?? [];
  create(run, 'left-behind', { Image: 'nginx:1.26' }, where(`node.id==${nodeIdOf(worker)}`));
  pass(run, 10);
  const before = keys();
  run.driver.fault({ kind: 'cable-cut', machine: worker.name });
  const end = run.cluster.now + (24 * HOUR + 60) * SECOND;
  while (run.cluster.now < end) {
    const known = keys();
    pass(run, 30);
    if (keys() === known) continue;
    pass(run, 1);
    if (JSON.stringify(run.leader()?.swarm.state.agent?.networkKeys) !== JSON.stringify(keys()))
      throw new Violation('S14 agents are told all', 'the leader has not heard which keys its networks have now');
  }
  const kept = keys().filter(({ key }) => before.some((old) => old.key === key));
  if (kept.length !== 2 || keys().length !== 6)
    throw new Violation('N8 keys are replaced', `after a day ${kept.length} of ${keys().length} keys are the old ones`);
  if (tasksOf(run, 'left-behind').some(({ status }) => status.state !== ORPHANED))
    throw new Violation('S13 nothing is forgotten', `${worker.name} is down for a day, and its task is still its own`);
  run.driver.fault({ kind: 'cable-mend', machine: worker.name });
  pass(run, HOUR + 60);
  const { status, certificate } = tables.node.get(nodeIdOf(worker))!;
  if (status.state !== 'down' || certificate.expiresAt > run.cluster.now)
    throw new Violation('N8 expired is expired', `${worker.name} is let in with a certificate that has run out`);
  run.driver.fault({ kind: 'daemon-restart', machine: worker.name });
  pass(run, 15);
  if (worker.swarm.state.localState !== 'error')
    throw new Violation('N8 expired is expired', `${worker.name} starts with a certificate that has run out`);
}
