/** The chapters of the course, in order. */
import { consensus } from './chapters/consensus.ts';
import { microservices } from './chapters/microservices.ts';
import { networking } from './chapters/networking.ts';
import { runningServices } from './chapters/running-services.ts';
import { shipping } from './chapters/shipping.ts';
import { votingApp } from './chapters/voting-app.ts';
import { whyASwarm } from './chapters/why-a-swarm.ts';
import type { Chapter } from './lesson.ts';

export const chapters: readonly Chapter[] = [
  whyASwarm,
  consensus,
  runningServices,
  networking,
  shipping,
  votingApp,
  microservices,
];
