/**
 * Chooses the stages that a build runs. Source: Docker's manual, "Multi-stage builds".
 * Simplified: a stage that the target does not use is skipped, as in BuildKit. The classic builder runs it.
 */

import { ParseError } from '../../../lib/go-template/parse-result.ts';
import type { Instruction } from './dockerfile.ts';
import { argumentsOf, declareArguments, type Scope } from './scope.ts';

export interface Plan {
  readonly instructions: readonly Instruction[];
  /** For each `FROM` among them, the number of its stage and any name. */
  readonly stageNames: readonly (readonly string[])[];
  /** The stages before the target that are left out. */
  readonly skipped: readonly string[];
}

interface Stage {
  readonly names: readonly string[];
  readonly instructions: Instruction[];
}

/** The names of stages ignore case. */
export const stageKey = ({ isEarlier }: Scope, name: string): string => (isEarlier ? name : name.toLowerCase());

/** Returns the stage or image that `COPY --from` names. */
export function sourceOf({ flags }: Instruction): string | undefined {
  return flags.find((flag) => flag.startsWith('--from='))?.slice('--from='.length);
}

/** Plans a build up to the stage `target`, or without one up to the last. Throws `ParseError`. */
export function planBuild(instructions: readonly Instruction[], target: string, initial: Scope): Plan {
  const preamble: Instruction[] = [];
  const stages: Stage[] = [];
  for (const instruction of instructions) {
    const [, as, name = ''] = instruction.words;
    const named = as?.toLowerCase() === 'as' ? [stageKey(initial, name)] : [];
    if (instruction.name === 'FROM') stages.push({ names: [String(stages.length), ...named], instructions: [] });
    (stages.at(-1)?.instructions ?? preamble).push(instruction);
  }
  const last =
    target === ''
      ? stages.length - 1
      : stages.findIndex(({ names }) => names[1]?.toLowerCase() === target.toLowerCase());
  if (target !== '' && last < 0) throw new ParseError(`target stage "${target}" could not be found`);
  const reached = stages.slice(0, last + 1);
  const scope = structuredClone(initial);
  for (const one of preamble) if (one.name === 'ARG') declareArguments(scope, argumentsOf(scope, one));
  const needed = new Set(scope.isEarlier ? [] : reached.slice(-1));
  for (const stage of needed) for (const used of stagesUsedBy(stage, stages, scope)) needed.add(used);
  const isRun = (stage: Stage): boolean => scope.isEarlier || needed.has(stage);
  return {
    instructions: [...preamble, ...reached.filter(isRun).flatMap((stage) => stage.instructions)],
    stageNames: reached.filter(isRun).map(({ names }) => names),
    skipped: reached.flatMap((stage) => (isRun(stage) ? [] : stage.names.at(-1)!)),
  };
}

function stagesUsedBy(stage: Stage, stages: readonly Stage[], scope: Scope): Stage[] {
  const before = stages.slice(0, stages.indexOf(stage));
  const has = (name: string) => (one: Stage) => one.names.includes(stageKey(scope, name));
  const [base = ''] = argumentsOf(scope, stage.instructions[0]!);
  const mounted = stage.instructions.flatMap(({ flags }) =>
    flags.flatMap((flag) => /^--mount=(?:.*,)?from=([^,]+)/.exec(flag)?.[1] ?? []),
  );
  const copied = stage.instructions.flatMap((instruction) => sourceOf(instruction) ?? []);
  for (const name of copied) {
    if (before.some(has(name))) continue;
    if (has(name)(stage)) throw new ParseError(`invalid from flag value ${name}: refers to current build stage`);
    if (/^\d+$/.test(name)) throw new ParseError(`invalid from flag value ${name}: index out of bounds`);
    if (stages.some(has(name)))
      throw new ParseError(`cannot copy from stage "${name}", it needs to be defined before the current stage`);
    if (name.includes('$'))
      throw new ParseError('variable expansion is not supported for --from: give the image a stage with FROM');
  }
  return [base, ...mounted, ...copied].flatMap((name) => before.findLast(has(name)) ?? []);
}
