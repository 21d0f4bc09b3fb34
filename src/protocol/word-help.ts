/** The help text for one word of a command line or one key of a stack file. */
import type { TextRange } from './line-repair.ts';

export interface WordHelp {
  /** As the help lists it: `create`, or `-p, --publish`. */
  name: string;
  /** The command that it belongs to, such as `docker service`. */
  command: string;
  description: string;
  /** Its place among the everyday words, from 0. Absent for the others. */
  rank?: number;
}

export interface HelpedWord extends TextRange {
  /** A word such as `-it` has several. */
  help: WordHelp[];
}

export interface StackKey extends TextRange {
  /** Has `*` for a name that the user has chosen, and `-` for a list item: `services.*.ports.-.target`. */
  path: string;
  /** Of the flag that does the same. */
  help: WordHelp | null;
  /** `docker stack deploy` accepts it, but leaves it out. */
  isIgnored: boolean;
}
