/**
 * Plays a lecture's recording in the page's own cluster. The page lets time pass while a line is watched. The lines run in
 * the shells for scripts, as they do without a page, and the terminals only show them.
 */
import type { Move } from '../../course/format/move.ts';
import type { RecordedLine } from '../../course/format/recording.ts';
import { type LineEnd, RecordingPlayer } from '../../course/recording/recording-player.ts';
import type { Micros } from '../../protocol/events.ts';
import type { UserAction } from '../../protocol/undo.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import type { Branch } from '../../sandbox/history/time-travel.ts';
import type { GuestCommand } from '../../shell/terminal-session.ts';
import { Breakpoints } from '../playback/breakpoints.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import type { EndLine } from '../playback/note-taker.ts';
import type { Playback } from '../playback/playback.ts';
import type { SessionContext } from './session-context.ts';

/** Between two skips of this length, another cluster can be loaded. */
const SKIP: Micros = 60_000_000;

export class PageRecording extends RecordingPlayer {
  hasLeft = false;
  readonly #context: SessionContext;
  readonly #playback: Playback;
  readonly #loaded: LoadedWorld;
  readonly #branch: Branch;
  readonly #runsOnBranch: boolean;
  /** The time that the recording's own inputs have led to. A held Raft message can take it past the next line's. */
  #actedUntil: Micros;
  #isAnnouncing = false;
  /** The commands that have begun, by the index of their line. */
  readonly #commands = new Map<number, { host: string; guest: GuestCommand | null; end: EndLine }>();

  constructor(context: SessionContext, runner: CommandRunner, lines: readonly RecordedLine[], runsOnBranch: boolean) {
    const playback = context.current();
    const { loaded } = playback;
    super({ world: loaded.driver.world, runner, platform: context.platform }, lines);
    this.#context = context;
    this.#runsOnBranch = runsOnBranch;
    this.#playback = playback;
    this.#loaded = loaded;
    this.#branch = loaded.travel.branch;
    this.#actedUntil = this.world.now;
    loaded.actions.onAnnounce = () => this.#isAnnouncing || this.leave();
    this.#post();
  }

  /** True if a command that is entered now sets time running. While Raft messages are held, it stays paused. */
  get resumesOnCommand(): boolean {
    return this.#runsOnBranch && !this.hasLeft && !this.#loaded.travel.isPast && !this.world.snapshot().raftHold;
  }

  /** From here on, the engine is an ordinary one. */
  leave(): void {
    if (this.hasLeft || this.#loaded.isGone) return;
    this.hasLeft = true;
    this.#playback.pauseAt = null;
    const { world, recording } = this.#branch;
    if (world.isSteered) recording.apply(world, { kind: 'steer', decisions: null });
    this.#post();
  }

  /** See the call `reach-line`. */
  async reach(index: number, skipsIdle: boolean): Promise<boolean> {
    if (index < this.next || index > this.lines.length || !(await this.#skipTo(0))) return false;
    while (this.next < index) {
      const until = await this.begin();
      if (until === null || !(await this.#skipTo(until))) return false;
    }
    return !skipsIdle || this.#skipIdle();
  }

  /** Begins the next line at its time. Returns the time up to which it is watched, or null if it is too late. */
  async begin(): Promise<Micros | null> {
    if (this.next >= this.lines.length || !(await this.#skipIdle())) return null;
    return this.#context.exclusive(async () => {
      if (!this.#isOnRecording) return null;
      const until = this.beginNext();
      this.#actedUntil = this.world.now;
      await this.#loaded.driver.advance(this.world.now);
      this.#loaded.terminals?.powerMayHaveChanged();
      this.#playback.processEvents();
      this.#post();
      return until;
    });
  }

  protected override noteBeginning(index: number, move: Move): void {
    const { actions, notes, terminals } = this.#loaded;
    if (move.kind === 'wait' || move.kind === 'request') return;
    this.#isAnnouncing = true;
    actions.announce(move.kind === 'fault' ? { kind: 'fault', fault: move.fault } : actionOf(move));
    this.#isAnnouncing = false;
    if (move.kind !== 'command') return notes.noteClick();
    const terminal = terminals?.open(move.host);
    const guest = terminal?.showGuest(move.command) ?? null;
    if (!guest) terminal?.echo(move.command);
    this.#commands.set(index, { host: move.host, guest, end: notes.beginLine(move.host, move.command) });
  }

  protected override noteOutput(index: number, text: string): void {
    this.#commands.get(index)?.guest?.write(text);
  }

  protected override noteEnd(index: number, end: LineEnd): void {
    super.noteEnd(index, end);
    const { terminals, isGone } = this.#loaded;
    const command = this.#commands.get(index);
    if (isGone) return;
    if (command && typeof end.outcome === 'number') {
      command.end(end.outcome);
      const output = end.screen.join('\n').trimEnd();
      if (!command.guest?.end() && output !== '') terminals?.open(command.host)?.report(output);
      if (!this.hasLeft) terminals?.continueScript(command.host);
    }
    this.#post();
  }

  /** A change of branch is no action, but leaves the recording too. */
  get #isOnRecording(): boolean {
    if (this.#loaded.travel.branch !== this.#branch) this.leave();
    return !this.hasLeft && !this.#loaded.isGone;
  }

  async #skipIdle(): Promise<boolean> {
    const at = this.lines[this.next]?.move.at;
    return (await this.#skipTo(at ?? 0)) && (at === undefined || this.world.now <= Math.max(at, this.#actedUntil));
  }

  /** Pauses at the live end, and goes on to this time at top speed. Returns false if the recording has been left. */
  async #skipTo(until: Micros): Promise<boolean> {
    const skip = async (): Promise<void> => {
      if (!this.#isOnRecording) return;
      this.#playback.seekToLive();
      this.#context.pacer.pause();
      this.#context.timeChanged();
      await this.#playback.advance(Math.min(SKIP, Math.max(0, until - this.world.now)) / 1e6, new Breakpoints());
    };
    do await this.#context.exclusive(skip);
    while (this.#isOnRecording && this.world.now < until);
    return this.#isOnRecording;
  }

  #post(): void {
    const outcomes = Object.fromEntries([...this.ends].map(([index, { outcome }]) => [index, outcome]));
    this.#context.post({ type: 'recording', state: { next: this.next, hasLeft: this.hasLeft, outcomes } });
  }
}

function actionOf(move: Extract<Move, { kind: 'command' | 'clients' }>): UserAction {
  if (move.kind === 'command') return { kind: 'command', host: move.host, command: move.command };
  return { kind: 'clients', perSecond: move.perSecond, ...(move.visitors && { visitors: true }) };
}
