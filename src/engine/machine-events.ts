/** Routes messages and timers to the part of a machine that handles them. The data of every timer names its machine. */
import type { ApiRequest } from '../protocol/api.ts';
import type { Outcome } from './dockerd/host.ts';
import type { Hardware } from './hardware/hardware.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { Machine } from './machine.ts';
import type { ControlResult } from './manager/controlapi/control-request.ts';
import { ATTACH_TIMER } from './network/attachments.ts';
import { GOSSIP_EVENTS, type GossipTimer } from './network/gossip/network-db.ts';
import type { LogLine } from './runtime/container.ts';
import type { RuntimeResult } from './runtime/runtime-host.ts';
import { SwarmNode, type TimerData } from './swarm-node/swarm-node.ts';

type Find = (name: string) => Machine;
type Handle<Data> = (machine: Machine, data: Data) => void;
/** Registers the handler of an event kind. */
type On = <Data>(kind: string, handle: Handle<Data>) => void;

/** `acting` finds a machine and counts activity on it, so the next snapshot rebuilds its row. `idle` only finds it. */
export function routeMachineEvents(kernel: Kernel, hardware: Hardware, acting: Find, idle: Find): void {
  // These events change no container, and they are most of what happens in a large swarm.
  const isRoutine = (kind: string): boolean =>
    kind.startsWith('gossip.') || kind === 'dispatcher.heartbeat-reply' || kind === 'agent.heartbeat';

  hardware.onMessage = (envelope) => (isRoutine(envelope.kind) ? idle : acting)(envelope.to).receive(envelope);
  hardware.onRefused = (envelope) => acting(envelope.from).refused(envelope);
  const packetDropped = hardware.onDropped;
  hardware.onDropped = (envelope) => {
    packetDropped(envelope);
    acting(envelope.from).dropped(envelope);
  };
  hardware.onSynced('raft', (name, token) => acting(name).swarm.manager?.raftNode.synced(token as number));

  const on: On = <Data>(kind: string, handle: Handle<Data>) => {
    const find = isRoutine(kind) ? idle : acting;
    kernel.on<Data & { machine: string }>(kind, (data) => handle(find(data.machine), data));
  };
  routeSwarm(on);
  routeDaemon(on);
  routeRuntime(on);
}

type OfCall = { token: string };

function routeSwarm(on: On): void {
  type OfSubsystem = { name: string; kind: string; data: unknown };
  type OfSession = { attempt: number };
  for (const [kind, handle] of Object.entries(SwarmNode.timers))
    on<TimerData>(kind, ({ swarm }, data) => handle(swarm, data));
  on('manager.tick', ({ swarm }) => swarm.manager?.raftNode.tick());
  on('manager.extra-tick', ({ swarm }) => swarm.manager?.raftNode.extraTick());
  on('manager.turn', ({ swarm }) => swarm.manager?.runTurns());
  on<OfSubsystem>('manager.timer', ({ swarm }, { name, kind, data }) => swarm.manager?.timer(name, kind, data));
  on<OfCall>('manager.control-timeout', ({ swarm }, { token }) => swarm.manager?.calls.timeout(token));
  on<OfCall>('manager.control-poll', ({ swarm }, { token }) => swarm.manager?.calls.forward(token));
  on('agent.connect', ({ swarm }) => swarm.agent?.connect());
  on('agent.report', ({ swarm }) => swarm.agent?.report());
  on('agent.save', ({ swarm }) => swarm.agent?.saveNow());
  on<OfSession>('agent.heartbeat', ({ swarm }, { attempt }) => swarm.agent?.heartbeat(attempt));
  on<OfSession>('agent.session-timeout', ({ swarm }, { attempt }) => swarm.agent?.sessionTimeout(attempt));
  on<OfSession>('agent.heartbeat-timeout', ({ swarm }, { attempt }) => swarm.agent?.heartbeatTimedOut(attempt));
  on<{ id: string }>('agent.step', ({ swarm }, { id }) => swarm.agent?.runStep(id));
  on<OfCall>('logs.timeout', ({ logs }, { token }) => logs.timeout(token));
  on<{ key: string }>(ATTACH_TIMER, ({ attachments }, { key }) => attachments.timedOut(key));
  for (const kind of GOSSIP_EVENTS) on<GossipTimer>(kind, ({ network }, data) => network.db.event(kind, data));
}

function routeDaemon(on: On): void {
  type OfAnswer = OfCall & { outcome: Outcome; result: ControlResult; ended: RuntimeResult<number | null> };
  type OfTimer = { kind: string; data: unknown };
  type OfRequest = { id: number; request: ApiRequest };
  on('machine.booted', (machine) => machine.booted());
  on<OfAnswer>('machine.swarm-done', ({ dockerd }, { token, outcome }) => dockerd.swarmDone(token, outcome));
  on<OfAnswer>('machine.control-done', ({ dockerd }, { token, result }) => dockerd.controlDone(token, result));
  on<OfAnswer>('machine.runtime-done', ({ dockerd }, { token, ended }) => dockerd.runtimeDone(token, ended));
  on<OfTimer>('machine.dockerd-timer', ({ dockerd }, { kind, data }) => dockerd.timer(kind, data));
  on<OfRequest>('machine.request', ({ dockerd }, { id, request }) => dockerd.handle(id, request));
  on<{ id: string; line: LogLine }>('machine.logged', (machine, { id, line }) => {
    const container = machine.runtime.find(id);
    if (container) machine.logged(container, line);
  });
}

function routeRuntime(on: On): void {
  type OfContainer = OfCall & { id: string; run: number; code: number; kind: string; volumes: boolean };
  type OfPull = { name: string; reference: Parameters<Machine['runtime']['images']['pulled']>[1] };
  type OfTask = OfCall & { taskId: string };
  on<OfContainer>('runtime.started', ({ runtime }, { id, run, token }) => runtime.started(id, run, token));
  on<OfContainer>('runtime.exited', ({ runtime }, { id, run, code }) => runtime.exited(id, run, code));
  on<OfContainer>('runtime.grace-over', ({ runtime }, { id, run }) => runtime.graceOver(id, run));
  on<OfContainer>('runtime.removed', ({ runtime }, { id, token, volumes }) => runtime.removed(id, token, volumes));
  on<OfContainer>('runtime.timer', ({ runtime }, { id, run, kind }) => runtime.timer(id, run, kind));
  on<OfContainer>('runtime.probe', ({ runtime }, { id, run }) => runtime.health.probe(id, run));
  on<OfPull>('runtime.pulled', ({ runtime }, { name, reference }) => runtime.images.pulled(name, reference));
  on<OfTask>('executor.start', ({ executor }, { taskId, token }) => executor.startNow(taskId, token));
  on<OfTask>('executor.create', ({ executor }, { taskId, token }) => executor.create(taskId, token));
  on<OfTask>('executor.missed', ({ executor }, { taskId, token }) => executor.missed(taskId, token));
  on<OfTask>('executor.stop-unhealthy', ({ executor }, { taskId }) => executor.stopUnhealthy(taskId));
  on<OfTask>('executor.stop', ({ executor }, { taskId, token }) => executor.stopNow(taskId, token));
}
