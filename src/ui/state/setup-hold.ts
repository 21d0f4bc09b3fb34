/** Keeps time paused while a lesson sets up its cluster, so that the setup gives the same cluster every time. */

let hold: { released: Promise<void>; release(): void } | null = null;

export const isHeldForSetup = (): boolean => hold !== null;

export function holdForSetup(isHeld: boolean): void {
  if (isHeld === isHeldForSetup()) return;
  hold?.release();
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  hold = isHeld ? { released, release } : null;
}

/** Runs an action that moves time: at once, or when the setup has ended. */
export function afterSetup<Result>(action: () => Promise<Result>): Promise<Result> {
  return hold ? hold.released.then(() => afterSetup(action)) : action();
}
