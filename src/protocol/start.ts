/** How a world begins: data, so that a link or a test can carry it. */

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

/** A host to begin with. What is absent is as on every host: 2 CPUs, 23.5 GiB, active, without labels. */
export interface StartHost {
  name: string;
  address: string;
  cpus?: number;
  memoryBytes?: number;
  /** Of its node, where it is in the swarm. */
  availability?: 'active' | 'pause' | 'drain';
  labels?: Readonly<Record<string, string>>;
}

/** An Engine API request that makes something of the start. */
export interface StartRequest {
  method: 'POST';
  path: string;
  body: unknown;
}

/** A world to begin with: hosts, which of them form a swarm, and what runs on it. */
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
   * Sent to the first host when the swarm is formed, one after the other; what is refused is left out and told in the trace. Secrets and configs in
   * specs are meant by their names.
   */
  requests?: readonly StartRequest[];
  /** Managers ask before an election whether it can be won (pre-vote, Raft thesis 9.6). Absent: off, as in Swarm. */
  preVote?: boolean;
  /**
   * No world to begin with, but a real swarm that is watched (`npm run watch`): the other fields are empty. `terminal`: the host that commands
   * are typed on. `allowWrite`: they may change the swarm.
   */
  watched?: { terminal: string; allowWrite: boolean };
  /** Random decisions to repeat. A replay on a changed engine sets this. */
  decisions?: Decisions;
  /** Files in the home of each host's shell, by name. */
  files?: Readonly<Record<string, string>>;
}
