/**
 * Makes the background clients act as visitors of an application, who may cast a vote and then read the results.
 * The plan lists the possible requests, called visits. `visit` picks one by weight and sends it, and `judge` takes its
 * result. The memory has a record per visit, tallies that compare acknowledged writes with the counts read back, and
 * the problems that visitors have noticed (`troubles`). The load generator sets the rate and counts the requests.
 *
 * Simplified: once a request to a node without power has failed, they avoid that node until it is on again, as a load
 * balancer's health check would. Without a quorum, nobody else would take it off their list.
 */
import type { Visit } from '../../docker/behaviour/visits.ts';
import { cached } from '../../lib/cached.ts';
import { parseDuration } from '../../lib/go-template/go-duration.ts';
import { memoized } from '../../lib/memoized.ts';
import { LONG_WAIT } from '../../protocol/request-history.ts';
import type { SeenAnswer } from '../../protocol/visitors.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Random } from '../kernel/random.ts';
import { type AppRequest, type FlowResult, type FlowTarget, httpGet } from '../runtime/sockets.ts';
import { readAnswer } from './answers.ts';
import { acknowledge, emptyTally, readBack, type Tally, tallyView } from './tally.ts';
import { ended, worsened } from './troubles.ts';
import type { PlannedVisit } from './visit-plan.ts';
import {
  emptyMemory,
  emptyRecord,
  isPresent,
  PRESENT,
  tallyKey,
  type VisitorMemory,
  type VisitorState,
} from './visitor-state.ts';

/** A visit that has been left out for this many times its usual interval is made next. */
const PATIENCE = 2.5;
/** The number of answers from which the versions' shares are computed. */
const VERSION_SAMPLES = 12;

/** A visit that can be made now, with the positions of its service's addresses among the clients' targets. */
interface Choice {
  readonly planned: PlannedVisit;
  readonly weight: number;
  readonly targets: readonly number[];
}

/** Opens a flow and returns its id. `index` is the position among the targets. */
type Send = (index: number, target: FlowTarget, request: AppRequest) => number;

export class Visitors {
  readonly state: VisitorState;
  private readonly kernel: Kernel;
  private readonly isOn: (host: string) => boolean;
  private cache: { plan: VisitorState['plan']; targets: readonly FlowTarget[]; choices: Choice[] } | null = null;

  constructor(kernel: Kernel, state: VisitorState, isOn: (host: string) => boolean) {
    this.isOn = isOn;
    this.kernel = kernel;
    this.state = state;
  }

  /** Turns the visitors on or off. Turning them off clears their memory. */
  switchTo(isOn: boolean): void {
    this.state.memory = isOn ? (this.state.memory ?? emptyMemory()) : null;
  }

  /** Takes a new plan, and forgets the visits and applications that it lacks. */
  replan(plan: readonly PlannedVisit[]): void {
    this.state.plan = plan;
    const { memory } = this.state;
    if (!memory) return;
    const kept = new Set(
      plan.flatMap(({ key, application, name, visit }) => [
        key,
        ...[name, visit?.adds, visit?.counts].map((subject = '') => tallyKey(application, subject)),
      ]),
    );
    for (const table of [memory.records, memory.tallies])
      for (const key of table.keys()) if (!kept.has(key)) table.delete(key);
    memory.troubles = memory.troubles.filter(({ application, subject }) => kept.has(tallyKey(application, subject)));
  }

  /** Makes one visit. Returns false if there are no visitors, or they know none of the targets. */
  visit(targets: readonly FlowTarget[], send: Send): boolean {
    const { memory } = this.state;
    const choices = memory && this.choicesAmong(targets);
    if (!memory || !choices?.length) return false;
    const { now } = this.kernel;
    if (memory.stay && now - memory.stay.until <= PRESENT) memory.stay.until = now;
    else memory.stay = { since: now, until: now };
    const rng = this.kernel.random('visitors');
    const choice = choose(choices, memory, rng);
    const { planned } = choice;
    const record = cached(memory.records, planned.key, emptyRecord);
    record.turn = ++memory.turn;
    const usable = this.withoutDead(memory, choice.targets, targets);
    const index = usable[record.sent++ % usable.length]!;
    const { host, protocol } = targets[index]!;
    const { visit, port } = planned;
    const request = visit ? requestOf(visit, record.sent, rng) : PLAIN;
    const url = `http://${host}${port === 80 ? '' : `:${port}`}${request.method === 'GET' ? request.path : '/'}`;
    if (visit?.adds) tallyOf(memory, planned, visit.adds).underWay++;
    const flow = send(index, { host, port, protocol }, request);
    memory.underWay.set(flow, { planned, sentAt: now, host, url });
    return true;
  }

  private withoutDead(
    { deadHosts }: VisitorMemory,
    all: Choice['targets'],
    targets: readonly FlowTarget[],
  ): Choice['targets'] {
    if (deadHosts.size === 0) return all;
    for (const host of deadHosts) if (this.isOn(host)) deadHosts.delete(host);
    const live = all.filter((index) => !deadHosts.has(targets[index]!.host));
    return live.length > 0 ? live : all;
  }

  /** Lists the visits that can be made. One whose port is no target uses the hosts of another port of its service. */
  private choicesAmong(targets: readonly FlowTarget[]): Choice[] {
    const { plan } = this.state;
    if (this.cache?.plan === plan && this.cache.targets === targets) return this.cache.choices;
    const byPort = new Map<number, number[]>(plan.map(({ port }) => [port, []]));
    for (const [index, { port }] of targets.entries()) byPort.get(port)?.push(index);
    const served = plan.filter(({ port }) => byPort.get(port)!.length > 0);
    const choices = plan.flatMap((planned): Choice[] => {
      const via = served.includes(planned) ? planned : served.find(({ service }) => service.id === planned.service.id);
      return via ? [{ planned, weight: planned.visit?.weight ?? 1, targets: byPort.get(via.port)! }] : [];
    });
    this.cache = { plan, targets, choices };
    return choices;
  }

  /** Takes the result of a flow. Returns whether it was a success, or null if it was no visit. */
  judge(result: FlowResult): boolean | null {
    const { memory } = this.state;
    const sent = memory?.underWay.get(result.flow);
    if (!memory || !sent) return null;
    memory.underWay.delete(result.flow);
    const { planned, sentAt, host, url } = sent;
    if (!result.ok && !this.isOn(host)) memory.deadHosts.add(host);
    const { now } = this.kernel;
    const answer: SeenAnswer = { at: now, flow: result.flow, url, ...readAnswer(planned.visit, result) };
    this.count(memory, planned, answer, sentAt);

    const record = memory.records.get(planned.key);
    // An installer in place of a site that has worked means that the installation is gone.
    const isBad = answer.outcome === 'bad' || (answer.outcome === 'setup' && Boolean(record?.succeeded));
    if (!record) return !isBad;
    record.answer = answer;
    const topic = { application: planned.application, kind: 'failed', subject: planned.name } as const;
    if (isBad) {
      record.failed++;
      record.streak++;
      record.failedAt = now;
      memory.troubles = worsened(memory.troubles, topic, sentAt, (count) => count + 1);
      return false;
    }
    record.streak = 0;
    record.succeededAt = now;
    if (answer.outcome === 'good') record.succeeded++;
    if (now - sentAt >= LONG_WAIT) record.slowAt = now;
    if (answer.version && record.versions.push(answer.version) > VERSION_SAMPLES) record.versions.shift();
    if (!isPresent(record.failedAt, now)) memory.troubles = ended(memory.troubles, topic, now);
    return true;
  }

  /** Updates the tallies from an acknowledged write or a count read back, and the problems that they show. */
  private count(memory: VisitorMemory, planned: PlannedVisit, { outcome, count }: SeenAnswer, sentAt: number): void {
    const { application, visit } = planned;
    const { now } = this.kernel;
    const added = visit?.adds && memory.tallies.get(tallyKey(application, visit.adds));
    if (added && added.underWay > 0) {
      added.underWay--;
      if (outcome === 'good') acknowledge(added, now);
    }
    if (!count || !memory.records.has(planned.key)) return;
    const tally = tallyOf(memory, planned, count.items);
    readBack(tally, { count: count.value, sentAt, lag: lagOf(visit?.lag ?? '0s') }, now);
    const view = tallyView(count.items, tally);
    for (const kind of ['uncounted', 'missing', 'lost'] as const) {
      const topic = { application, kind, subject: count.items };
      const { troubles } = memory;
      memory.troubles = view[kind] > 0 ? worsened(troubles, topic, now, () => view[kind]) : ended(troubles, topic, now);
    }
  }
}

const PLAIN = httpGet('localhost');

const lagOf = memoized((text) => {
  const nanos = parseDuration(text);
  if (!nanos.ok) throw new Error(`visitors: the lag ${text} has passed validation`);
  return nanos.value / 1000;
});

function tallyOf({ tallies }: VisitorMemory, { application }: PlannedVisit, items: string): Tally {
  return cached(tallies, tallyKey(application, items), emptyTally);
}

/** Picks the first visit that is new or overdue, or else a random one by weight. */
function choose(choices: readonly Choice[], { records, turn }: VisitorMemory, rng: Random): Choice {
  const total = choices.reduce((sum, { weight }) => sum + weight, 0);
  const overdue = choices.find(({ planned, weight }) => {
    const record = records.get(planned.key);
    return !record || turn - record.turn >= (PATIENCE * total) / weight;
  });
  let ticket = rng.int(total);
  return overdue ?? choices.find(({ weight }) => (ticket -= weight) < 0)!;
}

/** Builds a visit's request. In its text, `{n}` becomes the request's number and `{a|b}` a random choice. */
function requestOf({ request, body = '', host = PLAIN.host }: Visit, number: number, rng: Random): AppRequest {
  const fill = (text: string): string =>
    text.replace(/\{(n|[^{}"|]*\|[^{}"]*)\}/g, (_, inner: string) => {
      const options = inner.split('|');
      return inner === 'n' ? String(number) : options[rng.int(options.length)]!;
    });
  const [method = '', path = ''] = fill(request).split(' ');
  const filled = fill(body);
  const type = /^[{[]/.test(filled) ? 'application/json' : 'application/x-www-form-urlencoded';
  return { protocol: 'http', method, path, host, headers: filled ? { 'Content-Type': type } : {}, body: filled };
}
