/**
 * Counts requests by source and target. The log only observes: it emits no event, schedules nothing and draws no random
 * number, so it cannot affect the simulation.
 */
import { memoized } from '../../../lib/memoized.ts';
import {
  CONNECTION_SAMPLE_MS,
  type ConnectionFailure,
  type ConnectionView,
  type FailureRun,
  type HopEnd,
  type Workload,
} from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowGoal } from '../../../protocol/network-view.ts';
import type { Sandbox } from '../node-state.ts';

/** Beyond this many rows, the one that has been idle longest is dropped. */
export const MAX_CONNECTIONS = 256;

/** The two ends of a flow, as far as they are known. */
export interface FlowEnds {
  /** Key of the row that counts it. */
  readonly key: string;
  /** Null for a client. */
  readonly from: HopEnd | null;
  /** Null until a container has accepted the connection. */
  to: HopEnd | null;
}

export function hopEndOf(machine: string, { service, container, name }: Sandbox): HopEnd {
  const workload: Workload = service
    ? { kind: 'service', id: service.id, name: service.name }
    : { kind: 'container', id: container, name };
  return { workload, container: name, machine };
}

/** By the source's id and the target's host. A key that is joined anew would be copied and hashed for every request. */
const lastKeys = memoized(
  () => memoized(() => ({ port: -1, protocol: '', key: '' }), MAX_CONNECTIONS),
  MAX_CONNECTIONS,
);

/** Clients share one row per port, whichever node they dial. */
export function flowEnds(from: HopEnd | null, { host, port, protocol }: FlowGoal): FlowEnds {
  const last = from ? lastKeys(from.workload.id)(host) : lastKeys('')('');
  if (last.port !== port || last.protocol !== protocol) {
    const key = from ? `${from.workload.id}>${host}:${port}/${protocol}` : `>${port}/${protocol}`;
    Object.assign(last, { port, protocol, key });
  }
  return { key: last.key, from, to: null };
}

/** A row of the state. It is edited in place, because that happens for every request; snapshots get copies. */
export type ConnectionRecord = { -readonly [Field in keyof ConnectionView]: ConnectionView[Field] };

export class ConnectionLog {
  /** Counts changes, so that snapshots can reuse an unchanged list. Not part of the state. */
  revision = 0;
  private readonly records: Map<string, ConnectionRecord>;
  private readonly copies = new WeakMap<ConnectionRecord, ConnectionView>();

  constructor(records: Map<string, ConnectionRecord>) {
    this.records = records;
  }

  /** A row that has not changed since the last call is the same object. */
  views(): readonly ConnectionView[] {
    return Array.from(this.records.values(), (record) => {
      const known = this.copies.get(record);
      if (known?.succeeded === record.succeeded && known.failed === record.failed) return known;
      const copy = { ...record };
      this.copies.set(record, copy);
      return copy;
    });
  }

  succeeded(ends: FlowEnds, target: FlowGoal, at: Micros, status: number, network: string | null): void {
    const record = this.touch(ends, target);
    record.succeeded++;
    record.lastSuccessAt = at;
    record.successTimes = sampled(record.successTimes, at);
    record.lastStatus = status;
    if (status >= 500)
      record.errorRun = { since: record.errorRun?.since ?? at, count: (record.errorRun?.count ?? 0) + 1 };
    else if (record.errorRun) delete record.errorRun;
    record.network = network;
  }

  failed(
    ends: FlowEnds,
    target: FlowGoal,
    failure: ConnectionFailure,
    evidence: Pick<FailureRun, 'detail' | 'via' | 'refusal'>,
  ): void {
    const record = this.touch(ends, target);
    record.failed++;
    record.failureTimes = sampled(record.failureTimes, failure.at);
    record.lastFailure = failure;
    record.failures = withFailure(record.failures ?? [], { ...failure, ...evidence, since: failure.at, count: 1 });
  }

  private touch(ends: FlowEnds, target: FlowGoal): ConnectionRecord {
    const record = this.records.get(ends.key) ?? this.create(ends, target);
    if (ends.to) record.to = ends.to.workload;
    this.revision++;
    return record;
  }

  private create({ key, from }: FlowEnds, target: FlowGoal): ConnectionRecord {
    const { records } = this;
    if (records.size >= MAX_CONNECTIONS) {
      const idlest = [...records.values()].reduce((a, b) => (lastActive(b) < lastActive(a) ? b : a));
      records.delete(idlest.key);
    }
    const record: ConnectionRecord = {
      key,
      from: from?.workload ?? null,
      target,
      to: null,
      network: null,
      succeeded: 0,
      failed: 0,
      lastSuccessAt: null,
      lastStatus: 0,
      lastFailure: null,
      successTimes: [],
      failureTimes: [],
    };
    records.set(key, record);
    return record;
  }
}

/** Enough for the dots that are under way at ten times the speed. */
const MAX_TIMES = 44;

const intervalOf = (at: Micros): number => Math.floor(at / (CONNECTION_SAMPLE_MS * 1000));

function sampled(times: readonly Micros[], at: Micros): readonly Micros[] {
  return intervalOf(times.at(-1) ?? -1) === intervalOf(at) ? times : [...times.slice(1 - MAX_TIMES), at];
}

const MAX_RUNS = 8;
/** A failure that comes this long after the last one of its kind begins a new run. */
const RUN_GAP: Micros = 20_000_000;

const reasonOf = ({ reason, drop, detail, refusal }: FailureRun): string =>
  `${drop ?? reason} ${detail?.code ?? refusal?.is} ${detail && 'node' in detail ? detail.node : ''}`;

function withFailure(runs: readonly FailureRun[], failure: FailureRun): FailureRun[] {
  const reason = reasonOf(failure);
  const before = runs.find((run) => reasonOf(run) === reason);
  const continues = before !== undefined && failure.at - before.at <= RUN_GAP;
  const run = continues
    ? { ...failure, since: before.since, count: before.count + 1, via: before.via === failure.via ? failure.via : null }
    : failure;
  return [...runs.filter((other) => other !== before), run].slice(-MAX_RUNS);
}

function lastActive({ lastSuccessAt, lastFailure }: ConnectionView): Micros {
  return Math.max(lastSuccessAt ?? 0, lastFailure?.at ?? 0);
}
