/**
 * Tests a lab sheet (a Markdown tutorial with runnable commands) by running all its parts in a separate cluster, as a
 * user would with its buttons. It yields a verdict for each part.
 */
import { t } from '@lingui/core/macro';
import { obsoleteChoices } from '../../course/sheets/chosen-values.ts';
import { splitCommands } from '../../course/sheets/commands.ts';
import { filledText, fillIn } from '../../course/sheets/fill-in.ts';
import { readSheet } from '../../course/sheets/read-sheet.ts';
import { RootCauseTracker } from '../../course/sheets/running/causes.ts';
import {
  asInlineCode,
  type CommandOutcome,
  commandCode,
  type ExpectedOutput,
  errorAmong,
  expectedOutputFor,
  isEndless,
  judgeCommand,
  missingValue,
  WORKS,
  worstOf,
} from '../../course/sheets/running/outcomes.ts';
import { repairFor } from '../../course/sheets/running/repairs.ts';
import { deployedBy, findStartProblem } from '../../course/sheets/running/start-problems.ts';
import type { FilledPiece, Sheet, SheetDocument, SheetPart } from '../../course/sheets/sheet.ts';
import { scenarioOfSheet } from '../../course/sheets/sheet-scenario.ts';
import type { PartVerdict } from '../../protocol/sheet-trial.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type Sandbox, sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { createYield } from '../../sandbox/copy/trial.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { traceOf } from './command-trace.ts';
import type { HostTerminal } from './host-terminal.ts';
import { TerminalSessions } from './terminal-sessions.ts';

/** The virtual time that passes after each part, while a user would read on. */
const READING_SECONDS = 15;
/** An endless command is stopped after `WATCHING_SECONDS`, and any other after `COMMAND_SECONDS`. */
const WATCHING_SECONDS = 20;
const COMMAND_SECONDS = 300;
const SIZE = { columns: 400, rows: 50 };
const MAX_START_RETRIES = 2;
/** The same, while the service may only be waiting for another one. */
const MAX_WAITING_RETRIES = 8;

/** With `isDone`, the command needs the user, but leaves nothing undone that later ones need. */
type PlayedOutcome = CommandOutcome & { isDone?: true };

const saveOutcome = (failure: string | null): CommandOutcome =>
  failure === null ? WORKS : { outcome: 'fails', reason: failure };

/** Returns true if a failure may only mean that the previous command has not taken effect yet, so a retry may work. */
const mayBeEarly = ({ lack, error }: CommandOutcome): boolean =>
  lack ? ['address', 'containers', 'container'].includes(lack.kind) : /leader|deadline|\b50\d\b/.test(error ?? '');

export class SheetPlayer {
  readonly sheet: Sheet;
  readonly sandbox: Sandbox;
  readonly #document: SheetDocument;
  readonly #values: Record<string, string>;
  readonly #terminals: TerminalSessions;
  readonly #yieldIfDue: () => Promise<void>;
  #openedEditors = 0;

  /** Throws `BadLesson`. */
  constructor(document: SheetDocument, platform: SandboxPlatform, isCancelled?: () => boolean) {
    this.sheet = readSheet(document);
    this.#document = document;
    this.#values = { ...document.values };
    const start = scenarioOfSheet(this.sheet, document);
    this.sandbox = sandboxOf(platform.createWorld(start), start, {}, platform);
    this.#yieldIfDue = createYield(platform, isCancelled);
    this.#terminals = new TerminalSessions(this.sandbox.runner, {
      hasPower: (host) => this.sandbox.world.snapshot().machines.some(({ name, power }) => name === host && power),
      onOutput: () => {},
      edit: async () => {
        this.#openedEditors++;
        return 0;
      },
    });
    this.sandbox.runner.onFault = () => this.#terminals.powerMayHaveChanged();
  }

  /** Throws `Cancelled`. */
  async *play(): AsyncGenerator<PartVerdict> {
    const causes = new RootCauseTracker();
    try {
      for (const part of this.sheet.parts) {
        await this.#yieldIfDue();
        if (part.kind === 'output') continue;
        const outcomes = await this.#play(part);
        const { outcome, reason, lack } = worstOf(outcomes);
        const index = outcomes.findIndex((one) => one.outcome !== 'works' && !one.isDone);
        const cause = index < 0 ? undefined : causes.trace(part, index, outcomes[index]!);
        yield { part: part.id, outcome, reason, ...(lack && { lack }), ...(cause && { cause }) };
      }
    } finally {
      // End all shells, or a loop in the background would outlive the test.
      for (const { name } of this.sandbox.world.snapshot().machines) this.#terminals.open(name)?.setPower(false);
    }
  }

  /** Returns a text with the values that the swarm has now. */
  fill(text: string, host: string): FilledPiece[] {
    return fillIn(text, { sheet: this.sheet, host, snapshot: this.sandbox.world.snapshot(), values: this.#values });
  }

  /** Returns an outcome for each command, and a last one for what they have deployed. */
  async #play(part: SheetPart): Promise<PlayedOutcome[]> {
    const { kind, text, host, path } = part;
    if (part.isHostUnclear)
      return [{ outcome: 'needs-user', reason: t`The sheet does not say clearly which host this is for.` }];
    const terminal = this.#terminals.open(host, SIZE);
    if (!terminal)
      return [
        { outcome: 'fails', reason: t`The host ${host} does not exist yet.`, lack: { kind: 'node', name: host } },
      ];
    if (kind === 'file' && path === '')
      return [
        { outcome: 'needs-user', reason: t`This is only a part of a file, or the sheet does not name the file.` },
      ];
    const before = this.sandbox.world.snapshot();
    const outcomes: PlayedOutcome[] = [];
    for (const [index, written] of (kind === 'file' ? [text] : splitCommands(text)).entries()) {
      let outcome = await this.#runCommand(terminal, part, written, index);
      if (outcome.outcome === 'fails' && outcomes.at(-1)?.outcome === 'works' && mayBeEarly(outcome)) {
        await this.#advance(READING_SECONDS);
        const command = commandCode(written);
        if ((await this.#runCommand(terminal, part, written, index)).outcome === 'works')
          outcome = {
            outcome: 'needs-user',
            reason: t`${command} comes too early at first. Run it again.`,
            isDone: true,
          };
      }
      outcomes.push(outcome);
    }
    await this.#advance(READING_SECONDS);
    return kind === 'command' ? [...outcomes, await this.#checkDeployed(terminal, text, before)] : outcomes;
  }

  async #runCommand(terminal: HostTerminal, part: SheetPart, written: string, index: number): Promise<PlayedOutcome> {
    const { host } = part;
    if (terminal.state === null)
      return {
        outcome: 'fails',
        reason: t`${host} is powered off. Start it to get a prompt.`,
        lack: { kind: 'power', name: host },
      };
    for (const key of obsoleteChoices(this.#values, this.sandbox.world.snapshot())) delete this.#values[key];
    const pieces = this.fill(written, host);
    const line = filledText(pieces);
    if (line === null) return missingValue(pieces);
    if (part.kind === 'file') return saveOutcome(terminal.save(part.path, line));
    const outcome = await this.#run(terminal, line, expectedOutputFor(this.sheet, part, index));
    // If the command lacked something that the sheet can supply, such as a value or files, supply it and retry.
    const repair = repairFor(outcome.lack, line, traceOf(this.#terminals, terminal, line), this.#document, part);
    if (repair?.kind === 'download') return saveOutcome(terminal.save(repair.path, repair.text));
    if (repair?.kind === 'value' && !Object.hasOwn(this.#values, repair.key)) this.#values[repair.key] = repair.value;
    else if (repair?.kind !== 'files' || terminal.supply(repair.files) === 0) return outcome;
    return this.#runCommand(terminal, part, written, index);
  }

  async #run(terminal: HostTerminal, line: string, expected: ExpectedOutput): Promise<PlayedOutcome> {
    const command = commandCode(line);
    const editors = this.#openedEditors;
    const hasEnded = (): boolean => terminal.running === null;
    terminal.type(line);
    await this.#advance(WATCHING_SECONDS, hasEnded);
    if (!isEndless(line) && !terminal.isReading) await this.#advance(COMMAND_SECONDS - WATCHING_SECONDS, hasEnded);
    const trace = traceOf(this.#terminals, terminal, line);
    if (!hasEnded()) {
      const { isReading } = terminal;
      await this.#stop(terminal);
      if (isReading) return { outcome: 'needs-user', reason: t`${command} waits for you to type in the terminal.` };
      // Quote the last line of output, skipping empty progress lines such as `1/3:`.
      const message = asInlineCode(trace.lines.findLast((one) => !/^\d+\/\d+: *$/.test(one)) ?? '…');
      if (!isEndless(line))
        return { outcome: 'fails', reason: t`${command} has not ended after five minutes: ${message}` };
      const outcomeSoFar = judgeCommand(line, true, trace, expected);
      if (outcomeSoFar.outcome === 'fails') return outcomeSoFar;
      return { outcome: 'needs-user', reason: t`${command} runs until you press Ctrl-C.`, isDone: true };
    }
    if (this.#openedEditors > editors) return { outcome: 'needs-user', reason: t`${command} opens an editor.` };
    const end = terminal.typedEnd;
    return judgeCommand(line, end === 0 || end === 'power-off', trace, expected);
  }

  /** Runs a command that is not the sheet's, to explain a verdict. Returns no lines if it fails. */
  async #runDiagnostic(terminal: HostTerminal, line: string): Promise<string[]> {
    terminal.type(line);
    await this.#advance(WATCHING_SECONDS, () => terminal.running === null);
    const lines = terminal.typedEnd === 0 ? traceOf(this.#terminals, terminal, line).lines : [];
    if (terminal.running !== null) await this.#stop(terminal);
    return lines;
  }

  /** Presses Ctrl-C and Ctrl-D, and opens a new shell if neither helps. */
  async #stop(terminal: HostTerminal): Promise<void> {
    for (const key of ['\x03', '\x04']) {
      terminal.input(key);
      await this.#advance(WATCHING_SECONDS, () => terminal.running === null);
      if (terminal.running === null) return;
    }
    terminal.setPower(false);
    terminal.setPower(true);
  }

  /** Checks that the deployed services start. It retries, because some fail only until their database is up. */
  async #checkDeployed(terminal: HostTerminal, text: string, before: Snapshot): Promise<CommandOutcome> {
    const { world } = this.sandbox;
    const ids = splitCommands(text).flatMap((command) => deployedBy(command, before, world.snapshot()));
    let problem = findStartProblem(ids, text, world.snapshot());
    for (let wait = 0; problem && wait < (problem.mayPass ? MAX_WAITING_RETRIES : MAX_START_RETRIES); wait++) {
      await this.#advance(READING_SECONDS);
      problem = findStartProblem(ids, text, world.snapshot());
    }
    if (!problem) return WORKS;
    const log = problem.logs ? await this.#runDiagnostic(terminal, problem.logs) : [];
    const { lack } = problem;
    return { outcome: 'fails', reason: problem.reason(errorAmong(log)), ...(lack && { lack }) };
  }

  async #advance(seconds: number, isOver?: () => boolean): Promise<void> {
    const { world, runner } = this.sandbox;
    runner.driver.touch();
    for (let second = 0; second < seconds && !isOver?.(); second++) {
      await runner.driver.advance(world.now + 1e6, isOver);
      world.takeEvents();
      this.#terminals.take();
      this.#terminals.powerMayHaveChanged();
      await this.#yieldIfDue();
    }
  }
}
