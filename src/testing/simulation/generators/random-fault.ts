/** Generates random faults, and the faults that clear them all. */
import type { Cluster } from '../../../engine/cluster.ts';
import type { Random } from '../../../engine/kernel/random.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { Act } from '../step.ts';
import { pick } from './random-command.ts';

/** The ports that Swarm needs between machines. */
const PORTS = [
  { port: 2377, protocol: 'tcp' },
  { port: 7946, protocol: 'tcp' },
  { port: 7946, protocol: 'udp' },
  { port: 4789, protocol: 'udp' },
] as const;

/**
 * Draws a fault of any class. Repairs are as frequent as failures, so that the swarm keeps working. `clocks` adds clock
 * faults, which weaken every time-based check.
 */
export function drawFault(cluster: Cluster, rng: Random, clocks = false): Act {
  const machine = pick(rng, cluster.machines).name;
  const others = cluster.machines.filter(({ name }) => name !== machine);
  // A single machine has no links, so link faults are refused.
  const other = others.length > 0 ? pick(rng, others).name : machine;
  if (clocks && rng.chance(0.12)) return { kind: 'fault', fault: drawClock(machine, rng) };
  if (rng.chance(0.12)) return { kind: 'crash', machine, nth: rng.int(4), exitCode: pick(rng, [0, 1, 137]) };
  const port = pick(rng, PORTS);
  const faults: readonly (() => Fault)[] = [
    () => ({ kind: 'power-off', machine }),
    () => ({ kind: 'power-on', machine }),
    () => ({ kind: 'power-on', machine: other }),
    () => ({ kind: 'daemon-restart', machine }),
    () => ({ kind: 'daemon-stop', machine }),
    () => ({ kind: 'daemon-start', machine }),
    () => ({ kind: 'daemon-start', machine: other }),
    () => ({ kind: 'cable-cut', machine }),
    () => ({ kind: 'cable-mend', machine }),
    () => ({ kind: 'cable-mend', machine: other }),
    () => ({ kind: 'link-cut', from: machine, to: other }),
    () => ({ kind: 'link-mend', from: machine, to: other }),
    () => ({ kind: 'link-mend', from: other, to: machine }),
    () => ({
      kind: 'link-quality',
      from: machine,
      to: other,
      loss: rng.chance(0.5) ? rng.float() * 0.4 : 0,
      delayMs: rng.int(40),
      jitterMs: rng.int(30),
      duplication: rng.chance(0.3) ? rng.float() * 0.3 : 0,
      reordering: rng.chance(0.3) ? rng.float() * 0.5 : 0,
    }),
    () => ({ kind: 'link-clog', from: machine, to: other }),
    () => ({ kind: 'link-unclog', from: machine, to: other }),
    () => ({ kind: 'link-unclog', from: other, to: machine }),
    () => ({ kind: 'daemon-pause', machine }),
    () => ({ kind: 'daemon-resume', machine }),
    () => ({ kind: 'daemon-resume', machine: other }),
    () => ({ kind: 'disk-slow', machine, syncMs: 1 << rng.int(10) }),
    () => ({ kind: 'disk-full', machine }),
    () => ({ kind: 'disk-mend', machine }),
    () => ({ kind: 'disk-mend', machine: other }),
    () => ({ kind: 'port-close', machine, ...port }),
    () => ({ kind: 'port-open', machine, ...port }),
  ];
  return { kind: 'fault', fault: pick(rng, faults)() };
}

function drawClock(machine: string, rng: Random): Fault {
  switch (rng.int(4)) {
    case 0:
      return { kind: 'clock-rate', machine, rate: 0.5 + rng.float() * 1.5 };
    case 1:
      return { kind: 'clock-jump', machine, seconds: rng.between(-600, 600) || 1 };
    default:
      return { kind: 'clock-mend', machine };
  }
}

/** Cuts several links in both directions: the swarm splits in two, or one machine loses some of its peers. */
export function drawPartition(cluster: Cluster, rng: Random): Act[] {
  const names = cluster.machines.map(({ name }) => name);
  const side = new Set(names.filter(() => rng.chance(0.5)));
  const acts: Act[] = [];
  for (const from of names)
    for (const to of names)
      if (from < to && side.has(from) !== side.has(to)) {
        acts.push({ kind: 'fault', fault: { kind: 'link-cut', from, to } });
        acts.push({ kind: 'fault', fault: { kind: 'link-cut', from: to, to: from } });
      }
  return acts;
}

/**
 * Returns the faults that restore power, daemons, cables, links and ports. Those with nothing to restore are refused
 * harmlessly.
 */
export function healingFaults(cluster: Cluster): Fault[] {
  const faults: Fault[] = cluster.hardware.state.raftHold ? [{ kind: 'raft-release' }] : [];
  const names = cluster.machines.map(({ name }) => name);
  for (const machine of names) {
    faults.push({ kind: 'daemon-resume', machine }, { kind: 'power-on', machine }, { kind: 'daemon-start', machine });
    faults.push({ kind: 'cable-mend', machine }, { kind: 'disk-mend', machine }, { kind: 'clock-mend', machine });
    for (const port of PORTS) faults.push({ kind: 'port-open', machine, ...port });
    for (const other of names) {
      if (other === machine) continue;
      faults.push({ kind: 'link-mend', from: machine, to: other });
      faults.push({ kind: 'link-unclog', from: machine, to: other });
      faults.push({
        kind: 'link-quality',
        from: machine,
        to: other,
        delayMs: 0.2,
        jitterMs: 0.2,
        loss: 0,
        duplication: 0,
        reordering: 0,
      });
    }
  }
  return faults;
}
