/** Finds a program that deletes its database's data when it starts, as with `DROP TABLE`. */
import { SECOND, type Trial } from '../../../sandbox/copy/trial.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import type { Baseline } from '../baseline.ts';
import { kill } from '../experiments/crash.ts';

/** Enough for the default delay of a restart, and for the program's start. */
const RESTART = 15 * SECOND;

/** Returns undefined if the database does not run. */
function countIn({ world }: Trial, id: string): number | undefined {
  const task = standingsOf(world.snapshot()).get(id)?.live[0];
  return task && (task.container.holds?.count ?? 0);
}

/** Data may also expire or be consumed, so a copy without the restart is compared too. */
export async function wipedStore({ services, copy }: Baseline): Promise<Baseline['wiped']> {
  const stores = services.filter(({ store, live }) => store && live[0]!.container.holds?.count);
  if (stores.length === 0) return undefined;
  for (const program of services.filter(({ isOwnCode }) => isOwnCode)) {
    const restarted = copy();
    kill(restarted, program.live[0]!);
    await restarted.advance(RESTART);
    for (const { id, name, live } of stores) {
      const left = countIn(restarted, id) ?? Number.POSITIVE_INFINITY;
      if (left >= live[0]!.container.holds!.count) continue;
      const untouched = copy();
      await untouched.advance(RESTART);
      if (left < (countIn(untouched, id) ?? 0)) return { program: program.name, store: name };
    }
  }
  return undefined;
}
