/** Lets a script's commands read the stdin of their process. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type ScriptState, write } from './script-state.ts';
import { assignLine, builtinOptions, type Call } from './shell-builtins.ts';
import { inputSource } from './shell-streams.ts';
import { initialInput, takeLine } from './terminal-input.ts';

export const INPUT = 'input';

/** A new reader handles buffered input in a separate step, because it may finish at once. */
export function startReading(context: ProgramContext, state: ScriptState, reading: ScriptState['reading']): 'wait' {
  state.reading = reading;
  context.schedule(1, INPUT);
  return 'wait';
}

export function stopReading(context: ProgramContext, state: ScriptState): void {
  state.reading = null;
  // At a terminal Ctrl-D ends one reader; another may follow.
  if (context.tty && state.input) state.input.ended = false;
}

export function takeAllInput(context: ProgramContext, state: ScriptState): string {
  const { text } = state.input!;
  state.input!.text = '';
  stopReading(context, state);
  return text;
}

/** Implements `read`. */
export function readLine(call: Call, state: ScriptState): 0 | 'wait' {
  const { context, streams } = call;
  const options = builtinOptions(call, 'read', { short: 'rp:', unsimulated: '-t= -n= -N= -d= -u=' });
  if (!options) return 0;
  const reader = { variables: options.operands.length > 0 ? options.operands : ['REPLY'], isRaw: options.has('r') };
  const source = inputSource(state, streams);
  if (!source && context.tty) write(context, state, 'stderr', options.value('p') ?? '');
  if (!source && state.input) return startReading(context, state, reader);
  const input = { ...initialInput(), text: source?.input ?? '', ended: true };
  const isComplete = input.text.includes('\n');
  assignLine(state, reader, takeLine(input));
  if (!isComplete) state.status = 1;
  if (source) source.input = input.text;
  return 0;
}
