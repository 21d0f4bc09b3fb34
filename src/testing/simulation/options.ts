/**
 * Derives a run's options from its seed (swarm size, duration, fault profile), and formats the command that reproduces
 * it.
 */
import type { Start, TimingProfile } from '../../protocol/start.ts';

export interface SimulationOptions {
  seed: number;
  /** Virtual minutes, healing included. */
  minutes: number;
  managers: number;
  workers: number;
  /** `mixed` when absent. */
  profile?: FaultProfile;
  /** Turns off the durability checker, to show the consequences of a write that was not persisted. */
  ignoreDisks?: boolean;
  /** Turns off the check of how Raft members handle each message, for the same reason. */
  ignoreSteps?: boolean;
  /** Ends with the fixed probes regardless of the seed. */
  setPieces?: boolean;
  /** Leaves out the last probes, which wait for hours until certificates are renewed or expire. */
  skipsLongWaits?: boolean;
  /** Replaces parts of the scenario that the run starts from. */
  scenario?: Partial<Start>;
  /** Shared memory for a watchdog thread: the virtual time and the number of the current event. */
  progress?: Float64Array;
}

/**
 * - `mixed`: all commands, faults and traffic, evenly over time.
 * - `services`: services are created, updated, scaled and rolled back, with few faults.
 * - `network`: networks, published ports, heavy traffic, closed ports and bad links.
 * - `failures`: programs exit or fail under limited restart policies.
 * - `crowded`: addresses and ports run out.
 * - `roles`: nodes are promoted, demoted, removed and joined.
 * - `settings`: no setting keeps its default, managers are locked, and machines differ.
 * - `programs`: services run JavaScript, under faults and traffic.
 * - `elections`, `members`, `races`, `calm`, `by-hand`: the Raft stress tests in `stress/`.
 */
export type FaultProfile =
  'mixed' | 'services' | 'network' | 'failures' | 'crowded' | 'roles' | 'settings' | 'programs' | RaftProfile;
export type RaftProfile = 'elections' | 'members' | 'races' | 'calm' | 'by-hand';
/** Seeds take turns among these. Another entry would change the run of every seed. */
export const ROTATING_PROFILES: readonly FaultProfile[] = [
  'mixed',
  'services',
  'network',
  'failures',
  'crowded',
  'roles',
  'settings',
  'elections',
  'members',
  'races',
  'calm',
];
export const PROFILES: readonly FaultProfile[] = [...ROTATING_PROFILES, 'programs', 'by-hand'];

const RAFT_PROFILES: readonly string[] = ['elections', 'members', 'races', 'calm', 'by-hand'] satisfies RaftProfile[];

export function isRaftProfile(profile: FaultProfile | undefined): profile is RaftProfile {
  return profile !== undefined && RAFT_PROFILES.includes(profile);
}

/**
 * Derives size and duration from the seed: three or five managers, up to five workers, ten minutes. Election stress
 * tests need five managers. They alternate between the paper's fast timing and Swarm's, in which a restart is shorter
 * than a term.
 */
export function optionsOfSeed(seed: number, profile: FaultProfile = 'mixed'): SimulationOptions {
  if (profile === 'elections')
    return { seed, minutes: timingOf(seed, profile) === 'paper' ? 2 : 10, managers: 5, workers: 0, profile };
  if (profile === 'by-hand') {
    const minutes = timingOf(seed, profile) === 'paper' ? 1 : 8;
    return { seed, minutes, managers: seed % 4 < 2 ? 5 : 3, workers: Number(seed % 5 === 0), profile };
  }
  if (profile === 'races') return { seed, minutes: 15, managers: 5, workers: 0, profile };
  if (profile === 'members') return { seed, minutes: 10, managers: 3 + (seed % 3), workers: 2, profile };
  if (profile === 'calm') return { seed, minutes: 15, managers: 3 + 2 * (seed % 2), workers: 1, profile };
  if (profile === 'network') return { seed, minutes: 6, managers: 3, workers: 2 + (seed % 3), profile };
  if (profile === 'failures')
    return { seed, minutes: 7, managers: seed % 3 === 0 ? 3 : 1, workers: 1 + (seed % 3), profile };
  if (profile === 'crowded')
    return { seed, minutes: 6, managers: seed % 3 === 0 ? 3 : 1, workers: 1 + (seed % 2), profile };
  if (profile === 'roles') return { seed, minutes: 6, managers: 1 + (seed % 3), workers: 2, profile };
  if (profile === 'settings')
    return { seed, minutes: 8, managers: seed % 2 === 0 ? 3 : 1, workers: 1 + (seed % 3), profile };
  if (profile === 'services' || profile === 'programs')
    return { seed, minutes: 8, managers: seed % 3 === 0 ? 3 : 1, workers: 1 + (seed % 4), profile };
  return { seed, minutes: 10, managers: seed % 2 === 0 ? 5 : 3, workers: seed % 6, profile };
}

/**
 * Returns true if a run ends with the fixed probes (spread, rare cases, leader change). They never vary, and in the
 * larger swarms of `mixed` and `network` they take as long as the random phase. There only every fifth seed has them,
 * which covers every size.
 */
export function hasFixedProbes({ seed, profile = 'mixed', setPieces }: SimulationOptions): boolean {
  return setPieces ?? ((profile !== 'mixed' && profile !== 'network') || seed % 5 === 1);
}

/** True if each append carries one entry. Figure 8 of the Raft paper needs older entries to travel without new ones. */
export function sendsSingleEntries({ seed, profile }: SimulationOptions): boolean {
  return profile === 'elections' || (profile === 'by-hand' && seed % 7 >= 4);
}

export function timingOf(seed: number, profile: FaultProfile = 'mixed'): TimingProfile {
  return (profile === 'elections' || profile === 'by-hand') && seed % 2 === 1 ? 'paper' : 'docker';
}

/** Returns the command that reproduces a run. */
export function replayCommand({ seed, minutes, managers, workers, profile }: SimulationOptions): string {
  const size = `--minutes ${minutes} --managers ${managers} --workers ${workers}`;
  return `npm run simulate "--" --from ${seed} --seeds 1 ${size}${profile ? ` --profile ${profile}` : ''}`;
}

/** Returns the scenario that a run starts with. */
export function startOf({ seed, managers, workers, profile, scenario }: SimulationOptions): Start {
  // One spare machine that can join later.
  const spare = profile === 'roles' ? 1 : 0;
  const hosts = Array.from({ length: managers + workers + spare }, (_, i) => ({
    name: `node${i + 1}`,
    address: `192.168.99.${101 + i}`,
  }));
  const isStressTest = isRaftProfile(profile);
  return {
    name: `seed-${seed}`,
    title: 'simulation',
    seed,
    profile: timingOf(seed, profile),
    hosts,
    managers,
    workers,
    // Some stress tests turn on pre-vote, which Swarm does not use.
    ...(isStressTest && profile !== 'members' && seed % 3 !== 0 && { preVote: profile === 'calm' || seed % 3 === 2 }),
    services: [
      {
        name: 'web',
        image: 'nginx:1.26',
        replicas: 4,
        ...(!isStressTest && { publish: [{ published: 8080, target: 80 }] }),
      },
    ],
    ...scenario,
  };
}
