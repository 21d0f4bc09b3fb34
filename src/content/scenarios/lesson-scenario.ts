/** Builds the scenarios that lessons start from. */
import type { Start, StartService } from '../../protocol/start.ts';
import { hostsNamed } from './scenarios.ts';

export interface LessonCluster {
  managers?: number;
  workers?: number;
  /** The number of hosts outside the swarm. */
  blank?: number;
  seed?: number;
  profile?: Start['profile'];
  preVote?: boolean;
  services?: StartService[];
  files?: Start['files'];
}

export function lessonScenario(title: string, world: LessonCluster): Start {
  const { managers = 0, workers = 0, blank = 0, seed = 41, profile = 'docker', services = [], files } = world;
  return {
    name: 'lesson',
    title,
    seed,
    profile,
    hosts: hostsNamed(managers + workers + blank),
    managers,
    workers,
    services,
    ...(world.preVote && { preVote: true }),
    ...(files && { files }),
  };
}

/** A web service behind port 80. */
export function web(replicas: number): StartService {
  return { name: 'web', image: 'nginx:1.26', replicas, mode: 'replicated', publish: [{ published: 80, target: 80 }] };
}
