/**
 * Applies faults to the simulation. A fault is anything that the user does to the hosts or their network, such as `{
 * kind: 'power-off', machine: 'node1' }`, and includes repairs (`...-mend`) and creating hosts. An accepted fault is
 * traced as an `input.fault` event, which is the cause of the events that follow from it.
 */

import { isPrefixedAddress } from '../lib/subnets.ts';
import type { ObjectRef } from '../protocol/events.ts';
import { malformedFault, outOfRange, withoutUnknownFields } from '../protocol/fault-checks.ts';
import {
  type Fault,
  type FaultKind,
  type FaultOf,
  type FaultResult,
  hostsOfFault,
  isRaftMove,
  type RaftMove,
} from '../protocol/faults.ts';
import { MAX_HOSTS } from '../protocol/start.ts';
import type { Cluster } from './cluster.ts';
import { isClockTrue, jumpClock, resetClock, setClockRate } from './hardware/clock.ts';
import { SYNC_TIME } from './hardware/disk.ts';
import { noteFaults } from './hardware/fault-origins.ts';
import { DEFAULT_CPUS, DEFAULT_MEMORY_BYTES, PROGRAM_EVENTS } from './hardware/hardware.ts';
import { applyAddressFault, checkAddressFault, ETHERNET_MTU } from './hardware/host-interfaces.ts';
import { milliseconds, seconds } from './kernel/time.ts';
import type { Machine } from './machine.ts';
import { countMove, planRaftMove } from './raft-moves.ts';
import { redrawElectionTimeouts } from './vary.ts';

/** Applies a fault now. Malformed faults, unknown machines and faults that change nothing are refused with a reason. */
export function applyFault(cluster: Cluster, given: Fault): FaultResult {
  const problem = malformedFault(given) ?? outOfRange(given);
  if (problem !== null) return refused('invalid', problem);
  const fault = withoutUnknownFields(given);
  if (fault.kind === 'machine-create')
    return asInput(cluster, fault, whyNotCreate(cluster, fault), () => createMachine(cluster, fault));
  if (fault.kind === 'election-spread')
    return asInput(cluster, fault, null, () => {
      cluster.hardware.state.electionSpread = fault.values;
      redrawElectionTimeouts(cluster.machines);
    });
  const names = hostsOfFault(fault);
  if ('machines' in fault && names.length === 0) return refused('invalid', 'at least one host must be named');
  const unknown = names.find((name) => cluster.machine(name)?.hardwareState.removed ?? !cluster.machine(name));
  if (unknown !== undefined) return refused('not-found', `there is no host named ${unknown}`);
  if ('from' in fault && fault.from === fault.to) return refused('invalid', 'a link needs two different hosts');
  if (isRaftMove(fault)) {
    const plan = planRaftMove(cluster, fault);
    return typeof plan === 'string' ? refused('invalid', plan) : asInput(cluster, fault, null, plan);
  }
  const machine = cluster.machine(names[0]!)!;
  const { refuse, perform } = HANDLERS[fault.kind] as Handler<typeof fault.kind>;
  return asInput(cluster, fault, refuse?.(machine, fault, cluster), () => perform(machine, fault, cluster));
}

/** Traces the fault and performs it with that event as the cause, unless there is a `refusal`. */
function asInput(cluster: Cluster, fault: Fault, refusal: Refusal | undefined, perform: () => void): FaultResult {
  if (refusal) return refused('invalid', refusal);
  const names = hostsOfFault(fault);
  const objects: ObjectRef[] = names.map((name) => `machine:${name}` as const);
  countMove(cluster, cluster.kernel.begin('input.fault', names[0], objects, fault, 0));
  perform();
  if ('machine' in fault) noteFaults(cluster.hardware, fault.machine);
  cluster.kernel.cause = 0;
  return { ok: true };
}

function refused(kind: 'not-found' | 'invalid', message: string): FaultResult {
  return { ok: false, error: { kind, message } };
}

/** Why a fault cannot be applied, if it cannot. */
type Refusal = string | false | null;

/** `machine` is the first one that the fault names. */
interface Handler<Kind extends FaultKind> {
  refuse?(machine: Machine, fault: FaultOf<Kind>, cluster: Cluster): Refusal;
  perform(machine: Machine, fault: FaultOf<Kind>, cluster: Cluster): void;
}

const changeAddress: Handler<'address-add' | 'address-remove'> = {
  refuse: ({ hardwareState }, fault) => checkAddressFault(hardwareState, fault),
  perform: ({ hardwareState }, fault) => applyAddressFault(hardwareState, fault),
};

const HANDLERS: {
  readonly [Kind in Exclude<FaultKind, 'machine-create' | 'election-spread' | RaftMove['kind']>]: Handler<Kind>;
} = {
  'power-off': {
    refuse: ({ name, hardwareState }) => !hardwareState.power && `${name} is already powered off`,
    perform: (machine) => machine.powerOff(),
  },
  'power-on': {
    refuse: ({ name, hardwareState }) => hardwareState.power && `${name} is already powered on`,
    perform: (machine) => machine.powerOn(),
  },
  'daemon-stop': { refuse: unlessDaemonRuns, perform: (machine) => machine.stopDaemon() },
  'daemon-start': {
    refuse({ name, hardwareState, state }) {
      if (!hardwareState.power) return `${name} is powered off`;
      return state.daemon !== 'stopped' && `the daemon of ${name} is already running`;
    },
    perform: startDaemon,
  },
  'daemon-restart': {
    refuse: unlessDaemonRuns,
    perform(machine, fault) {
      machine.stopDaemon();
      startDaemon(machine, fault);
    },
  },
  'daemon-pause': { refuse: unlessDaemonRuns, perform: (machine) => machine.pauseDaemon() },
  'daemon-resume': {
    refuse: ({ name }, _, { kernel }) => !kernel.isFrozen(name) && `the daemon of ${name} is not paused`,
    perform: (machine) => machine.resumeDaemon(),
  },
  'clock-rate': {
    refuse: ({ name, hardwareState }, { rate }) =>
      hardwareState.clock.rate === rate && `the clock of ${name} already runs at that rate`,
    perform({ name, hardwareState }, { rate }, { kernel, now }) {
      setClockRate(hardwareState.clock, rate, now);
      kernel.setRate(name, rate, PROGRAM_EVENTS);
    },
  },
  'clock-jump': {
    refuse: (_, fault) => fault.seconds === 0 && 'the clock cannot jump by 0 seconds',
    perform: ({ hardwareState }, fault) => jumpClock(hardwareState.clock, seconds(fault.seconds)),
  },
  'clock-mend': {
    refuse: ({ name, hardwareState }) => isClockTrue(hardwareState.clock) && `the clock of ${name} is already correct`,
    perform({ name, hardwareState }, _, { kernel, now }) {
      resetClock(hardwareState.clock, now);
      kernel.setRate(name, 1, PROGRAM_EVENTS);
    },
  },
  'disk-slow': {
    perform({ hardwareState }, { syncMs }) {
      hardwareState.disk.syncTime = milliseconds(syncMs);
    },
  },
  'disk-full': {
    refuse: ({ name, hardwareState }) => hardwareState.disk.full && `the disk of ${name} is already full`,
    perform({ hardwareState }) {
      Object.assign(hardwareState.disk, { full: true, hasFailedManager: false });
    },
  },
  'disk-mend': {
    refuse: ({ name, hardwareState: { disk } }) =>
      !disk.full && disk.syncTime === SYNC_TIME && `the disk of ${name} is neither full nor slow`,
    perform: ({ hardwareState }) => Object.assign(hardwareState.disk, { full: false, syncTime: SYNC_TIME }),
  },
  'disk-lost': { perform: (machine, { what }) => machine.loseDisk(what) },
  'cable-cut': {
    refuse: ({ name, hardwareState }) => !hardwareState.cable && `${name} is already disconnected`,
    perform: plugCable,
  },
  'cable-mend': {
    refuse: ({ name, hardwareState }) => hardwareState.cable && `${name} is already connected`,
    perform: plugCable,
  },
  'link-cut': { perform: (_, { from, to }, { hardware }) => hardware.setLink(from, to, { cut: true }) },
  'link-mend': { perform: (_, { from, to }, { hardware }) => hardware.setLink(from, to, { cut: false }) },
  partition: {
    refuse: (_, fault, cluster) =>
      new Set(fault.machines).size >= cluster.machines.length &&
      'a partition must leave at least one host on the other side',
    perform(_, fault, { machines, hardware }) {
      const island = new Set(fault.machines);
      for (const { name: from } of machines)
        for (const { name: to } of machines)
          if (island.has(from) !== island.has(to)) hardware.setLink(from, to, { cut: true });
    },
  },
  'links-mend': { perform: (_, { machines }, { hardware }) => hardware.resetLinks(new Set(machines)) },
  'link-quality': {
    perform(_, { from, to, delayMs, jitterMs, loss, duplication, reordering, oneWay }, { hardware }) {
      const quality = {
        ...(delayMs !== undefined && { delay: milliseconds(delayMs) }),
        ...(jitterMs !== undefined && { jitter: milliseconds(jitterMs) }),
        ...(loss !== undefined && { loss }),
        ...(duplication !== undefined && { duplication }),
        ...(reordering !== undefined && { reordering }),
      };
      hardware.setLink(from, to, quality);
      if (!oneWay) hardware.setLink(to, from, quality);
    },
  },
  'link-clog': {
    refuse: (_, { from, to }, { hardware }) =>
      hardware.link(from, to).clogged && `the link from ${from} to ${to} is already clogged`,
    perform: (_, { from, to }, { hardware }) => hardware.setLink(from, to, { clogged: true }),
  },
  'link-unclog': {
    refuse: (_, { from, to }, { hardware }) =>
      !hardware.link(from, to).clogged && `the link from ${from} to ${to} is not clogged`,
    perform: (_, { from, to }, { hardware }) => hardware.setLink(from, to, { clogged: false }),
  },
  'port-close': { perform: setPort },
  'port-open': { perform: setPort },
  'address-add': changeAddress,
  'address-remove': changeAddress,
  mtu: {
    perform({ hardwareState }, { bytes }) {
      hardwareState.mtu = bytes === ETHERNET_MTU ? undefined : bytes;
    },
  },
  'machine-remove': {
    perform(machine) {
      machine.loseDisk('everything');
      machine.hardwareState.removed = true;
    },
  },
  'container-crash': {
    refuse({ name, runtime }, { container }) {
      const state = runtime.find(container)?.state;
      if (!state) return `there is no container ${container} on ${name}`;
      return state !== 'running' && `container ${container} is not running`;
    },
    perform: ({ runtime }, { container, exitCode }) => runtime.crash(runtime.find(container)!.id, exitCode),
  },
};

function unlessDaemonRuns({ name, state }: Machine, _: Fault, { kernel }: Cluster): Refusal {
  if (kernel.isFrozen(name)) return `the daemon of ${name} is paused`;
  return state.daemon !== 'running' && `the daemon of ${name} is not running`;
}

function startDaemon(machine: Machine, { engine }: FaultOf<'daemon-start' | 'daemon-restart'>): void {
  if (engine) machine.hardwareState.engine = engine;
  machine.startDaemon();
}

function plugCable(machine: Machine, { kind }: FaultOf<'cable-cut' | 'cable-mend'>, cluster: Cluster): void {
  cluster.hardware.plug(machine.name, kind === 'cable-mend');
  if (machine.answers) cluster.hardware.silence(machine.name, kind === 'cable-cut' ? cluster.kernel.cause : 0);
}

function setPort({ hardwareState }: Machine, fault: FaultOf<'port-close' | 'port-open'>): void {
  const { port, protocol } = fault;
  const others = hardwareState.closedPorts.filter((one) => one.port !== port || one.protocol !== protocol);
  if (fault.kind === 'port-close') others.push({ port, protocol, ...(fault.exceptIpsec && { exceptIpsec: true }) });
  hardwareState.closedPorts = others;
}

function whyNotCreate(cluster: Cluster, { machine: name, address }: FaultOf<'machine-create'>): Refusal {
  // Machines are kept in plain objects by name, where `constructor` and the like are taken.
  if (!/^[a-zA-Z0-9][a-zA-Z0-9.-]{0,62}$/.test(name) || name in Object.prototype)
    return `${name} is not a valid host name`;
  if (!isPrefixedAddress(`${address}/32`)) return `${address} is not a valid IPv4 address`;
  // Every host is on a /24 network, whose first and last addresses are reserved.
  if (/^(0|127)\.|\.(0|255)$/.test(address) || Number.parseInt(address, 10) >= 224)
    return `${address} is reserved and cannot be the address of a host`;
  const former = cluster.machine(name)?.hardwareState;
  if (former && !former.removed) return `a host named ${name} already exists`;
  if (former && former.address !== address)
    return `${name} must be created again at its old address, ${former.address}`;
  if (!former && cluster.hardware.machineAt(address)) return `the address ${address} is already in use`;
  const count = cluster.machines.filter(({ hardwareState }) => !hardwareState.removed).length;
  return count >= MAX_HOSTS && `a simulated cluster has at most ${MAX_HOSTS} hosts`;
}

function createMachine(cluster: Cluster, order: FaultOf<'machine-create'>): void {
  const { machine: name, address, cpus = DEFAULT_CPUS, memoryBytes = DEFAULT_MEMORY_BYTES, engine } = order;
  const former = cluster.machine(name);
  if (former) {
    Object.assign(former.hardwareState, { cpus, memoryBytes, removed: false });
    former.powerOn();
  } else cluster.addMachine(name, address, cpus, memoryBytes);
  if (order.reachable !== false) cluster.fabric.forgetMachines();
  cluster.hardware.machine(name).architecture = order.architecture;
  if (engine) cluster.hardware.machine(name).engine = engine;
}
