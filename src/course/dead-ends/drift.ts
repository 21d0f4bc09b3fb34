/**
 * Notices when the student changes the cluster in a way that the lesson did not ask for, so that the page can warn of a
 * dead end. If a step says "scale web to 5" and the student also powers off node2, that gives the `Difference`
 * `{ kind: 'power', names: ['node2'], expected: 'yes', actual: 'no' }`. `obstacle.ts` turns it into a sentence.
 *
 * A `Drift` holds two sets of aspects, which are key-value facts such as `power node2: yes` (`aspects.ts`). `actual`
 * follows every snapshot. `expected` begins as the cluster after the setup, and follows only the changes that the
 * current step asks for (`requested-changes.ts`). Wherever the two disagree, there is a difference.
 *
 * An aspect is either a setting, which a command or fault changes directly, or an effect that follows later, such as
 * who leads. No step asks for an effect, so one is expected unless an unrequested setting may have caused it.
 */
import * as v from 'valibot';
import type { Micros } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type Lesson, movesOf, type Step, solutionOf } from '../format/lesson.ts';
import { resolveHostPlaceholders } from '../format/move.ts';
import {
  type AspectKey,
  type AspectKind,
  type Aspects,
  aspectsOf,
  EFFECT_ASPECTS,
  isAbsenceNo,
  isInStore,
  isVisible,
  NO,
  parseAspectKey,
  SETTING_ASPECTS,
  YES,
} from './aspects.ts';
import { changesRequestedBy, type RequestedChange, wordsIn } from './requested-changes.ts';

export interface Difference {
  /** `messages` means that the held Raft messages may not be the ones that the step's solution delivers. */
  kind: AspectKind | 'messages';
  names: readonly string[];
  expected: string;
  actual: string;
}

type AspectDifference = Difference & { kind: AspectKind };

/** The expected and the observed state, which carry over from step to step. */
export interface Drift {
  expected: Aspects;
  /** The latest value that was seen of each aspect. */
  actual: Aspects;
  /** When a snapshot last had a disturbance (see `isDisturbance`). Null if none has. */
  disturbedAt: Micros | null;
}

/** Effects are blamed on a difference for this long after it has been undone. An election can take as long. */
const EFFECT_WINDOW: Micros = 30e6;

const KINDS: readonly AspectKind[] = [...SETTING_ASPECTS, ...EFFECT_ASPECTS];
/** A challenge (a step that gives no commands) whose solution causes one of these accepts any of them, on any host. */
const OUTAGES: readonly AspectKind[] = ['power', 'daemon', 'cable', 'link'];
const SERVICE_SETTINGS: readonly AspectKind[] = ['replicas', 'image', 'spec'];
const isEffect = (kind: AspectKind): boolean => KINDS.indexOf(kind) >= SETTING_ASPECTS.length;

/** Returns a drift without differences, which takes this snapshot as the expected state. */
export function initialDrift(snapshot: Snapshot): Drift {
  const aspects = aspectsOf(snapshot);
  return { expected: aspects, actual: aspects, disturbedAt: null };
}

const aspectsSchema = v.record(
  v.custom<AspectKey>((key) => typeof key === 'string' && KINDS.includes(parseAspectKey(key as AspectKey).kind)),
  v.string(),
);
const driftSchema = v.object({ expected: aspectsSchema, actual: aspectsSchema, disturbedAt: v.nullable(v.number()) });

/** Returns null for a lesson that was saved without a drift, or with one that this version cannot read. */
export const readDrift = (saved: unknown): Drift | null => (v.is(driftSchema, saved) ? saved : null);

/** Tracks the drift during one step. Pass it each snapshot in order of time (`observe`), and read `differences`. */
export class DriftWatch {
  readonly #step: Step;
  /** The changes that the step requests through its buttons, its solutions and its automatic actions (`run`). */
  readonly #requested: readonly RequestedChange[];
  /** The same changes, without those of the automatic actions. */
  readonly #learnerChanges: readonly RequestedChange[];
  /** The changes of this step and of the last earlier one that had any. Null if no earlier step had any. */
  readonly #recent: readonly RequestedChange[] | null;
  /** The words of the step's goals and actions, among which are the names of the objects that it is about. */
  readonly #mentionedWords: ReadonlySet<string>;
  /** The step's solution delivers held Raft messages by hand. */
  readonly #deliversMessages: boolean;
  #drift: Drift;

  /** `start` is the cluster at the step's start. */
  constructor(lesson: Lesson, index: number, start: Snapshot, drift: Drift) {
    const step = lesson.steps[index]!;
    const changesOf = (someStep: Step): RequestedChange[] =>
      movesOf(someStep).flatMap((move) =>
        changesRequestedBy(resolveHostPlaceholders(move, start), lesson.start.files ?? {}),
      );
    const previous = lesson.steps.slice(0, index).findLast((someStep) => changesOf(someStep).length > 0);
    this.#step = step;
    this.#requested = changesOf(step);
    this.#learnerChanges = changesOf({ ...step, run: [] });
    this.#recent = previous ? [...changesOf(previous), ...this.#requested] : null;
    this.#mentionedWords = new Set(
      wordsIn(
        JSON.stringify([
          step.goals?.map(({ check }) => check),
          movesOf(step).map((move) => resolveHostPlaceholders(move, start)),
        ]),
      ),
    );
    this.#deliversMessages = solutionOf(step).some(
      (move) => move.kind === 'fault' && move.fault.kind.startsWith('raft-deliver'),
    );
    this.#drift = drift;
  }

  get drift(): Drift {
    return this.#drift;
  }

  /** Updates the drift. `isDone` says whether the step's goals had been met before this snapshot. */
  observe(snapshot: Snapshot, isDone: boolean): void {
    const before = this.#drift;
    const expected = { ...before.expected };
    const actual = { ...before.actual };
    if (isDone) {
      // The learner may have made a requested change ahead of its step. That difference is expected from now on.
      for (const { kind, names, actual: value } of differencesOf(before))
        if (this.#requested.some((change) => covers(change, kind, names) && change.leadsTo?.(value)))
          expected[[kind, ...names].join(' ') as AspectKey] = value;
    }
    const changes = changesSince(before.actual, snapshot);
    // Every change updates `actual`. One that is expected, or is the first value of its aspect, updates `expected` too.
    const applyChanges = (
      group: 'settings' | 'effects',
      isExpected: (key: AspectKey, value: string) => boolean,
    ): void => {
      for (const [key, value] of changes) {
        if (isEffect(parseAspectKey(key).kind) !== (group === 'effects')) continue;
        actual[key] = value;
        if (valueIn(expected, key) === undefined || isExpected(key, value)) expected[key] = value;
      }
    };
    // Settings come first. A lesson may begin with all managers off, which hides the services, nodes and networks in
    // their store. Until one of them has led, whatever turns up there is therefore expected.
    const isStoreUnknown =
      before.actual.leader === undefined &&
      snapshot.machines.some(({ name }) => before.actual[`member ${name}`] !== NO);
    applyChanges(
      'settings',
      (key, value) => (isStoreUnknown && isInStore(parseAspectKey(key).kind)) || this.#isRequested(key, value, isDone),
    );
    // Then the effects. One, such as a new leader, is accepted only if no unrequested setting has differed recently.
    const isDisturbed = differencesOf({ expected, actual }).some(isDisturbance);
    const disturbedAt = isDisturbed ? snapshot.now : before.disturbedAt;
    const isUndisturbed = disturbedAt === null || snapshot.now - disturbedAt > EFFECT_WINDOW;
    applyChanges('effects', (key, value) => isUndisturbed && this.#isExpectedEffect(key, value));
    this.#drift = { expected, actual, disturbedAt };
  }

  /** The differences that can matter to the step: settings of objects that it names, other settings, then effects. */
  get differences(): Difference[] {
    // In a puzzle, any move may stray from the solution, so only its own rules (`puzzle-rules.ts`) apply.
    if (this.#step.puzzle) return [];
    const isNamed = ({ kind, names }: AspectDifference): boolean =>
      names.some((name) => this.#mentionedWords.has(name)) ||
      this.#requested.some((change) => covers(change, kind, names));
    const tier = (difference: AspectDifference): number => {
      if (isEffect(difference.kind)) return 2;
      return isNamed(difference) ? 0 : 1;
    };
    const relevant = differencesOf(this.#drift)
      .filter((difference) => !isAddition(difference) || (!isEffect(difference.kind) && isNamed(difference)))
      .sort((one, other) => tier(one) - tier(other) || KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
    // While Raft messages are held, undoing a fault does not bring back those that it cost, so that is reported too.
    const mayHaveLostMessages = relevant.length === 0 && this.#deliversMessages && this.#drift.disturbedAt !== null;
    return mayHaveLostMessages ? [{ kind: 'messages', names: [], expected: YES, actual: NO }] : relevant;
  }

  /** Returns true if the step asks for this new value of a setting, or tolerates it as an attempt at its goals. */
  #isRequested(key: AspectKey, value: string, isDone: boolean): boolean {
    const { kind, names } = parseAspectKey(key);
    // An action with an unknown result (no `leadsTo`) accounts for any value, but not after the goals were met.
    const acceptsAnyValue = !isDone || !this.#step.goals;
    const requested = this.#requested.filter((change) => covers(change, kind, names));
    if (requested.some(({ leadsTo }) => leadsTo?.(value) ?? acceptsAnyValue)) return true;
    return !isDone && this.#isAttempt(kind, names, value);
  }

  /** Returns true if the change may be a mistake or another solution, which is no drift while the step is open. */
  #isAttempt(kind: AspectKind, names: readonly string[], value: string): boolean {
    // The learner is to change this aspect, so a wrong value is tolerated too.
    if (this.#learnerChanges.some((change) => covers(change, kind, names))) return true;
    const isAboutOutages =
      this.#step.kind === 'challenge' && this.#learnerChanges.some((change) => OUTAGES.includes(change.kind));
    if (isAboutOutages && OUTAGES.includes(kind)) return true;
    if (!names.some((name) => this.#mentionedWords.has(name))) return false;
    // A step without a solution may ask for any change to the objects that its goals name.
    if (solutionOf(this.#step).length === 0 && !this.#step.run) return true;
    const isAlternativeSolution = SERVICE_SETTINGS.includes(kind) || isAddition({ kind, actual: value });
    return this.#step.kind === 'challenge' && isAlternativeSolution;
  }

  /**
   * Returns true for every effect, except a service that fails although the lesson's recent changes cannot explain it.
   * That reveals a change of its spec that no aspect covers.
   */
  #isExpectedEffect(key: AspectKey, value: string): boolean {
    const { kind, names } = parseAspectKey(key);
    if (kind !== 'failing') return true;
    // The end of a failure is not adopted, because a crash loop only pauses between its attempts.
    if (value === NO) return false;
    const isOfService = (change: RequestedChange): boolean =>
      change.kind === 'service' || SERVICE_SETTINGS.includes(change.kind);
    // A change of a service explains only that service's failure. Any other change, such as an outage, explains all.
    return this.#recent?.some((change) => !isOfService(change) || names.some(change.concerns)) ?? true;
  }
}

/** Returns true if the requested change is about this aspect, whatever its value. */
const covers = (change: RequestedChange, kind: AspectKind, names: readonly string[]): boolean =>
  change.kind === kind && (names.length === 0 || names.some(change.concerns));

/** Returns true for an extra object, such as a service of the student's own. It matters only if the step names it. */
const isAddition = ({ kind, actual }: Pick<Difference, 'kind' | 'actual'>): boolean =>
  actual === YES && ['host', 'service', 'network', 'container', 'tasks'].includes(kind);

/** Returns true for a differing setting, other than an extra object. Effects that follow are blamed on it. */
const isDisturbance = (difference: AspectDifference): boolean => !isEffect(difference.kind) && !isAddition(difference);

/** Returns an aspect's value, or undefined if it is unknown. For some kinds, a missing key means `NO`. */
const valueIn = (aspects: Aspects, key: AspectKey): string | undefined =>
  aspects[key] ?? (isAbsenceNo(parseAspectKey(key).kind) ? NO : undefined);

const keysOf = (...all: Aspects[]): AspectKey[] => [...new Set(all.flatMap(Object.keys))] as AspectKey[];

/** Returns the aspects that have a new value in the snapshot. Those that cannot be seen now count as unchanged. */
function changesSince(before: Aspects, snapshot: Snapshot): [AspectKey, string][] {
  const now = aspectsOf(snapshot);
  return keysOf(before, now).flatMap((key): [AspectKey, string][] => {
    const value = valueIn(now, key);
    if (value === undefined || value === valueIn(before, key)) return [];
    return isVisible(parseAspectKey(key).kind, snapshot) ? [[key, value]] : [];
  });
}

/** Returns the aspects whose two values are known and differ. A service that has stopped failing is left out. */
function differencesOf(drift: Pick<Drift, 'expected' | 'actual'>): AspectDifference[] {
  return keysOf(drift.expected, drift.actual).flatMap((key) => {
    const [expected, actual] = [valueIn(drift.expected, key), valueIn(drift.actual, key)];
    if (expected === undefined || actual === undefined || expected === actual) return [];
    const { kind, names } = parseAspectKey(key);
    return kind === 'failing' && actual === NO ? [] : [{ kind, names, expected, actual }];
  });
}
