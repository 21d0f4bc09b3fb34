/**
 * Builtins that configure the shell: `shopt`, `alias`, `unalias`, `umask`, `ulimit`, `hash`, `times`, `caller`,
 * `enable`, `builtin`.
 */

import { quoteForReading } from '../../lib/text/quoting.ts';
import type { Builtin } from '../interpreter/builtin.ts';
import { shoptNames } from '../interpreter/shell-state.ts';
import { note } from '../tools/tool-input.ts';
import { builtinOptions, canRun, reportError } from './builtin-support.ts';

/** Bash's `shopt` options that have no effect here. */
const idle = new Set(
  'assoc_expand_once autocd cdable_vars cdspell checkhash checkjobs checkwinsize cmdhist direxpand dirspell execfail extdebug extquote globasciiranges globskipdots gnu_errfmt histappend histreedit histverify hostcomplete huponexit inherit_errexit interactive_comments lithist localvar_inherit localvar_unset login_shell mailwarn no_empty_cmd_completion patsub_replacement progcomp progcomp_alias promptvars shift_verbose sourcepath varredir_close xpg_echo'.split(
    ' ',
  ),
);

export const shopt: Builtin = (call) => {
  const options = builtinOptions(call, 'supqo', 'shopt [-pqsu] [-o] [optname ...]');
  if (!options) return 2;
  const args = options.operands;
  const { state } = call.shell;
  const known = (name: string): boolean => (shoptNames as readonly string[]).includes(name) || idle.has(name);
  const bad = args.find((name) => !known(name) && !options.has('o'));
  if (bad !== undefined) return reportError(call, `${bad}: invalid shell option name`);
  if (options.has('s') || options.has('u')) {
    for (const name of args) {
      if (options.has('s')) state.shopt.add(name);
      else state.shopt.delete(name);
    }
    if (args.length > 0) return 0;
  }
  const shown = args.length > 0 ? args : [...shoptNames].sort();
  if (!options.has('q')) {
    const line = (name: string): string =>
      options.has('p')
        ? `shopt -${state.shopt.has(name) ? 's' : 'u'} ${name}`
        : `${name.padEnd(15)}\t${state.shopt.has(name) ? 'on' : 'off'}`;
    const wanted = options.has('s')
      ? shown.filter((name) => state.shopt.has(name))
      : options.has('u')
        ? shown.filter((name) => !state.shopt.has(name))
        : shown;
    call.io.stdout.write(wanted.map((name) => `${line(name)}\n`).join(''));
  }
  return args.every((name) => state.shopt.has(name)) ? 0 : 1;
};

export const alias: Builtin = (call) => {
  const { aliases } = call.shell.state;
  const line = (name: string): string => `alias ${name}=${quoteForReading(aliases.get(name)!)}\n`;
  const args = call.args.filter((argument) => argument !== '-p');
  if (args.length === 0) call.io.stdout.write([...aliases.keys()].sort().map(line).join(''));
  let status = 0;
  for (const argument of args) {
    const at = argument.indexOf('=');
    if (at > 0) aliases.set(argument.slice(0, at), argument.slice(at + 1));
    else if (aliases.has(argument)) call.io.stdout.write(line(argument));
    else status = reportError(call, `${argument}: not found`);
  }
  return status;
};

export const unalias: Builtin = (call) => {
  const { aliases } = call.shell.state;
  if (call.args[0] === '-a') aliases.clear();
  let status = 0;
  for (const name of call.args)
    if (name !== '-a' && !aliases.delete(name)) status = reportError(call, `${name}: not found`);
  return status;
};

/** Simplified: files have no permissions, so the mask is only stored. */
export const umask: Builtin = (call) => {
  const { state } = call.shell;
  const [given] = call.args.filter((argument) => argument !== '-p');
  if (given === '-S') call.io.stdout.write('u=rwx,g=rx,o=rx\n');
  else if (given === undefined) call.io.stdout.write(`${state.umask}\n`);
  else if (!/^[0-7]{1,4}$/.test(given)) return reportError(call, `${given}: octal number out of range`);
  else state.umask = given.padStart(4, '0');
  return 0;
};

const limits: Readonly<Record<string, string>> = {
  n: '1048576',
  u: '2000',
  c: '0',
  f: 'unlimited',
  s: '8192',
  v: 'unlimited',
  t: 'unlimited',
  m: 'unlimited',
};

/** Simplified: limits can be read but not set. */
export const ulimit: Builtin = (call) => {
  const letter = call.args.find((argument) => argument.startsWith('-'))?.replace(/[-HS]/g, '') || 'f';
  if (!(letter in limits)) return note(call.io, `ulimit -${letter} is not simulated.`, 2);
  if (call.args.some((argument) => !argument.startsWith('-')))
    return note(call.io, 'limits cannot be changed, so ulimit has no effect.');
  call.io.stdout.write(`${limits[letter]}\n`);
  return 0;
};

export const times: Builtin = (call) => {
  call.io.stdout.write('0m0.000s 0m0.000s\n0m0.000s 0m0.000s\n');
  return 0;
};

export const caller: Builtin = (call) => {
  const depth = Number(call.args[0] ?? '0');
  const { calls } = call.shell.state;
  if (calls.length <= depth) return 1;
  call.io.stdout.write(
    `${call.args.length > 0 ? `1 ${calls.at(-2 - depth)?.name ?? 'main'} ` : '1 '}${call.shell.state.name}\n`,
  );
  return 0;
};

/** There is no cache of command paths, so `hash` only checks that the names exist. */
export const hash: Builtin = (call) => {
  const missing = call.args.find((name) => !name.startsWith('-') && !canRun(call, name));
  return missing === undefined ? 0 : reportError(call, `${missing}: not found`);
};

export const enable: Builtin = (call) => note(call.io, 'enable is not simulated.', 1);

export const builtinCommand: Builtin = (call) => {
  const [name, ...args] = call.args;
  if (name === undefined) return 0;
  const { builtins, programs } = call.shell.services;
  if (!builtins.has(name) && !['echo', 'printf'].includes(name))
    return reportError(call, `${name}: not a shell builtin`);
  return programs.has(name) || builtins.has(name) ? call.shell.runArguments([name, ...args], call.io, true) : 1;
};
