/** Builtins that look up command names: `type`, `which`, `command`. */
import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { scriptOnPath } from '../interpreter/invocation.ts';
import { builtinOptions, reportError } from './builtin-support.ts';

/** Our builtins that are not builtins of bash. */
const onlyFiles = new Set(['bash', 'env', 'printenv', 'sh', 'sudo', 'timeout', 'watch', 'which', 'xargs']);
/** Commands that are files on a real host; the other builtins exist only in the shell. */
const files = new Set([...onlyFiles, 'true', 'false', 'test', '[', 'pwd']);
/** Our tools that are builtins in bash. */
const alsoBuiltIn = new Set(['echo', 'printf', 'kill', 'pwd', 'true', 'false', 'test', '[']);
const keywords = new Set(
  'if then elif else fi for while until do done case esac in function time select coproc { } ! [[ ]]'.split(' '),
);

function pathOf(call: BuiltinCall, name: string): string | null {
  if (!call.shell.services.programs.has(name) && !files.has(name)) return scriptOnPath(call.shell, name);
  return name === 'docker' ? '/usr/local/bin/docker' : `/usr/bin/${name}`;
}

function isBuiltIn(call: BuiltinCall, name: string): boolean {
  return alsoBuiltIn.has(name) || (call.shell.services.builtins.has(name) && !onlyFiles.has(name));
}

type Kind = 'alias' | 'keyword' | 'function' | 'builtin' | 'file';

/** Returns every meaning of a name, in order of precedence. */
function kindsOf(call: BuiltinCall, name: string): Kind[] {
  const { state } = call.shell;
  const kinds: [boolean, Kind][] = [
    [state.aliases.has(name), 'alias'],
    [keywords.has(name), 'keyword'],
    [state.functions.has(name), 'function'],
    [isBuiltIn(call, name), 'builtin'],
    [pathOf(call, name) !== null, 'file'],
  ];
  return kinds.flatMap(([is, kind]) => (is ? [kind] : []));
}

function describe(call: BuiltinCall, name: string, kind: Kind): string {
  const { state } = call.shell;
  switch (kind) {
    case 'alias':
      return `${name} is aliased to \`${state.aliases.get(name)}'`;
    case 'keyword':
      return `${name} is a shell keyword`;
    case 'function':
      return `${name} is a function\n${state.functions.get(name)!.text}`;
    case 'builtin':
      return `${name} is a shell builtin`;
    case 'file':
      return `${name} is ${pathOf(call, name)}`;
  }
}

export const type: Builtin = (call) => {
  const options = builtinOptions(call, 'afptP', 'type [-afptP] name [name ...]');
  if (!options) return 2;
  const args = options.operands;
  let status = 0;
  for (const name of args) {
    const kinds = kindsOf(call, name).filter((kind) => !options.has('f') || kind !== 'function');
    const shown = options.has('a') ? kinds : kinds.slice(0, 1);
    if (shown.length === 0)
      status = options.has('t') || options.has('p') || options.has('P') ? 1 : reportError(call, `${name}: not found`);
    for (const kind of shown) {
      if (options.has('t')) call.io.stdout.write(`${kind}\n`);
      else if (!options.has('p') && !options.has('P')) call.io.stdout.write(`${describe(call, name, kind)}\n`);
      else if (kind === 'file') call.io.stdout.write(`${pathOf(call, name)}\n`);
    }
  }
  return status;
};

export const which: Builtin = (call) => {
  const names = call.args.filter((argument) => argument !== '-a' && argument !== '-s');
  let status = names.length === 0 ? 1 : 0;
  for (const name of names) {
    const path = pathOf(call, name);
    if (path) call.io.stdout.write(`${path}\n`);
    else status = 1;
  }
  return status;
};

/** `command -v name` prints what would run. `command name ...` runs it, bypassing functions. */
export const commandBuiltin: Builtin = (call) => {
  const args = [...call.args];
  const option = /^-[pvV]$/.test(args[0] ?? '') ? args.shift()! : null;
  if (option === null || option === '-p')
    return call.shell.runArguments(args[0] === '--' ? args.slice(1) : args, call.io, true);
  let status = args.length === 0 ? 0 : 1;
  for (const name of args) {
    const [kind] = kindsOf(call, name);
    if (kind === undefined) {
      if (option === '-V') reportError(call, `${name}: not found`);
      continue;
    }
    status = 0;
    if (option === '-V') call.io.stdout.write(`${describe(call, name, kind)}\n`);
    else if (kind === 'alias') call.io.stdout.write(`alias ${name}='${call.shell.state.aliases.get(name)}'\n`);
    else call.io.stdout.write(`${kind === 'file' ? pathOf(call, name) : name}\n`);
  }
  return status;
};
