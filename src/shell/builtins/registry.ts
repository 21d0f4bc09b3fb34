/** All builtins by name. */
import type { Builtin } from '../interpreter/builtin.ts';
import {
  breakLoop,
  colon,
  continueLoop,
  evaluate,
  exec,
  exit,
  falseCommand,
  returnFrom,
  source,
  trap,
} from './control.ts';
import { cd, dirs, popd, pushd, pwd } from './directory.ts';
import { history } from './history.ts';
import { bg, disown, fg, jobs, kill, wait } from './jobs.ts';
import { commandBuiltin, type, which } from './lookup.ts';
import { printfBuiltin } from './printf.ts';
import { getopts, mapfile, read } from './read.ts';
import { env, shellProgram, sudo, time, timeout, watch } from './run-commands.ts';
import { alias, builtinCommand, caller, enable, hash, shopt, times, ulimit, umask, unalias } from './settings.ts';
import { test } from './test.ts';
import { declare, exportVariables, letBuiltin, local, printenv, readonly, set, shift, unset } from './variables.ts';
import { nice, nohup, stdbuf } from './wrappers.ts';
import { xargs } from './xargs.ts';

export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  ['.', source],
  [':', colon],
  ['[', test],
  ['alias', alias],
  ['bash', shellProgram],
  ['bg', bg],
  ['break', breakLoop],
  ['builtin', builtinCommand],
  ['caller', caller],
  ['cd', cd],
  ['command', commandBuiltin],
  ['continue', continueLoop],
  ['declare', declare],
  ['dirs', dirs],
  ['disown', disown],
  ['enable', enable],
  ['env', env],
  ['sudo', sudo],
  ['eval', evaluate],
  ['exec', exec],
  ['exit', exit],
  ['export', exportVariables],
  ['false', falseCommand],
  ['fg', fg],
  ['getopts', getopts],
  ['hash', hash],
  ['history', history],
  ['jobs', jobs],
  ['kill', kill],
  ['let', letBuiltin],
  ['local', local],
  ['logout', exit],
  ['mapfile', mapfile],
  ['nice', nice],
  ['nohup', nohup],
  ['popd', popd],
  ['printenv', printenv],
  ['printf', printfBuiltin],
  ['pushd', pushd],
  ['pwd', pwd],
  ['read', read],
  ['readarray', mapfile],
  ['readonly', readonly],
  ['return', returnFrom],
  ['set', set],
  ['sh', shellProgram],
  ['shift', shift],
  ['shopt', shopt],
  ['source', source],
  ['test', test],
  ['stdbuf', stdbuf],
  ['time', time],
  ['timeout', timeout],
  ['times', times],
  ['trap', trap],
  ['true', colon],
  ['type', type],
  ['typeset', declare],
  ['ulimit', ulimit],
  ['umask', umask],
  ['unalias', unalias],
  ['unset', unset],
  ['wait', wait],
  ['watch', watch],
  ['which', which],
  ['xargs', xargs],
]);
