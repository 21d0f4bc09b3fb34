/**
 * Runs a Dockerfile's `RUN` step in the container's shell, and decides whether a real one would fail.
 *
 * A command's result is a guess if the command is not simulated, or uses a file, program or variable of which
 * `BuildKnowledge` is not certain. A guess that fails is assumed to succeed. If a guess can steer the script, as in a
 * condition or a pipe, no later failure of the step counts.
 */

import type { Image } from '../../engine/runtime/container.ts';
import type { StepOutcome } from '../../engine/runtime/image-library.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { aptFailure } from '../catalogue/apt-failures.ts';
import { BuildKnowledge } from '../catalogue/build-knowledge.ts';
import { refusalOf } from '../catalogue/find-program.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { buildToolOf } from '../node/build-tools.ts';
import { mayExist } from '../node/missing-files.ts';
import { exitCodeOf, npmFailure } from '../node/npm-failures.ts';
import { installationOf, installPackages } from '../node/packages.ts';
import { runInBuild } from '../node/run-in-build.ts';
import { derived } from '../servers/derived-context.ts';
import { notingPermissions } from '../servers/permission-note.ts';
import { tryStep } from './script-runner.ts';
import { initialState, type ScriptState, write } from './script-state.ts';
import { BUILTINS, isBuiltin } from './shell-builtins.ts';
import { childContext, type Frame, isDash, topFrame, variableOf } from './shell-state.ts';
import type { Instruction } from './shell-syntax.ts';
import type { Word } from './shell-words.ts';

/** Ends an endless loop. */
const MOST_INSTRUCTIONS = 10_000;
/** Commands whose answer depends on the real image, the host, the time or file modes. */
const INQUIRES =
  /^((arch|chown|command|date|df|env|envsubst|hostname|id|ifconfig|ip|kill|mount|printenv|ps|readlink|realpath|route|timeout|top|type|uname|which|whoami)( |$)|set$|(test|\[\[?) (.* )?-[hLwx] )/;
/** Commands that are not simulated, but add no program and no file outside the system's directories. */
const ONLY_REFRESHES = /^(apk|apt|apt-get)( -\S+)* (update|clean)( -\S+)*$/;

const RUNS_TESTS = /^((p?npm|yarn)( run)? test|node (.* )?--test|(npx )?(jest|mocha|vitest))\b/;

const NEVER_ENDS =
  'swarmscope: this step never ends, so a real build would hang here. Start a server with CMD, not with RUN.\n';

/** The effects of one instruction. */
interface Effects {
  words: readonly string[];
  output: StepOutcome['output'][number][];
  isGuess: boolean;
  /** It was left out, wholly or in part. */
  isSkipped: boolean;
  /** It has changed a file of which the build was certain. */
  hasChangedFiles: boolean;
  /** The value of `isGuess` before the shell looked for the program, which reads system directories. */
  wasGuess: boolean;
  /** Its result can steer the script, so its failure need not end the step. */
  steers: boolean;
  /** The simulated npm has carried it out, or apt has refused it. */
  isNpm: boolean;
}

const noEffects = (): Effects => ({
  ...{ words: [], output: [], steers: false, isNpm: false },
  ...{ isGuess: false, isSkipped: false, hasChangedFiles: false, wasGuess: false },
});

export function runBuildStep(
  context: ProgramContext & { image: Image },
  argv: readonly string[],
  hasMounts: boolean,
): StepOutcome {
  const knowledge = new BuildKnowledge(context.image);
  if (hasMounts) knowledge.forget([]);
  const lack = knowledge.lackOf(context, argv[0] ?? '');
  if (!lack) return new BuildStep(context, argv, knowledge, hasMounts).run();
  return { status: 1, refusal: refusalOf(argv[0] ?? '', lack).text, output: [], assumed: [], isExact: false };
}

class BuildStep {
  private readonly knowledge: BuildKnowledge;
  private readonly context: ProgramContext;
  private readonly state: ScriptState;
  /** How the shell begins its errors. */
  private readonly shellName: string;
  private readonly output: StepOutcome['output'][number][] = [];
  private readonly assumed = new Set<string>();
  /** Possible differences from a real build, besides the commands that are `assumed`. */
  private readonly notes = new Set<string>();
  /** The commands so far, including the current one. */
  private readonly started: string[] = [];
  private effects = noEffects();
  private status: number | null = null;
  /** True once a guess may have steered the script. */
  private isUnsure = false;
  private hasRunCode = false;
  private skippedBuild: string | undefined;
  private readonly hasMounts: boolean;

  constructor(outer: ProgramContext, argv: readonly string[], knowledge: BuildKnowledge, hasMounts: boolean) {
    this.hasMounts = hasMounts;
    this.knowledge = knowledge;
    this.context = this.observed(outer, argv);
    this.state = initialState(this.context, argv);
    this.shellName = `${this.state.direct ? 'sh' : argv[0]}: ${isDash(this.state) ? '1: ' : ''}`;
  }

  run(): StepOutcome {
    let left = MOST_INSTRUCTIONS;
    while (left-- > 0 && this.next() && this.status === null);
    if (this.status === null) {
      this.assumed.add('a command that does not end');
      this.knowledge.forget([]);
    }
    const { output, isUnsure, skippedBuild } = this;
    for (const note of this.notes) output.push({ stream: 'stdout', text: `swarmscope: ${note}\n` });
    const status = isUnsure ? 0 : (this.status ?? 0);
    const hasRunCode = this.hasRunCode && this.assumed.size === 0;
    return {
      status,
      output,
      assumed: [...this.assumed],
      isExact: !this.knowledge.hasForgotten,
      hasRunCode,
      skippedBuild,
    };
  }

  /** Runs one instruction. Returns false if the script has ended, or waits for something that never comes. */
  private next(): boolean {
    const { context, state } = this;
    const frame = topFrame(state);
    const instruction = frame.code[frame.at];
    const depth = state.frames.length;
    const unknown =
      instruction &&
      wordsOf(instruction)
        .flatMap(variablesIn)
        .find((name) => !this.knowsVariable(name));
    const steers = instruction !== undefined && canSteer(state, frame, instruction);
    this.effects = { ...noEffects(), steers };
    const goesOn = tryStep(context, state) !== 'wait';
    const { words, output, isGuess, isSkipped, hasChangedFiles, isNpm } = this.effects;
    if (!isGuess && !isSkipped && unknown === undefined) {
      if (!this.isUnsure) this.output.push(...output);
      return goesOn;
    }
    const [path = ''] = words;
    const keepsValue = words.length === 0 ? unknown !== undefined : Object.hasOwn(BUILTINS, path) && path !== 'cd';
    const isSteering = steers || !goesOn || state.frames.length !== depth || (keepsValue && !isSkipped);
    const hasFailed = state.status !== 0;
    const mayDiffer = isSkipped || hasFailed || hasChangedFiles || unknown !== undefined;
    if (isSteering || (mayDiffer && !ONLY_REFRESHES.test(words.join(' ')))) this.knowledge.forget(words);
    if (isSteering || (!isNpm && (isSkipped || hasFailed || output.length > 0)))
      this.assumed.add(unknown === undefined ? baseName(path) || 'a pattern or redirection' : `$${unknown}`);
    this.isUnsure ||= isSteering;
    if (hasFailed && !isSteering) this.assumeSuccess(words);
    return goesOn;
  }

  private assumeSuccess([name, ...args]: readonly string[]): void {
    const { context, state } = this;
    state.status = 0;
    const folder = args.at(-1);
    if (name === 'cd' && folder !== undefined && context.files.makeFolder(folder, true).ok) context.enter(folder);
  }

  private knowsVariable(name: string): boolean {
    const { context, state } = this;
    if (name === '?') return this.assumed.size === 0;
    if (/^(\d+|[@*#])$/.test(name)) return true;
    const value = variableOf(context, state, name);
    // A nested shell copies its environment into its own variables.
    const isAssigned = Object.hasOwn(state.scope.variables, name) && !context.config.env.includes(`${name}=${value}`);
    return isAssigned || this.knowledge.knowsVariable(name, value);
  }

  /** Returns a context that records the effects of each instruction. */
  private observed(outer: ProgramContext, argv: readonly string[]): ProgramContext {
    const { knowledge } = this;
    const steps = (outer.image?.history ?? []).map(({ createdBy }) => createdBy);
    const commands = [argv.join(' '), ...steps.filter((step) => !step.includes('#(nop)'))];
    const knows = (path: string): boolean => knowledge.knowsFile(outer.files.realPath(path));
    const record: ProgramContext['write'] = (stream, text) => {
      if (stream === 'stderr' && text.startsWith('swarmscope: ')) this.effects.isSkipped = true;
      else
        this.effects.output.push({ stream, text: text.replace(/^sh: /, stream === 'stderr' ? this.shellName : '$&') });
    };
    const writing = derived(outer, { write: record, log: (stream, line) => record(stream, `${line}\n`) });
    return derived(writing, {
      files: notingPermissions(writing, {}).onAccess((path, isChange) => {
        if (isChange) this.effects.hasChangedFiles ||= knowledge.knowsFile(path);
        else this.effects.isGuess ||= !knowledge.knowsFile(path);
      }),
      exit: (code) => {
        this.status = code;
      },
      launcher: {
        admits: (path, isFound) => {
          const isLacking =
            !isBuiltin(this.state, path) && knowledge.lackOf(childContext(this.context, this.state), path);
          this.effects.isGuess = this.effects.wasGuess || (!isFound && !isLacking);
          return !isLacking;
        },
        start: ({ words, env, isBackground }) => {
          this.effects.isSkipped = true;
          if (outer.earlier.includes('standInCode')) return 'skipped';
          const apt =
            outer.image && !this.hasMounts && aptFailure(outer.image, words, argv.join(' '), this.started.slice(0, -1));
          const error =
            (apt ? apt.text : null) ??
            npmFailure(outer, words, (path) => knowledge.knowsProjectFile(outer.files.realPath(path)), commands) ??
            installPackages(
              { files: outer.files, dependencies: outer.dependencies, config: { env, mounts: [] } },
              words,
              (names) => this.notes.add(`not simulated, and assumed to exist: the packages ${names.join(', ')}.`),
            );
          const named = installationOf(words)?.named;
          const hasPackages = named !== undefined && (named.length > 0 || outer.files.stat('package.json') !== null);
          const fails = error !== null && !this.isUnsure && !this.effects.steers;
          this.effects.isNpm = fails || (error === null && hasPackages);
          if (fails) {
            this.output.push({ stream: 'stderr', text: error });
            this.status = apt ? apt.code : exitCodeOf(error);
          } else if (!isBackground) this.runCode(derived(outer, { config: { ...outer.config, env } }), words);
          return 'skipped';
        },
        build: { knows, skips: (words) => this.skips(words) },
      },
    });
  }

  /** Runs the user's code. Its failure counts only if nothing before it was assumed. */
  private runCode(place: ProgramContext, words: readonly string[]): void {
    const { context, state, effects } = this;
    const { output } = effects;
    const run = runInBuild(place, words);
    const isCertain = this.assumed.size === 0 && !this.hasMounts && !mayExist(place, '/');
    const isLimited = state.frames.some(({ deadline }) => deadline !== undefined);
    if (!run || (run.code !== 0 && !isCertain) || (run.code === null && isLimited)) {
      this.skippedBuild ??= buildToolOf(place, words);
      if (RUNS_TESTS.test(words.join(' ')))
        this.notes.add('these tests have not run as they would on Docker, so a real build may fail here.');
      return;
    }
    this.hasRunCode = true;
    for (const { stream, text } of run.output) write(context, state, stream, text);
    this.effects = { ...noEffects(), words, output };
    state.status = run.code ?? 1;
    if (run.code !== null) return;
    output.push({ stream: 'stderr', text: NEVER_ENDS });
    this.status = 1;
  }

  private skips(words: readonly string[]): boolean {
    const { context, state, effects } = this;
    const [path = '', file = ''] = words;
    effects.words = words;
    this.started.push(words.join(' '));
    effects.isGuess ||= INQUIRES.test([baseName(path), ...words.slice(1)].join(' '));
    if (path === 'pwd') context.files.stat('.');
    effects.wasGuess = effects.isGuess;
    // The shell would exit if it cannot read the file.
    const isSourced = /^(\.|source)$/.test(path) && isBuiltin(state, path);
    if (!isSourced || context.files.read(file) !== null || !effects.isGuess) return false;
    effects.isSkipped = true;
    return true;
  }
}

/** Returns false if the instruction's output is not read, and its failure would be ignored or fail the whole step. */
function canSteer(state: ScriptState, frame: Frame, instruction: Instruction): boolean {
  if (instruction.op !== 'run' || instruction.toPipe || frame.tested) return true;
  if (typeof frame.stdout === 'object' && 'buffer' in frame.stdout) return true;
  if (!instruction.tested) return false;
  let at = frame.at + 1;
  for (
    let next = frame.code[at];
    next?.op === 'jump' && next.on === 'failure' && !next.isCondition;
    next = frame.code[at]
  )
    at = next.to;
  return at < frame.code.length || state.frames.length > 1;
}

function wordsOf(instruction: Instruction): Word[] {
  if (instruction.op === 'match') return [instruction.subject, ...instruction.patterns];
  if (instruction.op !== 'run' && instruction.op !== 'group') return [];
  const values = instruction.op === 'run' ? instruction.assignments.map(({ value }) => value) : [];
  return [...(instruction.words ?? []), ...values, ...instruction.redirections.map(({ target }) => target)];
}

function variablesIn(word: Word): string[] {
  return word.flatMap((part) => {
    if (part.kind === 'parameter') return [part.name, ...variablesIn([...part.operand, ...(part.second ?? [])])];
    if (part.kind !== 'arithmetic') return [];
    const bare = part.expression.flatMap((one) => (one.kind === 'text' && one.text.match(/\b[a-z_]\w*/gi)) || []);
    return [...bare, ...variablesIn(part.expression)];
  });
}
