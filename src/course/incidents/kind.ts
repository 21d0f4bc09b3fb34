/** The types with which a troubleshooting exercise (an incident) is defined. The `*-faults.ts` files list the kinds. */
import type { LessonCluster } from '../../content/scenarios/lesson-scenario.ts';
import type { Goal, Hint } from '../format/lesson.ts';
import type { CauseId } from './causes.ts';
import type { FalseLeadId } from './false-leads.ts';
import type { Assessment, RepairedCluster } from './review.ts';
import type { Rng } from './rng.ts';

export interface IncidentKind {
  id: string;
  /** 1 to 3. */
  level: number;
  /** Generates one exercise of this kind, with random names and nodes. */
  generate(rng: Rng): Exercise;
}

export interface Exercise {
  cluster: LessonCluster;
  /** The actions that inject the fault. */
  setup: readonly string[];
  /** The host whose terminal opens. It must be running. The default is node1. */
  host?: string;
  /** The problem as a user would report it. */
  symptom: string;
  /** The causes that count as correct. The first is the most exact. */
  causes: readonly [CauseId, ...CauseId[]];
  /** The first hint, which says where to look. The commands of `findings` follow it. */
  clue: string;
  findings: readonly Evidence[];
  /** The repair step's reminder of any resources that the report mentioned. */
  reminder?: string;
  /** A hint for the repair. */
  remedy: string;
  /** A last hint with the commands of the repair, if the course does not teach them. */
  commands?: string;
  /** Buttons that the repair needs. */
  buttons?: readonly string[];
  goals: readonly Goal[];
  /** Hints that appear by themselves, free of charge, where the goals would not explain a mistake. */
  hints?: readonly Hint[];
  solution: readonly string[];
  /** Mistakes and cheats, none of which may meet the goals. */
  wrong: readonly (readonly string[])[];
  /** Judges the learner's own fix. */
  assess(outcome: RepairedCluster): Assessment;
  /** The harmless anomalies (`false-leads.ts`) of which one is added, together with other services. */
  falseLeads?: readonly FalseLeadId[];
  /** The host that gets the false lead. The default is the one whose terminal opens. */
  falseLeadHost?: string;
  /** The setup creates the swarm, and the solution creates it again, without its services. */
  createsSwarm?: true;
  /** The explanation of the fault and of Swarm's behaviour. */
  debrief: readonly string[];
}

/** A command that leads to the cause, and the part of its output that matters. */
export type Evidence = readonly [host: string, command: string, output: string];

export const SERVICE_NAMES = ['shop', 'orders', 'mail', 'search', 'blog', 'tickets'];
export const FIVE_NODES = { managers: 3, workers: 2 };
