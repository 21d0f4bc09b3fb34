/** Runs a script's instructions in bursts, until it has to wait for time, the network or a line of input. */

import { milliseconds } from '../../engine/kernel/time.ts';
import { MountStalled } from '../../engine/runtime/mounts.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { globPattern } from '../../lib/regex/glob.ts';
import { TooCostlyError } from '../../lib/regex/pattern.ts';
import { distributionOf } from '../catalogue/image-files.ts';
import { noteIgnored } from './command.ts';
import { becomesFirst } from './first-process.ts';
import { notifyClient } from './script-client.ts';
import { abandonCommand, leave, obeySignal } from './script-exits.ts';
import { stopReading } from './script-input.ts';
import { type ScriptState, wakeAfter, write } from './script-state.ts';
import { assignLine } from './shell-builtins.ts';
import { expandPattern, expandText, expandWord } from './shell-expansion.ts';
import { popFrame, pushFrame, ShellError, topFrame } from './shell-state.ts';
import { openStreams, writeTo } from './shell-streams.ts';
import { compileScript, type Group, type Instruction, type SimpleCommand } from './shell-syntax.ts';
import { execute } from './simple-command.ts';
import { takeLine } from './terminal-input.ts';

/** Maximum instructions per step, so that an endless loop without `sleep` cannot stall the simulation. */
const BURST = 200;
/** The bursts that a script gets at full speed without a rest, and the one after which a note says so. */
const FAST_BURSTS = 130;
const NOTED_BURST = 190;

export function run(context: ProgramContext, state: ScriptState): void {
  state.waiting = false;
  const { work } = state;
  if (context.now - work.until >= milliseconds(1)) work.count = 0;
  work.until = context.now;
  while (++work.count % BURST !== 0) {
    const pause = tryStep(context, state);
    if (pause === 'wait') return;
    if (pause > 0) return wakeAfter(context, state, pause);
  }
  throttle(context, state);
}

/** Simplified: a script that never rests gets ever less CPU time, down to one burst in 5 s. */
function throttle(context: ProgramContext, state: ScriptState): void {
  const bursts = state.work.count / BURST;
  if (bursts === NOTED_BURST)
    context.log('stderr', 'swarmscope: CPU load is not simulated, and this busy loop is slowed down.');
  const delay = milliseconds(Math.min(2 ** Math.floor(Math.max(0, bursts - FAST_BURSTS) / 10), 5000));
  state.work.until += delay;
  state.waiting = true;
  wakeAfter(context, state, delay);
}

/** Runs one instruction, and handles its errors. */
export function tryStep(context: ProgramContext, state: ScriptState): number | 'wait' {
  const frame = topFrame(state);
  const { at, code } = frame;
  try {
    return step(context, state);
  } catch (error) {
    if (error instanceof MountStalled && context.stall) {
      Object.assign(frame, { at, code });
      return context.stall(error);
    }
    if (error instanceof TooCostlyError) context.log('stderr', 'swarmscope: so costly a pattern is not simulated.');
    else if (error instanceof ShellError) writeTo(context, state, topFrame(state).stderr, `sh: ${error.message}\n`);
    else throw error;
    if (!state.interactive) return leave(context, state, 2);
    abandonCommand(context, state, 2);
    return 0;
  }
}

/** Runs one instruction. Returns its duration, or `wait` if the script resumes through a callback or never. */
function step(context: ProgramContext, state: ScriptState): number | 'wait' {
  if (state.scope.options.includes('P')) applyPipefail(state);
  const hasFailed = state.checksStatus && state.status !== 0;
  state.checksStatus = false;
  if (hasFailed && state.scope.options.includes('e')) return leave(context, state, state.status);
  obeySignal(context, state);
  const frame = topFrame(state);
  const instruction = frame.code[frame.at];
  if (!instruction) {
    if (state.interactive && state.frames.length === 1) {
      prompt(context, state);
      return 'wait';
    }
    if (frame.kind === 'subshell') return leave(context, state, state.status);
    popFrame(context, state);
    return 0;
  }
  frame.at++;
  if (instruction.op === 'run') return execute(context, state, instruction);
  if (instruction.op === 'group') enterGroup(context, state, instruction);
  else control(context, state, instruction);
  return 0;
}

/** Remembers a failure within a pipeline, and makes it the status when the pipeline has ended. */
function applyPipefail(state: ScriptState): void {
  const frame = topFrame(state);
  const last = frame.code[frame.at - 1];
  if (last?.op !== 'run' && last?.op !== 'group') return;
  if (last.toPipe) frame.pipeFailure = state.status || (frame.pipeFailure ?? 0);
  else if (last.fromPipe) {
    state.status ||= frame.pipeFailure ?? 0;
    delete frame.pipeFailure;
  }
}

function enterGroup(context: ProgramContext, state: ScriptState, group: Group): void {
  const words = group.words?.flatMap((word) => expandWord(context, state, word)) ?? [];
  const streams = openStreams(context, state, group);
  if (!streams) return;
  if (group.background) noteIgnored(context, '& after a compound command');
  const { slot, code, tested = false } = group;
  if (slot !== undefined) {
    topFrame(state).buffers[slot] = '';
    streams.stdout = { frame: state.frames.length - 1, buffer: String(slot) };
  }
  const kind = group.toPipe || group.fromPipe ? 'subshell' : 'block';
  const fields = { ...streams, tested, ...(slot !== undefined && { statusBefore: state.status }) };
  if (group.kind === 'block') return pushFrame(context, state, kind, code, fields);
  if (group.kind === 'subshell') {
    const isFirst = slot === undefined && becomesFirst(state);
    return pushFrame(context, state, 'subshell', code, { ...fields, isFirst, execsLast: true });
  }
  pushFrame(context, state, kind, [], fields);
  pushFrame(context, state, 'loop', code, { words });
}

function control(
  context: ProgramContext,
  state: ScriptState,
  instruction: Exclude<Instruction, Group | SimpleCommand>,
): void {
  const frame = topFrame(state);
  switch (instruction.op) {
    case 'jump': {
      const taken = instruction.on === 'always' || (instruction.on === 'success') === (state.status === 0);
      if (taken) frame.at = instruction.to;
      if (taken && instruction.isCondition) state.status = 0;
      return;
    }
    case 'next': {
      const value = frame.words?.shift();
      if (value === undefined) frame.at = frame.code.length;
      else state.scope.variables[instruction.name] = value;
      return;
    }
    case 'match': {
      const subject = expandText(context, state, instruction.subject);
      if (!instruction.patterns.some((word) => globPattern(expandPattern(context, state, word)).matches(subject)))
        frame.at = instruction.to;
      return;
    }
    case 'define':
      state.scope.functions[instruction.name] = instruction.code;
      return;
    case 'negate':
      state.status = state.status === 0 ? 1 : 0;
      return;
    case 'invalid':
      throw new ShellError(`syntax error: ${instruction.problem}`);
  }
}

// ---- input

/** Shows the prompt and waits for a command. */
export function prompt(context: ProgramContext, state: ScriptState): void {
  if (context.tty) context.write('stdout', state.typed === '' ? promptText(context) : '> ');
  state.reading = 'prompt';
  state.work.count = 0;
  serve(context, state);
}

function promptText({ image, hostname, config }: ProgramContext): string {
  const folder = config.workingDir || '/';
  return distributionOf(image?.tags[0] ?? '') === 'alpine' ? `${folder} # ` : `root@${hostname}:${folder}# `;
}

/** Passes buffered input to the current reader. */
export function serve(context: ProgramContext, state: ScriptState): void {
  const { input, reading } = state;
  if (!input || reading === null) return;
  if (reading === 'stream') {
    const { text } = input;
    input.text = '';
    if (text !== '') write(context, state, 'stdout', text);
    if (input.ended) continueScript(context, state);
    return;
  }
  if (reading === 'all') {
    if (!input.ended) return;
    topFrame(state).at--;
    return run(context, state);
  }
  const line = takeLine(input);
  if (line === null && !input.ended) return;
  if (reading === 'client') {
    stopReading(context, state);
    return notifyClient(context, state, (client, io, inner) => client.typed?.(io, inner, line));
  }
  if (reading === 'prompt') {
    if (line === null) return context.exit(state.status);
    const code = compileScript(context, state.scope.options, `${state.typed}${line}\n`);
    const last = code.at(-1);
    const isOpen = (last?.op === 'invalid' && last.isIncomplete) || /(^|[^\\])\\$/.test(line);
    state.typed = isOpen ? `${state.typed}${line}\n` : '';
    Object.assign(topFrame(state), { code: isOpen ? [] : code, at: 0 });
  } else assignLine(state, reading, line);
  continueScript(context, state);
}

function continueScript(context: ProgramContext, state: ScriptState): void {
  stopReading(context, state);
  run(context, state);
}
