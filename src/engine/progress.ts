/** Long work in steps. Each step yields the share that is done, from 0 to 1, and the caller may stop after any. */
export type Progress<Result = void> = Generator<number, Result>;

/** Runs `steps` as the part of a larger work that lies between the shares `from` and `to`. */
export function* between(from: number, to: number, steps: Progress): Progress {
  for (const share of steps) yield from + share * (to - from);
}

/** Runs all steps at once. */
export function complete<Result>(steps: Progress<Result>): Result {
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}
