import type { HopRule } from '../../../protocol/hop-rules.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { FlowFailureReason } from '../../runtime/sockets.ts';
import type { FabricState, Flow, Transit } from './flow-state.ts';
import type { HopRecorder } from './hop-recorder.ts';
import { headerOf, pathFrom, startTransit } from './packets.ts';

/** Failures after which a client tries the next address. */
const UNREACHED: ReadonlySet<FlowFailureReason> = new Set([
  'connection refused',
  'host unreachable',
  'network unreachable',
  'timed out',
]);

export class AddressFallback {
  private readonly kernel: Kernel;
  private readonly state: FabricState;
  private readonly hops: HopRecorder;

  constructor(kernel: Kernel, state: FabricState, hops: HopRecorder) {
    this.kernel = kernel;
    this.state = state;
    this.hops = hops;
  }

  resolved(flow: Flow, transit: Transit, addresses: readonly string[]): void {
    if (addresses.length < 2 || flow.target.protocol !== 'tcp' || flow.firstAddressOnly) return;
    if (transit.content.kind !== 'question') return;
    const question = transit.content.payload;
    flow.choice = { question, left: addresses.slice(1), since: this.kernel.now, tried: [] };
    this.limitAttempt(flow);
  }

  /** Gives an address half of the remaining time if more addresses follow. `curl: lib/connect.c timeleft_per_addr` */
  private limitAttempt(flow: Flow): void {
    const { choice, id } = flow;
    if (!choice || choice.left.length === 0) return;
    const left = flow.openedAt + flow.timeout - this.kernel.now;
    const data = { flow: id, tried: choice.tried.length };
    this.kernel.schedule(Math.floor(left / 2), 'flow.next', 'world', data, flow.event);
  }

  /** Tries the name's next address. Returns false if there is none, or if the connection was already established. */
  tryNext(flow: Flow, reason: FlowFailureReason): boolean {
    const { choice, remote } = flow;
    const [address, ...left] = choice?.left ?? [];
    if (!choice || !remote || address === undefined || flow.server || !UNREACHED.has(reason)) return false;
    if (flow.stream && flow.answeredBy !== null) return false;
    for (const [id, transit] of this.state.transits) if (transit.flow === flow.id) this.state.transits.delete(id);
    choice.tried.push({ address: remote.address, reason, took: this.kernel.now - choice.since });
    choice.left = left;
    choice.since = this.kernel.now;
    flow.legs = [];
    flow.backend = null;
    flow.dropped = null;
    delete flow.refusal;
    flow.state = 'out';
    flow.remote = { address, port: remote.port };
    const path = pathFrom(flow, 'leave', address);
    const transit = startTransit(
      this.state,
      this.kernel.cause,
      flow,
      'out',
      { kind: 'question', payload: choice.question },
      path,
    );
    if (flow.recorded) {
      const packet = headerOf(path.packet);
      const rule: HopRule = { code: 'next-address', tried: remote.address, reason, name: flow.target.host, address };
      this.hops.record(flow, transit, path.machine, packet, packet, { room: 'client', rule });
    }
    this.kernel.schedule(0, 'flow.step', 'world', transit.id, transit.cause);
    this.limitAttempt(flow);
    return true;
  }
}
