/**
 * Plays a lecture's lines at their times. The page, Keep, the playtest and the grading all use it, so they make the same
 * inputs at the same times, and the engine does the rest.
 */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import type { LineOutcome } from '../../protocol/kept-lecture.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import { type Move, resolveHostPlaceholders, tokenMark } from '../format/move.ts';
import { isWatching, type RecordedLine, stretchOf } from '../format/recording.ts';
import { COLUMNS, COMMAND_SECONDS, ImpossibleMove, MovePlayer, SECONDS_AFTER_MOVE } from '../trials/move-player.ts';
import { actionBefore, dueTimeOf, waitedAfter, watchedUntil } from './line-times.ts';

export interface LineEnd {
  outcome: LineOutcome;
  /** A command's output, or why the action is not possible. */
  screen: readonly string[];
  timedOut?: boolean;
}

/** Other work gets in after each slice of time. */
const SLICE: Micros = 2 * SECOND;
/** A command that ignores Ctrl-C is given up within this time. */
const GRACE: Micros = 20 * SECOND;

export class RecordingPlayer extends MovePlayer {
  /** Those that have been played have the time at which they began. */
  readonly lines: RecordedLine[];
  /** The index of the next line. */
  next = 0;
  /** How the actions have ended so far, by the index of their line. */
  readonly ends = new Map<number, LineEnd>();
  /** The last command of each host, until it has ended. A further one waits for it, as in a terminal. */
  readonly #running = new Map<string, Promise<unknown>>();
  /** The end of the last action, and the time by which it comes. */
  #last: { ended: Promise<unknown>; limit: Micros } | null = null;
  #stepStart: { step: number; snapshot: Snapshot } | null = null;

  constructor(sandbox: Sandbox, lines: readonly RecordedLine[], yieldIfDue?: () => Promise<void>) {
    super(sandbox, yieldIfDue);
    this.lines = [...lines];
  }

  /** Plays what precedes a step, and goes on to the moment of its first action. */
  async openStep(index: number): Promise<void> {
    const { first, end } = stretchOf(this, index);
    await this.playUpTo(first);
    if (first < end) await this.reachNext();
  }

  /** Plays the lines before this one, without a pause. */
  async playUpTo(end: number): Promise<void> {
    while (this.next < end) {
      const index = this.next;
      const line = this.lines[index]!;
      await this.reachNext();
      const at = this.world.now;
      const until = this.beginNext();
      if (line.move.kind === 'wait' || line.move.at !== undefined) await this.passUntil(until);
      else {
        // As in any lesson, a line without a time is awaited.
        await this.awaitLast();
        if (!this.world.snapshot().raftHold) await this.passUntil(this.world.now + SECONDS_AFTER_MOVE * SECOND);
        this.lines[index] = { ...line, move: { ...line.move, at }, until: this.world.now };
      }
    }
  }

  /** Lets the time before the next line pass. */
  async reachNext(): Promise<void> {
    const { lines, next, world } = this;
    const line = lines[next];
    if (!line || isWatching(line.move)) return;
    const due = dueTimeOf(lines, next);
    if (due !== null) return this.passUntil(due);
    await this.awaitLast();
    const before = actionBefore(lines, next);
    const at = before?.kind === 'command' ? Math.max(world.now, before.at! + 1) : world.now;
    await this.passUntil(at);
    if (line.move.at !== undefined) lines[next] = { ...line, move: { ...line.move, at } };
  }

  /** Begins the next line now, and returns the time up to which it is watched. */
  beginNext(): Micros {
    const { lines, world } = this;
    const index = this.next++;
    const line = lines[index]!;
    if (line.move.kind === 'wait') return watchedUntil(lines, index, world.now);
    const seconds = Math.max(COMMAND_SECONDS, waitedAfter(lines, index));
    const ended = this.#begin(this.#resolved(line), seconds, index).then((end) => this.noteEnd(index, end));
    this.#last = { ended, limit: world.now + seconds * SECOND + GRACE };
    // No time passes while Raft messages are held.
    return line.move.kind === 'fault' && world.snapshot().raftHold ? world.now : watchedUntil(lines, index, world.now);
  }

  /** Lets time pass until the last action has ended. */
  async awaitLast(): Promise<void> {
    if (this.#last) await this.sandbox.runner.driver.settle(this.#last.ended, this.#last.limit);
  }

  /** A hook that is called when a line's action is about to be carried out. A command may have waited for that. */
  protected noteBeginning(_index: number, _move: Move): void {}

  protected noteOutput(_index: number, _text: string): void {}

  protected noteEnd(index: number, end: LineEnd): void {
    this.ends.set(index, end);
  }

  async passUntil(until: Micros): Promise<void> {
    do {
      await this.sandbox.runner.driver.advance(Math.min(until, this.world.now + SLICE));
      this.observe();
      await this.betweenSlices();
    } while (this.world.now < until);
  }

  /** The tokens are looked up, because asking for them would be an input that the class did not make. */
  #resolved({ step, move: written }: RecordedLine): Move {
    if (this.#stepStart?.step !== step) this.#stepStart = { step, snapshot: this.world.snapshot() };
    const move = resolveHostPlaceholders(written, this.#stepStart.snapshot);
    if (move.kind !== 'command' || !move.command.includes('{{')) return move;
    const tokens = this.world.directory(move.host).filter(({ kind }) => kind === 'token');
    const command = tokens.reduce((text, { id, name }) => text.replaceAll(tokenMark(name), id), move.command);
    return { ...move, command };
  }

  async #begin(move: Move, limitSeconds: number, index: number): Promise<LineEnd> {
    if (move.kind === 'command') return this.#run(move, limitSeconds, index);
    this.noteBeginning(index, move);
    try {
      if (move.kind === 'fault') this.cause(move);
      else if (move.kind === 'clients') this.setClientRate(move.perSecond, move.visitors);
      else if (move.kind === 'request')
        await this.sandbox.runner.driver.network('outside').connect(this.callOf(move)).result;
      return { outcome: 'done', screen: [] };
    } catch (error) {
      if (error instanceof ImpossibleMove) return { outcome: 'refused', screen: [error.message] };
      throw error;
    }
  }

  #run(move: Extract<Move, { kind: 'command' }>, limitSeconds: number, index: number): Promise<LineEnd> {
    const { host, command } = move;
    const run = async (): Promise<LineEnd> => {
      const { runner } = this.sandbox;
      if (!runner.host(host)) return { outcome: 'refused', screen: [t`no host is named "${host}"`] };
      this.noteBeginning(index, move);
      const { exit, screen, timedOut } = await runner.start(host, command, COLUMNS, limitSeconds, {
        isTyped: true,
        onOutput: (text) => this.noteOutput(index, text),
      })!.ended;
      this.log.push(`${host}$ ${command}  (${exit})`, ...screen);
      return { outcome: exit, screen, timedOut };
    };
    const ended = (this.#running.get(host)?.then(run) ?? run()).finally(() => {
      if (this.#running.get(host) === ended) this.#running.delete(host);
    });
    this.#running.set(host, ended);
    return ended;
  }
}
