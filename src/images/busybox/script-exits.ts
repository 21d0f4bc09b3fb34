/** The ways out of a script's normal flow: traps, `exit`, and errors at the prompt. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { ScriptState } from './script-state.ts';
import { popFrame, pushFrame, topFrame, unwindTo } from './shell-state.ts';
import { compileScript } from './shell-syntax.ts';

/** Runs the trap of a pending signal before the next command. */
export function obeySignal(context: ProgramContext, state: ScriptState): void {
  const action = state.pending.shift();
  if (action === undefined) return;
  const owner = state.frames.findLastIndex(
    ({ kind, parent }) => kind === 'subshell' && !Object.values(parent?.scope.traps ?? {}).includes(action),
  );
  pushFrame(context, state, 'trap', compileScript(context, state.scope.options, action), {
    statusBefore: state.status,
    owner,
  });
}

/** Exits the innermost shell. If it has an EXIT trap, it continues with that first. */
export function leave(context: ProgramContext, state: ScriptState, code: number): 0 | 'wait' {
  const { owner } = state.frames.findLast(({ kind }) => kind === 'trap' || kind === 'subshell')!;
  while (owner !== undefined && state.frames.length > owner + 1) popFrame(context, state);
  const frame = unwindTo(context, state, 'subshell')!;
  const last = state.scope.traps.EXIT;
  state.status = code;
  if (last) {
    state.scope.traps.EXIT = '';
    Object.assign(frame, { code: compileScript(context, state.scope.options, `${last}\nexit ${code}`), at: 0 });
  } else if (state.frames.length > 1) popFrame(context, state);
  else {
    context.exit(code);
    return 'wait';
  }
  return 0;
}

/** Drops the rest of the command that was typed at the prompt. */
export function abandonCommand(context: ProgramContext, state: ScriptState, status: number): void {
  while (state.frames.length > 1) popFrame(context, state);
  topFrame(state).code = [];
  Object.assign(state, { status, typed: '', checksStatus: false });
}
