/** Runs seeds against the hand-written mutants until an invariant catches them. The unmodified engine must pass the same seeds. */
import { optionsOfSeed, type SimulationOptions } from '../simulation/options.ts';
import { bundleSimulation } from './bundle.ts';
import { diagnosisMutants } from './diagnosis-mutants.ts';
import { type Mutant, mutatedSources } from './mutant.ts';
import { raftMutants } from './raft-mutants.ts';
import { swarmMutants } from './swarm-mutants.ts';
import { DEFAULT_LIMITS, type RunViolation, withWatchdog } from './watchdog.ts';

export const mutants: readonly Mutant[] = [...raftMutants, ...swarmMutants, ...diagnosisMutants];

/** A mutant survives if neither its own seed nor any seed up to this one catches it. */
const MAX_SEED = 60;
/** The wall time after which an event counts as endless, for mutants that are expected to hang. */
const HANG_TIMEOUT_MS = 5_000;
/** The invariants that check Raft's handling of each single message. */
const MESSAGE_HANDLING = ['R8', 'R10'];

export interface Catch {
  options: SimulationOptions;
  violation: RunViolation;
}

/** Returns the first run that violates an expected invariant, else the first that violates another, else null. */
export async function catchMutant(mutant: Mutant, root: string): Promise<Catch | null> {
  const seeds = new Set([mutant.seed, ...Array.from({ length: MAX_SEED }, (_, i) => i + 1)]);
  const bundle = await bundleSimulation(root, mutatedSources(mutant, root));
  return withWatchdog(bundle, mutant.hangs ? { eventMs: HANG_TIMEOUT_MS } : DEFAULT_LIMITS, async (thread) => {
    let unexpected: Catch | null = null;
    for (const seed of seeds) {
      const options = optionsFor(mutant, seed);
      const { violation } = await thread.run(options);
      if (violation && isExpected(mutant, violation)) return { options, violation };
      if (violation) unexpected ??= { options, violation };
    }
    return unexpected;
  });
}

/** Returns true if the mutant lists the violated invariant, by its id or, if it has none, by its name. */
export function isExpected({ invariants }: Mutant, { invariant }: RunViolation): boolean {
  return invariants.some((id) => invariant === id || invariant.split(' ').includes(id));
}

function optionsFor({ profile, invariants, ignoreDisks }: Mutant, seed: number): SimulationOptions {
  // The message checker would catch most Raft mutants at once, and leave the safety invariants untested.
  const ignoreSteps = !invariants.some((id) => MESSAGE_HANDLING.includes(id));
  return { ...optionsOfSeed(seed, profile), ignoreSteps, ...(ignoreDisks && { ignoreDisks }) };
}

/** Checks the mutants whose name, source or file contains `only`, and prints the results. Returns true if all pass. */
export async function checkMutants(only: string, root: string): Promise<boolean> {
  const selected = mutants.filter(({ name, source = '', file }) => `${name} ${source} ${file}`.includes(only));
  const runs = new Map<string, SimulationOptions>();
  let caught = 0;
  for (const mutant of selected) {
    const result = await catchMutant(mutant, root);
    const isCaught = result !== null && isExpected(mutant, result.violation);
    console.log(`${isCaught ? 'caught' : 'MISSED'} ${mutant.name}\n       ${describeCatch(mutant, result)}`);
    if (!isCaught) continue;
    caught++;
    runs.set(JSON.stringify(result.options), result.options);
  }
  console.log(`${caught} of ${selected.length} mutants caught`);
  const passes = await originalPasses([...runs.values()], root);
  if (passes) console.log('the unmodified engine passes the same seeds');
  return passes && caught > 0 && caught === selected.length;
}

function describeCatch(mutant: Mutant, result: Catch | null): string {
  if (!result) return `no violation in ${MAX_SEED} seeds`;
  const { options, violation } = result;
  const where = `${mutant.profile} seed ${options.seed}, event ${violation.event}, ${violation.at.toFixed(3)} s`;
  if (!isExpected(mutant, violation))
    return `${where}: expected ${mutant.invariants.join(' or ')}, got ${violation.message}`;
  return `${where}: ${violation.invariant}${options.seed === mutant.seed ? '' : ` (its listed seed ${mutant.seed} is outdated)`}`;
}

async function originalPasses(runs: readonly SimulationOptions[], root: string): Promise<boolean> {
  return withWatchdog(await bundleSimulation(root), DEFAULT_LIMITS, async (thread) => {
    let passes = true;
    for (const options of runs) {
      const { violation } = await thread.run(options);
      if (!violation) continue;
      passes = false;
      console.log(`the unmodified engine fails ${options.profile} seed ${options.seed}: ${violation.message}`);
    }
    return passes;
  });
}
