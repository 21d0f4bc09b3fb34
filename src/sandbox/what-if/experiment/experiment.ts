/**
 * Answers questions about one action. The cluster from just before it comes to rest, gets a change, and comes to rest
 * again. Each run then copies that, varies its luck, and repeats the action. A run depends only on the cluster, the
 * question and its two indexes, so it can be run again to be watched.
 */

import { t } from '@lingui/core/macro';
import { streamAt } from '../../../engine/kernel/random.ts';
import { CallError } from '../../../protocol/call-error.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import {
  type Answer,
  type Change,
  type Circumstances,
  DEFAULT_RUNS,
  type Question,
  type Run,
  type RunRef,
  type Variant,
  type WatchedSpan,
} from '../../../protocol/what-if.ts';
import { SECOND, type Trial, type TrialPlatform } from '../../copy/trial.ts';
import { DataWatch } from '../../observer/data-watch.ts';
import { LONGEST_RUN, Observer } from '../../observer/observer.ts';
import type { RecordedInput } from '../../simulation/recording.ts';
import type { World } from '../../simulation/world.ts';
import { Action } from './action.ts';
import { circumstancesOf, heartbeatOf } from './circumstances.ts';
import { dependenciesIn } from './dependencies.ts';
import { runLines, type Shells } from './lines.ts';
import { isEmpty, type Offering, offeringOf, without, withWithdrawals } from './withdrawals.ts';

export interface Setting {
  /** A copy of the cluster just before the action. */
  trial: Trial;
  /** The action as it was recorded, or the lines that carry it out. */
  action: Action | readonly string[];
  shells: Shells;
  platform: TrialPlatform;
  /** A run ends soon after a new leader is elected, and measures only the time without one. */
  isElection?: boolean;
}

/** A run as a recording: the cluster shortly before the action, and the inputs from there on. */
export interface RecordedDot extends WatchedSpan {
  world: World;
  inputs: readonly RecordedInput[];
  run: Run;
  last: Snapshot;
}

/** A cluster at rest. `broken` are the services that lack tasks all the same. */
interface Rested {
  copy(): Trial;
  broken: string[];
}

/** A cluster that has come to rest after a change. */
interface Changed extends Pick<Variant, 'losses' | 'interrupted'> {
  trial: Trial;
  broken: string[];
  /** True if where its tasks are is luck, and may matter. */
  movesTasks: boolean;
}

/** A run, and what the cluster offered before it and no longer does. */
interface Repeated {
  run: Run;
  gone: Offering;
}

interface PreparedVariant {
  facts: Omit<Variant, 'runs'>;
  action: Action;
  restedFor(run: number): Promise<Rested>;
}

/** The cost of a run is its queue events, and this many for each unit of the size of the cluster that it copies. */
const COST_OF_SIZE = 30;
/** The cost of one variant by default, which is a few seconds, and at most. */
const USUAL_COST = 500_000;
const MAX_COST = 2_500_000;
/** Runs are left out only if all of them would cost more than this many times the limit. */
const COST_TOLERANCE = 1.5;
/** With fewer, even two samples that do not overlap are within the noise. */
const FEWEST_RUNS = 8;
/**
 * A change that replaces tasks scatters them, which a setting that had always been there would not have done. So it is
 * made up to this many times, until the action hits the same tasks. Failing that, each group of runs gets another try.
 */
const PLACEMENT_TRIES = 16;
const GROUP = 10;
/** A longer heartbeat is brought forward, so that no run has to wait for it. */
const LONGEST_PHASE: Micros = 60 * SECOND;
/** The action comes up to this much later, so that it meets the clients anywhere in their round. */
const LONGEST_LEAD: Micros = 3 * SECOND;
const AFTER_ELECTION: Micros = SECOND;
const REHEARSAL_STEP: Micros = SECOND / 10;
/** A watched run begins this long before the action. */
const LEAD_IN: Micros = SECOND;

export class Experiment {
  readonly #setting: Setting;
  readonly #rested: Rested;
  readonly #action: Action;
  readonly #wasBusy: boolean;
  readonly #offering: Offering;
  #usual: Repeated | undefined;
  /** The variants of the latest question, whose runs are asked for again to be shown. */
  #latest: { changes: string; variants: PreparedVariant[] } | undefined;

  private constructor(setting: Setting, rested: Rested, action: Action, wasBusy: boolean) {
    this.#setting = setting;
    this.#rested = rested;
    this.#action = action;
    this.#wasBusy = wasBusy;
    this.#offering = offeringOf(setting.trial.world.snapshot());
  }

  /** Throws `CallError` if a line of the action fails. */
  static async prepare(setting: Setting): Promise<Experiment> {
    const { trial, action, shells, platform } = setting;
    const { broken, wasBusy } = await comeToRest(trial, 0);
    const rested = { broken, copy: trial.freeze() };
    if (action instanceof Action) return new Experiment(setting, rested, action, wasBusy && broken.length === 0);
    const rehearsal = rested.copy();
    await runLines(rehearsal, action, shells, platform);
    const recorded = new Action(rehearsal.inputs.slice(trial.inputs.length), trial.world, rehearsal.world);
    return new Experiment(setting, rested, recorded, false);
  }

  async circumstances(): Promise<Circumstances> {
    const { run } = await this.#usualOutcome();
    const { hosts: targets, fault, failure } = this.#action;
    return { ...circumstancesOf(this.#rested.copy()), targets, fault, failure, run };
  }

  /** `onRuns` gets the answer each time that every variant has one more run. Throws `CallError` if a change fails. */
  async answer({ changes, runs }: Question, onRuns: (answer: Answer) => void): Promise<Answer> {
    const variants = await this.#variants(changes);
    const wanted = runs ?? DEFAULT_RUNS;
    const answer: Answer = {
      variants: variants.map(({ facts }) => ({ ...facts, runs: [] })),
      runs: wanted,
      wanted,
      wasBusy: this.#wasBusy,
      ignored: this.#ignored,
    };
    let cost = 0;
    for (let run = 0; run < answer.runs; run++) {
      for (const [variant, { restedFor, action }] of variants.entries()) {
        const trial = await leadIn(await restedFor(run), { variant, run });
        const { world } = trial;
        const { executed } = world;
        answer.variants[variant]!.runs.push(await this.#run(trial, action, variant));
        if (run === 0) cost += (world.executed - executed + COST_OF_SIZE * world.size) / variants.length;
        world.discard();
      }
      const affordable = Math.floor((runs === undefined ? USUAL_COST : MAX_COST) / cost);
      answer.runs =
        affordable * COST_TOLERANCE >= wanted ? wanted : Math.min(wanted, Math.max(FEWEST_RUNS, affordable));
      onRuns(answer);
    }
    return answer;
  }

  async record({ changes }: Question, dots: readonly RunRef[]): Promise<RecordedDot[]> {
    const variants = await this.#variants(changes);
    const recorded: RecordedDot[] = [];
    for (const dot of dots) {
      const variant = variants[dot.variant];
      if (!variant) throw new CallError(t`This question has no such run.`);
      const trial = await leadIn(await variant.restedFor(dot.run), dot);
      const { world } = trial.freeze()();
      const earlier = trial.inputs.length;
      const run = await this.#run(trial, variant.action, dot.variant);
      const span = { from: world.now, actionAt: world.now + LEAD_IN, end: trial.world.now };
      recorded.push({ ...span, world, inputs: trial.inputs.slice(earlier), run, last: trial.world.snapshot() });
    }
    return recorded;
  }

  get #ignored(): string[] {
    return this.#rested.broken.filter((service) => !this.#action.mayRepair(service));
  }

  async #variants(changes: readonly Change[]): Promise<PreparedVariant[]> {
    const key = JSON.stringify(changes);
    if (this.#latest?.changes !== key) this.#latest = { changes: key, variants: await this.#prepareVariants(changes) };
    return this.#latest.variants;
  }

  /**
   * All variants meet the action at the same age. Otherwise one whose change takes longer would, for example, have
   * gathered more data to lose.
   */
  async #prepareVariants(changes: readonly Change[]): Promise<PreparedVariant[]> {
    const all: Change[] = [{ name: 'unchanged', lines: [] }, ...changes];
    const firsts: Changed[] = [];
    const actions: ({ action: Action } & Pick<Variant, 'interrupted'>)[] = [];
    for (const change of all) {
      firsts.push(await this.#changedInPlace(change));
      actions.push(await this.#actionWith(change));
    }
    const age = Math.max(...firsts.map(({ trial }) => trial.world.now + phaseOf(trial)));
    const aged = async ({ trial, broken }: Changed): Promise<Rested> => {
      await trial.advance(age - phaseOf(trial) - trial.world.now);
      return { copy: trial.freeze(), broken };
    };
    return all.map((change, index) => {
      const first = firsts[index]!;
      const groups: Rested[] = [];
      const { action, interrupted = first.interrupted } = actions[index]!;
      return {
        facts: {
          name: change.name,
          timing: change.timing ?? 'before',
          broken: first.broken.filter((service) => !this.#rested.broken.includes(service)),
          losses: first.losses,
          ...(interrupted && { interrupted }),
          placement: first.movesTasks ? [] : placementIn(first.trial),
        },
        action,
        restedFor: async (run) => {
          const group = first.movesTasks ? Math.floor(run / GROUP) : 0;
          return (groups[group] ??= await aged(group === 0 ? first : await this.#changed(change, group)));
        },
      };
    });
  }

  /** Lines that replace or follow the action are rehearsed once, and then repeated as a part of it. */
  async #actionWith(change: Change): Promise<{ action: Action } & Pick<Variant, 'interrupted'>> {
    if (isBefore(change)) return { action: this.#action };
    const [before, rehearsal] = [this.#rested.copy(), this.#rested.copy()];
    if (change.timing === 'after') {
      const repetition = this.#action.begin(rehearsal);
      for (repetition.proceed(); !repetition.isDone; repetition.proceed()) {
        if (rehearsal.world.now - before.world.now >= LONGEST_RUN)
          throw new CallError(t`The action does not end, so nothing can be run after it.`);
        await rehearsal.step(REHEARSAL_STEP);
      }
    }
    const ran = await this.#runChange(rehearsal, change);
    return { ...ran, action: new Action(rehearsal.inputs.slice(before.inputs.length), before.world, rehearsal.world) };
  }

  async #runChange(trial: Trial, { name, lines }: Change): Promise<Pick<Variant, 'interrupted'>> {
    const failure = (message: string): CallError => new CallError(t`The change "${name}" failed: ${message}`);
    const {
      jobs: [job],
      interrupted,
    } = await runLines(trial, lines, this.#setting.shells, this.#setting.platform).catch((error: unknown) => {
      throw error instanceof CallError ? failure(error.message) : error;
    });
    if (job === undefined) return interrupted === undefined ? {} : { interrupted };
    const advice = t`A background job does not go on in the copies. To act later, leave out the “&”, and run the commands after the action.`;
    throw failure(`${job} &\n${advice}`);
  }

  async #changedInPlace(change: Change): Promise<Changed> {
    const first = await this.#changed(change, 0);
    const usual = first.movesTasks ? this.#hitIn(this.#rested.copy()).join() : '';
    for (let attempt = 0; usual !== '' && attempt < PLACEMENT_TRIES; attempt++) {
      const changed = attempt === 0 ? first : await this.#changed(change, attempt);
      if (this.#hitIn(changed.trial).join() === usual) return { ...changed, movesTasks: false };
    }
    return first;
  }

  /** For each task on the hosts that the action hits, the name of its service. */
  #hitIn(trial: Trial, { hosts }: Action = this.#action): string[] {
    return placementIn(trial)
      .flatMap(({ service, host }) => (hosts.includes(host) ? service : []))
      .sort();
  }

  async #changed(change: Change, group: number): Promise<Changed> {
    const { copy, broken: known } = this.#rested;
    const trial = copy();
    if (change.lines.length === 0 || !isBefore(change)) return { trial, broken: known, movesTasks: false, losses: [] };
    const before = trial.world.snapshot();
    const phase = phaseOf(trial);
    if (group > 0) trial.apply({ kind: 'vary', luck: { series: -1, run: group, heartbeat: phase } });
    const data = new DataWatch(trial.world);
    trial.onEvents = (events) => data.note(events);
    const ran = await this.#runChange(trial, change);
    // A node learns of another heartbeat period with its next heartbeat.
    const { broken } = await comeToRest(trial, phase + SECOND);
    trial.onEvents = null;
    const ids = new Set(before.tasks.map(({ id }) => id));
    const after = trial.world.snapshot();
    const { tasks } = after;
    return {
      ...ran,
      trial,
      broken,
      losses: data.harms.flatMap((harm) =>
        harm.is === 'split'
          ? []
          : { ...harm, isMoved: !sharesStorage(harm.service, before) && sharesStorage(harm.service, after) },
      ),
      movesTasks: tasks.some(({ id, serviceName }) => !ids.has(id) && !known.includes(serviceName)),
    };
  }

  async #usualOutcome(): Promise<Repeated> {
    return (this.#usual ??= await this.#repeat(await leadIn(this.#rested, { variant: 0, run: 0 }), this.#action));
  }

  /** What the action takes away by itself is not held against a change. */
  async #run(trial: Trial, action: Action, variant: number): Promise<Run> {
    const { run, gone } = await this.#repeat(trial, action);
    if (variant === 0 || isEmpty(gone)) return run;
    return withWithdrawals(run, without(gone, (await this.#usualOutcome()).gone));
  }

  async #repeat(trial: Trial, action: Action): Promise<Repeated> {
    await trial.advance(LEAD_IN);
    const hit = this.#hitIn(trial, action);
    const { isElection } = this.#setting;
    const ignored = this.#ignored;
    // The services are known only while there is a leader.
    let led = trial.world.snapshot();
    const observer = new Observer(trial.world, {
      judges: ({ name }) => !ignored.includes(name),
      expectsHarm: action.isFault,
      ...(isElection && { isFinal: hasElected }),
    });
    const hitsLeader = action.hosts.includes(observer.condition.leader ?? '');
    const repetition = action.begin(trial);
    await observer.follow(trial, () => {
      if (observer.condition.leader !== null) led = observer.snapshot;
      repetition.proceed();
      return !repetition.isDone;
    });
    const [{ error }, { outcome }] = [repetition, observer];
    const { leaderless = 0 } = outcome.figures;
    const facts = { hit, hitsLeader, dependencies: dependenciesIn(trial.world, observer.snapshot) };
    return {
      run: { ...outcome, ...(isElection && { figures: { leaderless }, short: [] }), ...facts, ...(error && { error }) },
      gone: without(this.#offering, offeringOf(led)),
    };
  }
}

const hasElected = ({ leaderless, condition, began }: Observer, now: Micros): boolean =>
  leaderless > 0 && condition.leader !== null && now - began >= leaderless + AFTER_ELECTION;

function sharesStorage(service: string, { services, machines }: Snapshot): boolean {
  const sources = services.find(({ name }) => name === service)?.mounts?.map(({ source }) => source) ?? [];
  return machines.some(({ volumes = [] }) => volumes.some(({ name, shared }) => shared && sources.includes(name)));
}

function placementIn({ world }: Trial): Variant['placement'] {
  return world
    .snapshot()
    .tasks.filter(({ state, desiredState }) => state === 'running' && desiredState === 'running')
    .map(({ serviceName, machine }) => ({ service: serviceName, host: machine ?? '' }));
}

const isBefore = ({ timing = 'before' }: Change): boolean => timing === 'before';

/** A service counts as broken if it has lacked tasks this shortly before the end, as one in a crash loop has. */
const RECENT: Micros = 30 * SECOND;

/** `broken` are the services that lack tasks all the same. */
async function comeToRest(trial: Trial, least: Micros): Promise<{ broken: string[]; wasBusy: boolean }> {
  const observer = new Observer(trial.world, { least, areRequestsFailing: () => false });
  const stateOf = (): string => JSON.stringify([observer.condition, observer.short, observer.updating]);
  const before = stateOf();
  await observer.follow(trial);
  const recent = [...observer.disturbedAt].filter(([, at]) => trial.world.now - at < RECENT).map(([name]) => name);
  const short = observer.short.map(({ service }) => service);
  return {
    broken: observer.calmFor === null ? [...new Set([...short, ...recent])] : [],
    wasBusy: before !== stateOf(),
  };
}

const phaseOf = ({ world }: Trial): Micros => Math.min(heartbeatOf(world.snapshot()), LONGEST_PHASE);

/** Copies the cluster for a run, and lets every timer take up its new phase. */
async function leadIn(rested: Rested, { variant, run }: RunRef): Promise<Trial> {
  const trial = rested.copy();
  const heartbeat = phaseOf(trial);
  await trial.advance(streamAt(variant, `lead ${run}`, 0).int(LONGEST_LEAD));
  trial.apply({ kind: 'vary', luck: { series: variant, run, heartbeat } });
  await trial.advance(heartbeat);
  return trial;
}
