/**
 * A story is the narration of one cause and its effects, such as a leader's failure and everything that follows from
 * it. It passes through steps and ends with a recap. The page gets it as codes and parameters, and supplies the text.
 * Stories that overlap form a joint story, of which each is a part.
 * A step is one chapter of the time bar. A phase is what the caption says now, and a step has one phase or a few.
 */
import type { NodeChanges, SpecChanges, SwarmPayloads } from './event-payloads.ts';
import type { EventId, Micros } from './events.ts';
import type { NodeOutage, QuorumFigures, WatchedLoss } from './finding.ts';

export type MemberChange = 'init' | 'join' | 'promote' | 'demote' | 'leave';
export type MemberStep =
  | 'founded'
  | 'authority'
  | 'token'
  | 'certificate'
  | 'new-role'
  | 'joins-raft'
  | 'log-copied'
  | 'registers'
  | 'leaves-raft';

/**
 * The difference that an accepted request has made to one object in the store. `isOverlay`: it is a new network that
 * services can share across nodes.
 */
export type StoreChange = { name: string } & (
  | { is: 'created' | 'removed'; isOverlay?: boolean; object: 'service' | 'node' | 'network' | 'secret' | 'config' }
  | { is: 'updated'; object: 'service'; changes: SpecChanges }
  | { is: 'updated'; object: 'node'; changes: NodeChanges }
  | { is: 'updated'; object: 'swarm'; changes: SwarmPayloads['cluster.updated'] }
);

/** One chapter of the time bar. */
export type StoryStep =
  | MemberStep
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
  | 'nothing-runs'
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
  | 'rolled-back'
  | 'new-cluster'
  | 'node-leaves'
  | 'partition'
  | 'heals'
  | 'unseated'
  | 'leader-steps-down'
  | 'drained'
  | 'crash-loop'
  | 'job-runs'
  | 'job-completed'
  | 'rollback-starts';

/** A task by name (`web.3`) and the node it is assigned to. */
export interface Placement {
  task: string;
  node: string;
}

/** The node of each of a phase's `tasks`, or an empty string. It is given if one of them has no number. */
export type TaskHosts = string[];

/** How a new task of an update ended, if Docker's error does not tell. */
export type QuietEnd = 'killed' | 'unhealthy' | 'finished' | 'disk-full' | 'evicted' | 'drained' | 'down';

/** Tasks that will not run without help. `task` and Docker's `error` belong to the first of them. */
export interface TaskProblem {
  reason: 'unschedulable' | 'failing' | 'unallocated' | 'not-restarted';
  task: string;
  count: number;
  error: string;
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
  /** It has a manager's role, and is no running member of the Raft group. */
  isOutsideRaft?: true;
  hasFullDisk?: true;
  /** Tasks that run on it now. */
  tasks: number;
}

/** A fault that has kept managers from hearing each other. */
export type Hindrance =
  { is: 'slow-disk' | 'firewall'; node: string } | { is: 'bad-link' | 'cut-link'; from: string; to: string };

/** Why `leader` stepped down. `rival` had started an election in the higher term. */
export type StepDown = { leader: string; hindrance?: Hindrance } & (
  | { is: 'no-majority' | 'demoted' | 'disk-full' }
  | { is: 'higher-term'; rival: string }
);

/** The situation that the caption describes. Durations are virtual seconds. A comment is about the member below it. */
export type StoryPhase =
  /** `outage` is the worst node's, and all nodes' if `isAlike`. `leader` is the one with a majority now, if any. */
  | {
      is: 'failed';
      nodes: string[];
      outage: NodeOutage;
      isAlike: boolean;
      role: 'leader' | 'manager' | 'worker';
      quorum: QuorumFigures;
      leader: string | null;
      /** A link between the remaining managers is so bad that they may lose contact. */
      isDoubtful?: true;
      /** Managers that have returned and not rejoined, without which the others are no majority. */
      awaited?: string[];
    }
  /** `by` is a manager that returned with a higher term, or that the user has timed out (`isForced`). */
  | {
      is: 'stepped-down';
      leader: string;
      by: { node: string; term: number; isForced?: true } | null;
      reason?: StepDown;
    }
  /** Its manager could not write to a full disk. Its daemon and its containers still run. */
  | { is: 'leader-stopped'; leader: string }
  /** `missLeader`: the managers still believe in a leader that is gone. */
  | { is: 'timers'; first: string; seconds: number; missLeader: boolean }
  /** `isHandover`: the leader asked the candidate to take over. */
  | { is: 'election'; candidates: string[]; term: number; votes: number; needed: number; isHandover: boolean }
  /**
   * No candidate has a majority. The answers of the `awaited` managers could still give one; without any, the vote is
   * split, the only candidate's log is `behind`, or the request was `ignoredBy` managers that had just heard a leader.
   */
  | {
      is: 'split-vote';
      term: number;
      needed: number;
      seconds: number;
      awaited: string[];
      behind?: string;
      ignoredBy?: string[];
    }
  | { is: 'majority'; leader: string; term: number; votes: number; total: number }
  /** A new leader marks the nodes as Unknown. `isOver`: none is any more. `isForced`: it has forced a new cluster. */
  | { is: 'unknown-nodes'; leader: string; isForced?: true; isOver?: true }
  /** `running` containers run; the managers count `counted`. `seconds` is null until the leader has a deadline. */
  | {
      is: 'heartbeats';
      node: string;
      /** All nodes that the leader waits for, if there are several. */
      awaited?: string[];
      hasLeft: boolean;
      seconds: number | null;
      running: number;
      counted: number;
      /** `docker service ls` counts too many tasks, because it includes some that an absent node last reported. */
      hasStaleCount?: true;
      /** The host has joined again, as another node. */
      isOldEntry?: true;
    }
  /** A watched swarm does not show when the node failed, so `seconds` is null. */
  | {
      is: 'down';
      node: string;
      hasLeft: boolean;
      /** The node was lost to a partition or a disconnected cable. */
      isCutOff: boolean;
      seconds: number | null;
      tasks: string[];
      isOldEntry?: true;
      /** Seconds have passed, and no replacement has a node yet. */
      isHeldUp?: true;
    }
  /**
   * `placements` are the new tasks that have a node and do not run yet. If some run already, `placed` lists both.
   * `isDelayed`: they wait for the restart delay. `awaitsStop`: they wait only for the old ones to stop, after a drain
   * or in an update. `rejoined`: a host that has joined again as a new node, and both loses and gets a task.
   * `isPartial`: other new tasks find no node and stay Pending. `scheduled` uses these fields in the same way.
   */
  | {
      is: 'rescheduling';
      placements: Placement[];
      placed?: Placement[];
      isDelayed: boolean;
      awaitsStop?: true;
      rejoined?: string;
      isPartial?: true;
    }
  | { is: 'membership'; change: MemberChange; step: MemberStep; node: string }
  | { is: 'draining'; node: string; tasks: string[]; delayed?: string[] }
  | { is: 'quorum-lost'; nodes: string[]; quorum: QuorumFigures }
  | { is: 'stepping-down'; leader: string }
  /** `steppedDown` is the leader that has stepped down for lack of a majority. */
  | { is: 'no-leader'; quorum: QuorumFigures; locked?: string[]; steppedDown?: string }
  | { is: 'changes-refused' }
  | { is: 'still-serving'; containers: number }
  /** `isManager`: each is a manager that still has its Raft log. */
  /** `backoffSeconds`: TCP keeps the managers apart for so long after the repair. */
  | { is: 'returning'; nodes: string[]; isManager: boolean; isOnlyManager?: true; backoffSeconds?: number }
  /** `ahead` is a manager whose term is higher than the leader's. `isPartial`: some links of `nodes` are still cut. */
  | {
      is: 'healed';
      nodes: string[];
      ahead: { node: string; term: number; leaderTerm: number } | null;
      isPartial?: true;
      backoffSeconds?: number;
    }
  | { is: 'rejoined'; node: ReturnedNode }
  /** `isHeld`: the leader does not let one of the tasks start yet. With `isDelayed`, that is for the restart delay. */
  | { is: 'recovering'; tasks: string[]; hosts?: TaskHosts; isHeld?: true; isDelayed?: true }
  | { is: 'task-failed'; task: string; node: string; exitCode: number | null }
  | { is: 'restart-delay'; placement: Placement; isDelayed: boolean }
  /**
   * The containers of these new tasks run, and none has passed its health check yet. With `hasPassed` all have, and the
   * leader has yet to learn of it.
   */
  | { is: 'checking'; tasks: string[]; hosts?: TaskHosts; hasPassed?: true }
  /** New tasks have only just started, and may still exit. */
  | { is: 'verifying'; tasks: string[]; hosts?: TaskHosts }
  | { is: 'job'; service: string; completed: number; running: number; total: number }
  | { is: 'storing' | 'stored'; services: ServiceChange[] }
  /** `staysNew`: the allocator has not got to one of the tasks, or has nothing to give it. */
  | { is: 'created'; tasks: string[]; hosts?: TaskHosts; staysNew?: true }
  | { is: 'scheduled'; placements: Placement[]; placed?: Placement[]; isPartial?: true }
  /** `tasks` have yet to stop, of `total` that are removed. */
  | { is: 'stopping'; tasks: string[]; total: number }
  | { is: 'update-started'; service: string; image: string; changes: SpecChanges }
  /** `isDelayed`: the update delay is running. `error` is that of the first new task that failed. */
  | {
      is: 'updating';
      service: string;
      tasks: string[];
      hosts?: TaskHosts;
      done: number;
      total: number;
      changes: SpecChanges;
      isDelayed: boolean;
      /** No task is being replaced, although there is no update delay. The others may need no replacement. */
      isIdle?: true;
      /** Why the scheduler finds no node for a new task. */
      unplaced?: string;
      /** A new task waits for the end of an old one that never had a node. */
      awaitsUnplaced?: true;
      error: string;
      end?: QuietEnd;
    }
  | { is: 'monitoring'; service: string }
  /** `error` is empty if the rollback was asked for. */
  | { is: 'rolling-back'; service: string; error: string; end?: QuietEnd; done: number; awaitsUnplaced?: true };

/** The phases that begin with one of Swarm's decisions. The others wait for a timer, or carry out what was decided. */
const DECISIONS: readonly (StoryPhase | StoryRecap)['is'][] = [
  'election',
  'majority',
  'down',
  'rescheduling',
  'task-failed',
  'restart-delay',
  'stored',
  'scheduled',
];

export interface Election {
  leader: string;
  term: number;
  rounds: number;
  seconds: number;
  /** `seconds` count from the moment when the old leader stepped down. */
  followsStepDown?: true;
  /** Why the old leader gave up, unless it failed. */
  stepDown?: StepDown;
}

/** How a story ended. Durations are virtual seconds since the failure or command that they follow from. */
export type StoryOutcome =
  | {
      is: 'nodes';
      election: Election | null;
      /** `seconds` is null on a watched swarm. `left`: the nodes left the swarm. */
      down: { nodes: string[]; seconds: number | null; left: boolean } | null;
      /** The old containers that still run on nodes that are cut off or frozen. */
      stillRunning: number;
      /** The hosts of those nodes that have joined again, as other nodes. */
      rejoined?: string[];
      /** The leader that had to step down because a manager returned with a higher term. */
      unseated: string | null;
      moved: Placement[];
      /** Tasks of global services on the lost nodes. They are not replaced. */
      globalTasks: number;
      /** All of `moved` ran before the last of the nodes was marked Down. */
      hasMovedEarlier?: true;
      /** The unfinished tasks of jobs on those nodes. Absent: none. */
      jobTasks?: number;
      problem: TaskProblem | null;
      returned: ReturnedNode[];
      /** The whole swarm has no task that could be rebalanced. */
      hasNoTasks?: true;
      /** Tasks are still listed on the lost nodes, even if an earlier drain had them replaced. */
      hadTasks?: true;
      /** The nodes that were marked Down with tasks during the story, and are Ready again. */
      interrupted?: string[];
      /** Nothing is wrong after a loss, except that nodes are missing. */
      hasRecovered?: true;
      /** A manager has left, and still counts for the quorum. */
      leftAsManager?: true;
      watched?: WatchedLoss;
      /** The background clients still wait for requests that they sent to the lost nodes. */
      hasWaitingRequests?: true;
    }
  /** `docker swarm init --force-new-cluster` has made one manager the leader. */
  | { is: 'new-cluster'; leader: string }
  /** `newLeader`: a demoted leader has handed over. `staysEmpty`: the last node gets none of the running tasks. */
  | {
      is: 'membership';
      change: Exclude<MemberChange, 'leave'>;
      nodes: string[];
      role: 'manager' | 'worker';
      quorum: QuorumFigures;
      newLeader?: string;
      staysEmpty?: true;
      /** One of the nodes has left or is out of contact. */
      isAbsent?: true;
    }
  /** The last host has left. */
  | { is: 'dissolved'; node: string }
  /** Any other command that the leader has accepted. `changes` is empty if it made no difference. */
  | { is: 'accepted'; changes: StoreChange[] }
  | { is: 'drain'; node: string; moved: Placement[]; globalTasks: number; problem: TaskProblem | null }
  /** `unfinished` are the nodes on which the task of a global job ended without completing. */
  | { is: 'job'; service: string; completed: number; problem: TaskProblem | null; unfinished?: string[] }
  /**
   * The spec changed, and no task was replaced. New constraints give a global service tasks on `added` more nodes, and
   * end those on `stopped` others.
   */
  | { is: 'changed'; service: string; changes: SpecChanges; stopped?: number; added?: number; cost?: Micros }
  /** `isFinal`: too few of the missing managers can return. */
  | {
      is: 'quorum';
      quorum: QuorumFigures;
      containers: number;
      locked?: string[];
      isFinal?: true;
      /** No manager runs, and clients' requests have failed just now. */
      failsRequests?: true;
    }
  | { is: 'container'; task: string; exitCode: number | null; node: string | null; problem: TaskProblem | null }
  /** `file`: the stack file whose count has replaced another. */
  | {
      is: 'service';
      file?: string;
      services: ServiceChange[];
      started: number;
      nodes: number;
      problem: TaskProblem | null;
    }
  | {
      is: 'update';
      service: string;
      image: string;
      /** The replaced tasks ran the same image, so something else has changed. */
      keepsImage: boolean;
      changes: SpecChanges;
      result: 'completed' | 'paused' | 'rolled-back' | 'blocked';
      done: number;
      /** Those of the `done` tasks that fill a new slot. Absent: none. */
      added?: number;
      /** The paused nodes whose task a global service's update has skipped. */
      skipped?: string[];
      /** The update's failure action has rolled it back. */
      isAutomatic?: true;
      total: number;
      error: string;
      end?: QuietEnd;
    };

export interface RequestCount {
  failed: number;
  total: number;
}

/** `isPlain`: it is `GET /`, and has its service's name. */
export interface NoticedVisit {
  name: string;
  isPlain: boolean;
}

/** The most important thing that the visitors have noticed. `visit` is null if several kinds of visit are affected. */
export type Noticed =
  /** `intact`: an earlier outage is over, and the counts show that it has cost no data. */
  | { is: 'nothing-yet' | 'nothing' | 'slow' | 'works-again' | 'intact' | 'caught-up' | 'came-back' }
  | { is: 'failing'; visit: NoticedVisit | null; isTotal: boolean }
  | { is: 'failed'; visit: NoticedVisit | null; count: number; seconds: number }
  /** The story caused all of `lost`. `lost-in-all` may include earlier losses, and `still-lost` has not grown. */
  | { is: 'uncounted' | 'missing' | 'lost' | 'lost-in-all' | 'still-lost'; items: string; count: number };

export interface StoryRecap {
  is: 'recap';
  outcome: StoryOutcome;
  seconds: number;
  /**
   * All client requests that ended during the story, whatever made them fail. Null if there were none, if they were not
   * counted from the start, or if the story is stuck or has lost the quorum.
   */
  requests: RequestCount | null;
  endedAt: Micros;
  /** The id of the finding that keeps the story from its last step, if one does. */
  blockedBy: string | null;
  /** From the story's start until now. Absent without visitors. */
  noticed?: Noticed;
}

/** An outage is the loss of a node, and `down` one of unknown cause. `no-quorum` names a missing manager. */
export type ActionKind =
  | NodeOutage
  | Exclude<MemberChange, 'leave'>
  | 'down'
  | 'no-quorum'
  | 'step-down'
  | 'new-cluster'
  | 'return'
  | 'heal'
  | 'drain'
  | 'kill'
  | 'deploy'
  | 'scale'
  | 'update'
  | 'rollback'
  | 'job';

/** A command or fault, as it has affected one node, service or task. */
export interface StoryAction {
  kind: ActionKind;
  name: string;
}

/** One of the stories that make up a joint story. The fields that it shares with `StoryView` mean the same. */
export interface StoryPart extends Pick<StoryView, 'trigger' | 'startedAt' | 'steps' | 'nodes'> {
  actions: StoryAction[];
  /** `open`: in progress, or waiting for a leader or a node. `superseded`: another story has taken over its tasks. */
  state: 'open' | 'done' | 'stuck' | 'superseded';
  /** Absent unless the part is in progress. */
  progress?: Pick<StoryView, 'step' | 'cause'> & { phase: StoryPhase };
  /** Its step is the one that began last, so the caption and the time bar show it. */
  isCurrent?: true;
  /** It is the current part, and its step has lasted long enough to have been read. */
  isLingering?: true;
  /** Only a recap has the outcomes of its parts. A part that is open or stuck has none. */
  outcome?: StoryOutcome;
}

export interface StoryView {
  /** The event that started the story, and identifies it. */
  trigger: EventId;
  startedAt: Micros;
  steps: StoryStep[];
  /** Index of the current step. In the recap it counts the steps that were completed. */
  step: number;
  /** The nodes that the chapters name. */
  nodes: string[];
  phase: StoryPhase | StoryRecap;
  /** The event that explains the phase; "Why?" opens it. */
  cause: EventId;
  /** No command or fault has begun it. */
  beganByItself?: true;
  /** The ids of the current findings that belong to this story. */
  findings: string[];
  /**
   * The stories that overlap this one, including itself, oldest first. Absent unless they concern several nodes,
   * services or tasks. `findings` covers all of them, and the other fields describe only one.
   */
  parts?: StoryPart[];
}

/** Returns the start of the story's earliest action. */
export const beginningOf = (story: StoryView): Micros => (story.parts?.[0] ?? story).startedAt;

/** Returns the event that began the story's earliest action. */
export const firstTriggerOf = (story: StoryView): EventId => (story.parts?.[0] ?? story).trigger;

/** Returns the story from the viewpoint of one part, or null unless that part is in progress. */
export function viewOfPart(
  story: StoryView,
  { trigger, startedAt, steps, nodes, progress }: StoryPart,
): StoryView | null {
  return progress ? { ...story, trigger, startedAt, steps, nodes, ...progress } : null;
}

/** Returns the story from the viewpoint of its current part. A story that is not joint stays as it is. */
export function currentOf(story: StoryView): StoryView {
  const current = story.parts?.find(({ isCurrent }) => isCurrent);
  return (current && viewOfPart(story, current)) ?? story;
}

export const isAtDecision = (story: StoryView): boolean => DECISIONS.includes(currentOf(story).phase.is);

/** Returns the nodes, services and tasks that these actions concern. A lost quorum only follows from other actions. */
export const subjectsOf = (actions: readonly StoryAction[]): string[] => [
  ...new Set(actions.filter(({ kind }) => kind !== 'no-quorum').map(({ name }) => name)),
];
