/** Builtins for variables and parameters: `declare`, `export`, `local`, `readonly`, `unset`, `set`, `shift`, `printenv`, `let`. */

import { takeFlags } from '../../lib/shell/flags.ts';
import { parseOptions } from '../../lib/text/getopt.ts';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import { assign, assignText } from '../interpreter/assignments.ts';
import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { arithmeticValue, parameterScope } from '../interpreter/expansion.ts';
import { declaration, keyFor } from '../interpreter/parameters.ts';
import { optionLetters, type ShellOptions } from '../interpreter/shell-state.ts';
import { createVariable, makeArray, type Variable } from '../interpreter/variables.ts';
import { builtinOptions, printError, reportError } from './builtin-support.ts';

const namePattern = /^[A-Za-z_]\w*$/;

/** The attributes that the options of `declare` turn on and off. */
interface Attributes {
  on: ReadonlySet<string>;
  off: ReadonlySet<string>;
}

function takeAttributes(call: BuiltinCall, args: string[]): Attributes | null {
  const on = new Set<string>();
  const off = new Set<string>();
  for (const { sign, flag } of takeFlags(args)) {
    const letter = flag[0]!;
    if (!'aAfFgiIlnprtux'.includes(letter)) {
      reportError(
        call,
        `-${letter}: invalid option\n${call.name}: usage: ${call.name} [-aAfFgiIlnrtux] [name[=value] ...] or ${call.name} -p [-aAfFilnrtux] [name ...]`,
        2,
      );
      return null;
    }
    (sign === '-' ? on : off).add(letter);
  }
  return { on, off };
}

/** Implements `declare` and its variants. `implied` holds the options that the name implies: `x` for `export`. */
async function declareEach(call: BuiltinCall, implied: string, isLocal: boolean): Promise<number> {
  const args = [...call.args];
  const attributes = takeAttributes(call, args);
  if (!attributes) return 2;
  const on = new Set([...attributes.on, ...implied]);
  if (on.has('f') || on.has('F')) return showFunctions(call, args, on);
  if (on.has('p') || args.length === 0) return showVariables(call, args, on);
  let status = 0;
  for (const [index, argument] of args.entries()) {
    const position = call.args.length - args.length + index;
    const result = await declareOne(call, argument, position, { on, off: attributes.off }, isLocal);
    if (result !== 0) status = result;
  }
  return status;
}

async function declareOne(
  call: BuiltinCall,
  argument: string,
  position: number,
  attributes: Attributes,
  isLocal: boolean,
): Promise<number> {
  const { shell, io } = call;
  const { state } = shell;
  // The parser has already split up a literal `a=1`. Any other argument, such as the result of `"$x"`, is split here.
  const assignment = call.declarations?.get(position);
  const given = assignment ? null : /^([A-Za-z_]\w*)(?:\[([^\]]*)\])?(?:(\+?)=([\s\S]*))?$/.exec(argument);
  const [, givenName, subscript, plus, value] = given ?? [];
  const name = assignment?.name ?? givenName;
  if (name === undefined) return reportError(call, `\`${argument}': not a valid identifier`);
  if (isLocal && !attributes.on.has('g')) shadow(call, name);
  const { on, off } = attributes;
  const isReference = on.has('n') || off.has('n');
  const target = isReference ? name : state.resolve(name);
  const variable = state.variables.get(target) ?? createVariable();
  const hasValue = assignment !== undefined || value !== undefined;
  if (variable.readonly && (hasValue || off.has('r'))) return reportError(call, `${name}: readonly variable`);
  state.variables.set(target, variable);
  if (on.has('a') || on.has('A') || subscript !== undefined) makeArray(variable, on.has('A'));
  if (on.has('A') && variable.elements?.size === 0) variable.isAssociative = true;
  setAttributes(variable, attributes);
  if (assignment) await assign(assignment, shell.scope(io));
  else if (value !== undefined) await assignText(name, value, plus === '+', shell.scope(io));
  if (on.has('n')) variable.isReference = true;
  if (off.has('n')) variable.isReference = false;
  const declared = state.variables.get(target);
  if (declared && on.has('r')) declared.readonly = true;
  return 0;
}

function setAttributes(variable: Variable, { on, off }: Attributes): void {
  if (on.has('i')) variable.integer = true;
  if (off.has('i')) variable.integer = false;
  if (on.has('x')) variable.exported = true;
  if (off.has('x')) variable.exported = false;
  if (on.has('l')) variable.letters = 'lower';
  if (on.has('u')) variable.letters = 'upper';
  if (off.has('l') || off.has('u')) variable.letters = null;
}

/** Shadows a variable until the function returns. */
function shadow({ shell: { state } }: BuiltinCall, name: string): void {
  const hidden = state.calls.at(-1)?.hidden;
  if (!hidden || hidden.has(name)) return;
  hidden.set(name, state.variables.get(name) ?? null);
  state.variables.delete(name);
}

function showVariables(call: BuiltinCall, names: readonly string[], on: ReadonlySet<string>): number {
  const { state } = call.shell;
  let status = 0;
  const wanted = names.length > 0 ? names : [...state.variables.keys()].sort();
  for (const name of wanted) {
    const variable = state.variables.get(name);
    if (!variable) status = reportError(call, `${name}: not found`);
    else if (names.length > 0 || isWanted(variable, on)) call.io.stdout.write(`${declaration(name, variable)}\n`);
  }
  return status;
}

function isWanted(variable: Variable, on: ReadonlySet<string>): boolean {
  if (on.has('x')) return variable.exported;
  if (on.has('r')) return variable.readonly;
  if (on.has('A')) return variable.isAssociative;
  if (on.has('a')) return variable.elements !== null && !variable.isAssociative;
  return !on.has('i') || variable.integer;
}

/** Simplified: a function is printed as it was written, not as bash would reformat it. */
function showFunctions(call: BuiltinCall, names: readonly string[], on: ReadonlySet<string>): number {
  const { functions } = call.shell.state;
  let status = 0;
  for (const name of names.length > 0 ? names : [...functions.keys()].sort()) {
    const found = functions.get(name);
    if (!found) status = 1;
    else call.io.stdout.write(on.has('F') ? `${names.length > 0 ? '' : 'declare -f '}${name}\n` : `${found.text}\n`);
  }
  return status;
}

export const declare: Builtin = (call) => declareEach(call, '', call.shell.isInFunction);

export const local: Builtin = (call) => {
  if (!call.shell.isInFunction) return reportError(call, 'can only be used in a function');
  return declareEach(call, '', true);
};

export const readonly: Builtin = (call) => declareEach(call, 'r', false);

export const exportVariables: Builtin = (call) => {
  if (call.args[0] !== '-n') return declareEach(call, 'x', false);
  for (const name of call.args.slice(1)) {
    const variable = call.shell.state.variables.get(name);
    if (variable) variable.exported = false;
  }
  return 0;
};

export const unset: Builtin = async (call) => {
  const { state } = call.shell;
  const options = builtinOptions(call, 'vfn', 'unset [-f] [-v] [-n] [name ...]');
  if (!options) return 2;
  const args = options.operands;
  let status = 0;
  for (const given of args) {
    const element = /^([A-Za-z_]\w*)\[([\s\S]+)\]$/.exec(given);
    const name = element?.[1] ?? (options.has('n') ? given : state.resolve(given));
    const variable = state.variables.get(name);
    if (options.has('f')) state.functions.delete(given);
    else if (!namePattern.test(name)) status = reportError(call, `\`${given}': not a valid identifier`);
    else if (variable?.readonly) status = reportError(call, `${name}: cannot unset: readonly variable`);
    else if (element && variable?.elements && /^[@*]$/.test(element[2]!) && !variable.isAssociative)
      variable.elements.clear();
    else if (element && variable?.elements)
      variable.elements.delete(await keyFor(variable, name, element[2]!, parameterScope(call.shell.scope(call.io))));
    else if (!state.variables.delete(name) && !options.has('v')) state.functions.delete(given);
  }
  return status;
};

export const shift: Builtin = (call) => {
  const { state } = call.shell;
  const count = Number(call.args[0] ?? '1');
  if (!Number.isInteger(count)) return reportError(call, `${call.args[0]}: numeric argument required`);
  if (count < 0) return reportError(call, `${count}: shift count out of range`);
  if (count > state.parameters.length) return 1;
  state.parameters = state.parameters.slice(count);
  return 0;
};

export const letBuiltin: Builtin = async (call) => {
  if (call.args.length === 0) return reportError(call, 'expression expected');
  let value = 0n;
  for (const text of call.args) value = await arithmeticValue(text, call.shell.scope(call.io));
  return value === 0n ? 1 : 0;
};

/** Bash's options that have no effect here. */
const ignoredLetters = 'bhkptBHP';
const ignoredNames = new Set([
  'braceexpand',
  'emacs',
  'hashall',
  'histexpand',
  'history',
  'ignoreeof',
  'interactive-comments',
  'keyword',
  'nolog',
  'notify',
  'onecmd',
  'physical',
  'posix',
  'privileged',
  'vi',
]);

export const set: Builtin = (call) => {
  const { state } = call.shell;
  if (call.args.length === 0) {
    const lines = [...state.variables]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, variable]) =>
        variable.elements
          ? declaration(name, variable).replace(/^declare -\S+ /, '')
          : `${name}=${quoteForTrace(variable.value ?? '').replace(/^''$/, '')}`,
      );
    call.io.stdout.write(lines.map((line) => `${line}\n`).join(''));
    return 0;
  }
  const args = [...call.args];
  for (const { sign, flag } of takeFlags(args)) {
    const status = setOption(call, flag[0]!, sign === '-', args);
    if (status !== 0) return status;
  }
  if (args.length > 0 || call.args.includes('--')) state.parameters = args;
  return 0;
};

function setOption(call: BuiltinCall, letter: string, on: boolean, rest: string[]): number {
  const { options } = call.shell.state;
  if (letter === 'o') {
    const name = rest.shift();
    if (name === undefined) return showOptions(call, on);
    if (name in options) options[name as keyof ShellOptions] = on;
    else if (!ignoredNames.has(name)) return reportError(call, `${name}: invalid option name`, 2);
    return 0;
  }
  const name = optionLetters[letter];
  if (name) options[name] = on;
  else if (!ignoredLetters.includes(letter))
    return reportError(
      call,
      `-${letter}: invalid option\nset: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]`,
      2,
    );
  return 0;
}

function showOptions(call: BuiltinCall, asTable: boolean): number {
  const { options } = call.shell.state;
  const lines = Object.entries(options).map(([name, on]) =>
    asTable ? `${name.padEnd(15)}\t${on ? 'on' : 'off'}\n` : `set ${on ? '-' : '+'}o ${name}\n`,
  );
  call.io.stdout.write(lines.join(''));
  return 0;
}

export const printenv: Builtin = (call) => {
  const parsed = parseOptions('printenv', call.args, { short: '0', long: { null: '0' }, stopAtOperand: true });
  if (!parsed.ok) return printError(call, parsed.error.message, 2);
  const { operands } = parsed.options;
  const end = parsed.options.has('0') ? '\0' : '\n';
  const environment = call.shell.state.environment();
  if (operands.length === 0) {
    call.io.stdout.write([...environment].map(([name, value]) => `${name}=${value}${end}`).join(''));
    return 0;
  }
  let status = 0;
  for (const name of operands) {
    const value = environment.get(name);
    if (value === undefined) status = 1;
    else call.io.stdout.write(`${value}${end}`);
  }
  return status;
};
