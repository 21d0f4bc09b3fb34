/**
 * The state that a shell keeps between commands: variables, functions, working directory, options, traps and the last
 * exit status. A subshell (a pipeline stage, `( )`, `$( )`) works on a copy, so its changes are not visible outside.
 */
import type { CompoundCommand, CompoundList, Redirected } from 'unbash';
import type { Descriptor } from './io.ts';
import { copyVariable, createVariable, makeArray, textOfVariable, type Variable } from './variables.ts';

export interface ShellOptions {
  /** `set -e`: end at the first command that fails. */
  errexit: boolean;
  /** `set -u`: an unset variable is an error. */
  nounset: boolean;
  /** `set -x`: show each command before it runs. */
  xtrace: boolean;
  /** `set -o pipefail`: a pipeline fails if any of its stages fails. */
  pipefail: boolean;
  /** `set -f`: wildcards stand for themselves. */
  noglob: boolean;
  /** `set -C`: `>` does not overwrite files. */
  noclobber: boolean;
  /** `set -a`: variables are exported as they are set. */
  allexport: boolean;
  /** `set -n`: commands are read, not run. */
  noexec: boolean;
  /** `set -v`: show lines as they are read. */
  verbose: boolean;
  /** `set -m`: job control. */
  monitor: boolean;
  /** `set -E`, `set -T`: functions and subshells inherit the traps ERR, and DEBUG and RETURN. */
  errtrace: boolean;
  functrace: boolean;
}

/** `set -o` of a new shell. */
export function createOptions(): ShellOptions {
  return {
    allexport: false,
    errexit: false,
    errtrace: false,
    functrace: false,
    monitor: false,
    noclobber: false,
    noexec: false,
    noglob: false,
    nounset: false,
    pipefail: false,
    verbose: false,
    xtrace: false,
  };
}

/** The options by their letters, in the order of `$-`. `h` and `B` are always on. */
export const optionLetters: Readonly<Record<string, keyof ShellOptions | null>> = {
  a: 'allexport',
  e: 'errexit',
  f: 'noglob',
  h: null,
  m: 'monitor',
  n: 'noexec',
  u: 'nounset',
  v: 'verbose',
  x: 'xtrace',
  B: null,
  C: 'noclobber',
  E: 'errtrace',
  T: 'functrace',
};

/** The `shopt` options that have an effect here. */
export const shoptNames = [
  'dotglob',
  'expand_aliases',
  'extglob',
  'failglob',
  'globstar',
  'lastpipe',
  'nocaseglob',
  'nocasematch',
  'nullglob',
] as const;

/** A function, with the source text that its positions refer to. */
export interface ShellFunction {
  body: CompoundCommand | Redirected | CompoundList;
  source: string;
  /** As it was written. */
  text: string;
}

/** A call that has not returned yet. */
export interface Call {
  name: string;
  /** The variables that `local` shadows. */
  hidden: Map<string, Variable | null>;
}

export class ShellState {
  variables = new Map<string, Variable>();
  functions = new Map<string, ShellFunction>();
  aliases = new Map<string, string>();
  /** `$$`, also in subshells. Simplified: a host's first shell has always the same number. */
  shellPid = 1042;
  /** True for an interactive shell and its subshells. */
  isInteractive = true;
  /** True if the shell runs a script file. */
  isScript = false;
  /** `$0` */
  name = 'bash';
  /** The files that are being sourced, the innermost first. */
  sourced: readonly string[] = [];
  /** `$1`, `$2`, ... */
  parameters: string[] = [];
  cwd: string;
  /** The directory stack of `pushd`, without the working directory. */
  directories: string[] = [];
  lastStatus = 0;
  /** Statuses of the last pipeline's stages. */
  pipeStatuses: number[] = [0];
  /** `$!` */
  lastJobPid: number | null = null;
  /** `$_` */
  lastArgument = '';
  options: ShellOptions = createOptions();
  /** The enabled `shopt` options. */
  shopt = new Set<string>(['extglob', 'expand_aliases']);
  /** Trap commands by signal or event. An empty command ignores the signal. */
  traps = new Map<string, string>();
  /** The parent shell's traps, which a subshell lists until it sets one of its own. */
  outerTraps: ReadonlyMap<string, string> | null = null;
  /** Lines typed so far, oldest first; one list for the shell and its subshells. */
  history: string[] = [];
  /** Innermost last. */
  calls: Call[] = [];
  /** `$BASH_SUBSHELL` */
  depth = 0;
  /** The descriptors that `exec` opened or redirected. */
  descriptors = new Map<number, Descriptor>();
  /** The position of `getopts` within a group of option letters. */
  getoptsOffset = 1;
  /** The `OPTIND` that `getopts` left behind. */
  getoptsIndex: string | undefined = undefined;
  /** `$RANDOM` */
  rng = 12345;
  umask = '0022';

  constructor(cwd: string) {
    this.cwd = cwd;
  }

  /** Returns the state of a subshell. Whatever a shell changes in place is copied, apart from the history. */
  fork(): ShellState {
    const copy = Object.assign(new ShellState(this.cwd), this);
    copy.variables = new Map([...this.variables].map(([name, variable]) => [name, copyVariable(variable)]));
    copy.functions = new Map(this.functions);
    copy.aliases = new Map(this.aliases);
    copy.parameters = [...this.parameters];
    copy.directories = [...this.directories];
    copy.pipeStatuses = [...this.pipeStatuses];
    copy.options = { ...this.options };
    copy.shopt = new Set(this.shopt);
    copy.traps = this.#inheritedTraps();
    copy.outerTraps = this.outerTraps ?? this.traps;
    copy.calls = this.calls.map(({ name, hidden }) => ({ name, hidden: new Map(hidden) }));
    copy.depth = this.depth + 1;
    copy.descriptors = new Map(this.descriptors);
    return copy;
  }

  /** A subshell inherits ignored signals. Other traps belong to the shell that set them. */
  #inheritedTraps(): Map<string, string> {
    const { errtrace, functrace } = this.options;
    return new Map(
      [...this.traps].filter(
        ([name, command]) => command === '' || (name === 'ERR' && errtrace) || (name === 'DEBUG' && functrace),
      ),
    );
  }

  /** Reduces the state to what a new shell inherits from its parent. */
  keepOnlyEnvironment(): void {
    this.variables = new Map([...this.variables].filter(([, variable]) => variable.exported));
    this.functions = new Map();
    this.aliases = new Map();
    this.options = createOptions();
    this.shopt = new Set(['extglob']);
    this.traps = new Map([...this.traps].filter(([, command]) => command === ''));
    this.calls = [];
    this.sourced = [];
    this.depth = 0;
    this.directories = [];
  }

  // --- variables ----------------------------------------------------------------------------------------------------

  /** Follows `declare -n` references to the final name. */
  resolve(name: string): string {
    let current = name;
    for (let turn = 0; turn < 8; turn++) {
      const variable = this.variables.get(current);
      if (!variable?.isReference || !variable.value) return current;
      current = variable.value;
    }
    return current;
  }

  /** Returns a variable, following references. */
  variable(name: string): Variable | undefined {
    return this.variables.get(this.resolve(name));
  }

  /** Text of a variable or of element 0 of an array. */
  get(name: string): string | undefined {
    const resolved = this.resolve(name);
    const element = /^(\w+)\[(.*)\]$/s.exec(resolved);
    if (element) return this.variables.get(element[1]!)?.elements?.get(element[2]!);
    const variable = this.variables.get(resolved);
    return variable && textOfVariable(variable);
  }

  /** Sets a text, or element 0 of an array. False if the variable is read-only. */
  set(name: string, value: string, exported?: boolean): boolean {
    const resolved = this.resolve(name);
    const element = /^(\w+)\[(.*)\]$/s.exec(resolved);
    if (element) return this.setElement(element[1]!, element[2]!, value);
    const variable = this.#writable(resolved);
    if (!variable) return false;
    const text = withDeclaredCase(variable, value);
    if (variable.elements) variable.elements.set('0', text);
    else variable.value = text;
    if (exported !== undefined) variable.exported = exported;
    return true;
  }

  /** Sets an element, converting a scalar to an array. */
  setElement(name: string, key: string, value: string): boolean {
    const variable = this.#writable(this.resolve(name));
    if (!variable) return false;
    makeArray(variable, false);
    variable.elements!.set(key, withDeclaredCase(variable, value));
    return true;
  }

  /** `name=(...)`: an array without elements, of the kind that it was declared as. */
  clearArray(name: string): Variable | null {
    const variable = this.#writable(this.resolve(name));
    if (!variable) return null;
    variable.value = undefined;
    variable.elements = new Map();
    return variable;
  }

  /** Replaces a variable by an indexed array. */
  setArray(name: string, values: readonly string[]): boolean {
    const variable = this.clearArray(name);
    if (variable) variable.elements = new Map(values.map((value, index) => [String(index), value]));
    return variable !== null;
  }

  #writable(name: string): Variable | null {
    const old = this.variables.get(name);
    if (old?.readonly) return null;
    if (old) return old;
    const variable = createVariable();
    variable.exported = this.options.allexport;
    this.variables.set(name, variable);
    return variable;
  }

  /** Puts a remembered variable (or its absence) back. */
  restore(name: string, variable: Variable | null | undefined): void {
    if (variable) this.variables.set(name, variable);
    else this.variables.delete(name);
  }

  environment(): Map<string, string> {
    const result = new Map<string, string>();
    for (const [name, variable] of this.variables)
      if (variable.exported && variable.value !== undefined) result.set(name, variable.value);
    return result;
  }
}

function withDeclaredCase({ letters }: Variable, value: string): string {
  if (letters === null) return value;
  return letters === 'lower' ? value.toLowerCase() : value.toUpperCase();
}
