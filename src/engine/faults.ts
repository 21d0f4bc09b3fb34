/**
 * Applies faults to the simulation. Every accepted fault is an input, and the cause of the events that follow from it.
 */

import type { ObjectRef } from '../protocol/events.ts';
import type { Fault, FaultResult } from '../protocol/faults.ts';
import type { Cluster } from './cluster.ts';
import { isClockTrue, jumpClock, resetClock, setClockRate } from './hardware/clock.ts';
import { SYNC_TIME } from './hardware/disk.ts';
import { PROGRAM_EVENTS } from './hardware/hardware.ts';
import { applyInterfaceFault, checkInterfaceFault } from './hardware/host-interfaces.ts';
import { milliseconds, seconds } from './kernel/time.ts';
import type { Machine } from './machine.ts';

/** Applies a fault now. Unknown machines and faults that change nothing are refused with a reason. */
export function applyFault(cluster: Cluster, fault: Fault): FaultResult {
  if (fault.kind === 'machine-create') return createMachine(cluster, fault);
  const names = namesIn(fault);
  if (names.length === 0) return refused('invalid', 'no machine is named');
  const machines: Machine[] = [];
  for (const name of names) {
    const machine = cluster.machine(name);
    if (!machine || machine.hardwareState.removed) return refused('not-found', `no machine named ${name}`);
    machines.push(machine);
  }
  const { kernel } = cluster;
  const objects: ObjectRef[] = names.map((name) => `machine:${name}` as const);
  const reason = wrongNumber(fault) ?? whyNot(cluster, fault, machines);
  if (reason) return refused('invalid', reason);
  kernel.begin('input.fault', names[0], objects, { ...fault }, 0);
  perform(cluster, fault, machines[0]!);
  kernel.cause = 0;
  return { ok: true };
}

/** The faults that apply to existing machines. */
type FaultOfMachines = Exclude<Fault, { kind: 'machine-create' }>;

/** Each machine is costly to simulate and draw, so their number is limited. */
const MAX_MACHINES = 200;

const ARCHITECTURES: readonly string[] = ['x86_64', 'aarch64', 'armv7l', 'ppc64le', 's390x', 'riscv64'];

function createMachine(cluster: Cluster, order: Extract<Fault, { kind: 'machine-create' }>): FaultResult {
  const { machine: name, address, cpus = 2, memoryBytes = 25_275_801_600, engine } = order;
  // Machines are kept in plain objects by name, where `constructor` and the like are taken.
  if (!/^[a-zA-Z0-9][a-zA-Z0-9.-]{0,62}$/.test(name) || name in Object.prototype)
    return refused('invalid', `${name} is no name for a machine`);
  if (!/^(\d{1,3}\.){3}\d{1,3}$/.test(address)) return refused('invalid', `${address} is no address`);
  if (!(cpus >= 1 && cpus <= 256) || !(memoryBytes >= 64 * 2 ** 20 && memoryBytes <= 2 ** 45))
    return refused('invalid', 'a machine has 1 to 256 CPUs and 64 MiB to 32 TiB of memory');
  if (order.architecture !== undefined && !ARCHITECTURES.includes(order.architecture))
    return refused('invalid', `a machine's architecture is one of ${ARCHITECTURES.join(', ')}`);
  const former = cluster.machine(name);
  if (former && !former.hardwareState.removed) return refused('invalid', `there is a machine named ${name} already`);
  if (former && former.hardwareState.address !== address)
    return refused('invalid', `${name} was at ${former.hardwareState.address}, and can only be there again`);
  if (!former && cluster.hardware.machineAt(address))
    return refused('invalid', `there is a machine at ${address} already`);
  if (cluster.machines.length >= MAX_MACHINES) return refused('invalid', `there are ${MAX_MACHINES} machines already`);
  const { kernel } = cluster;
  kernel.begin('input.fault', name, [`machine:${name}`], { ...order }, 0);
  if (former) {
    Object.assign(former.hardwareState, { cpus, memoryBytes, removed: false });
    former.powerOn();
  } else cluster.addMachine(name, address, cpus, memoryBytes);
  if (order.reachable !== false) cluster.fabric.forgetMachines();
  cluster.hardware.machine(name).architecture = order.architecture;
  if (engine) cluster.hardware.machine(name).engine = engine;
  kernel.cause = 0;
  return { ok: true };
}

function namesIn(fault: FaultOfMachines): readonly string[] {
  if ('machines' in fault) return fault.machines;
  return 'machine' in fault ? [fault.machine] : [fault.from, fault.to];
}

function refused(kind: 'not-found' | 'invalid', message: string): FaultResult {
  return { ok: false, error: { kind, message } };
}

/** The allowed range of each numeric fault parameter. */
const BOUNDS: Readonly<Record<string, { least: number; most: number }>> = {
  rate: { least: 0.1, most: 10 },
  seconds: { least: -1e9, most: 1e9 },
  syncMs: { least: 0, most: 60_000 },
  delayMs: { least: 0, most: 600_000 },
  jitterMs: { least: 0, most: 600_000 },
  loss: { least: 0, most: 1 },
  duplication: { least: 0, most: 1 },
  reordering: { least: 0, most: 1 },
};

function wrongNumber(fault: Fault): string | null {
  for (const [name, value] of Object.entries(fault)) {
    const bounds = BOUNDS[name];
    if (bounds === undefined || value === undefined) continue;
    if (typeof value !== 'number' || !(value >= bounds.least && value <= bounds.most))
      return `${name} must be a number from ${bounds.least} to ${bounds.most}`;
  }
  return null;
}

function whyNot(cluster: Cluster, fault: FaultOfMachines, [machine]: Machine[]): string | null {
  const { kernel, hardware } = cluster;
  const machineCount = cluster.machines.length;
  const { hardwareState, state, name } = machine!;
  const { disk, clock } = hardwareState;
  switch (fault.kind) {
    case 'power-off':
      return hardwareState.power ? null : `${name} has no power already`;
    case 'power-on':
      return hardwareState.power ? `${name} has power already` : null;
    case 'daemon-stop':
    case 'daemon-restart':
    case 'daemon-pause':
      if (kernel.isFrozen(name)) return `the daemon of ${name} is paused`;
      return state.daemon === 'running' ? null : `the daemon of ${name} does not run`;
    case 'daemon-resume':
      return kernel.isFrozen(name) ? null : `the daemon of ${name} is not paused`;
    case 'daemon-start':
      if (!hardwareState.power) return `${name} has no power`;
      return state.daemon === 'stopped' ? null : `the daemon of ${name} runs already`;
    case 'clock-rate':
      return clock.rate === fault.rate ? `the clock of ${name} runs so already` : null;
    case 'clock-jump':
      return fault.seconds === 0 ? 'a jump by nothing is none' : null;
    case 'clock-mend':
      return isClockTrue(clock) ? `the clock of ${name} is right` : null;
    case 'disk-slow':
      return null;
    case 'disk-full':
      return disk.full ? `the disk of ${name} is full already` : null;
    case 'disk-mend':
      return disk.full || disk.syncTime !== SYNC_TIME ? null : `the disk of ${name} is in order`;
    case 'disk-lost':
      if (fault.what !== 'everything' && fault.what !== 'raft') return "what is lost is 'everything' or 'raft'";
      return null;
    case 'cable-cut':
      return hardwareState.cable ? null : `the cable of ${name} is out already`;
    case 'cable-mend':
      return hardwareState.cable ? `the cable of ${name} is in already` : null;
    case 'link-clog':
    case 'link-unclog':
      if (fault.from === fault.to) return 'a link has two different ends';
      if (hardware.link(fault.from, fault.to).clogged !== (fault.kind === 'link-clog')) return null;
      return `the link from ${fault.from} to ${fault.to} is ${fault.kind === 'link-clog' ? 'clogged already' : 'free'}`;
    case 'link-cut':
    case 'link-mend':
    case 'link-quality':
      return fault.from === fault.to ? 'a link has two different ends' : null;
    case 'partition':
      return new Set(fault.machines).size < machineCount ? null : 'nobody is left on the other side';
    case 'links-mend':
    case 'machine-remove':
      return null;
    case 'container-crash': {
      const container = machine!.runtime.find(fault.container);
      if (!container) return `no container ${fault.container} on ${name}`;
      return container.state === 'running' ? null : `container ${fault.container} does not run`;
    }
    case 'address-add':
    case 'address-remove':
    case 'mtu':
      return checkInterfaceFault(hardwareState, fault);
    case 'port-close':
    case 'port-open':
      return null;
  }
}

function perform(cluster: Cluster, fault: FaultOfMachines, machine: Machine): void {
  const { hardware } = cluster;
  switch (fault.kind) {
    case 'power-off':
      return machine.powerOff();
    case 'power-on':
      return machine.powerOn();
    case 'daemon-stop':
      return machine.stopDaemon();
    case 'daemon-start':
    case 'daemon-restart':
      if (fault.kind === 'daemon-restart') machine.stopDaemon();
      if (fault.engine) machine.hardwareState.engine = fault.engine;
      return machine.startDaemon();
    case 'daemon-pause':
      return machine.pauseDaemon();
    case 'daemon-resume':
      return machine.resumeDaemon();
    case 'clock-rate':
      setClockRate(machine.hardwareState.clock, fault.rate, cluster.now);
      return cluster.kernel.setRate(machine.name, fault.rate, PROGRAM_EVENTS);
    case 'clock-jump':
      return jumpClock(machine.hardwareState.clock, seconds(fault.seconds));
    case 'clock-mend':
      resetClock(machine.hardwareState.clock, cluster.now);
      return cluster.kernel.setRate(machine.name, 1, PROGRAM_EVENTS);
    case 'disk-slow':
      machine.hardwareState.disk.syncTime = milliseconds(fault.syncMs);
      return;
    case 'disk-full':
      machine.hardwareState.disk.full = true;
      return;
    case 'disk-mend':
      Object.assign(machine.hardwareState.disk, { full: false, syncTime: SYNC_TIME });
      return;
    case 'disk-lost':
      return machine.loseDisk(fault.what);
    case 'machine-remove':
      machine.loseDisk('everything');
      machine.hardwareState.removed = true;
      return;
    case 'cable-cut':
    case 'cable-mend':
      hardware.plug(machine.name, fault.kind === 'cable-mend');
      if (machine.answers) hardware.silence(machine.name, fault.kind === 'cable-cut' ? cluster.kernel.cause : 0);
      return;
    case 'link-cut':
    case 'link-mend':
      return hardware.setLink(fault.from, fault.to, { cut: fault.kind === 'link-cut' });
    case 'partition':
      return cutOff(cluster, new Set(fault.machines));
    case 'links-mend':
      return hardware.resetLinks(new Set(fault.machines));
    case 'link-clog':
    case 'link-unclog':
      return hardware.setLink(fault.from, fault.to, { clogged: fault.kind === 'link-clog' });
    case 'link-quality':
      for (const [from, to] of [
        [fault.from, fault.to],
        [fault.to, fault.from],
      ] as const) {
        hardware.setLink(from, to, {
          ...(fault.delayMs !== undefined && { delay: milliseconds(fault.delayMs) }),
          ...(fault.jitterMs !== undefined && { jitter: milliseconds(fault.jitterMs) }),
          ...(fault.loss !== undefined && { loss: fault.loss }),
          ...(fault.duplication !== undefined && { duplication: fault.duplication }),
          ...(fault.reordering !== undefined && { reordering: fault.reordering }),
        });
      }
      return;
    case 'address-add':
    case 'address-remove':
    case 'mtu':
      return applyInterfaceFault(machine.hardwareState, fault);
    case 'port-close':
    case 'port-open': {
      const others = machine.hardwareState.closedPorts.filter(
        ({ port, protocol }) => port !== fault.port || protocol !== fault.protocol,
      );
      if (fault.kind === 'port-close')
        others.push({ port: fault.port, protocol: fault.protocol, ...(fault.exceptIpsec && { exceptIpsec: true }) });
      machine.hardwareState.closedPorts = others;
      return;
    }
    case 'container-crash':
      machine.runtime.crash(machine.runtime.find(fault.container)!.id, fault.exitCode);
  }
}

/** Cuts every link between the island and the rest, both ways. */
function cutOff({ machines, hardware }: Cluster, island: ReadonlySet<string>): void {
  for (const { name: from } of machines)
    for (const { name: to } of machines)
      if (island.has(from) !== island.has(to)) hardware.setLink(from, to, { cut: true });
}
