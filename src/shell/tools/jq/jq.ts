/** `jq` filters and transforms JSON. Source of flags, errors and exit statuses: jq(1), version 1.6. */

import { resolvePath } from '../../os/paths.ts';
import { rest } from '../../os/throttle.ts';
import type { Process, Program } from '../../process.ts';
import { createPacer } from '../pacer.ts';
import { INTERRUPTED } from '../tool-input.ts';
import { type JqArguments, readArguments } from './arguments.ts';
import { JqInputs } from './inputs.ts';
import { JsonObject } from './json-object.ts';
import { JsonTextError } from './json-reader.ts';
import { compactJson, writeJson } from './json-writer.ts';
import { isBuiltin, library } from './library.ts';
import { type JqHost, Machine, ResourceLimitError, type Scope } from './machine.ts';
import { JqSyntaxError, parseProgram } from './parser.ts';
import type { Filter } from './syntax.ts';
import { isTrue, JqError, type Json } from './values.ts';

/** Finds, in a compile error, a function that the real jq has. */
const UNSIMULATED =
  /(?<=error: )(([lt]?gamma|lgamma_r|erfc?|[jy][01]|modulemeta|get_(jq_origin|prog_origin|search_list))\/0|([jy]n|ldexp|scalb(ln)?|next(after|toward)|f(mod|min|max|dim)|drem|remainder|copysign|hypot)\/2|fma\/3)(?= is not defined)/;

const USAGE = `Usage:\tjq [options] <jq filter> [file...]
\tjq [options] --args <jq filter> [strings...]
\tjq [options] --jsonargs <jq filter> [JSON_TEXTS...]
`;

const HELP = `jq - commandline JSON processor [version 1.6]

${USAGE}
Runs the filter on each JSON value of the files, or of the standard input, and prints what it gives.

	$ echo '{"foo": 0}' | jq .foo
	0

Options:
  -c               each value on one line;
  -r, -j           texts without quotes; -j without line feeds, too;
  -a               other characters than ASCII as \\uXXXX;
  -S               members sorted by name;
  -C, -M           with colours, without;
  --tab, --indent n  what one level is indented by;
  -n               run once, on null; input and inputs read values;
  -s               run once, on a list of all values;
  -R               each line is a text;
  -e               the exit status tells what the last value was;
  -f               the filter is in a file;
  --arg a v        $a is the text v;
  --argjson a v    $a is the JSON value v;
  --slurpfile a f  $a is a list of the JSON values in the file f;
  --rawfile a f    $a is the text in the file f;
  --args, --jsonargs  what follows are no files but $ARGS.positional.
`;

/** The number of steps between yields. */
const SLICE = 300_000;

/** Exit statuses. */
const WRONG_USAGE = 2;
const COMPILE_ERROR = 3;
const WRONG_JSON = 4;
const NO_OUTPUT = 4;
const RUN_ERROR = 5;

export const jq: Program = async (process) => {
  const given = readArguments(process.args, process.host.files, process.cwd);
  if (typeof given === 'string') return usageError(process, given, !given.startsWith('Bad JSON'));
  const { flags } = given;
  if (flags.has('h')) return writeError(process, HELP);
  if (flags.has('V')) return writeError(process, 'jq-1.6\n');
  // The filter is optional unless both stdin and stdout are terminals.
  given.program ??= process.stdin.isTerminal && process.stdout.terminal ? null : '.';
  if (given.program === null) {
    process.stderr.write(HELP);
    return WRONG_USAGE;
  }
  const source = flags.has('f') ? process.host.files.read(resolvePath(process.cwd, given.program)) : given.program;
  if (source === null) return usageError(process, `Could not open ${given.program}: No such file or directory`, false);
  const globals = globalScope(process, given);
  try {
    const program = parseProgram(source, isBuiltin, namesIn(globals));
    return await new Run(process, given, program, globals).toEnd();
  } catch (error) {
    if (!(error instanceof JqSyntaxError)) throw error;
    const [missing] = UNSIMULATED.exec(error.message) ?? [];
    process.stderr.write(missing ? `swarmscope: ${missing} is not simulated in jq.\n` : error.message);
    return COMPILE_ERROR;
  }
};

function writeError(process: Process, text: string): number {
  process.stdout.write(text);
  return 0;
}

function usageError(process: Process, problem: string, hasHint = true): number {
  const hint =
    'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq\n';
  process.stderr.write(problem.startsWith('swarmscope:') ? `${problem}\n` : `jq: ${problem}\n${hasHint ? hint : ''}`);
  return WRONG_USAGE;
}

function globalScope(process: Process, { named, positional }: JqArguments): Scope {
  const members = JsonObject.of({ positional, named: new JsonObject(named) });
  const variables = new Map<string, Json>([['ENV', new JsonObject(process.env)], ['ARGS', members], ...named]);
  return [...variables].reduce<Scope | null>((outer, [name, value]) => ({ name: `$${name}`, value, outer }), null)!;
}

function namesIn(scope: Scope | null): string[] {
  return scope ? [scope.name.slice(1), ...namesIn(scope.outer)] : [];
}

/** One call of the command: the program on one input after the other. */
class Run {
  readonly #process: Process;
  readonly #given: JqArguments;
  readonly #program: Filter;
  readonly #globals: Scope;
  readonly #inputs: JqInputs;
  readonly #jqHost: JqHost;
  readonly #pace: () => Promise<void> | null;
  #last: Json | undefined;

  constructor(process: Process, given: JqArguments, program: Filter, globals: Scope) {
    const { flags, files } = given;
    this.#process = process;
    this.#given = given;
    this.#program = program;
    this.#globals = globals;
    this.#pace = createPacer(process);
    const inputs = new JqInputs(process, files, {
      isRaw: flags.has('R'),
      isSlurped: flags.has('s'),
      isStreamed: flags.has('m'),
    });
    this.#inputs = inputs;
    this.#jqHost = {
      environment: new JsonObject(process.env),
      now: () => process.host.clock.now() / 1000,
      fileName: () => inputs.fileName,
      lineNumber: () => inputs.lineNumber,
      writeError: (text) => process.stderr.write(text),
    };
  }

  async toEnd(): Promise<number> {
    const { signal, stdout } = this.#process;
    let status: number | null = null;
    let halted: number | null = null;
    try {
      const isAlone = this.#given.flags.has('n');
      let input = isAlone ? { value: null } : await this.#inputs.next();
      while (input && halted === null && !signal.aborted && !stdout.closed) {
        ({ status, halted } = await this.#runOn(input.value));
        input = isAlone ? null : await this.#inputs.next();
      }
    } catch (error) {
      if (!(error instanceof JsonTextError)) throw error;
      this.#process.stderr.write(`parse error: ${error.message}\n`);
      return WRONG_JSON;
    }
    if (signal.aborted) return INTERRUPTED;
    if (halted !== null) return halted;
    return status || (this.#inputs.hasFailed ? WRONG_USAGE : this.#given.flags.has('e') ? this.#verdict() : 0);
  }

  #verdict(): number {
    return this.#last === undefined ? NO_OUTPUT : isTrue(this.#last) ? 0 : 1;
  }

  async #runOn(value: Json): Promise<{ status: number; halted: number | null }> {
    const { stdout, stderr, signal } = this.#process;
    const machine = new Machine(this.#program, value, this.#globals, library, this.#jqHost);
    try {
      while (!signal.aborted && !stdout.closed) {
        const stop = machine.proceed(SLICE);
        if (stop === 'end') break;
        if (stop === 'halted') {
          stderr.write(machine.halted!.message);
          return { status: 0, halted: machine.halted!.status };
        }
        if (stop === 'value') this.#write(machine.output);
        else if (stop === 'input') await this.#provide(machine);
        const turn = stop === 'pause' ? rest(this.#process.host, signal) : this.#pace();
        if (turn) await turn;
      }
      return { status: 0, halted: null };
    } catch (error) {
      stderr.write(`jq: error (at ${this.#inputs.place})${messageOf(error)}\n`);
      return { status: RUN_ERROR, halted: null };
    }
  }

  /** Invalid JSON is an error that the program can catch. */
  async #provide(machine: Machine): Promise<void> {
    try {
      machine.provide(await this.#inputs.next());
    } catch (error) {
      if (!(error instanceof JsonTextError)) throw error;
      machine.fail(new JqError(error.message));
    }
  }

  #write(value: Json): void {
    this.#last = value;
    const { flags, indent } = this.#given;
    const { stdout } = this.#process;
    const isPlain = typeof value === 'string' && (flags.has('r') || flags.has('j'));
    const text = isPlain
      ? value
      : writeJson(value, {
          indent: flags.has('j') ? null : indent,
          sortKeys: flags.has('S'),
          asciiOnly: flags.has('a'),
          isColored: flags.has('C') || (stdout.terminal !== null && !flags.has('M')),
        });
    stdout.write(`${flags.has('q') ? '\x1e' : ''}${text}${flags.has('j') ? '' : '\n'}`);
  }
}

/** Returns the text after the position in an error line. Rethrows anything that is not a jq error. */
function messageOf(error: unknown): string {
  if (error instanceof ResourceLimitError) return `: ${error.message}`;
  if (!(error instanceof JqError)) throw error;
  return typeof error.value === 'string' ? `: ${error.value}` : ` (not a string): ${compactJson(error.value)}`;
}
