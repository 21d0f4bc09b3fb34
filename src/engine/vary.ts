/** Gives a copy of a cluster other luck, for an experiment that repeats an action many times. */
import type { Micros } from '../protocol/events.ts';
import type { Cluster } from './cluster.ts';
import { streamAt } from './kernel/random.ts';
import { drawElectionTimeout } from './raft/roles.ts';

export interface Luck {
  /** The seed of a series of runs, and this run's index in it. */
  series: number;
  run: number;
  /** The period of the nodes' heartbeats. This much later, every timer is in its new phase. */
  heartbeat: Micros;
}

/** This many consecutive runs put a timer once into each part of its period, so that a few runs cover all of it. */
const STRATA = 10;

/**
 * Other random draws alone would change little: each follower has drawn its election timeout already, and a node is
 * Down three periods after its last heartbeat. So the timeouts are drawn again, and each host's next Raft tick and
 * heartbeat move to another time within their period (Latin hypercube sampling).
 */
export function vary({ kernel, machines }: Cluster, { series, run, heartbeat }: Luck): void {
  const random = streamAt(series, `run ${run}`, 0);
  kernel.reseed(random.next());
  const raftNodes = machines.flatMap(({ swarm }) => swarm.manager?.raftNode ?? []);
  const ticks = new Map(raftNodes.map(({ machine, tickLength }) => [machine, tickLength]));
  kernel.moveEvents((kind, host) => {
    const period = kind === 'agent.heartbeat' ? heartbeat : kind === 'manager.tick' ? ticks.get(host) : undefined;
    if (period === undefined) return null;
    const order = streamAt(series, `${Math.floor(run / STRATA)} ${kind} ${host}`, 0);
    const stratum = order.shuffle([...Array(STRATA).keys()])[run % STRATA]!;
    return Math.floor((period * (stratum + random.float())) / STRATA);
  });
  redrawElectionTimeouts(machines);
}

export function redrawElectionTimeouts(machines: Cluster['machines']): void {
  for (const machine of machines) {
    machine.activity++;
    if (machine.swarm.manager) drawElectionTimeout(machine.swarm.manager.raftNode.raft);
  }
}
