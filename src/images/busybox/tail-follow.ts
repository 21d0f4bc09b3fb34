/** `tail -f` in a container, after it has printed the present end of its files. */

import { seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { noteIgnored } from './command.ts';
import { mayExist, readFile } from './file-commands.ts';
import { sendToBackground } from './process-commands.ts';
import { current, type ScriptState, write } from './script-state.ts';

export const FOLLOW = 'follow/';

export function startFollowing(
  context: ProgramContext,
  state: ScriptState,
  names: readonly string[],
  isPiped: boolean,
): number | 'wait' {
  const files = names.filter((name) => !context.files.realPath(name).startsWith('/dev/'));
  const { background } = current(state);
  if (files.length > 0 && (background || isPiped)) noteIgnored(context, 'the output of tail -f with & or into a pipe');
  if (background) return sendToBackground(context, state, 'wait');
  if (files.length === 0 || isPiped) return 'wait';
  state.followed = Object.fromEntries(files.map((name) => [name, readFile(context, name)?.length ?? 0]));
  follow(context, state);
  return 'wait';
}

/** Prints what was appended to the files of `tail -f`, once a second. */
export function follow(context: ProgramContext, state: ScriptState): void {
  const { followed = {} } = state;
  for (const [name, length] of Object.entries(followed)) {
    const text = readFile(context, name) ?? '';
    write(context, state, 'stdout', text.slice(text.length < length ? 0 : length));
    followed[name] = text.length;
  }
  context.schedule(seconds(1), `${FOLLOW}${state.wakes}`);
}

/** Simplified: `tail -f` creates a missing log that a real program may have written, so that the container stays up. */
export function awaitFiles(context: ProgramContext, args: readonly string[]): void {
  for (const name of args.filter(
    (word) => /\/|\.[a-z]/.test(word) && !word.startsWith('-') && mayExist(context, word),
  )) {
    context.log('stderr', `swarmscope: the content of ${name} is not simulated.`);
    context.files.makeFolder(`${name}/..`, true);
    context.files.write(name, '');
  }
}
