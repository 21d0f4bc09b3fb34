/** A scenario: the initial state of a simulation. `start-schema.ts` defines and describes its fields. */

import type { Start } from './start-schema.ts';

export type { Start };
export type TimingProfile = Start['profile'];
export type StartService = Start['services'][number];
export type StartHost = Start['hosts'][number];
export type Provisions = NonNullable<Start['provisions']>;
export type StartRequest = NonNullable<Start['requests']>[number];
export type StartUpdate = NonNullable<StartRequest['update']>;

export const UPDATE_STATES = [
  'updating',
  'paused',
  'completed',
  'rollback_started',
  'rollback_paused',
  'rollback_completed',
] as const;

/** The example projects that a scenario can deploy by name. */
export const EXAMPLE_NAMES = ['drupal', 'blog', 'microservices'] as const;
export type ExampleName = (typeof EXAMPLE_NAMES)[number];

/** The user's own computer. It runs Docker, but `docker-machine` does not manage it. */
export const LAPTOP: StartHost = { name: 'laptop', address: '192.168.99.2' };

export function isLaptop({ name, address }: Pick<StartHost, 'name' | 'address'>): boolean {
  return name === LAPTOP.name && address === LAPTOP.address;
}

/** The size of the largest simulated cluster. */
export const MAX_HOSTS = 1000;
