/** A scenario: the initial state of a simulation. It is plain data, so that a link or a test can carry it. */

import type { EngineSettings } from './faults.ts';
import type { ImportedStack } from './import.ts';
import type { Decisions } from './replay.ts';

/** Constants of Raft and of the dispatcher: SwarmKit's own, or those of the Raft paper (elections of 150-300 ms). */
export type TimingProfile = 'docker' | 'paper';

/** A service that is there from the beginning. */
export interface StartService {
  name: string;
  image: string;
  replicas?: number;
  mode?: 'replicated' | 'global';
  publish?: { published: number; target: number }[];
}

/** A host of a scenario. The defaults are 2 CPUs, 23.5 GiB, active, and no labels. */
export interface StartHost {
  name: string;
  address: string;
  cpus?: number;
  memoryBytes?: number;
  /** The availability of its node, if it is in the swarm. */
  availability?: 'active' | 'pause' | 'drain';
  labels?: Readonly<Record<string, string>>;
  /** As `uname -m` and `docker node inspect` print it, such as `aarch64` or `armv7l`. Absent: `x86_64`. */
  architecture?: string;
  /** The daemon's labels, which constraints match as `engine.labels.KEY`. */
  engineLabels?: Readonly<Record<string, string>>;
  /** The daemon's generic resources, such as GPUs. */
  resources?: EngineSettings['resources'];
  /** The id that its node gets when it first joins. Absent: a random one. */
  nodeId?: string;
  /** The folders that it exports to all hosts by NFS. They are among `Provisions.paths`. */
  exports?: readonly string[];
  /** It joins the swarm and then loses power, so its node is Down. The first host and a majority of the managers must stay on. */
  poweredOff?: boolean;
}

/** Files, storage and plugins that every host of a scenario has, beyond those of a fresh host. */
export interface Provisions {
  /** Texts by absolute path. Null is a directory. */
  paths?: Readonly<Record<string, string | null>>;
  /** Those of `paths` that are on a network file system, so that all hosts see the same files. */
  sharedPaths?: readonly string[];
  /** The names of volumes that have the same files on every host, without a driver or options that say so. */
  sharedVolumes?: readonly string[];
  /** The names or addresses of NFS, CIFS and other file servers outside the swarm. */
  fileServers?: readonly string[];
  /** With `shared`, a volume has the same files on every host. */
  volumePlugins?: readonly { name: string; shared: boolean }[];
  logPlugins?: readonly string[];
  /** The images that are already pulled. */
  images?: readonly string[];
}

/** An Engine API request that creates an object of the scenario. */
export interface StartRequest {
  method: 'POST';
  path: string;
  body: unknown;
  /** For a service that is copied from another swarm. */
  update?: StartUpdate;
}

export const UPDATE_STATES = [
  'updating',
  'paused',
  'completed',
  'rollback_started',
  'rollback_paused',
  'rollback_completed',
] as const;

/** The state that a service's last update left. Its specs have the form of the request's body. */
export interface StartUpdate<Spec = unknown> {
  previousSpec?: Spec;
  status?: { state: (typeof UPDATE_STATES)[number]; message: string };
  /**
   * The spec of the tasks that the update has not replaced, and the slots that it has reached. A slot is a position from
   * 1, or a host name. With `keepsOld`, its old task runs beside the new one.
   */
  outdated?: { spec: Spec; reached: readonly { slot: number | string; keepsOld: boolean }[] };
  /** How every task with the current spec fails. */
  failure?: { is: 'missing-image' } | { is: 'unhealthy' } | { is: 'exit'; code: number } | undefined;
}

/** The example projects that a scenario can deploy by name. */
export const EXAMPLE_NAMES = ['drupal', 'blog', 'microservices'] as const;
export type ExampleName = (typeof EXAMPLE_NAMES)[number];

/** The user's own computer. It runs Docker, but `docker-machine` does not manage it. */
export const LAPTOP: StartHost = { name: 'laptop', address: '192.168.99.2' };

export function isLaptop({ name, address }: Pick<StartHost, 'name' | 'address'>): boolean {
  return name === LAPTOP.name && address === LAPTOP.address;
}

/** A scenario: its hosts, which of them form a swarm, and what runs on it. */
export interface Start {
  name: string;
  title: string;
  seed: number;
  profile: TimingProfile;
  hosts: StartHost[];
  /** The first `managers` hosts are managers (the first one leads), the next `workers` hosts are workers; 0 = no swarm. */
  managers: number;
  workers: number;
  services: StartService[];
  /**
   * Sent in order to the first host once the swarm has formed. A rejected request is skipped and reported in the trace.
   * Specs refer to secrets and configs by name.
   */
  requests?: readonly StartRequest[];
  /**
   * Builds the converged state directly where simulating the way there is slow: the gossip member lists, and the tasks
   * and endpoints of `services`. Ids and placement differ from those of the same scenario without it.
   */
  prebuilt?: boolean;
  /** The prefix length of the swarm's networks, including ingress (`--default-addr-pool-mask-length`). Absent: 24. */
  subnetSize?: number;
  /** An example project that is running from the beginning. */
  example?: ExampleName;
  /** Managers ask before an election whether it can be won (pre-vote, Raft thesis 9.6). Absent: off, as in Swarm. */
  preVote?: boolean;
  /**
   * Marks a real swarm under `npm run watch`; the other fields are then empty. `terminal` is the host on which commands
   * run, and `allowWrite` lets them change the swarm.
   */
  watched?: { terminal: string; allowWrite: boolean };
  /** Random decisions to repeat. A replay on a changed engine sets this. */
  decisions?: Decisions;
  /** Files in the home of each host's shell, by name. */
  files?: Readonly<Record<string, string>>;
  /** The only images outside the catalogue that a registry has before any is pushed. Absent: all, as stand-ins. */
  standIns?: readonly string[];
  provisions?: Provisions;
  /** Present if it was made for an imported stack. */
  imported?: ImportedStack;
}

/** The size of the largest simulated cluster. */
export const MAX_HOSTS = 1000;
