/**
 * Reports what only the `docker` client or the shell knows about a command: that it failed, did nothing or still waits,
 * or what it left out of a stack file. A report is a recorded input, so a replay has it too. It emits no event and
 * draws no random number. Only the diagnosis and the views read it, except that stand-ins (the generic programs that
 * replace unknown images) call the services in `dependsOn`.
 */

import type { EventId, Micros } from './events.ts';
import type { FileMismatch, ProgramMismatch } from './mismatch.ts';

/** `command` has no arguments, as in `docker service create`. It is empty if the shell reports a whole line. */
export type CommandReport =
  | { is: 'ended'; command: string; error: CommandError | null }
  /** `key` pairs it with its `resumed`. */
  | { is: 'waiting'; key: number; command: string; wait: CommandWait }
  | { is: 'resumed'; key: number }
  | { is: 'deployed'; services: readonly DeployedService[]; file?: DeployedFile }
  | { is: 'built'; images: readonly string[] };

/**
 * Tells a command's terminal that the simulator has faked something, which the output need not show. It is not
 * recorded. `stand-in`: a stand-in has answered a request. `offline`: a request would have needed the real internet.
 * `skipped`: a program is not simulated, and is assumed to succeed.
 */
export type CommandFact = 'stand-in' | 'offline' | 'skipped';

export interface CommandError {
  /** The daemon's message, or else the client's. The shell gives only a standard phrase, as output can be private. */
  message: string;
  /** The variables in `.env` with which the stack file would have loaded. */
  variables?: readonly string[];
  /** The command handles several objects, and the daemon has accepted a change to one. */
  isPartial?: true;
  /** The command has succeeded without doing anything. `message` is what it printed about that, and may be empty. */
  hadNoEffect?: true;
  misfit?: Misfit;
  /** The line of a file, or the program, that was refused. */
  mismatch?: FileMismatch | ProgramMismatch;
  /** The exit status of a whole line. */
  exit?: number;
}

/**
 * The kinds of usage error. "It" is the offending word.
 * - `command`, `option`, `key`: there is none of that name.
 * - `value`, `argument`, `image`: it has the wrong form.
 * - `bare`: it is an argument too many, and looks like the value of an option.
 * - `surplus`, `missing`: there are too many words, or too few.
 * - `misplaced-key`, `newer-key`: the key belongs under another, or needs a later version of the file format.
 * - `variable`: it is unset, and the file would load if it were set.
 */
export const MISFITS = [
  'command',
  'option',
  'key',
  'value',
  'argument',
  'image',
  'bare',
  'surplus',
  'missing',
  'misplaced-key',
  'newer-key',
  'variable',
] as const;

/** A usage error: the word of a command line or stack file that does not fit its definition. */
export interface Misfit {
  is: (typeof MISFITS)[number];
  /** Empty if it is missing. A part that may be private is replaced by an ellipsis. */
  word: string;
  /** The argument that the definition expects there. Empty if it does not say. */
  form: string;
  /** `form` is what the word resembles, and not the general form. */
  isSimilar?: true;
}

/** `service` is a name or an id, as it was given. */
export type CommandWait = { for: 'answer' } | { for: 'logs' | 'tasks'; service: string };

/** The parts of a service's definition that work with `docker compose`, and that `docker stack deploy` has left out. */
export interface Omissions {
  dependsOn: readonly string[];
  /** The keys that the command has warned of. Absent: none. */
  ignored?: readonly string[];
  /** Its `container_name`, which DNS does not know. */
  containerName?: string;
  /** Variables that are set in `.env`, but not in the shell. */
  variables: readonly string[];
  addresses: readonly { address: string; port: number }[];
}

export interface DeployedService extends Omissions {
  id: string;
  name: string;
}

/** A stack's file, as of a deployment that succeeded. */
export interface DeployedFile {
  stack: string;
  paths: readonly string[];
  /** Where the command ran. Absent: the home folder. */
  directory?: string;
  /** `name` has no prefix. `replicas` is absent if the file gives none. `before` is the count before the deployment. */
  services: readonly { name: string; replicas?: number; before?: number }[];
  /** Absent: none. */
  differences?: readonly Difference[];
}

/** Services missing from the file, variables that became empty, and keys without effect, the most surprising first. */
export const DIFFERENCES = ['left-behind', 'unset', 'ignored'] as const;

/** One way in which a deployed service differs from the file. `service` is an ID; `names` are variables or keys. */
export interface Difference {
  is: (typeof DIFFERENCES)[number];
  service: string;
  names: readonly string[];
}

/** Receives the reports of the commands that talk to one daemon. */
export interface CommandReporter {
  /** `line` is the rest of the command line, by which a loop is recognised. */
  ended(command: string, line: string, error: CommandError | null): void;
  /** A shell begins a command line. Returns the function that takes its outcome. */
  beginLine(line: string): (error: CommandError | null) => void;
  /** Reports the wait if it lasts. Returns the function that ends it. */
  waitFor(command: string, wait: CommandWait): () => void;
  report(report: Extract<CommandReport, { is: 'deployed' | 'built' }>): void;
}

/** The daemon that a report is about, and when it arrived. `after` is the newest event at that time. */
export interface Reported {
  host: string;
  at: Micros;
  after: EventId;
}

/** The reports that may still matter. */
export interface CommandsView {
  /** The latest command, if it failed or had no effect. */
  failed: (Reported & CommandError & { command: string }) | null;
  waiting: readonly (Reported & { key: number; command: string; wait: CommandWait })[];
  /** Only services with omissions. */
  deployed: readonly (Reported & DeployedService)[];
  /** The file that was deployed last. */
  file?: DeployedFile & Partial<Reported>;
  /** `tasks` are some of those that ran another image of this name when it was built. */
  rebuilt: readonly (Reported & { serviceId: string; image: string; tasks: readonly string[] })[];
}

export const NO_COMMANDS: CommandsView = { failed: null, waiting: [], deployed: [], rebuilt: [] };

/** Returns true for a command, given without its arguments, that normally changes nothing. */
export const onlyReads = (command: string): boolean =>
  / (ls|ps|inspect|logs|services|join-token|unlock-key)$/.test(command);

/** The commands whose empty list may only mean that they look in another place than the user does. */
export const LISTS = /^docker ((container |compose )?(ps|stats)|images|(container|compose|volume|image|service) ls)$/;

/** Begins the last line in the log of a health check that has passed without being wholly simulated. */
export const ASSUMED_CHECK = 'swarmscope: this check is assumed to pass';
