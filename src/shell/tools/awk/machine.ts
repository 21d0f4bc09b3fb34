/** Runs an awk program. Busy loops yield periodically, so that Ctrl-C works and the simulation keeps running. */

import { posixPattern } from '../../../lib/regex/compile.ts';
import type { Pattern } from '../../../lib/regex/pattern.ts';
import { LineReader } from '../../os/line-reader.ts';
import { whyNotWritable } from '../../os/memory-files.ts';
import { resolvePath } from '../../os/paths.ts';
import { Capture, FileOutput, TextInput } from '../../os/streams.ts';
import type { InputStream, Process } from '../../process.ts';
import type { HostToolProcess } from '../tool-input.ts';
import { callFunction } from './functions.ts';
import type { AwkExpression, AwkFunction, AwkProgram, AwkRedirection, AwkRule, AwkStatement } from './parser.ts';
import { AwkError } from './parser.ts';
import {
  calculate,
  compareValues,
  formatPrintf,
  fromInput,
  isTrue,
  numberOf,
  splitAt,
  textOf,
  unset,
  type Value,
} from './values.ts';

export type AwkArray = Map<string, Value>;

type Flow = 'next' | 'nextfile' | 'exit' | 'break' | 'continue' | 'return' | null;

/** The call depth at which recursion counts as infinite. */
const MAX_CALLS = 2000;
const MAX_FIELDS = 1_000_000;

/** An open file or command that is written to. */
interface Output {
  write(text: string): void;
  /** Closes the output. For a command, it waits until the command has read everything. */
  close(): Promise<number>;
}

interface Frame {
  values: Map<string, Value>;
  arrays: Map<string, AwkArray>;
}

export class AwkMachine {
  readonly process: HostToolProcess;
  readonly #rules: AwkRule[];
  readonly #functions: ReadonlyMap<string, AwkFunction>;
  readonly #variables = new Map<string, Value>([
    ['FS', ' '],
    ['OFS', ' '],
    ['ORS', '\n'],
    ['RS', '\n'],
    ['SUBSEP', '\x1c'],
    ['CONVFMT', '%.6g'],
    ['OFMT', '%.6g'],
    ['NR', 0],
    ['FNR', 0],
    ['NF', 0],
    ['RSTART', 0],
    ['RLENGTH', -1],
    ['FILENAME', ''],
  ]);
  readonly #arrays = new Map<string, AwkArray>();
  readonly #activeRanges = new Set<AwkRule>();
  readonly #outputs = new Map<string, Output>();
  readonly #inputs = new Map<string, LineReader>();
  readonly #regexes = new Map<string, Pattern>();
  #frame: Frame | null = null;
  #calls = 0;
  #line = '';
  #fields: string[] = [];
  #status = 0;
  #returned: Value = unset;
  #reader: LineReader | null = null;
  #nextOperand = 1;
  #readFile = false;
  /** `srand()` */
  seed = 1;

  constructor(process: HostToolProcess, { rules, functions }: AwkProgram, operands: readonly string[]) {
    this.process = process;
    this.#rules = rules;
    this.#functions = functions;
    this.#variables.set('ARGC', operands.length + 1);
    this.#arrays.set(
      'ARGV',
      new Map(['awk', ...operands].map((word, index): [string, Value] => [String(index), fromInput(word)])),
    );
    this.#arrays.set(
      'ENVIRON',
      new Map([...process.env].map(([name, value]): [string, Value] => [name, fromInput(value)])),
    );
  }

  setVariable(name: string, text: string): void {
    this.#variables.set(name, fromInput(text));
  }

  async run(): Promise<number> {
    const flow = await this.#runSpecial('BEGIN').catch(asExit);
    const readsInput = this.#rules.some((rule) => rule.pattern !== 'BEGIN');
    if (flow !== 'exit' && readsInput) await this.#runRecords().catch(asExit);
    if (!this.process.signal.aborted && !this.process.stdout.closed) await this.#runSpecial('END').catch(asExit);
    for (const output of this.#outputs.values()) await output.close();
    return this.#status;
  }

  async #runSpecial(kind: 'BEGIN' | 'END'): Promise<Flow> {
    for (const rule of this.#rules) {
      if (rule.pattern !== kind) continue;
      const flow = await this.#block(rule.action ?? []);
      if (flow === 'exit') return flow;
    }
    return null;
  }

  async #runRecords(): Promise<Flow> {
    for (;;) {
      const record = await this.#nextRecord();
      if (record === null || this.process.signal.aborted || this.process.stdout.closed) return null;
      this.#count();
      this.setRecord(record);
      const flow = await this.#runRules();
      if (flow === 'exit') return flow;
      if (flow === 'nextfile') this.#reader = null;
    }
  }

  #count(): void {
    for (const name of ['NR', 'FNR']) this.#variables.set(name, numberOf(this.#variables.get(name)!) + 1);
  }

  async #runRules(): Promise<Flow> {
    for (const rule of this.#rules) {
      if (typeof rule.pattern === 'string' || !(await this.#selects(rule))) continue;
      const flow = rule.action
        ? await this.#block(rule.action)
        : await this.#print({ kind: 'print', args: [], to: null });
      if (flow === 'next') return null;
      if (flow === 'exit' || flow === 'nextfile') return flow;
    }
    return null;
  }

  async #selects(rule: AwkRule): Promise<boolean> {
    const { pattern } = rule;
    if (!pattern || typeof pattern === 'string') return true;
    if (!pattern.to) return this.#truth(pattern.from);
    if (!this.#activeRanges.has(rule)) {
      if (!(await this.#truth(pattern.from))) return false;
      this.#activeRanges.add(rule);
    }
    if (await this.#truth(pattern.to)) this.#activeRanges.delete(rule);
    return true;
  }

  // --- input ------------------------------------------------------------------------------------------------------------

  /** The next record of the operands in turn, or of the standard input. */
  async #nextRecord(): Promise<string | null> {
    for (;;) {
      this.#reader ??= this.#nextFile();
      if (!this.#reader) return null;
      const record = await readRecord(this.#reader, this.#setting('RS'));
      if (record !== null) return record;
      this.#reader = null;
    }
  }

  #nextFile(): LineReader | null {
    const argv = this.#arrays.get('ARGV')!;
    const count = numberOf(this.#variables.get('ARGC')!);
    while (this.#nextOperand < count) {
      const name = textOf(argv.get(String(this.#nextOperand++)) ?? '');
      const assignment = /^([A-Za-z_]\w*)=([\s\S]*)$/.exec(name);
      if (name === '') continue;
      if (assignment) {
        this.setVariable(assignment[1]!, assignment[2]!);
        continue;
      }
      this.#readFile = true;
      const input = this.#openFile(name);
      this.#variables.set('FILENAME', name);
      this.#variables.set('FNR', 0);
      if (input) return new LineReader(input, this.process.signal, this.process.pace);
      throw new AwkError(`cannot open ${name} (No such file or directory)`);
    }
    if (this.#readFile) return null;
    this.#readFile = true;
    return new LineReader(this.process.stdin, this.process.signal, this.process.pace);
  }

  #openFile(name: string): InputStream | null {
    if (name === '-' || name === '/dev/stdin') return this.process.stdin;
    const text = this.process.files.read(name);
    return text === null ? null : new TextInput(text);
  }

  async #getline(expression: Extract<AwkExpression, { kind: 'getline' }>): Promise<number> {
    const { from, target } = expression;
    const record = from === 'input' ? await this.#nextRecord() : await this.#recordOf(expression);
    if (record === undefined) return -1;
    if (record === null) return 0;
    if (from === 'input') this.#count();
    else if (from === 'command') this.#variables.set('NR', numberOf(this.#variables.get('NR')!) + 1);
    if (target) await this.assign(target, fromInput(record));
    else this.setRecord(record);
    return 1;
  }

  /** Undefined: there is no such file. */
  async #recordOf({ from, source }: Extract<AwkExpression, { kind: 'getline' }>): Promise<string | null | undefined> {
    const name = this.text(await this.evaluate(source!));
    const key = `${from} ${name}`;
    let reader = this.#inputs.get(key);
    if (!reader) {
      const input = from === 'file' ? this.#openFile(name) : new TextInput(await this.#outputOf(name));
      if (!input) return undefined;
      reader = new LineReader(input, this.process.signal, this.process.pace);
      this.#inputs.set(key, reader);
    }
    return readRecord(reader, this.#setting('RS'));
  }

  /** Simplified: an input command runs to completion before its first line is read. */
  async #outputOf(command: string): Promise<string> {
    const stdout = new Capture();
    await this.runCommand(command, { stdin: new TextInput(''), stdout });
    return stdout.text;
  }

  /** `system()` and pipes. */
  runCommand(command: string, streams: Partial<Pick<Process, 'stdin' | 'stdout'>>): Promise<number> {
    const { stdin, stdout, stderr, signal, run } = this.process;
    return run ? run(command, { stdin, stdout, stderr, signal, ...streams }) : Promise.resolve(127);
  }

  // --- the record and its fields ----------------------------------------------------------------------------------------

  setRecord(text: string): void {
    this.#line = text;
    this.#fields = this.split(text, this.#setting('FS'));
    this.#variables.set('NF', this.#fields.length);
  }

  /** Splits at whitespace, a character or a regular expression. */
  split(text: string, separator: string): string[] {
    const byLines = this.#setting('RS') === '';
    if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
    if (text === '') return [];
    if (separator === '') return [...text];
    if (separator.length === 1 && !/[\\|^$.*+?()[{]/.test(separator) && !byLines) return text.split(separator);
    const source =
      separator.length === 1 && separator !== '\\' ? `[${separator === '^' ? '\\^' : separator}]` : separator;
    return splitAt(text, this.regexOf(byLines ? `(${source})|\n` : source));
  }

  #setField(index: number, text: string): void {
    if (index === 0) return this.setRecord(text);
    if (index < 0) throw new AwkError(`trying to access out of range field ${index}`);
    if (index > MAX_FIELDS) throw new AwkError(`field ${index} exceeds implementation limit`);
    while (this.#fields.length < index) this.#fields.push('');
    this.#fields[index - 1] = text;
    this.#join();
  }

  #join(): void {
    this.#variables.set('NF', this.#fields.length);
    this.#line = this.#fields.join(this.#setting('OFS'));
  }

  // --- statements -------------------------------------------------------------------------------------------------------

  async #block(statements: AwkStatement[]): Promise<Flow> {
    for (const statement of statements) {
      const flow = await this.#execute(statement);
      if (flow) return flow;
    }
    return null;
  }

  async #execute(statement: AwkStatement): Promise<Flow> {
    switch (statement.kind) {
      case 'expression':
        await this.evaluate(statement.expression);
        return null;
      case 'print':
      case 'printf':
        return this.#print(statement);
      case 'block':
        return this.#block(statement.body);
      case 'if':
        if (await this.#truth(statement.test)) return this.#execute(statement.yes);
        return statement.no ? this.#execute(statement.no) : null;
      case 'while':
        return this.#loop(() => this.#truth(statement.test), statement.body, null);
      case 'do': {
        let isFirst = true;
        const test = async (): Promise<boolean> => {
          const again = isFirst || (await this.#truth(statement.test));
          isFirst = false;
          return again;
        };
        return this.#loop(test, statement.body, null);
      }
      case 'for': {
        if (statement.first) await this.#execute(statement.first);
        return this.#loop(
          async () => !statement.test || (await this.#truth(statement.test)),
          statement.body,
          statement.next,
        );
      }
      case 'forIn':
        return this.#forIn(statement.variable, statement.array, statement.body);
      case 'delete':
        if (statement.subscripts) this.array(statement.array).delete(await this.#subscript(statement.subscripts));
        else this.array(statement.array).clear();
        return null;
      case 'exit':
        if (statement.status) this.#status = numberOf(await this.evaluate(statement.status)) & 255;
        return 'exit';
      case 'return':
        this.#returned = statement.value ? await this.evaluate(statement.value) : unset;
        return 'return';
      default:
        return statement.kind;
    }
  }

  async #loop(test: () => Promise<boolean>, body: AwkStatement, next: AwkStatement | null): Promise<Flow> {
    while (await test()) {
      const flow = await this.#execute(body);
      if (flow === 'break') return null;
      if (flow && flow !== 'continue') return flow;
      if (next) await this.#execute(next);
      await this.process.pace();
      if (this.process.signal.aborted || this.process.stdout.closed) return 'exit';
    }
    return null;
  }

  async #forIn(variable: string, array: string, body: AwkStatement): Promise<Flow> {
    const target: AwkExpression = { kind: 'variable', name: variable };
    for (const key of [...this.array(array).keys()]) {
      await this.assign(target, fromInput(key));
      const flow = await this.#execute(body);
      if (flow === 'break') return null;
      if (flow && flow !== 'continue') return flow;
      await this.process.pace();
    }
    return null;
  }

  async #print(statement: {
    kind: 'print' | 'printf';
    args: AwkExpression[];
    to: AwkRedirection | null;
  }): Promise<Flow> {
    const values: Value[] = [];
    for (const argument of statement.args) values.push(await this.evaluate(argument));
    const text =
      statement.kind === 'printf'
        ? formatPrintf(textOf(values[0] ?? ''), values.slice(1))
        : this.#printed(values) + this.#setting('ORS');
    if (statement.to) (await this.#output(statement.to)).write(text);
    else this.process.stdout.write(text);
    return null;
  }

  #printed(values: readonly Value[]): string {
    const format = textOf(this.#variables.get('OFMT')!);
    return values.length === 0 ? this.#line : values.map((value) => textOf(value, format)).join(this.#setting('OFS'));
  }

  async #output({ kind, target }: AwkRedirection): Promise<Output> {
    const name = this.text(await this.evaluate(target));
    const open = this.#outputs.get(name);
    if (open) return open;
    const made = kind === '|' ? this.#command(name) : this.#file(name, kind === '>>');
    this.#outputs.set(name, made);
    return made;
  }

  #command(command: string): Output {
    const pieces: string[] = [];
    return {
      write: (text) => void pieces.push(text),
      close: () => this.runCommand(command, { stdin: new TextInput(pieces.join('')) }),
    };
  }

  #file(name: string, isAppending: boolean): Output {
    const { stdout, stderr, cwd, host } = this.process;
    const close = async (): Promise<number> => 0;
    if (name === '/dev/stdout' || name === '-') return { write: (text) => stdout.write(text), close };
    if (name === '/dev/stderr') return { write: (text) => stderr.write(text), close };
    const path = resolvePath(cwd, name);
    const reason = whyNotWritable(host.files, path);
    if (reason) throw new AwkError(`cannot open "${name}" for output (${reason})`);
    const output = new FileOutput(host.files, path, isAppending);
    return { write: (text) => output.write(text), close };
  }

  /** `close(name)`: -1 if it was not open. */
  async close(name: string): Promise<number> {
    const output = this.#outputs.get(name);
    this.#outputs.delete(name);
    const wasRead = [`file ${name}`, `command ${name}`].map((key) => this.#inputs.delete(key)).some(Boolean);
    if (output) return output.close();
    return wasRead ? 0 : -1;
  }

  // --- values -----------------------------------------------------------------------------------------------------------

  text(value: Value): string {
    return typeof value === 'number' ? textOf(value, textOf(this.#variables.get('CONVFMT')!)) : textOf(value);
  }

  /** Returns the text of a variable such as `FS`. */
  #setting(name: string): string {
    return this.text(this.#variables.get(name)!);
  }

  async #truth(expression: AwkExpression): Promise<boolean> {
    return isTrue(await this.evaluate(expression));
  }

  array(name: string): AwkArray {
    const holder = this.#frame?.arrays.has(name) || this.#frame?.values.has(name) ? this.#frame.arrays : this.#arrays;
    const array = holder.get(name) ?? new Map<string, Value>();
    holder.set(name, array);
    return array;
  }

  isArray(name: string): boolean {
    return this.#frame?.arrays.has(name) || (!this.#frame?.values.has(name) && this.#arrays.has(name)) || false;
  }

  variable(name: string): Value {
    return this.#frame?.values.get(name) ?? this.#variables.get(name) ?? unset;
  }

  setNumber(name: string, value: number): void {
    this.#variables.set(name, value);
  }

  get record(): string {
    return this.#line;
  }

  async #subscript(subscripts: AwkExpression[]): Promise<string> {
    const parts: string[] = [];
    for (const part of subscripts) parts.push(this.text(await this.evaluate(part)));
    return parts.join(this.#setting('SUBSEP'));
  }

  async evaluate(expression: AwkExpression): Promise<Value> {
    switch (expression.kind) {
      case 'number':
      case 'string':
        return expression.value;
      case 'regex':
        return Number(expression.regex.test(this.#line));
      case 'variable':
        return this.variable(expression.name);
      case 'field':
        return this.#field(numberOf(await this.evaluate(expression.index)));
      case 'element': {
        const array = this.array(expression.array);
        const key = await this.#subscript(expression.subscripts);
        const value = array.get(key);
        if (value === undefined) array.set(key, unset);
        return value ?? unset;
      }
      case 'in':
        return Number(this.array(expression.array).has(this.text(await this.evaluate(expression.subscript))));
      case 'assign': {
        const value = await this.evaluate(expression.value);
        if (expression.operator === '=') return this.assign(expression.target, value);
        const target = await this.#resolved(expression.target);
        const before = numberOf(await this.evaluate(target));
        return this.assign(target, this.#calculate(expression.operator.slice(0, -1), before, numberOf(value)));
      }
      case 'increment': {
        const target = await this.#resolved(expression.target);
        const before = numberOf(await this.evaluate(target));
        await this.assign(target, before + expression.by);
        return expression.prefix ? before + expression.by : before;
      }
      case 'unary':
        if (expression.operator === '!') return Number(!(await this.#truth(expression.operand)));
        return numberOf(await this.evaluate(expression.operand)) * (expression.operator === '-' ? -1 : 1);
      case 'binary':
        return this.#binary(expression.operator, expression.left, expression.right);
      case 'conditional':
        return this.evaluate((await this.#truth(expression.test)) ? expression.yes : expression.no);
      case 'getline':
        return this.#getline(expression);
      case 'call': {
        const own = this.#functions.get(expression.name);
        return own
          ? this.#callOwn(own, expression.name, expression.args)
          : callFunction(this, expression.name, expression.args);
      }
    }
  }

  /** Evaluates the index of a target that is both read and written, so that `a[i++] += 1` increments `i` once. */
  async #resolved(target: AwkExpression): Promise<AwkExpression> {
    if (target.kind === 'element')
      return { ...target, subscripts: [{ kind: 'string', value: await this.#subscript(target.subscripts) }] };
    if (target.kind !== 'field') return target;
    return { ...target, index: { kind: 'number', value: numberOf(await this.evaluate(target.index)) } };
  }

  #field(index: number): Value {
    if (index < 0) throw new AwkError(`trying to access out of range field ${index}`);
    return index === 0
      ? fromInput(this.#line)
      : index <= this.#fields.length
        ? fromInput(this.#fields[Math.trunc(index) - 1]!)
        : unset;
  }

  async assign(target: AwkExpression, value: Value): Promise<Value> {
    if (target.kind === 'field') this.#setField(numberOf(await this.evaluate(target.index)), this.text(value));
    else if (target.kind === 'element') this.array(target.array).set(await this.#subscript(target.subscripts), value);
    else if (target.kind === 'variable') {
      if (this.#frame?.values.has(target.name)) this.#frame.values.set(target.name, value);
      else this.#variables.set(target.name, value);
      if (target.name === 'NF') {
        const count = Math.min(MAX_FIELDS, Math.max(0, numberOf(value)));
        this.#fields = Array.from({ length: count }, (_, index) => this.#fields[index] ?? '');
        this.#join();
      }
    }
    return value;
  }

  async #binary(operator: string, left: AwkExpression, right: AwkExpression): Promise<Value> {
    switch (operator) {
      case '||':
        return Number((await this.#truth(left)) || (await this.#truth(right)));
      case '&&':
        return Number((await this.#truth(left)) && (await this.#truth(right)));
      case ' ':
        return this.text(await this.evaluate(left)) + this.text(await this.evaluate(right));
      case 'SUBSEP':
        return this.text(await this.evaluate(left)) + this.#setting('SUBSEP') + this.text(await this.evaluate(right));
      case '~':
      case '!~': {
        const text = this.text(await this.evaluate(left));
        return Number((await this.regexFrom(right)).test(text) === (operator === '~'));
      }
      case '<':
      case '<=':
      case '==':
      case '!=':
      case '>':
      case '>=':
        return Number(compareValues(operator, await this.evaluate(left), await this.evaluate(right)));
      default:
        return this.#calculate(operator, numberOf(await this.evaluate(left)), numberOf(await this.evaluate(right)));
    }
  }

  #calculate(operator: string, a: number, b: number): number {
    if (b === 0 && (operator === '/' || operator === '%'))
      throw new AwkError(operator === '/' ? 'division by zero' : 'division by zero in %');
    return calculate(operator, a, b);
  }

  async regexFrom(expression: AwkExpression): Promise<Pattern> {
    return expression.kind === 'regex' ? expression.regex : this.regexOf(this.text(await this.evaluate(expression)));
  }

  regexOf(source: string): Pattern {
    const known = this.#regexes.get(source);
    if (known) return known;
    const result = posixPattern(source, { extended: true, escapes: true });
    if (!result.ok) throw new AwkError(`regular expression compile failed (${result.error.message})\n${source}`);
    if (this.#regexes.size > 100) this.#regexes.clear();
    this.#regexes.set(source, result.pattern);
    return result.pattern;
  }

  /** Scalars are passed by value and arrays by reference. */
  async #callOwn(called: AwkFunction, name: string, args: readonly AwkExpression[]): Promise<Value> {
    if (++this.#calls > MAX_CALLS) throw new AwkError(`function ${name}: call nesting too deep`);
    const frame: Frame = { values: new Map(), arrays: new Map() };
    for (const [index, parameter] of called.parameters.entries()) {
      const argument = args[index];
      frame.values.set(parameter, unset);
      if (argument?.kind === 'variable' && (this.isArray(argument.name) || this.variable(argument.name) === unset)) {
        // An uninitialised argument may become an array inside the function.
        if (this.isArray(argument.name) || usesArray(called, parameter, this.#functions))
          frame.arrays.set(parameter, this.array(argument.name));
      } else if (argument) frame.values.set(parameter, await this.evaluate(argument));
    }
    const outer = this.#frame;
    this.#frame = frame;
    this.#returned = unset;
    await this.process.pace();
    const flow = await this.#block(called.body).finally(() => {
      this.#frame = outer;
      this.#calls--;
    });
    if (flow === 'next' || flow === 'nextfile') throw new AwkError(`improper use of ${flow}`);
    const returned = this.#returned;
    this.#returned = unset;
    if (flow === 'exit') throw new AwkExit();
    return returned;
  }
}

/** Carries an `exit` within a function out of the expression that called it. */
class AwkExit extends Error {}

function asExit(error: unknown): Flow {
  if (error instanceof AwkExit) return 'exit';
  throw error;
}

/** Guesses from the syntax tree whether the function uses the parameter as an array. When in doubt, it says yes. */
function usesArray(called: AwkFunction, parameter: string, functions: ReadonlyMap<string, AwkFunction>): boolean {
  const text = JSON.stringify(called.body, (key, value) => (key === 'regex' ? '' : value));
  if (text.includes(`"array":"${parameter}"`) || text.includes(`"name":"split","args":[`)) return true;
  return functions.size > 1 && text.includes(`"name":"${parameter}"`);
}

/** `RS`: a character, nothing (paragraphs), or an expression. */
async function readRecord(reader: LineReader, separator: string): Promise<string | null> {
  if (separator === '\n') return (await reader.next())?.text ?? null;
  if (separator === '') return readParagraph(reader);
  return reader.until(separator);
}

async function readParagraph(reader: LineReader): Promise<string | null> {
  let line = await reader.next();
  while (line && line.text === '') line = await reader.next();
  const lines: string[] = [];
  for (; line && line.text !== ''; line = await reader.next()) lines.push(line.text);
  return lines.length === 0 ? null : lines.join('\n');
}
