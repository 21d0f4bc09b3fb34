import type { DropDetail } from '../../../protocol/hop-rules.ts';
import type { DropReason, Hop, PacketHeader, PacketStage } from '../../../protocol/network-view.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Flow, Leg, Path, Transit, Wire } from './flow-state.ts';
import { headerOf, originMachine, replyPacket } from './packets.ts';
import type { RequestTap } from './request-tap.ts';
import type { HopInfo } from './routing.ts';

/** Maximum number of hops stored per flow. */
const MAX_HOPS = 200;

export class HopRecorder {
  /** Counts changes to traced flows, so that snapshots can be cached. It is not part of the state. */
  moves = 0;
  tap: RequestTap | null = null;
  private readonly kernel: Kernel;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  hop(flow: Flow, transit: Transit, path: Path, info: HopInfo): void {
    const after = path.packet;
    const { before = after } = info;
    if (flow.state === 'resolving') flow.state = 'out';
    if (flow.recorded || info.wire)
      flow.legs.push({
        machine: path.machine,
        room: info.room,
        rule: info.rule,
        back: info.back ?? null,
        before,
        after,
        network: info.network ?? null,
        wire: info.wire ?? null,
      });
    if (flow.recorded) this.record(flow, transit, path.machine, headerOf(before), headerOf(after), info);
    if (info.result === 'dropped') noteDrop(flow, path.machine, info.room, info.reason ?? 'timed out', info.detail);
  }

  /** Records a later packet passing a leg. `wire` is the leg's wire in the packet's direction. */
  passedBy(flow: Flow, transit: Transit, leg: Leg, wire: Wire | null): void {
    if (!flow.recorded) return;
    const back = transit.way === 'back';
    if (back && leg.back === null) return;
    const [before, after] = back ? [replyPacket(leg.after), replyPacket(leg.before)] : [leg.before, leg.after];
    const info: HopInfo = {
      room: leg.room,
      rule: back ? leg.back! : { code: 'conntrack', rule: leg.rule },
      ...(leg.network !== null && { network: leg.network }),
      ...(wire?.encapsulation && { encapsulation: wire.encapsulation }),
    };
    const machine = back && leg.wire ? leg.wire.to : leg.machine;
    this.record(flow, transit, machine, headerOf(before), headerOf(after), info);
  }

  record(
    flow: Flow,
    transit: Transit,
    machine: string,
    before: PacketHeader,
    after: PacketHeader,
    info: HopInfo,
  ): void {
    const { before: _before, wire: _wire, back: _back, rule, detail, ...fields } = info;
    const step = ++flow.steps;
    const hop: Omit<Hop, 'event'> = {
      result: 'passed',
      flow: flow.id,
      step,
      at: this.kernel.now,
      way: transit.way,
      machine,
      before,
      after,
      ruleCode: rule,
      ...fields,
      ...(detail && { detailCode: detail }),
    };
    if (!flow.traced) {
      this.tap?.hopped({ ...hop, event: flow.event });
      // A sampled request emits no events, so its hops point to the event that started its load generator.
      if (flow.hops.length < MAX_HOPS) flow.hops.push(Object.assign(hop, { event: flow.event }));
      return;
    }
    this.moves++;
    const event = this.kernel.emit(
      'packet.hop',
      machine === '' ? undefined : machine,
      flowRefs(flow, hop),
      hop,
      transit.cause,
    );
    this.tap?.hopped({ ...hop, event });
    transit.cause = event;
    flow.event = event;
    if (flow.hops.length < MAX_HOPS) flow.hops.push({ ...hop, event });
  }
}

export function noteDrop(
  flow: Flow,
  machine: string,
  room: PacketStage,
  reason: DropReason,
  detail?: DropDetail,
): void {
  flow.dropped = { machine, room, reason, ...(detail && { detailCode: detail }) };
}

export function flowRefs(flow: Flow, hop?: Pick<Hop, 'container' | 'task'>): `${string}:${string}`[] {
  const refs: `${string}:${string}`[] = [`flow:${flow.id}`];
  const machine = originMachine(flow);
  if (machine) refs.push(`machine:${machine}`);
  if (hop?.container) refs.push(`container:${hop.container}`);
  if (hop?.task) refs.push(`task:${hop.task}`);
  return refs;
}
