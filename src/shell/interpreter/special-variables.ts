/**
 * The shell's special parameters, such as `$?`, `$#`, `$$`, `$RANDOM` and `$FUNCNAME`.
 * Source: bash(1), PARAMETERS.
 */
import { optionLetters, type ShellState } from './shell-state.ts';

/** Values that only the running interpreter knows. */
export interface ShellInfo {
  /** Unix time in milliseconds. */
  nowMs: number;
  /** When the shell was started. */
  startedMs: number;
  /** `$LINENO` */
  line: number;
  /** `$BASH_COMMAND` */
  command: string;
  /** `$BASHPID` */
  pid(): number;
}

const PARENT_PID = 1041;
const USER_ID = '1000';
const BASH_VERSION = '5.2.15(1)-release';

/** A variable, a numbered or a special parameter; undefined if it is not set. */
export function parameterValue(name: string, state: ShellState, info: ShellInfo): string | undefined {
  if (/^\d+$/.test(name)) return name === '0' ? state.name : state.parameters[Number(name) - 1];
  switch (name) {
    case '?':
      return String(state.lastStatus);
    case '#':
      return String(state.parameters.length);
    case '@':
      return state.parameters.length === 0 ? undefined : state.parameters.join(' ');
    case '*':
      return state.parameters.length === 0 ? undefined : joined(state.parameters, state);
    case '$':
      return String(state.shellPid);
    case '-':
      return lettersOf(state);
    case '!':
      return state.lastJobPid === null ? undefined : String(state.lastJobPid);
    case '_':
      return state.lastArgument;
    default:
      return state.variables.has(name) ? state.get(name) : computedVariable(name, state, info);
  }
}

/** Values with the first character of `IFS` between them: `"$*"`. */
export function joined(values: readonly string[], state: ShellState): string {
  return values.join((state.get('IFS') ?? ' ').slice(0, 1));
}

function computedVariable(name: string, state: ShellState, info: ShellInfo): string | undefined {
  switch (name) {
    case 'PWD':
      return state.cwd;
    case 'RANDOM':
      state.rng = (Math.imul(state.rng, 1_103_515_245) + 12_345) >>> 0;
      return String((state.rng >>> 16) & 0x7fff);
    case 'SRANDOM':
      state.rng = (Math.imul(state.rng, 1_664_525) + 1_013_904_223) >>> 0;
      return String(state.rng);
    case 'SECONDS':
      return String(Math.floor((info.nowMs - info.startedMs) / 1000));
    case 'EPOCHSECONDS':
      return String(Math.floor(info.nowMs / 1000));
    case 'EPOCHREALTIME':
      return `${Math.floor(info.nowMs / 1000)}.${String(Math.floor((info.nowMs % 1000) * 1000)).padStart(6, '0')}`;
    case 'LINENO':
      return String(info.line);
    case 'BASHPID':
      return String(info.pid());
    case 'BASH_COMMAND':
      return info.command;
    case 'BASH_SUBSHELL':
      return String(state.depth);
    case 'BASH_VERSION':
      return BASH_VERSION;
    case 'BASH':
      return '/bin/bash';
    case 'UID':
    case 'EUID':
      return state.get('USER') === 'root' ? '0' : USER_ID;
    case 'PPID':
      return String(PARENT_PID);
    case 'SHELLOPTS':
      return Object.entries(state.options)
        .flatMap(([option, on]) => (on ? [option] : []))
        .join(':');
    case 'HOSTTYPE':
      return 'x86_64';
    case 'OSTYPE':
      return 'linux-gnu';
    default:
      return arrayOf(name, state)?.[0];
  }
}

/** Arrays that the shell keeps; null if the name is not one of them. */
export function arrayOf(name: string, state: ShellState): string[] | null {
  switch (name) {
    case 'FUNCNAME':
      return state.calls.length === 0
        ? []
        : [...state.calls.map((call) => call.name).reverse(), ...(state.isScript ? ['main'] : [])];
    case 'PIPESTATUS':
      return state.pipeStatuses.map(String);
    case 'DIRSTACK':
      return [state.cwd, ...state.directories];
    case 'BASH_VERSINFO':
      return ['5', '2', '15', '1', 'release', 'x86_64-pc-linux-gnu'];
    case 'BASH_SOURCE':
      return [...state.sourced, ...state.calls.map(() => state.name), ...(state.isScript ? [state.name] : [])];
    case 'GROUPS':
      return [USER_ID];
    default:
      return null;
  }
}

function lettersOf({ options }: ShellState): string {
  const shown = Object.entries(optionLetters).filter(
    ([, name]) => name === null || (options[name] && name !== 'noexec'),
  );
  return shown.map(([letter]) => letter).join('');
}
