/** Keeps the routes of a simulation's terminals in step with the playhead, and collects their waits for the pages. */

import type { DiagnosisResult } from '../../diagnosis/diagnosis.ts';
import { cached } from '../../lib/cached.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import type { Finding } from '../../protocol/finding.ts';
import type { TypedRequest } from '../../protocol/request-story.ts';
import type { LiveReads, TerminalWaits } from '../../protocol/terminal-time.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import type { RecordedRun } from '../../sandbox/simulation/recorded-run.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { Shell } from '../../shell/shell.ts';
import { CopiedFindings } from './copied-findings.ts';
import { type Playhead, PlayheadRoute } from './playhead-route.ts';
import type { TerminalSessions } from './terminal-sessions.ts';

export class TerminalRoutes {
  waits: TerminalWaits = {};
  readonly #playhead: Omit<Playhead, 'note'>;
  readonly #runner: CommandRunner;
  readonly #terminals: TerminalSessions;
  readonly #routes = new Map<string, PlayheadRoute>();
  readonly #mirrorShells = new Map<string, Shell>();
  /** A host that is off at the live end may have got a shell in the past. */
  #hasTypedInPast = false;
  #lastHost = '';
  readonly #copiedRequests = new WeakMap<TypedRequest, TypedRequest>();
  #explained: CopiedFindings | null = null;

  constructor(playhead: Omit<Playhead, 'note'>, runner: CommandRunner, terminals: TerminalSessions) {
    this.#playhead = playhead;
    this.#runner = runner;
    this.#terminals = terminals;
  }

  of(host: string): PlayheadRoute {
    const note = (text: string): void => {
      if (this.#terminals.running(host) !== null) this.#terminals.open(host)?.note(text);
    };
    return cached(this.#routes, host, () => new PlayheadRoute({ ...this.#playhead, note }));
  }

  /** Called before a terminal gets keys or a command. */
  noteTyping(host: string, liveReads?: LiveReads): void {
    this.of(host).noteTyping(liveReads);
    this.#lastHost = host;
    if (!this.#playhead.travel.isPast) return;
    this.#hasTypedInPast = true;
    this.#terminals.powerMayHaveChanged();
  }

  /** The inputs of the copy of the shown moment that the terminal in use has. */
  get copiedInputs(): readonly RecordedInput[] {
    return this.#routes.get(this.#lastHost)?.copy?.inputs ?? [];
  }

  /** The latest request that the terminal in use has sent on a copy of the shown moment. */
  get copiedRequest(): TypedRequest | null {
    const copyOf = this.#lastHost;
    const typed = this.#routes.get(copyOf)?.copy?.world.typedRequest;
    if (!typed || typed.ref.sentAt < this.#playhead.travel.shown.now) return null;
    const { ref, run } = typed;
    const lastFailed =
      run.lastFailed && run.lastFailed.sentAt >= this.#playhead.travel.shown.now
        ? { ...run.lastFailed, copyOf }
        : run.lastFailed;
    return cached(this.#copiedRequests, typed, () => ({
      ...typed,
      ref: { ...ref, copyOf },
      run: { ...run, lastFailed },
    }));
  }

  /** Adds what a copy knows about the latest request, so that it is explained like one sent with time running. */
  withCopiedFindings({ findings, lastAction }: DiagnosisResult): readonly Finding[] {
    const { shown } = this.#playhead.travel;
    const [request, copy] = [this.copiedRequest, this.#routes.get(this.#lastHost)?.copy?.world];
    if (request && copy && request !== this.#explained?.request)
      this.#explained = new CopiedFindings(request, copy, shown);
    if (this.#explained?.holds(shown, lastAction)) return this.#explained.addTo(findings);
    if (!request) this.#explained = null;
    return findings;
  }

  copiedRun(host: string): RecordedRun | null {
    return this.#routes.get(host)?.copy?.run ?? null;
  }

  /** Returns the shell for a line that has just been entered on the other side of a comparison. */
  beginMirroredLine(host: string): Shell {
    const route = this.of(host);
    route.noteTyping();
    route.beginLine();
    this.#runner.clientStart.noteTyping();
    return cached(this.#mirrorShells, host, () => this.#runner.createShell(host, undefined, route)!);
  }

  /** Called whenever the playhead may have moved. Returns true if `waits` has changed. */
  follow(): boolean {
    if (this.#hasTypedInPast && !this.#playhead.travel.isPast) {
      this.#hasTypedInPast = false;
      this.#terminals.powerMayHaveChanged();
    }
    for (const route of this.#routes.values()) route.follow();
    const before = this.waits;
    this.waits = Object.fromEntries(
      [...this.#routes].flatMap(([host, { wait }]) => (wait && this.#terminals.running(host) ? [[host, wait]] : [])),
    );
    return !deepEqual(before, this.waits);
  }
}
