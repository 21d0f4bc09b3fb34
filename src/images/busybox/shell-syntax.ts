/**
 * Compiles the syntax tree of a container's shell script into instructions, so that a sleeping script is plain data.
 *
 * Simplified: every shell parses bash's syntax and Windows line ends. Dash refuses or misreads only the commonest parts.
 */
import type * as syntax from 'unbash';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { memoized } from '../../lib/memoized.ts';
import { escapePattern } from '../../lib/regex/glob.ts';
import { parseShell, type SyntaxProblem } from '../../lib/shell/syntax.ts';
import { asDashReads } from './dash.ts';
import { literal, parameter, unsimulated, type Word, type WordPart, WordReader } from './shell-words.ts';

/** `operator` is as written, such as `2>&` or `<<`. The target of a here-document is its body. */
export interface Redirection {
  operator: string;
  target: Word;
}

/** The fields that simple and compound commands share. */
export interface Command {
  redirections: Redirection[];
  /** Its output goes to the next command. */
  toPipe?: boolean;
  /** Its input comes from the previous command. */
  fromPipe?: boolean;
  /** Its status is tested, so `set -e` ignores a failure. */
  tested?: boolean;
  /** Ends with `&`. */
  background?: boolean;
}

export interface SimpleCommand extends Command {
  op: 'run';
  assignments: { name: string; value: Word }[];
  words: Word[];
  /** The program that starts it in place of the shell, such as `xargs`. */
  starter?: string;
}

export interface Group extends Command {
  op: 'group';
  kind: 'block' | 'subshell' | 'loop';
  code: Instruction[];
  /** The words of a `for` loop. */
  words?: Word[];
  /** For a command substitution, the slot that receives its output. */
  slot?: number;
}

/** Continues at `to` always, or if the last status was zero or non-zero. `isCondition` resets the status if it does. */
interface Jump {
  op: 'jump';
  to: number;
  on: 'always' | 'success' | 'failure';
  isCondition?: boolean;
}

export type Instruction =
  | SimpleCommand
  | Group
  | Jump
  /** Assigns a `for` loop's next word, or ends the loop. */
  | { op: 'next'; name: string }
  /** Continues at `to` unless the subject matches one of the patterns. */
  | { op: 'match'; subject: Word; patterns: Word[]; to: number }
  | { op: 'define'; name: string; code: Instruction[] }
  | { op: 'negate' }
  /** Stands for the rest of a script from its first syntax error. `isIncomplete`: more lines could correct it. */
  | { op: 'invalid'; problem: string; isIncomplete: boolean };

type Dialect = 'bash' | 'dash' | 'lenient';

/** Health checks and crash loops run the same script again and again. Running does not change its instructions. */
const compileForBash = memoized((text) => compile(text, 'bash'));
const compileForDash = memoized((text) => compile(text, 'dash'));

/** `options` are the shell's option letters. */
export function compileScript({ earlier }: ProgramContext, options: string, text: string): Instruction[] {
  if (earlier.includes('lenientScripts')) return compile(text, 'lenient');
  return options.includes('D') ? compileForDash(text) : compileForBash(text);
}

/** Returns the code for one command whose words need no expansion. */
export function compileCommand(argv: readonly string[], starter?: string): Instruction[] {
  return [{ ...simpleCommand(argv.map(literal)), ...(starter && { starter }) }];
}

/** A shell reads a script command by command, so the lines before a syntax error run. */
function compile(text: string, dialect: Dialect): Instruction[] {
  const isLenient = dialect === 'lenient';
  const source = `${text.replaceAll('\r\n', '\n')}\n`;
  const parsed = isLenient ? parseSkipping(source) : parseShell(source);
  if (parsed.ok) {
    const read = dialect === 'dash' ? asDashReads(source, parsed.script) : source;
    return read === source ? new Compiler(source, dialect).compile(parsed.script) : compile(read, dialect);
  }
  const { error } = parsed;
  const before = isLenient || error.intactUpTo === 0 ? [] : compile(source.slice(0, error.intactUpTo), dialect);
  return [...before, { op: 'invalid', problem: wordsFor(error), isIncomplete: error.kind === 'incomplete' }];
}

/** For the earlier rule `lenientScripts`: `&&` and `||` continue the line before, and any other misplaced token ends a command. */
function parseSkipping(source: string): ReturnType<typeof parseShell> {
  for (let text = source; ;) {
    const parsed = parseShell(text);
    if (parsed.ok || parsed.error.kind === 'incomplete') return parsed;
    const { token, at } = parsed.error;
    if (token === '\n') return parsed;
    const before = text.slice(0, at);
    const continues = /^(&&|\|\|)$/.test(token) && before.slice(before.trimEnd().length).includes('\n');
    text = continues ? before.trimEnd() + text.slice(at) : `${before}\n${text.slice(at + token.length)}`;
  }
}

/** Source: `busybox: shell/ash.c`. */
function wordsFor(error: SyntaxProblem): string {
  if (error.kind === 'syntax') return `unexpected ${error.token === '\n' ? 'newline' : `"${error.token}"`}`;
  const { closer } = error;
  if (closer === '"' || closer === "'") return 'unterminated quoted string';
  if (closer === '`') return 'EOF in backquote substitution';
  return `unexpected end of file${closer ? ` (expecting "${closer}")` : ''}`;
}

function simpleCommand(words: Word[]): SimpleCommand {
  return { op: 'run', assignments: [], words, redirections: [] };
}

const isCommand = (instruction: Instruction): instruction is SimpleCommand | Group =>
  instruction.op === 'run' || instruction.op === 'group';

const quotedWord = (word: Word): Word => word.map((part) => ({ ...part, quoted: true }));

class Compiler {
  private readonly source: string;
  private readonly dialect: Dialect;
  private code: Instruction[] = [];
  private slots = 0;
  /**
   * A word's command substitutions run before the command that it belongs to.
   * Simplified: the one in `${NAME:-$(COMMAND)}` runs even if its output is not needed.
   */
  private readonly words = new WordReader((text) => {
    const slot = this.slots++;
    this.code.push({ op: 'group', kind: 'subshell', code: compile(text, this.dialect), redirections: [], slot });
    return slot;
  });

  constructor(source: string, dialect: Dialect) {
    this.source = source;
    this.dialect = dialect;
  }

  compile(script: syntax.Script): Instruction[] {
    this.list(script);
    return this.code;
  }

  private list({ commands }: Pick<syntax.CompoundList, 'commands'>): void {
    for (const { command, background } of commands) {
      if (command.type === 'AndOr') this.andOr(command);
      else this.pipeline(command);
      const last = this.code.at(-1);
      if (background && last && isCommand(last)) last.background = true;
    }
  }

  private andOr({ commands: [first, ...others], operators }: syntax.AndOr): void {
    const begin = this.code.length;
    this.pipeline(first!);
    for (const [at, command] of others.entries()) {
      this.markTested(begin);
      const jump = this.jump(operators[at] === '&&' ? 'failure' : 'success');
      this.pipeline(command);
      jump.to = this.code.length;
    }
  }

  private pipeline(node: syntax.PipelineNode): void {
    if (node.type !== 'Pipeline') return void this.command(node);
    // On its own, `time` only says that nothing is measured.
    if (node.prefixes.some(({ type }) => type === 'Time')) this.emit(simpleCommand([literal('time')]));
    const begin = this.code.length;
    for (const [at, each] of node.commands.entries()) {
      const command = this.command(each);
      const operator = node.operators[at];
      if (!command) continue;
      if (at > 0) command.fromPipe = true;
      if (operator === '|&') command.redirections.push({ operator: '2>&', target: literal('1') });
      if (operator) Object.assign(command, { toPipe: true, tested: true });
    }
    if (node.prefixes.filter(({ type }) => type === 'Negation').length % 2 === 0) return;
    this.markTested(begin);
    this.code.push({ op: 'negate' });
  }

  private command(node: syntax.CommandNode): Command | null {
    if (node.type === 'Command') return this.simple(node);
    if (node.type === 'Coproc') return this.emit(simpleCommand([unsimulated('coproc')]));
    if (node.type === 'Function') {
      const { name, body } = node;
      const code = this.nested(() => (body.type === 'CompoundList' ? this.list(body) : this.command(body)));
      this.code.push({ op: 'define', name: name.value, code });
      return null;
    }
    const command = this.compound(node.type === 'Redirected' ? node.command : node);
    if (node.type === 'Redirected') command.redirections = node.redirects.map((one) => this.redirection(one));
    return this.emit(command);
  }

  private compound(node: syntax.CompoundCommand): SimpleCommand | Group {
    switch (node.type) {
      case 'Subshell':
        return this.group('subshell', () => this.list(node.body));
      case 'BraceGroup':
        return this.group('block', () => this.list(node.body));
      case 'If':
        return this.group('block', () => this.condition(node));
      case 'Case':
        return this.group('block', () => this.cases(node));
      case 'While':
        return this.group('loop', () => this.loop(node));
      case 'For': {
        const words = node.wordlist?.map((word) => this.words.word(word)) ?? [parameter('@', true)];
        return this.forLoop(node.name.value, words, node.body);
      }
      case 'ArithmeticFor':
        return this.forLoop('_', [unsimulated('the loop for ((...))')], node.body);
      case 'Select':
        return this.forLoop('_', [unsimulated('select')], node.body);
      case 'TestCommand':
        return simpleCommand([literal('[['), ...this.testWords(node.expression)]);
      case 'ArithmeticCommand':
        return simpleCommand([literal('let'), this.words.arithmetic(node.body, true)]);
    }
  }

  private nested(compile: () => unknown): Instruction[] {
    const outer = this.code;
    const inner: Instruction[] = [];
    this.code = inner;
    compile();
    this.code = outer;
    return inner;
  }

  private group(kind: Group['kind'], compile: () => unknown): Group {
    return { op: 'group', kind, code: this.nested(compile), redirections: [] };
  }

  private condition(node: syntax.If): void {
    const ends: Jump[] = [];
    for (const branch of [node, ...node.elif]) {
      const otherwise = this.test(branch.clause, 'failure');
      this.list(branch.then);
      ends.push(this.jump('always'));
      otherwise.to = this.code.length;
    }
    if (node.else) this.list(node.else);
    for (const end of ends) end.to = this.code.length;
  }

  private loop({ kind, clause, body }: syntax.While): void {
    const out = this.test(clause, kind === 'while' ? 'failure' : 'success');
    this.list(body);
    this.jump('always');
    out.to = this.code.length;
  }

  /** Compiles a condition, and returns the jump that skips the body. */
  private test(clause: syntax.CompoundList, on: Jump['on']): Jump {
    const begin = this.code.length;
    this.list(clause);
    this.markTested(begin);
    return Object.assign(this.jump(on), { isCondition: true });
  }

  private forLoop(name: string, words: Word[], body: syntax.CompoundList): Group {
    const group = this.group('loop', () => {
      this.code.push({ op: 'next', name });
      this.list(body);
      this.jump('always');
    });
    return { ...group, words };
  }

  private cases({ word, items }: syntax.Case): void {
    const subject = this.words.word(word);
    const ends: Jump[] = [];
    let fallingThrough: Jump[] = [];
    for (const { pattern, body, terminator } of items) {
      const patterns = pattern.map((one) => this.words.word(one));
      const match: Instruction = { op: 'match', subject, patterns, to: 0 };
      this.code.push(match);
      for (const jump of fallingThrough) jump.to = this.code.length;
      this.list(body);
      fallingThrough = terminator === ';&' ? [this.jump('always')] : [];
      if (terminator !== ';&' && terminator !== ';;&') ends.push(this.jump('always'));
      match.to = this.code.length;
    }
    for (const end of [...ends, ...fallingThrough]) end.to = this.code.length;
  }

  /** `[[ A && B ]]` becomes `test A -a B`, with every word quoted. */
  private testWords(node: syntax.TestExpression): Word[] {
    const operand = (word: syntax.Word, isPattern = false): Word =>
      this.words.word(word).map((part) => operandPart(part, isPattern));
    switch (node.type) {
      case 'TestUnary':
        return [literal(node.operator), operand(node.operand)];
      case 'TestBinary':
        return [operand(node.left), literal(node.operator), operand(node.right, /^(==?|!=)$/.test(node.operator))];
      case 'TestLogical': {
        const operator = literal(node.operator === '&&' ? '-a' : '-o');
        return node.operands.flatMap((each) => [operator, ...this.testWords(each)]).slice(1);
      }
      case 'TestNot':
        return [...node.negations.map(() => literal('!')), ...this.testWords(node.operand)];
      case 'TestGroup':
        return [literal('('), ...this.testWords(node.expression), literal(')')];
    }
  }

  private simple({ name, prefix, suffix, pos, end }: syntax.Command): Command {
    // The parser takes `!(COMMAND)` for one of bash's extended patterns, which no shell has by default.
    if (name?.text.startsWith('!(') && name.pos === pos) {
      const code = compile(`! ${this.source.slice(pos + 1, end)}`, this.dialect);
      return this.emit({ op: 'group', kind: 'block', code, redirections: [] });
    }
    const command = simpleCommand([]);
    for (const node of [...prefix, ...(name ? [name] : []), ...suffix]) {
      if (node.type === 'Word') command.words.push(this.words.word(node));
      else if (node.type !== 'Assignment') command.redirections.push(this.redirection(node));
      else if (command.words.length === 0) command.assignments.push({ name: node.name, value: this.words.value(node) });
      // The argument of a command such as `export` is not split into fields.
      else command.words.push(quotedWord([...literal(`${node.name}=`), ...this.words.value(node)]));
    }
    return this.emit(command);
  }

  private redirection(node: syntax.Redirection): Redirection {
    const { descriptor: from } = node;
    const descriptor = !from ? '' : from.type === 'FileDescriptor' ? from.value : `{${from.name}}`;
    const target = node.type === 'HereDoc' ? this.words.hereDocument(node) : this.words.word(node.target);
    return { operator: `${descriptor}${node.operator}`, target };
  }

  private emit(command: SimpleCommand | Group): Command {
    this.code.push(command);
    return command;
  }

  private markTested(begin: number): void {
    for (const instruction of this.code.slice(begin)) if (isCommand(instruction)) instruction.tested = true;
  }

  private jump(on: Jump['on']): Jump {
    const jump: Jump = { op: 'jump', to: 0, on };
    this.code.push(jump);
    return jump;
  }
}

/** Quotes part of a word in `[[ ]]`. In a pattern, text that was quoted already matches only itself. */
function operandPart(part: WordPart, isPattern: boolean): WordPart {
  const isPlain = isPattern && part.kind === 'text' && part.quoted;
  return isPlain ? { ...part, text: escapePattern(part.text) } : { ...part, quoted: true };
}
