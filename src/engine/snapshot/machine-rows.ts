/** Builds a snapshot's row for each host (machine). A row is rebuilt only if something has happened on its host. */

import { keep, keepList } from '../../lib/keep-rows.ts';
import type { MachineView, StoredService, TaskStateName } from '../../protocol/snapshot.ts';
import { VXLAN_PORT } from '../../protocol/swarm-ports.ts';
import { wallTime } from '../hardware/clock.ts';
import { SYNC_TIME } from '../hardware/disk.ts';
import { blockedPortsOf, dropsReplies } from '../host-firewall.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Machine } from '../machine.ts';
import { type Config, type Secret, TaskState, taskStateName } from '../store/objects.ts';
import type { Store } from '../store/store.ts';
import { containerViews, volumeViews } from './container-rows.ts';
import { builtImageViews } from './image-rows.ts';
import type { RaftRows } from './raft-rows.ts';

interface MachineRow {
  /** `Machine.activity` when the view was built. */
  activity: number;
  view: MachineView;
}

export class MachineRows {
  private readonly kernel: Kernel;
  private readonly raft: RaftRows;
  private readonly rows = new Map<Machine, MachineRow>();
  private readonly stored = new WeakMap<Store, { version: number; services: StoredService[] }>();
  private views: MachineView[] = [];

  constructor(kernel: Kernel, raft: RaftRows) {
    this.kernel = kernel;
    this.raft = raft;
  }

  build(machines: readonly Machine[]): MachineView[] {
    this.views = keepList(
      this.views,
      machines.map((machine) => this.viewOf(machine)),
    );
    return this.views;
  }

  private viewOf(machine: Machine): MachineView {
    const { activity } = machine;
    const known = this.rows.get(machine);
    const isIdle = known?.activity === activity;
    // Hosts with a manager or volumes are rebuilt even when idle, because events on other machines can change a
    // manager's timers and a shared volume.
    if (isIdle && known.view.raft === null && !known.view.volumes) return known.view;
    const containers = isIdle
      ? known.view.containers
      : containerViews(machine.runtime.library, machine.containers(), known?.view.containers ?? []);
    const view = keep(known?.view, this.machineView(machine, containers));
    this.rows.set(machine, { activity, view });
    return view;
  }

  private machineView(machine: Machine, containers: MachineView['containers']): MachineView {
    const { name } = machine;
    const hardware = machine.hardwareState;
    const { swarm } = machine;
    const { manager } = swarm;
    const { dataPathPort } = machine.network.state;
    const storedLog = manager ? null : this.raft.storedLogOf(hardware.disk.durable);
    return {
      name,
      address: hardware.address,
      power: hardware.power,
      daemon: machine.state.daemon,
      cable: hardware.cable,
      ...blockedPortsOf(machine),
      ...(dataPathPort !== VXLAN_PORT && { dataPathPort }),
      ...(dropsReplies(machine) && { dropsReplies: true }),
      ...this.activeFaults(machine),
      ...(machine.hardwareState.disk.full && machine.hardwareState.disk.hasFailedManager && { failsOnDisk: true }),
      ...(hardware.extraAddresses && { extraAddresses: hardware.extraAddresses }),
      ...(hardware.mtu && { mtu: hardware.mtu }),
      cpus: hardware.cpus,
      memoryBytes: hardware.memoryBytes,
      ...(hardware.architecture && { architecture: hardware.architecture }),
      swarm: swarm.state.localState,
      ...(machine.state.daemon === 'starting' && swarm.hasLockedKeys && { startsLocked: true }),
      ...(swarm.state.identity?.role === 'manager' && swarm.hasLockedKeys && { hasLockedKeys: true }),
      nodeId: swarm.state.identity?.nodeId ?? null,
      role: swarm.state.identity?.role ?? null,
      isLeader: manager?.isLeading ?? false,
      raft: manager ? this.raft.viewOf(manager.raftNode) : null,
      ...(storedLog && { storedLog }),
      ...(manager && { storedServices: this.storedServices(manager.store) }),
      sessionWith: swarm.agent?.sessionWith ?? null,
      containers,
      ...desiredStatesOn(machine),
      ...diskViews(machine),
      downSince: hardware.downSince,
    };
  }

  /** Lists the services in this manager's own store. The list is cached until the store's version changes. */
  private storedServices(store: Store): StoredService[] {
    const { version } = store.state;
    const known = this.stored.get(store);
    if (known?.version === version) return known.services;
    const services = [...store.all('service')].map(({ spec: { annotations, mode } }) => ({
      name: annotations.name,
      replicas: mode.kind === 'replicated' ? mode.replicas : null,
    }));
    this.stored.set(store, { version, services });
    return services;
  }

  /** Returns the faults in effect on a machine, if it has any. */
  private activeFaults({ name, hardwareState: { disk, clock } }: Machine): Pick<MachineView, 'troubles'> {
    // A rate of 1 is a clock at the right speed. Only then is its offset constant, and worth showing.
    const ahead = clock.rate === 1 ? Math.round(wallTime(clock, this.kernel.now) - this.kernel.now) : 0;
    const troubles: NonNullable<MachineView['troubles']> = {
      ...(this.kernel.isFrozen(name) && { paused: true }),
      ...(disk.full && { diskFull: true }),
      ...(disk.syncTime > SYNC_TIME && { diskSync: disk.syncTime / 1000 }),
      ...(clock.rate !== 1 && { clockRate: clock.rate }),
      ...(ahead !== 0 && { clockOffset: ahead / 1_000_000 }),
    };
    return Object.keys(troubles).length > 0 ? { troubles } : {};
  }
}

/** Returns the desired states that the agent knows, except for tasks that run and should. */
function desiredStatesOn({ swarm }: Machine): Pick<MachineView, 'desiredStates'> {
  let desiredStates: Record<string, TaskStateName> | undefined;
  for (const { task, status } of swarm.state.agent?.tasks.values() ?? [])
    if (task.desiredState !== TaskState.running || status.state !== TaskState.running)
      (desiredStates ??= {})[task.id] = taskStateName(task.desiredState);
  return desiredStates ? { desiredStates } : {};
}

/** Returns the data that a machine stores for its containers. Fields are absent when empty. */
function diskViews(machine: Machine): Pick<MachineView, 'volumes' | 'secrets' | 'configs' | 'builtImages'> {
  const { volumes, images } = machine.runtime.state;
  const builtImages = builtImageViews(images.values());
  const { secrets = {}, configs = {} } = machine.swarm.state.agent ?? {};
  const names = (files: Readonly<Record<string, Secret | Config>>): string[] =>
    Object.values(files).map(({ spec }) => spec.annotations.name);
  const [secretNames, configNames] = [names(secrets), names(configs)];
  return {
    ...(volumes.size > 0 && { volumes: volumeViews(machine.runtime) }),
    ...(builtImages.length > 0 && { builtImages }),
    ...(secretNames.length > 0 && { secrets: secretNames }),
    ...(configNames.length > 0 && { configs: configNames }),
  };
}
