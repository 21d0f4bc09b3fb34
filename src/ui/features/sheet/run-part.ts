/**
 * Runs a part (code block) of a lab sheet: types its commands in turn until one fails, or saves its file. A command
 * that fails for want of something, such as a file, reports that as its `lack`.
 * A result with `failure: ''` has no error. It is paused if it has `next` (the command to continue at), or else done.
 */

import { t } from '@lingui/core/macro';
import { obsoleteChoices } from '../../../course/sheets/chosen-values.ts';
import { splitCommands } from '../../../course/sheets/commands.ts';
import { filledText } from '../../../course/sheets/fill-in.ts';
import {
  asInlineCode,
  commandCode,
  expectedOutputFor,
  isEndless,
  judgeCommand,
} from '../../../course/sheets/running/outcomes.ts';
import { hidesMissingManager } from '../../../course/sheets/running/preparations.ts';
import { type Repair, repairFor } from '../../../course/sheets/running/repairs.ts';
import { deployedBy, startedAmong } from '../../../course/sheets/running/start-problems.ts';
import type { SheetDocument, SheetPart } from '../../../course/sheets/sheet.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { failureText, latestSnapshot, runInTerminal, waitForLatestSnapshot } from '../../player/play/lesson-moves.ts';
import type { PartResult, PartRun } from '../../player/sheet/part-state.ts';
import { changePart, revealBlock, setPlaceholderValue, useSheet } from '../../player/sheet/sheet-store.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { isUndone, useCluster } from '../../state/cluster-store.ts';
import { expandPanel, showTerminal } from '../../state/dock.ts';
import { onCommandNeedsTime } from '../../state/paused-commands.ts';
import { machineNamed } from '../../state/rows.ts';
import { ensureSession, sendInput } from '../../state/terminal-sessions.ts';
import { call, send } from '../../state/worker-client.ts';
import { piecesOf, valuesIn } from './pieces.ts';

/** The exit status of a command that Ctrl+C has ended. */
const INTERRUPTED = 130;

/**
 * Says what a run does if the terminal is busy: ask the user, interrupt its command, or type into that command, as into
 * a container's shell. If a file would be overwritten, the run can ask or replace it.
 */
export type WhenBlocked = 'ask' | 'interrupt' | 'type' | 'replace';

type RunResult = Omit<PartResult, 'serial'>;

const stepsOf = ({ kind, text }: SheetPart): string[] => (kind === 'file' ? [text] : splitCommands(text));

function lastResultOf(id: string): PartResult | undefined {
  const end = useSheet.getState().ends[id];
  return end && !isUndone(useCluster.getState(), end.serial) ? end : undefined;
}

/** Without `from`, a part continues where it has stopped. */
export async function runPart(
  part: SheetPart,
  from = lastResultOf(part.id)?.next ?? 0,
  whenBlocked: WhenBlocked = 'ask',
): Promise<void> {
  const run = new PartRunner(part, from, whenBlocked);
  await run.execute().catch((error: Error) => run.end({ failure: error.message, next: run.next }));
}

/** Continues after the command at `index`. */
export function skipCommand(part: SheetPart, index: number): void {
  const { serial } = useCluster.getState().actions;
  const next = index + 1 < stepsOf(part).length ? index + 1 : undefined;
  changePart(part.id, { is: 'skipped', end: { serial, next, deployed: lastResultOf(part.id)?.deployed ?? [] } });
  if (next !== undefined) void runPart(part, next);
}

/** The part's remaining commands wait for the next Run. */
export function stopPart({ id, host }: SheetPart): void {
  changePart(id, { is: 'abandoned' });
  send({ type: 'terminal-interrupt', host });
}

class PartRunner {
  /** The index of the command that is run. */
  next: number;
  readonly #part: SheetPart;
  readonly #steps: readonly string[];
  readonly #whenBlocked: WhenBlocked;
  readonly #run: PartRun = { is: 'running' };
  /** How often Undo and Redo had been used when the run began. */
  readonly #jumps = useCluster.getState().actions.jumps;
  readonly #signal = useActivity.getState().signal;
  /** The result of the part's previous run. */
  readonly #previousResult: PartResult | undefined;
  /** The fields that this run has collected so far. They go into its result, however it ends. */
  readonly #collected: Pick<PartResult, 'note' | 'isSkipped' | 'isUnsure' | 'deployed'> = {};

  constructor(part: SheetPart, from: number, whenBlocked: WhenBlocked) {
    this.next = from;
    this.#part = part;
    this.#steps = stepsOf(part);
    this.#whenBlocked = whenBlocked;
    this.#previousResult = lastResultOf(part.id);
    const { note, isSkipped, isUnsure, deployed } = (from > 0 && this.#previousResult) || {};
    Object.assign(this.#collected, { note, isSkipped, isUnsure, deployed });
    changePart(part.id, { is: 'started', run: this.#run });
  }

  /** True if this run may store its result, even after Stop. A newer run, Undo, Redo or leaving the sheet ends that. */
  get #mayRecord(): boolean {
    const run = useSheet.getState().runs[this.#part.id] ?? this.#run;
    return run === this.#run && !this.#signal.aborted && useCluster.getState().actions.jumps === this.#jumps;
  }

  /** True if it may also run more commands. Stop ends that, because it removes the run from the store. */
  get #shouldContinue(): boolean {
    return this.#mayRecord && useSheet.getState().runs[this.#part.id] === this.#run;
  }

  /** Records the run's result. `question` is what the run waits for the user to answer. */
  end(result: RunResult, question?: PartRun): void {
    const { id } = this.#part;
    const { serial } = useCluster.getState().actions;
    if (!this.#mayRecord) {
      if (useSheet.getState().runs[id] === this.#run) changePart(id, { is: 'abandoned' });
      return;
    }
    changePart(id, { is: 'ended', end: { ...this.#collected, ...result, serial }, question });
    if (result.failure) revealBlock({ part: id, hasFailed: true });
    // On a phone, the terminal has taken the sheet's place.
    if ((result.failure || question) && isPhoneNow()) expandPanel('lesson');
  }

  #pause(question?: PartRun): void {
    this.end({ failure: '', next: this.next }, question);
  }

  /** Runs the commands from `next` on. It stops at a failure, or pauses with a question to the user. */
  async execute(): Promise<void> {
    const { kind, host, isHostUnclear } = this.#part;
    if (isHostUnclear) return this.#pause({ is: 'asking-host' });
    // When a failed command is retried, its repair is tried first, because the user may have supplied what it lacked.
    const { lack, directory = '', next: failedIndex } = this.#previousResult ?? {};
    if (failedIndex === this.next)
      await this.#repair(
        repairFor(lack, this.#steps[failedIndex] ?? '', { directory, unset: [] }, this.#document, this.#part),
      );
    while (this.next < this.#steps.length) {
      const snapshot = await latestSnapshot();
      if (!this.#shouldContinue) return this.#pause();
      const machine = machineNamed(snapshot, host);
      const node = host;
      if (!machine)
        throw new Error(t`${node} does not exist yet. Run the steps before this one, or choose another host.`);
      if (!machine.power)
        return this.end({ failure: t`${node} is powered off.`, next: this.next, lack: { kind: 'power', name: host } });
      this.#dropObsoleteChoices(snapshot);
      // Placeholders are filled in. If one has no value yet, the user is asked for it.
      const pieces = piecesOf(this.#steps[this.next]!, host, snapshot);
      const text = filledText(pieces);
      const { next } = this;
      if (text === null)
        return this.#pause({ is: 'asking', key: valuesIn(pieces).find(({ value }) => value === null)!.key, next });
      ensureSession(host);
      if (kind === 'file') return this.#save(text, snapshot);
      // The terminal may still be running another command.
      const { command } = await call({ call: 'running-command', host });
      if (!this.#shouldContinue) return this.#pause();
      if (command !== null && this.#whenBlocked === 'ask') return this.#pause({ is: 'blocked', command, next });
      if (command !== null) setPlaying(true);
      if (command !== null && this.#whenBlocked === 'type') return this.#typeIntoProgram();
      if (command !== null) send({ type: 'terminal-interrupt', host });
      const result = await this.#runCommand(text, snapshot);
      if (result) return this.end(result);
    }
    this.end({ failure: '' });
  }

  get #document(): SheetDocument {
    return useSheet.getState().open!.saved.document;
  }

  /** Saves the file. It asks before it overwrites a text that none of the sheet's own blocks has. */
  async #save(text: string, snapshot: Snapshot): Promise<void> {
    const { host, path } = this.#part;
    const stored = (await call({ call: 'read-file', host, path })).text?.trim();
    if (!this.#shouldContinue) return this.#pause();
    const hasStoredText = (part: SheetPart): boolean =>
      part.kind === 'file' && filledText(piecesOf(part.text, host, snapshot))?.trim() === stored;
    if (stored && this.#whenBlocked === 'ask' && !useSheet.getState().open!.sheet.parts.some(hasStoredText))
      return this.#pause({ is: 'overwriting' });
    this.end({ failure: (await call({ call: 'save-file', host, path, text })).failure ?? '' });
  }

  #dropObsoleteChoices(snapshot: Snapshot): void {
    for (const key of obsoleteChoices(this.#document.values, snapshot)) setPlaceholderValue(key, '');
  }

  /** Sends the remaining lines to the program that is running, so their outcome is unknown. */
  #typeIntoProgram(): void {
    const { host } = this.#part;
    showTerminal(host);
    for (const step of this.#steps.slice(this.next)) {
      const text = filledText(piecesOf(step, host, useCluster.getState().snapshot)) ?? step;
      sendInput(host, `${text.replaceAll('\n', '\r')}\r`);
    }
    this.end({
      failure: '',
      isUnsure: true,
      note: t`Its lines went to the running program. See in the terminal whether they worked.`,
    });
  }

  /** Runs one command. Resolves to the part's result if the run ends here, and to undefined if it goes on. */
  async #runCommand(text: string, before: Snapshot): Promise<RunResult | undefined> {
    const { host } = this.#part;
    const { next } = this;
    // An earlier part no longer answers for the services that this command changes, or may disturb after their start.
    const changed = deployedBy(text, before, before);
    for (const [id, end] of Object.entries(useSheet.getState().ends)) {
      changePart(id, { is: 'superseded', ids: changed });
      changePart(id, { is: 'settled', ids: startedAmong(end?.deployed ?? [], before, text) });
    }
    const stopListening = onCommandNeedsTime(() => setPlaying(true), this.#signal);
    const status = await runInTerminal(host, text).finally(waitForLatestSnapshot).finally(stopListening);
    if (!this.#mayRecord) return { failure: '', next };
    // The user has pressed Ctrl+C in the terminal, or Stop on the part.
    const wasStopped = status === INTERRUPTED || !this.#shouldContinue;
    const { trace } = await call({ call: 'trace-command', host, command: text });
    if (!this.#mayRecord) return { failure: '', next };
    // Stopping is no failure if it only ended the wait for a service, which Docker goes on deploying.
    const continuesInBackground = trace.lines.some((line) => line.includes('Operation continuing in background'));
    if (wasStopped && status !== 0 && !isEndless(text) && !continuesInBackground)
      return { failure: t`Stopped before its end.`, next };
    if (typeof status !== 'number') return { failure: failureText(status) ?? '', next };
    // An error that the sheet itself shows as the output counts as success.
    const { sheet } = useSheet.getState().open!;
    const expectedOutput = expectedOutputFor(sheet, this.#part, next);
    const { outcome, reason, error, lack } = judgeCommand(text, status === 0 || wasStopped, trace, expectedOutput);
    if (outcome !== 'fails') {
      const after = await latestSnapshot();
      if (this.#mayRecord) this.#dropObsoleteChoices(after);
      this.#collected.deployed = [...(this.#collected.deployed ?? []), ...deployedBy(text, before, after)];
      if (outcome === 'works') this.#collected.note ||= reason;
      else Object.assign(this.#collected, { note: reason, isUnsure: true });
      this.next++;
      return wasStopped && this.next < this.#steps.length ? { failure: '', next: this.next } : undefined;
    }
    // After a repair, the loop runs the command again, or the next one if the repair has replaced it.
    if (!wasStopped && (await this.#repair(repairFor(lack, text, trace, this.#document, this.#part)))) return undefined;
    // The command has failed for good. The message names it only if the part has several.
    const exit = wasStopped ? null : failureText(status);
    const failedCommand = this.#steps.length > 1 ? ` ${commandCode(this.#steps[next]!)}` : '';
    const failure = error && exit ? `${exit}:${failedCommand}\n${asInlineCode(error)}` : reason;
    const needsManager = hidesMissingManager(lack, { sheet, command: this.#steps[next]!, host, snapshot: before });
    return { failure, next, lack: needsManager ? { kind: 'manager', name: '' } : lack, directory: trace.directory };
  }

  /** Applies an automatic repair, such as supplying a file. Resolves to false if that changes nothing. */
  async #repair(repair: Repair | undefined): Promise<boolean> {
    const { host } = this.#part;
    if (repair?.kind === 'files') return (await call({ call: 'supply-files', host, files: repair.files })).written > 0;
    if (repair?.kind === 'download') {
      const { path, text } = repair;
      const { failure } = await call({ call: 'save-file', host, path, text });
      if (failure) throw new Error(failure);
      this.#collected.note ||= t`There is no internet here, so ${path} comes from the sheet's files.`;
      this.next++;
      return true;
    }
    if (!repair || Object.hasOwn(this.#document.values, repair.key)) return false;
    setPlaceholderValue(repair.key, repair.value);
    return true;
  }
}
