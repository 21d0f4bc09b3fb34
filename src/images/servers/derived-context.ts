/** For a program that runs another inside its own process. */
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';

/** Returns a context with some members replaced. The others stay lazy. */
export function derived(context: ProgramContext, members: Partial<ProgramContext>): ProgramContext {
  return Object.create(context, Object.getOwnPropertyDescriptors(members));
}

export type Step = (program: Program, context: ProgramContext, state: unknown) => void;
