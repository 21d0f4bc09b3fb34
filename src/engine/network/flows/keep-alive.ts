/**
 * TCP's keep-alive on a stream. An end that has heard nothing for a while sends probes. An answer keeps the connection in IPVS,
 * and after too many lost probes the connection has timed out. Source: Linux `tcp(7)`, `net/ipv4/tcp_timer.c`.
 *
 * Simplified: a probe is not a packet. It asks whether the route is open, so it takes no time, is not drawn, and is never lost by chance.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Probes } from '../../runtime/sockets.ts';
import { isRemoved, tcpSetting } from '../balancer.ts';
import type { Fabric } from './fabric.ts';
import type { Flow } from './flow-state.ts';
import { noteDrop } from './hop-recorder.ts';
import { refreshEntry } from './idle-timeout.ts';
import type { Side } from './streams.ts';

type Orphan = { machine: string; container: string; connection: number };

export class KeepAlive {
  private readonly kernel: Kernel;
  private readonly fabric: Fabric;

  constructor(kernel: Kernel, fabric: Fabric) {
    this.kernel = kernel;
    this.fabric = fabric;
    kernel.on<{ id: number; side: Side }>('flow.probe', ({ id, side }) => this.due(fabric.state.flows.get(id)!, side));
    kernel.on<Orphan>('flow.orphan', ({ machine, container, connection }) =>
      fabric.host.notify(machine, container, { kind: 'hung-up', connection }),
    );
  }

  /** Turns one end's probes on, or with null, off. */
  set(flow: Flow, side: Side, probes: Probes | null): void {
    const { stream } = flow;
    const end = side === 'server' ? flow.server : flow.origin.kind === 'container' && flow.origin;
    const container = end && this.fabric.host.container(end.machine, end.container);
    if (!stream || !container) return;
    this.kernel.cancel(stream.probing[side]?.timer ?? 0);
    delete stream.probing[side];
    if (!probes) return;
    const { config } = container;
    const { idle = tcpSetting(config, 'time') * 1e6, interval = tcpSetting(config, 'intvl') * 1e6 } = probes;
    const { count = tcpSetting(config, 'probes') } = probes;
    stream.probing[side] = { idle, interval, count, lost: 0, silentSince: 0, timer: 0 };
    this.wait(flow, side, idle);
  }

  /** Must be called when a flow ends. */
  stop({ stream }: Flow): void {
    if (stream) for (const { timer } of Object.values(stream.probing)) this.kernel.cancel(timer);
  }

  /** The client has gone without a word, so the server keeps the connection until its probes have failed. */
  orphan({ id, server, stream }: Flow): void {
    const probing = stream?.probing.server;
    if (!server || !probing) return;
    const noticedAt = stream.heardAt + probing.idle + probing.count * probing.interval;
    const orphan: Orphan = { machine: server.machine, container: server.container, connection: id };
    this.kernel.schedule(Math.max(0, noticedAt - this.kernel.now), 'flow.orphan', server.machine, orphan);
  }

  private wait({ id, stream }: Flow, side: Side, delay: Micros): void {
    stream!.probing[side]!.timer = this.kernel.schedule(delay, 'flow.probe', 'world', { id, side });
  }

  private due(flow: Flow, side: Side): void {
    const { now } = this.kernel;
    const stream = flow.stream!;
    const probing = stream.probing[side]!;
    const way = side === 'client' ? 'out' : 'back';
    if (side === 'server' && !flow.server) return;
    // While data is on its way, its retransmission decides.
    if (flow.connectedAfter === null || stream.sent[way] > stream.passed[way])
      return this.wait(flow, side, probing.idle);
    if (probing.silentSince !== stream.heardAt) Object.assign(probing, { lost: 0, silentSince: stream.heardAt });
    if (now < stream.heardAt + probing.idle) return this.wait(flow, side, stream.heardAt + probing.idle - now);
    if (probing.lost >= probing.count) return this.fabric.giveUp(flow, side);
    const reply = this.probe(flow, side);
    if (reply === 'reset') return this.fabric.failed(flow, 'connection reset');
    if (reply === 'answer') stream.heardAt = now;
    else probing.lost++;
    this.wait(flow, side, reply === 'answer' ? probing.idle : probing.interval);
  }

  private probe(flow: Flow, side: Side): 'answer' | 'reset' | 'none' {
    const { fabric } = this;
    const wires = flow.legs.flatMap(({ wire }) => wire ?? []);
    const drops = wires.map((wire) => fabric.wires.obstacleOn(flow, wire));
    const cutAt = drops.findIndex(Boolean);
    const { ipvs } = flow;
    const balancerAt = wires.findIndex(({ from }) => from === ipvs?.choice.machine);
    if (ipvs && (cutAt < 0 || (side === 'client' && balancerAt >= 0 && cutAt >= balancerAt))) {
      const { choice } = ipvs;
      const expired = refreshEntry(flow, fabric.now, fabric.host.node);
      if (expired && side === 'server') return 'none';
      if (expired) noteDrop(flow, choice.machine, 'ipvs', 'idle too long', expired);
      const isLost = side === 'client' && balancerAt >= 0 && isRemoved(fabric.node(choice.machine).state, choice);
      if (isLost && !flow.dropped) noteDrop(flow, choice.machine, 'ipvs', 'connection reset');
      if (expired || isLost) return 'reset';
    }
    if (cutAt < 0) return flow.server ? 'answer' : 'reset';
    flow.dropped = drops[cutAt]!;
    return 'none';
  }
}
