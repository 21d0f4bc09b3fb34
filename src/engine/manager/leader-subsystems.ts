/** The subsystems that run only on the leader, in start order. `swarmkit: manager/manager.go becomeLeader` */
import { Allocator } from './allocator/allocator.ts';
import { CaServer } from './ca-server.ts';
import { ControlApi } from './controlapi/control-api.ts';
import { Dispatcher } from './dispatcher/dispatcher.ts';
import { KeyManager } from './keymanager/key-manager.ts';
import { LogBroker } from './logbroker/log-broker.ts';
import { ConstraintEnforcer } from './orchestrator/constraintenforcer/constraint-enforcer.ts';
import { GlobalOrchestrator } from './orchestrator/global/global.ts';
import { JobsOrchestrator } from './orchestrator/jobs/jobs.ts';
import { ReplicatedOrchestrator } from './orchestrator/replicated/replicated.ts';
import { ResourceApi } from './resourceapi/resource-api.ts';
import { RoleManager } from './role-manager.ts';
import { Scheduler } from './scheduler/scheduler.ts';
import type { Subsystem } from './subsystem.ts';
import { TaskReaper } from './taskreaper/task-reaper.ts';

/** The subsystems that reconcile the actual state with the desired state. They need only a `LeaderContext`. */
export const ORCHESTRATION = {
  allocator: Allocator,
  scheduler: Scheduler,
  'constraint-enforcer': ConstraintEnforcer,
  'task-reaper': TaskReaper,
  replicated: ReplicatedOrchestrator,
  jobs: JobsOrchestrator,
  global: GlobalOrchestrator,
  keymanager: KeyManager,
};

/** Each subsystem by its name, which is also the name of its turns and timers. */
export const LEADER_SUBSYSTEMS = {
  controlapi: ControlApi,
  dispatcher: Dispatcher,
  ca: CaServer,
  resourceapi: ResourceApi,
  logbroker: LogBroker,
  ...ORCHESTRATION,
  'role-manager': RoleManager,
};

export type LeaderSubsystems = typeof LEADER_SUBSYSTEMS;

/** Creates the subsystems in order. `states` has their states by name when a checkpoint is restored. */
export function createSubsystems<Context>(
  classes: Record<string, new (context: Context, state?: never) => Subsystem>,
  context: Context,
  states: Record<string, unknown> = {},
): Subsystem[] {
  return Object.entries(classes).map(([name, Class]) => new Class(context, states[name] as never));
}
