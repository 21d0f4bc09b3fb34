/** The worker's results for the commands of a lab sheet, which is an imported Markdown tutorial (`course/sheets`). */
import type { CommandFact } from './command-report.ts';

/** The kinds of missing dependency that a command names, and that the user can replace by another name. */
export const NAME_KINDS = ['address', 'variable', 'node', 'service', 'container', 'network', 'stack'] as const;
/** The kinds of prerequisite that a failed command can lack. Each comment says what `Lack.name` holds for them. */
export const LACK_KINDS = [
  ...NAME_KINDS,
  /** The name is a path, relative to the terminal's directory or to `~`. */
  'file',
  /** The name of these two is a URL. */
  'repository',
  'download',
  /** A secret, config, image or volume, for which no other one will do. */
  'object',
  /** The name is that of a service that already has the port or the name. */
  'vacancy',
  /** A container has this name, or something has this port of the host. */
  'container-name',
  'host-port',
  /** The name is that of a host that is off. */
  'power',
  /** The name is the id of a node that cannot be removed, because it is a manager or is not down. */
  'demotion',
  'departure',
  /** The name is the absolute path of a bind mount. */
  'directory',
  /** The name is that of an account on Docker Hub. */
  'login',
  /** These have no name. The host is no manager, is no worker, is in a swarm already, or runs no container. */
  'manager',
  'worker',
  'outsider',
  'containers',
] as const;

/** The missing dependency that made a command fail. The comments in `LACK_KINDS` say what `name` is. */
export interface Lack {
  kind: (typeof LACK_KINDS)[number];
  name: string;
}

/** How one part of a lab sheet fared when the sheet was played on a cluster of its own. */
export interface PartVerdict {
  part: string;
  /**
   * `ran`: nothing has failed, but it is not known whether it has worked.
   * `needs-user`: it cannot be played unattended, for example because it asks for a value or opens an editor.
   */
  outcome: 'works' | 'ran' | 'fails' | 'needs-user';
  /** The cause of a problem, in the page's language, with code in backticks. Usually empty if it works. */
  reason: string;
  lack?: Lack;
  /** The earlier part from whose problem this one follows. */
  cause?: string;
}

/** The output and the shell's state after the last command that was typed for a sheet. */
export interface CommandTrace {
  /** Its output, without blank lines. */
  lines: string[];
  /** The terminal's directory. */
  directory: string;
  /** The variables that it uses and that its shell lacks, with their values in the other terminals. */
  unset: { name: string; elsewhere: string[] }[];
  facts: CommandFact[];
  /** It has opened an editor that saved nothing. */
  isUnsaved: boolean;
}
