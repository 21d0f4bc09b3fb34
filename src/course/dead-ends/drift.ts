/**
 * Tracks how the student's cluster drifts from the state that the lesson expects, so that the page can warn of a dead
 * end. The expected state begins as the cluster after the setup, and adopts every change that the current step asks
 * for. Any other change is a difference until it is undone. Both states consist of aspects (`aspects.ts`):
 * facts such as whether node2 has power. An aspect is a setting, or an effect of settings, such as who leads.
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
  /** When a setting last differed. Null if none has. */
  disturbedAt: Micros | null;
}

/** Effects are blamed on a difference for this long after it has been undone. An election can take as long. */
const EFFECT_WINDOW: Micros = 30e6;

const KINDS: readonly AspectKind[] = [...SETTING_ASPECTS, ...EFFECT_ASPECTS];
/** A challenge whose solution causes one of these can be solved with any other, on any host. */
const OUTAGES: readonly AspectKind[] = ['power', 'daemon', 'cable', 'link'];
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

/** Tracks the drift during one step. Like `StepWatch`, it cannot go back in time. */
export class DriftWatch {
  readonly #step: Step;
  /** The changes of all the step's actions, and of those among them that are left to the learner. */
  readonly #requested: readonly RequestedChange[];
  readonly #learnerChanges: readonly RequestedChange[];
  /** The changes whose effects may still be pending. Null until an earlier step has changed something. */
  readonly #recent: readonly RequestedChange[] | null;
  /** The words of the step's goals and actions, among which are the names of the objects that it is about. */
  readonly #mentionedWords: ReadonlySet<string>;
  readonly #deliversMessages: boolean;
  #drift: Drift;

  /** `start` is the cluster at the step's start. */
  constructor(lesson: Lesson, index: number, start: Snapshot, drift: Drift) {
    const step = lesson.steps[index]!;
    const changesOf = (one: Step): RequestedChange[] =>
      movesOf(one).flatMap((move) =>
        changesRequestedBy(resolveHostPlaceholders(move, start), lesson.start.files ?? {}),
      );
    const previous = lesson.steps.slice(0, index).findLast((one) => changesOf(one).length > 0);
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

  /** `isDone` says whether the step's goals had been met before this snapshot. */
  observe(snapshot: Snapshot, isDone: boolean): void {
    const before = this.#drift;
    const expected = { ...before.expected };
    const actual = { ...before.actual };
    // The learner may have done before the step what it asks for, so that the step itself changed nothing.
    for (const { kind, names, actual: value } of isDone ? differencesOf(before) : [])
      if (this.#requested.some((change) => covers(change, kind, names) && change.leadsTo?.(value)))
        expected[[kind, ...names].join(' ') as AspectKey] = value;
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
    // A lesson may begin with all managers off. Their store is then unknown, not empty, until one of them leads.
    const isStoreUnknown =
      before.actual.leader === undefined &&
      snapshot.machines.some(({ name }) => before.actual[`member ${name}`] !== NO);
    applyChanges(
      'settings',
      (key, value) => (isStoreUnknown && isInStore(parseAspectKey(key).kind)) || this.#isRequested(key, value, isDone),
    );
    // An effect, such as a new leader, is accepted only if no unrequested setting has differed recently.
    const isDisturbed = differencesOf({ expected, actual }).some(isDisturbance);
    const disturbedAt = isDisturbed ? snapshot.now : before.disturbedAt;
    const isUndisturbed = disturbedAt === null || snapshot.now - disturbedAt > EFFECT_WINDOW;
    applyChanges('effects', (key, value) => isUndisturbed && this.#isExpectedEffect(key, value));
    this.#drift = { expected, actual, disturbedAt };
  }

  /** The differences that can matter to the step. Those about objects that it names come first. */
  get differences(): Difference[] {
    // Every move of a puzzle leaves the path of its solution. Its own rules say when a position is lost.
    if (this.#step.puzzle) return [];
    const isNamed = ({ kind, names }: AspectDifference): boolean =>
      names.some((name) => this.#mentionedWords.has(name)) ||
      this.#requested.some((change) => covers(change, kind, names));
    const tier = (difference: AspectDifference): number => {
      if (isEffect(difference.kind)) return 2;
      return isNamed(difference) ? 0 : 1;
    };
    const found = differencesOf(this.#drift)
      .filter((difference) => !isAddition(difference) || (!isEffect(difference.kind) && isNamed(difference)))
      .sort((one, other) => tier(one) - tier(other) || KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
    // While messages are held, the managers do not recover from a fault that has been undone.
    const mayHaveLostMessages = found.length === 0 && this.#deliversMessages && this.#drift.disturbedAt !== null;
    return mayHaveLostMessages ? [{ kind: 'messages', names: [], expected: YES, actual: NO }] : found;
  }

  /**
   * Returns true if the step asks for this change. Until the step is done, mistakes and other solutions count too: any
   * value for an aspect that the learner is to change, and some changes to the objects that it names.
   */
  #isRequested(key: AspectKey, value: string, isDone: boolean): boolean {
    const { kind, names } = parseAspectKey(key);
    const acceptsAnyValue = !isDone || !this.#step.goals;
    const requested = this.#requested.filter((change) => covers(change, kind, names));
    if (requested.some(({ leadsTo }) => leadsTo?.(value) ?? acceptsAnyValue)) return true;
    if (isDone) return false;
    if (this.#learnerChanges.some((change) => covers(change, kind, names))) return true;
    const isAboutOutages =
      this.#step.kind === 'challenge' && this.#learnerChanges.some((change) => OUTAGES.includes(change.kind));
    if (isAboutOutages && OUTAGES.includes(kind)) return true;
    if (!names.some((name) => this.#mentionedWords.has(name))) return false;
    // A step without a solution may ask for any change to the objects that its goals name.
    if (solutionOf(this.#step).length === 0 && !this.#step.run) return true;
    const isAlternativeSolution = ['replicas', 'image', 'spec'].includes(kind) || isAddition({ kind, actual: value });
    return this.#step.kind === 'challenge' && isAlternativeSolution;
  }

  /** Returns true if an effect is expected. An unexplained failure reveals a spec change that no snapshot shows. */
  #isExpectedEffect(key: AspectKey, value: string): boolean {
    const { kind, names } = parseAspectKey(key);
    if (kind !== 'failing') return true;
    // A crash loop pauses between its attempts, so a failure stays expected.
    if (value === NO) return false;
    const isServiceSetting = (one: AspectKind): boolean => ['service', 'replicas', 'image', 'spec'].includes(one);
    return this.#recent?.some((change) => !isServiceSetting(change.kind) || names.some(change.concerns)) ?? true;
  }
}

const covers = (change: RequestedChange, kind: AspectKind, names: readonly string[]): boolean =>
  change.kind === kind && (names.length === 0 || names.some(change.concerns));

/** Returns true for an object that the lesson does not have. It matters only if the step needs its name. */
const isAddition = ({ kind, actual }: Pick<Difference, 'kind' | 'actual'>): boolean =>
  actual === YES && ['host', 'service', 'network', 'container', 'tasks'].includes(kind);

const isDisturbance = (difference: AspectDifference): boolean => !isEffect(difference.kind) && !isAddition(difference);

const valueIn = (aspects: Aspects, key: AspectKey): string | undefined =>
  aspects[key] ?? (isAbsenceNo(parseAspectKey(key).kind) ? NO : undefined);

const keysOf = (...all: Aspects[]): AspectKey[] => [...new Set(all.flatMap(Object.keys))] as AspectKey[];

function changesSince(before: Aspects, snapshot: Snapshot): [AspectKey, string][] {
  const now = aspectsOf(snapshot);
  return keysOf(before, now).flatMap((key): [AspectKey, string][] => {
    const value = valueIn(now, key);
    if (value === undefined || value === valueIn(before, key)) return [];
    return isVisible(parseAspectKey(key).kind, snapshot) ? [[key, value]] : [];
  });
}

function differencesOf(drift: Pick<Drift, 'expected' | 'actual'>): AspectDifference[] {
  return keysOf(drift.expected, drift.actual).flatMap((key) => {
    const [expected, actual] = [valueIn(drift.expected, key), valueIn(drift.actual, key)];
    if (expected === undefined || actual === undefined || expected === actual) return [];
    const { kind, names } = parseAspectKey(key);
    return kind === 'failing' && actual === NO ? [] : [{ kind, names, expected, actual }];
  });
}
