/**
 * The `serves` check: can the application serve this many requests a second? It sends that traffic (a “rush”) to a copy
 * of the cluster. With `losing: worker`, it repeats the test with each worker powered off in turn.
 */
import { plural, t } from '@lingui/core/macro';
import { SETTINGS } from '../../docker/behaviour/settings.ts';
import { ambientOrder, CLIENT_TIMEOUT_MS, DEFAULT_CLIENT_RATE } from '../../protocol/network-call.ts';
import type { LoadView } from '../../protocol/network-view.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { RATE_SECONDS } from '../../protocol/task-load.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import { copySandbox, type Sandbox, steppable } from '../../sandbox/copy/sandbox.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import { Observer } from '../../sandbox/observer/observer.ts';
import type { TrialCheck } from '../format/check.ts';
import { taskLoadsOf } from '../goals/state-checks.ts';
import { requireTasks, TrialError, TrialFailure } from './calls.ts';

type LoadCheck = Extract<TrialCheck, { serves: number }>;

const SETTLING = 180 * SECOND;
const RUSH_SECONDS = 16;
/**
 * The wait after a node is powered off, by which the load balancers have dropped its tasks. Requests to the node itself
 * fail for twice the visitors' timeout, whatever the learner does, so failures count only in the last period.
 */
const GRACE_SECONDS = 14;
const LOSS_SECONDS = 12;
/**
 * Tolerances. Visitors come at random, so a few wait even with spare capacity, and a service's share of them varies.
 */
const MAX_SLOW_SHARE = 0.1;
const MIN_WORK_SHARE = 0.85;

export async function tryLoad(check: LoadCheck, sandbox: Sandbox): Promise<Verdict> {
  const { serves: rate } = check;
  await settle(sandbox);
  requireAssumptions(check, sandbox.world.snapshot());
  sendVisitors(sandbox, rate);
  const rush = await sampleSnapshots(sandbox, RUSH_SECONDS);
  const problem = failuresIn(rush) ?? delaysIn(rush) ?? missingWork(check, rush);
  if (problem) return { holds: false, saw: t`Tried on a copy: a rush hour. ${problem}` };
  const workers = rush.at(-1)!.nodes.filter(({ role, state }) => role === check.losing && state === 'ready');
  for (const { machine } of workers) {
    const copy = copySandbox(sandbox);
    const result = copy.runner.driver.fault({ kind: 'power-off', machine });
    if (!result.ok) throw new TrialError(result.error.message);
    await advanceSeconds(copy, GRACE_SECONDS);
    const loss = await sampleSnapshots(copy, LOSS_SECONDS);
    const problem = failuresIn(loss.slice(-2)) ?? delaysIn(loss);
    if (problem) return { holds: false, saw: t`Tried on a copy: ${machine} fails in a rush hour. ${problem}` };
  }
  return { holds: true, saw: t`Tried on a copy: the visitors stay served.` };
}

function sendVisitors({ runner: { driver } }: Sandbox, perSecond: number): void {
  driver.apply({ kind: 'load-start', order: ambientOrder(perSecond, CLIENT_TIMEOUT_MS, true) });
  driver.touch();
}

async function advanceSeconds(sandbox: Sandbox, seconds: number): Promise<void> {
  const copy = steppable(sandbox);
  for (let left = seconds; left > 0; left--) await copy.step(SECOND);
}

/** Returns a snapshot of the beginning, and one for each period that a task's rates cover. */
async function sampleSnapshots(sandbox: Sandbox, seconds: number): Promise<Snapshot[]> {
  const snapshots = [sandbox.world.snapshot()];
  for (let passed = 0; passed < seconds; passed += RATE_SECONDS) {
    await advanceSeconds(sandbox, RATE_SECONDS);
    snapshots.push(sandbox.world.snapshot());
  }
  return snapshots;
}

/** Waits until updates and old queues have ended, so that the verdict does not depend on when the trial began. */
async function settle(sandbox: Sandbox): Promise<void> {
  sendVisitors(sandbox, DEFAULT_CLIENT_RATE);
  const observer = new Observer(sandbox.world, {
    judges: ({ mode }) => !mode.endsWith('-job'),
    isStart: true,
    quiet: 0,
    longest: SETTLING,
    patience: SETTLING,
    isPending: ({ updating, snapshot }) => updating.length > 0 || isQueued(snapshot),
    areRequestsFailing: () => false,
  });
  do {
    await advanceSeconds(sandbox, RATE_SECONDS);
    observer.look();
  } while (!observer.isOver());
}

const isQueued = (snapshot: Snapshot): boolean =>
  Boolean(snapshot.taskLoads?.some(({ waiting }) => waiting > 0) || clientsOf(snapshot).waiting) ||
  shortfallOf(snapshot, 'uncounted') > 0;

/** Throws `TrialFailure` if the learner has made the requests cheaper or the nodes larger. */
function requireAssumptions({ work = [], cores = Infinity }: LoadCheck, snapshot: Snapshot): void {
  for (const { name, cpus, nodeId } of snapshot.machines)
    if (nodeId && cpus > cores)
      throw new TrialFailure(t`${name} has ${cpus} cores, but this goal allows only ${cores}.`);
  for (const { service: name, cpu } of work) {
    const costly = taskLoadsOf(name, snapshot).filter(({ cost }) => cost >= SETTINGS.cpu.parse(cpu)!);
    if (costly.length < requireTasks(name, snapshot).length)
      throw new TrialFailure(t`${name} must keep its cost, the label \`swarmscope.cpu=${cpu}\`.`);
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

const clientsOf = ({ network }: Snapshot): LoadView => network!.loads.find(({ ambient }) => ambient)!;

/** Returns by how much the application's counts, such as votes, fall short of what the visitors have added. */
const shortfallOf = ({ visitors }: Snapshot, kind: 'uncounted' | 'missing' | 'lost'): number =>
  sum(visitors?.applications.flatMap(({ tallies }) => tallies.map((tally) => tally[kind])) ?? []);

const growthIn = (snapshots: readonly Snapshot[], metric: (snapshot: Snapshot) => number): number =>
  metric(snapshots.at(-1)!) - metric(snapshots[0]!);

function failuresIn(snapshots: readonly Snapshot[]): string | null {
  const count = growthIn(snapshots, (one) => clientsOf(one).failed);
  if (count === 0) return null;
  return withLongestQueue(
    plural(count, { one: '# request has failed.', other: '# requests have failed.' }),
    snapshots.at(-1)!,
  );
}

/** Returns the feedback if answers are slow or the counts fall behind, and null if all is well. */
function delaysIn(snapshots: readonly Snapshot[]): string | null {
  const last = snapshots.at(-1)!;
  const sent = growthIn(snapshots, (one) => clientsOf(one).sent);
  const slow = growthIn(snapshots, (one) => clientsOf(one).slow ?? 0);
  if (sent === 0) return t`The clients are not sending requests.`;
  if (slow > MAX_SLOW_SHARE * sent)
    return withLongestQueue(t`${slow} of ${sent} requests took half a second or more.`, last);
  const count = growthIn(
    snapshots,
    (one) => shortfallOf(one, 'uncounted') + shortfallOf(one, 'missing') + shortfallOf(one, 'lost'),
  );
  // Half a second's worth of requests is tolerated, as a dying worker loses its item and a burst is counted late.
  return count > clientsOf(last).perSecond / 2
    ? t`The visitors get answers, but the count that they read is ${count} too low.`
    : null;
}

function withLongestQueue(symptom: string, { taskLoads = [], services }: Snapshot): string {
  const [longest] = taskLoads.toSorted((a, b) => b.waiting - a.waiting);
  const name = services.find(({ id }) => id === longest?.service)?.name;
  if (!longest?.waiting || !name) return symptom;
  const { machine } = longest;
  return `${symptom} ${t`The longest queue is at ${name} on ${machine}.`}`;
}

/** Reports a service that handles too few requests, as when another port or a cheaper copy of it takes the load. */
function missingWork({ work = [] }: LoadCheck, [, ...periods]: readonly Snapshot[]): string | null {
  for (const { service: name, perSecond } of work) {
    const mean =
      sum(periods.flatMap((one) => taskLoadsOf(name, one).map(({ answering }) => answering))) / periods.length;
    const rate = Math.round(mean);
    if (mean < MIN_WORK_SHARE * perSecond)
      return t`${name} must handle ${perSecond} requests a second, but handled only ${rate}.`;
  }
  return null;
}
