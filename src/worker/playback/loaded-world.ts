/**
 * Owns everything that lives and dies with one simulated cluster (`World`): its history, shells and open editors. The
 * code that runs commands loads when the first terminal opens, and terminal messages are queued until then.
 */
import { t } from '@lingui/core/macro';
import { NO_WORK, type SavedView, type WorkTimes } from '../../protocol/autosave.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { UndoState } from '../../protocol/undo.ts';
import type { PageMessage, WorkerMessage } from '../../protocol/worker-messages.ts';
import type { CommandRunner, TypedCommand } from '../../sandbox/commands/command-runner.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import { sampleOutages } from '../../sandbox/history/sample-outages.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { HistoryLimit } from '../../sandbox/simulation/history-limit.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { WorldDriver } from '../../sandbox/simulation/world-driver.ts';
import { newEntryId } from '../autosave/autosave-api.ts';
import type { SavedShells, SavedSide } from '../autosave/autosave-entry.ts';
import { UserWork } from '../autosave/user-work.ts';
import type { SessionPlatform } from '../platform.ts';
import type { Buttons } from '../terminals/buttons.ts';
import type { HostTerminal } from '../terminals/host-terminal.ts';
import { OpenEditors } from '../terminals/open-editors.ts';
import type { TerminalRoutes } from '../terminals/terminal-routes.ts';
import type { TerminalSessions } from '../terminals/terminal-sessions.ts';
import { ActionTracker } from './action-tracker.ts';
import { LiveInvariants } from './live-invariants.ts';
import { type EndLine, NoteTaker } from './note-taker.ts';
import type { Pacer } from './pacer.ts';

type TerminalMessage = Extract<PageMessage, { type: `terminal-${string}` }>;

/** The parts of the session that a loaded simulation uses. */
export interface WorldHost {
  readonly platform: SessionPlatform;
  readonly pacer: Pacer;
  /** Called before an input. It may start a branch, which replaces the simulation (`WorldDriver.rebind`). */
  beforeInput(): void;
  post(message: WorkerMessage): void;
  /** Schedules a tick, because there is work to do or output to send. */
  wake(): void;
  /** A command line was entered in a terminal. */
  onCommand(host: string, command: string): void;
  /** The user has asked for a preview of a command line. */
  onPreview(world: LoadedWorld, typed: TypedCommand): void;
  crash(error: unknown): void;
}

/** The state that is restored besides the history. Only an autosave has more than `shells` and `times`. */
export interface RestoredState {
  shells: SavedShells;
  times?: WorkTimes;
  entry?: string;
  view?: SavedView;
  otherSide?: SavedSide;
}

export class LoadedWorld {
  /** The id of its autosave entry. */
  entry: string;
  readonly work: UserWork;
  /** The page's state that is saved with it. */
  view: SavedView;
  /** The other side of a comparison: running, or as it was autosaved until the page resumes it. */
  otherSide: LoadedWorld | SavedSide | null;
  readonly actions: ActionTracker;
  readonly notes: NoteTaker;
  /** The scenario from which the cluster was formed. A script's `deploy` adds its stack's files. */
  start: Start;
  /** The history. Acting in the past starts a branch of it, and a branch's newest time is its "live end". */
  readonly travel: TimeTravel;
  /** Runs programs against the live end of the current branch. */
  readonly driver: WorldDriver;
  /** Texts that programs have open in the pages' editors. */
  readonly editors: OpenEditors;
  /** Null until the command code has loaded. */
  terminals: TerminalSessions | null = null;
  routes: TerminalRoutes | null = null;
  buttons: Buttons | null = null;
  /** Restored files and screens, held until there are shells to take them over. */
  restoredShells: SavedShells | null;
  /** The recording of a lecture that is played in it. */
  lecture: { readonly hasLeft: boolean; readonly resumesOnCommand: boolean; leave(): void } | null = null;
  /** True if time was running when the user rewound. */
  wasPlaying = true;
  /** The invariant checks, which are reset whenever time jumps. */
  checks = new LiveInvariants();
  readonly #session: WorldHost;
  #runner: CommandRunner | null = null;
  #loading: Promise<CommandRunner> | null = null;
  readonly #queuedMessages: TerminalMessage[] = [];
  /** The command line that was last entered in a terminal. */
  lastLine: { host: string; command: string; at: Micros } | null = null;
  /** The callbacks for when another simulation replaces this one, which also sets `isGone`. */
  readonly #onReplaced = new Set<() => void>();
  isGone = false;

  /** `from` is a cluster that has just formed, or the history of a session that has been replayed. */
  constructor(session: WorldHost, start: Start, from: World | TimeTravel, restored: RestoredState | null = null) {
    const { platform } = session;
    this.#session = session;
    this.start = start;
    this.travel = from instanceof TimeTravel ? from : new TimeTravel(start, from);
    if (platform.hasTimeBar === false) this.travel.branch.beatLog.stop();
    this.restoredShells = restored?.shells ?? null;
    this.entry = restored?.entry ?? newEntryId();
    this.view = restored?.view ?? {};
    this.otherSide = restored?.otherSide ?? null;
    this.work = new UserWork(this, restored?.times ?? NO_WORK);
    this.actions = new ActionTracker(this.travel);
    this.notes = new NoteTaker(this.travel);
    // A library's script can be run again, so its history is not worth stopping it.
    const limit =
      platform.hasTimeBar === false
        ? undefined
        : new HistoryLimit({
            recording: () => this.travel.branch.recording,
            mayRefuse: platform.createAutosave !== undefined,
            onReached: () => session.post({ type: 'history-short' }),
          });
    this.driver = new WorldDriver(this.travel.branch.world, {
      limit,
      turn: () => platform.turn(),
      loadPrograms: () => platform.loadPrograms?.() ?? null,
      beforeInput: () => this.beforeInput(),
      shown: () => this.travel.shown,
      onInput: (input) => {
        // Restoring a backup sets a Raft log back on purpose.
        if (input.kind === 'files' && input.change.kind === 'swarm-replace') this.checks = new LiveInvariants();
        this.travel.branch.recording.note(this.travel.branch.world, input);
        this.actions.noteInput(input);
        limit?.noteInput();
      },
      onAdvanced: () => sampleOutages(this.travel.branch),
    });
    this.editors = new OpenEditors(session.post);
  }

  /** The snapshot of the live end, even while the past is shown. */
  get #snapshot(): Snapshot {
    return this.driver.world.snapshot();
  }

  /** Lists the hosts of all branches, because a restored branch may have hosts that the current one lacks. */
  #hostsOfAllBranches(): Snapshot['machines'][number][] {
    const others = this.travel.branches.flatMap(({ world }) => world.snapshot().machines);
    return [...new Map([...others, ...this.#snapshot.machines].map((machine) => [machine.name, machine])).values()];
  }

  /** The changed files of each host, for saving. */
  get files(): SavedShells['files'] {
    return this.#runner?.changedFiles() ?? this.restoredShells?.files ?? {};
  }

  beforeInput(): void {
    if (!this.isGone) this.#session.beforeInput();
    this.actions.beforeInput();
    this.notes.beforeInput();
  }

  sandbox(runner: CommandRunner): Sandbox {
    return { world: this.travel.shown, runner, platform: this.#session.platform };
  }

  /** Returns true if the shown snapshot has this host. That may be the past, from which an input would continue. */
  hasHost(host: string): boolean {
    return this.travel.shown.snapshot().machines.some(({ name }) => name === host);
  }

  /** Gives a machine that a fault has created a fresh disk, even if an earlier one had its name. */
  machineCreated(name: string, address: string): void {
    this.#runner?.machineCreated(name, address);
    if (!this.restoredShells) return;
    const { [name]: _, ...files } = this.restoredShells.files;
    this.restoredShells = { ...this.restoredShells, files };
  }

  /** Reports a command to the pages, and notes it. In a graded challenge it is an input, on which goals can depend. */
  noteCommand(host: string, command: string, runningSince?: Micros, endpoint?: string): EndLine {
    if (this.travel.branch.recording.isGraded) this.driver.apply({ kind: 'typed', host, command });
    this.#session.post({
      type: 'ran',
      host,
      command,
      serial: this.actions.serial,
      ...(runningSince !== undefined && { runningSince }),
      ...(endpoint && { endpoint }),
    });
    return this.notes.beginLine(host, command);
  }

  get undoState(): UndoState {
    const line = this.lastLine;
    const isRunning = line !== null && this.terminals?.running(line.host) !== null;
    return { ...this.actions.state, runningSince: isRunning ? line.at : null };
  }

  /** Loads the command code on first use, and returns the runner. */
  commands(): Promise<CommandRunner> {
    if (!this.#loading) {
      this.#loading = this.#load();
      this.#loading.catch((error: unknown) => this.#session.crash(error));
    }
    return this.#loading;
  }

  async #load(): Promise<CommandRunner> {
    const { Buttons, CommandRunner, TerminalRoutes, TerminalSessions } = await this.#session.platform.loadCommands();
    const session = this.#session;
    const described = new Map(this.start.hosts.map((host) => [host.name, host]));
    const runner = new CommandRunner(
      this.driver,
      this.#hostsOfAllBranches().map(({ name, address }) => described.get(name) ?? { name, address }),
      this.start.files,
      this.restoredShells?.files,
    );
    const terminals: TerminalSessions = new TerminalSessions(runner, {
      // Rewinding must not end a shell, so power at the live end is enough.
      hasPower: (host) =>
        [this.driver.world, this.travel.shown].some((world) =>
          world.snapshot().machines.some(({ name, power }) => name === host && power),
        ),
      routeOf: (host) => routes.of(host),
      onOutput: () => session.wake(),
      onCommand: (host, command, endpoint) => {
        routes.of(host).beginLine();
        // The command must not be answered from the moment at which time still stands.
        if (this.lecture?.resumesOnCommand) routes.of(host).noteTyping('all');
        this.actions.announce({ kind: 'command', host, command });
        this.lastLine = { host, command, at: this.travel.shown.now };
        const end = this.noteCommand(host, command, this.lastLine.at, endpoint);
        session.pacer.noteCommand();
        session.onCommand(host, command);
        return end;
      },
      onSaved: (host, file) => {
        this.lecture?.leave();
        this.notes.add({ is: 'saved', host, file });
      },
      onMoved: (host, command) => {
        this.lecture?.leave();
        this.notes.noteLine(host, command);
      },
      edit: (host, text, signal) => this.editors.open(host, text, signal),
      onDestructive: (host, isDestructive) => session.post({ type: 'terminal-line', host, isDestructive }),
      onPreview: (typed) => session.onPreview(this, typed),
    });
    const { pacer, platform, wake, crash } = session;
    const routes = new TerminalRoutes({ travel: this.travel, pacer, platform, wake, crash }, runner, terminals);
    this.routes = routes;
    runner.onFault = () => terminals.powerMayHaveChanged();
    runner.onRemoteCommand = (host, command) => {
      this.actions.announce({ kind: 'command', host, command });
      return this.notes.beginLine(host, command);
    };
    this.#runner = runner;
    this.terminals = terminals;
    this.buttons = new Buttons(runner, terminals, (host, command) => this.noteCommand(host, command));
    if (this.restoredShells) terminals.restore(this.restoredShells);
    this.restoredShells = null;
    if (!this.isGone) {
      for (const message of this.#queuedMessages.splice(0)) this.handleTerminal(message);
      this.driver.touch();
      session.wake();
    }
    return runner;
  }

  /** Resolves when the queued terminal messages have reached the shells. */
  async typed(): Promise<void> {
    if (this.#queuedMessages.length > 0) await this.commands();
  }

  /** Handles a terminal message, or queues it until the command code has loaded. */
  handleTerminal(message: TerminalMessage): void {
    if (!this.terminals) {
      this.#queuedMessages.push(message);
      void this.commands();
      return;
    }
    if (message.type === 'terminal-move') this.terminals.move(message.from, message.host, message.note);
    const isSized = message.type === 'terminal-open' || message.type === 'terminal-resize';
    const terminal = this.terminals.open(message.host, isSized ? message : undefined);
    if (terminal && (message.type === 'terminal-input' || message.type === 'terminal-type'))
      this.routes?.noteTyping(message.host, message.live);
    applyTerminalMessage(terminal, message);
    if (message.type === 'terminal-open' && message.greeting) this.terminals.greet(message.host, message.greeting);
  }

  /** Rejects with `CallError` if this simulation is replaced before `answer` settles. */
  unlessReplaced<T>(answer: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const gone = (): void => reject(new CallError(t`another cluster has been loaded`));
      this.#onReplaced.add(gone);
      const settled = answer.finally(() => this.#onReplaced.delete(gone));
      settled.then((value) => (this.isGone ? gone() : resolve(value)), reject);
    });
  }

  /** Shuts this simulation down, because another one replaces it. */
  leave(): void {
    this.isGone = true;
    for (const gone of this.#onReplaced) gone();
  }
}

/** Handles the terminal messages other than opening. */
function applyTerminalMessage(terminal: HostTerminal | null, message: TerminalMessage): void {
  if (message.type === 'terminal-input') terminal?.input(message.data);
  else if (message.type === 'terminal-type') terminal?.type(message.command);
  else if (message.type === 'terminal-interrupt') terminal?.interrupt();
  else if (message.type === 'terminal-note' && message.isCommand) terminal?.echo(message.text);
  else if (message.type === 'terminal-note') terminal?.note(message.text);
  else if (message.type === 'terminal-drop') for (const { name, text } of message.files) terminal?.drop(name, text);
}
