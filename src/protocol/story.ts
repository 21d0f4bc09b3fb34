/**
 * A story is a sequence of steps that the worker recognises in the engine's events and snapshots, such as a leader's failure and
 * everything that follows from it. It crosses to the page as codes and figures; the page supplies the words.
 */
import type { SpecChanges } from './event-payloads.ts';
import type { EventId, Micros } from './events.ts';
import type { Outage } from './reachability.ts';

/** One entry of the step bar. */
export type StoryStep =
  | 'leader-fails'
  | 'node-fails'
  | 'timers'
  | 'election'
  | 'heartbeats'
  | 'down'
  | 'rescheduled'
  | 'quorum-lost'
  | 'no-leader'
  | 'changes-refused'
  | 'still-serving'
  | 'returns'
  | 'rejoins'
  | 'no-rebalance'
  | 'task-fails'
  | 'restart-delay'
  | 'new-task'
  | 'stored'
  | 'created'
  | 'scheduled'
  | 'started'
  | 'stopped'
  | 'update-starts'
  | 'slots'
  | 'completed'
  | 'paused'
  | 'rolled-back';

/** A task by name (`web.3`) and the node it is assigned to. */
export interface Placement {
  task: string;
  node: string;
}

/** Tasks that will not run without help. `task` and `error` belong to the first of them; `error` is Docker's own text. */
export interface TaskProblem {
  reason: 'unschedulable' | 'failing' | 'unallocated' | 'not-restarted';
  task: string;
  count: number;
  error: string;
}

/** How many managers can reach each other, out of how many, and how many a majority takes. */
export interface QuorumFigures {
  reachable: number;
  total: number;
  needed: number;
}

/** A service that was created (`from` is null) or scaled. `to` is null for a global service. */
export interface ServiceChange {
  name: string;
  from: number | null;
  to: number | null;
}

export interface ReturnedNode {
  name: string;
  role: 'leader' | 'follower' | 'worker';
  availability: 'active' | 'pause' | 'drain';
  /** Tasks that run on it now. */
  tasks: number;
}

/** The situation that the caption describes. A step has one phase or a few. Durations are virtual seconds. */
export type StoryPhase =
  | { is: 'failed'; nodes: string[]; outage: Outage; role: 'leader' | 'manager' | 'worker'; quorum: QuorumFigures }
  | { is: 'timers'; first: string; seconds: number }
  | { is: 'election'; candidates: string[]; term: number; votes: number; needed: number }
  | { is: 'split-vote'; term: number; needed: number; seconds: number }
  | { is: 'majority'; leader: string; term: number; votes: number; total: number }
  | { is: 'unknown-nodes'; leader: string }
  /** `running` containers really run, while the managers count `counted`. `seconds` is null until the leader has a deadline. */
  | { is: 'heartbeats'; node: string; seconds: number | null; running: number; counted: number }
  | { is: 'down'; node: string; seconds: number; tasks: string[] }
  | { is: 'rescheduling'; placements: Placement[] }
  | { is: 'quorum-lost'; nodes: string[]; quorum: QuorumFigures }
  | { is: 'stepping-down'; leader: string }
  | { is: 'no-leader'; quorum: QuorumFigures }
  | { is: 'changes-refused' }
  | { is: 'still-serving'; containers: number }
  | { is: 'returning'; nodes: string[]; isManager: boolean }
  | { is: 'rejoined'; node: ReturnedNode }
  | { is: 'recovering'; tasks: string[] }
  | { is: 'task-failed'; task: string; node: string; exitCode: number }
  | { is: 'restart-delay'; placement: Placement }
  | { is: 'storing' | 'stored'; services: ServiceChange[] }
  | { is: 'created'; tasks: string[] }
  | { is: 'scheduled'; placements: Placement[] }
  | { is: 'stopping'; tasks: string[] }
  | { is: 'update-started'; service: string; image: string }
  | { is: 'updating'; service: string; tasks: string[]; done: number; total: number }
  | { is: 'monitoring'; service: string }
  /** `error` is empty if the rollback was asked for. */
  | { is: 'rolling-back'; service: string; error: string }
  | { is: 'watched'; now: WatchedPhase };

export interface UpdateFigures {
  service: string;
  /** Empty if the update was already running when it was first seen. */
  changes: SpecChanges;
  isRollback: boolean;
  done: number;
  total: number;
  /** The error of the first new task that failed, or empty. */
  failure: string;
}

/** The latest end of a task. Its slot has had `count` ends within `seconds`. */
export interface CrashFigures {
  task: string;
  node: string | null;
  exitCode: number | null;
  error: string;
  /** The task was rejected, so its container never ran. */
  isRejected?: boolean;
  count: number;
  seconds: number;
}

type ChangeFigures = { service: string; changes: SpecChanges; live: number; desired: number };

/** The phases that the Engine API of a real swarm reveals. `unfit` is the scheduler's error, or empty. */
export type WatchedPhase =
  | { is: 'node-down'; nodes: string[]; tasks: string[] }
  | { is: 'tasks-moving'; nodes: string[]; placements: Placement[] }
  | ({ is: 'spec-changed' } & ChangeFigures)
  | ({ is: 'update-running'; tasks: string[]; unfit: string } & UpdateFigures)
  | ({ is: 'crashed'; next: { node: string | null; isDelayed: boolean; isRunning: boolean } | null } & CrashFigures);

/** How a story of a real swarm ended. */
export type WatchedOutcome =
  | { is: 'node-down'; nodes: string[]; moved: Placement[]; missing: string[]; error: string; globalTasks: number }
  | { is: 'node-ready'; node: string; availability: ReturnedNode['availability'] }
  | ({ is: 'spec-changed'; unfit: string } & ChangeFigures)
  | ({ is: 'update-paused' } & UpdateFigures)
  | ({ is: 'update-completed'; seconds: number | null } & UpdateFigures)
  /** `runsOn` is null if no task has replaced it. */
  | ({ is: 'crashed'; runsOn: string | null } & CrashFigures);

/** How a story ended. Durations are virtual seconds since the trigger. */
export type StoryOutcome =
  | {
      is: 'nodes';
      election: { leader: string; term: number; rounds: number; seconds: number } | null;
      down: { nodes: string[]; seconds: number } | null;
      moved: Placement[];
      /** Tasks of global services on the lost nodes. They are not replaced. */
      globalTasks: number;
      problem: TaskProblem | null;
      returned: ReturnedNode[];
      /** The whole swarm has no task that could be rebalanced. */
      hasNoTasks?: true;
    }
  | { is: 'watched'; result: WatchedOutcome }
  | { is: 'quorum'; quorum: QuorumFigures; containers: number }
  | { is: 'container'; task: string; exitCode: number; node: string | null; problem: TaskProblem | null }
  | { is: 'service'; services: ServiceChange[]; started: number; nodes: number; problem: TaskProblem | null }
  | {
      is: 'update';
      service: string;
      image: string;
      /** The replaced tasks ran the same image, so something else has changed. */
      keepsImage: boolean;
      result: 'completed' | 'paused' | 'rolled-back' | 'blocked';
      done: number;
      total: number;
      error: string;
    };

export interface StoryRecap {
  is: 'recap';
  outcome: StoryOutcome;
  seconds: number;
  /** Client requests that ended during the story. Null if there were none, or if they were not counted from the start. */
  requests: { failed: number; total: number } | null;
}

export interface StoryView {
  /** The event that started the story. It identifies the story, and a replay begins just before it. */
  trigger: EventId;
  startedAt: Micros;
  steps: StoryStep[];
  /** Index of the current step. In the recap it counts the steps that were completed. */
  step: number;
  /** The nodes that the step bar names. */
  nodes: string[];
  phase: StoryPhase | StoryRecap;
  /** The event that explains the phase; "Why?" opens it. */
  cause: EventId;
}
