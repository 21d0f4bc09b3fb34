/**
 * Connections into the simulated network from outside the engine: from programs in host shells and from browser
 * windows.
 * Each connection is a flow. Its result, and any data pushed on it, become replies with the id given when it was
 * opened.
 */

import type { ObjectRef } from '../protocol/events.ts';
import type { CallOrigin, CallResult, ConnectCall, NetworkCall, NetworkReply } from '../protocol/network-call.ts';
import type { FlowOrigin } from '../protocol/network-view.ts';
import type { MachineHardware } from './hardware/hardware.ts';
import type { Kernel } from './kernel/kernel.ts';
import { milliseconds } from './kernel/time.ts';
import type { Fabric } from './network/flows/fabric.ts';
import { callResultOf, lookUpResultOf } from './runtime/client-calls.ts';

/** The kind of the replies that this module handles. */
const KIND = 'connection';
const LOOK_UP = 'connection.look-up';
/** Time for a host to resolve a name, from its own files or a nearby server. */
const LOOK_UP_TIME = milliseconds(1);

/** Maps each connection's id to that of its flow, which is the packet engine's (`Fabric`) record of it. */
export interface ConnectionsState {
  flows: Map<number, number>;
}

export function initialConnections(): ConnectionsState {
  return { flows: new Map() };
}

export interface ConnectionsHost {
  machine(name: string): { hardwareState: MachineHardware } | undefined;
  reply(reply: NetworkReply): void;
}

export class Connections {
  private readonly kernel: Kernel;
  private readonly fabric: Fabric;
  private readonly state: ConnectionsState;
  private readonly host: ConnectionsHost;

  constructor(kernel: Kernel, fabric: Fabric, state: ConnectionsState, host: ConnectionsHost) {
    this.kernel = kernel;
    this.fabric = fabric;
    this.state = state;
    this.host = host;
    fabric.onReply(KIND, {
      done: (_machine, token, result) => this.answered(Number(token), callResultOf(result)),
      chunk: (_machine, token, body) => host.reply({ type: 'pushed', id: Number(token), body }),
      closed: (_machine, token) => this.closed(Number(token)),
    });
    kernel.on(LOOK_UP, (data) => {
      const { id, machine, name } = data as { id: number; machine: string; name: string };
      const answer = fabric.resolve(machine, null, name, { hosts: true });
      fabric.log.lookedUp({ kind: 'host', machine }, answer, kernel.now);
      host.reply({ type: 'looked-up', id, result: lookUpResultOf(answer) });
    });
  }

  open(id: number, origin: CallOrigin, call: NetworkCall): void {
    // Null means that the client is outside the cluster, such as a browser window.
    const machine = origin === 'outside' ? null : origin.machine;
    const isUp = machine === null || (this.host.machine(machine)?.hardwareState.power ?? false);
    if (!isUp) return this.refuse(id, call);
    if (call.kind === 'look-up') {
      this.kernel.cause = 0;
      // `cause` is the event that new ones are traced to, and 0 is none. `'world'` owns timers that belong to no host.
      this.kernel.schedule(LOOK_UP_TIME, LOOK_UP, machine ?? 'world', { id, machine: machine ?? '', name: call.name });
      return;
    }
    const { target, request, timeoutMs, hold, idleMs, firstAddressOnly } = call;
    const info = {
      target: `${target.host}:${target.port}`,
      protocol: target.protocol,
      method: request.method,
      path: request.path,
    };
    const objects: ObjectRef[] = machine === null ? [] : [`machine:${machine}`];
    this.kernel.begin('input.connection', machine ?? undefined, objects, info, 0);
    const flow =
      this.sendOnHeld(id, call) ??
      this.fabric.open({
        origin: flowOrigin(origin),
        target,
        payload: request,
        timeout: milliseconds(timeoutMs),
        hold: hold ?? false,
        idleLimit: idleMs === undefined ? undefined : milliseconds(idleMs),
        firstAddressOnly: firstAddressOnly ?? false,
        traced: true,
        // A page in the browser holds a connection of its own for its updates.
        isOwn: !(hold && origin === 'outside' && !request.keepAlive),
        reply: { kind: KIND, machine: machine ?? '', token: String(id) },
      });
    this.state.flows.set(id, flow);
    this.kernel.cause = 0;
  }

  /** Returns the flow that took the request, or null if the call needs a new one. */
  private sendOnHeld(id: number, { continues, request }: ConnectCall): number | null {
    if (continues === undefined) return null;
    const flow = this.state.flows.get(continues);
    if (flow === undefined || this.fabric.state.flows.get(flow)?.state !== 'held') return null;
    this.state.flows.delete(continues);
    this.fabric.send(flow, request, String(id));
    return flow;
  }

  /** Closes a connection from the client's side. */
  close(id: number): void {
    const flow = this.state.flows.get(id);
    this.state.flows.delete(id);
    if (flow !== undefined) this.fabric.close(flow);
  }

  private answered(id: number, result: CallResult): void {
    this.host.reply({ type: 'answered', id, result });
    // A held connection stays open; any other is finished.
    const flow = this.state.flows.get(id);
    if (!result.ok || (flow !== undefined && !this.fabric.state.flows.has(flow))) this.state.flows.delete(id);
  }

  private closed(id: number): void {
    this.state.flows.delete(id);
    this.host.reply({ type: 'closed', id });
  }

  /** Fails a call from a machine that is powered off. */
  private refuse(id: number, call: NetworkCall): void {
    if (call.kind === 'look-up')
      return this.host.reply({ type: 'looked-up', id, result: { ok: false, name: call.name, reason: 'no answer' } });
    const result: CallResult = {
      ok: false,
      reason: 'network unreachable',
      remote: null,
      connected: false,
      flow: 0,
      tookMs: 0,
    };
    this.host.reply({ type: 'answered', id, result });
  }
}

function flowOrigin(origin: CallOrigin): FlowOrigin {
  if (origin === 'outside') return { kind: 'outside' };
  const { machine, container } = origin;
  return container === undefined ? { kind: 'host', machine } : { kind: 'container', machine, container };
}
