/** `cd`, `pwd` and the stack of directories: `pushd`, `popd`, `dirs`. */

import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { resolvePath } from '../os/paths.ts';
import { reportError } from './builtin-support.ts';

/** Changes the directory and returns the exit status. */
function change(call: BuiltinCall, target: string): number {
  const { state, services } = call.shell;
  const path = target === '' ? state.cwd : resolvePath(state.cwd, target);
  if (!services.host.files.isDirectory(path)) {
    const exists = services.host.files.read(path) !== null;
    return reportError(call, `${target}: ${exists ? 'Not a directory' : 'No such file or directory'}`);
  }
  state.set('OLDPWD', state.cwd);
  state.cwd = path;
  state.set('PWD', path);
  return 0;
}

export const cd: Builtin = (call) => {
  const { state, services } = call.shell;
  const args = call.args.filter((argument) => !/^-[LPe@]+$/.test(argument) && argument !== '--');
  if (args.length > 1) return reportError(call, 'too many arguments');
  const back = args[0] === '-';
  const target = back ? state.get('OLDPWD') : (args[0] ?? state.get('HOME'));
  if (target === undefined) return reportError(call, back ? 'OLDPWD not set' : 'HOME not set');
  const onPath = /^(\/|\.\.?(\/|$))/.test(target)
    ? undefined
    : (state.get('CDPATH') ?? '')
        .split(':')
        .find(
          (folder) => folder !== '' && services.host.files.isDirectory(resolvePath(state.cwd, `${folder}/${target}`)),
        );
  const status = change(call, onPath ? `${onPath}/${target}` : target);
  if (status === 0 && (back || onPath)) call.io.stdout.write(`${state.cwd}\n`);
  return status;
};

export const pwd: Builtin = (call) => {
  call.io.stdout.write(`${call.shell.state.cwd}\n`);
  return 0;
};

function short(call: BuiltinCall, path: string): string {
  const home = call.shell.state.get('HOME') ?? '';
  return home !== '' && (path === home || path.startsWith(`${home}/`)) ? `~${path.slice(home.length)}` : path;
}

function show(call: BuiltinCall): number {
  const { state } = call.shell;
  call.io.stdout.write(`${[state.cwd, ...state.directories].map((path) => short(call, path)).join(' ')}\n`);
  return 0;
}

/** `+1` counts from the left, `-0` from the right; null for a directory's name. */
function stackIndex(call: BuiltinCall, argument: string): number | null {
  const found = /^([-+])(\d+)$/.exec(argument);
  if (!found) return null;
  const last = call.shell.state.directories.length;
  return found[1] === '+' ? Number(found[2]) : last - Number(found[2]);
}

export const pushd: Builtin = (call) => {
  const { state } = call.shell;
  const argument = call.args.find((each) => each !== '-n');
  const here = state.cwd;
  const index = argument === undefined ? 1 : stackIndex(call, argument);
  if (index !== null) {
    const all = [here, ...state.directories];
    if (state.directories.length === 0) return reportError(call, 'no other directory');
    if (index < 0 || index >= all.length) return reportError(call, `${argument}: directory stack index out of range`);
    const order =
      argument === undefined ? [all[1]!, all[0]!, ...all.slice(2)] : [...all.slice(index), ...all.slice(0, index)];
    const failed = change(call, order[0]!);
    if (failed !== 0) return failed;
    state.directories = order.slice(1);
    return show(call);
  }
  const failed = change(call, argument!);
  if (failed !== 0) return failed;
  state.directories.unshift(here);
  return show(call);
};

export const popd: Builtin = (call) => {
  const { state } = call.shell;
  if (state.directories.length === 0) return reportError(call, 'directory stack empty');
  const index = call.args[0] === undefined ? 0 : (stackIndex(call, call.args[0]) ?? 0);
  if (index > 0) state.directories.splice(index - 1, 1);
  else {
    const failed = change(call, state.directories[0]!);
    if (failed !== 0) return failed;
    state.directories.shift();
  }
  return show(call);
};

export const dirs: Builtin = (call) => {
  const { state } = call.shell;
  if (call.args.includes('-c')) {
    state.directories = [];
    return 0;
  }
  const all = [state.cwd, ...state.directories].map((path) => (call.args.includes('-l') ? path : short(call, path)));
  const numbered = call.args.includes('-v');
  if (numbered || call.args.includes('-p'))
    call.io.stdout.write(
      all.map((path, index) => `${numbered ? `${String(index).padStart(2)}  ` : ''}${path}\n`).join(''),
    );
  else call.io.stdout.write(`${all.join(' ')}\n`);
  return 0;
};
