/**
 * Samples of saved work, each with the facts that a user saw when it was saved. They must open in every release. The
 * numbered ones were saved in the page: `saved-v1` by commit 3d917559, `saved-v2` by 81a9ddcf, and the others by the
 * commit or release in their folder's name.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { RunResult } from '../../protocol/worker-messages.ts';

const FOLDERS = [
  'saved-v1',
  'saved-v2',
  'saved-a6967708',
  'saved-2dd8a4c0',
  'saved-f9d5e415',
  'saved-c6beac1b',
  'saved-565d00de',
  'saved-2.0.0',
  'saved-80abd5eb',
  'saved-3.0.0',
  'saved-dca639a5',
];

/** The state of the cluster as a user sees it. */
export interface ClusterFacts {
  seconds: number;
  leader: string | null;
  machines: string[];
  tasks: string[];
  /** Output by command line. */
  commands: Record<string, string[]>;
  /** Contents by path, in the shell of the sample's host. `HOST:PATH` names a file on another host. */
  files: Record<string, string>;
  /** Absent from the samples of earlier releases. */
  raft?: RaftFacts | undefined;
}

interface RaftFacts {
  /** The role, term and votes of each running manager. */
  managers: string[];
  /** The messages that wait for the user, oldest first. Null unless Raft is stepped by hand. */
  held: string[] | null;
}

/** Further facts, of which a sample has those that it is about. */
export interface ShownFacts {
  /** Phrases on the page. */
  says?: string[];
  /** Each service with its desired replicas, sorted. */
  services?: string[];
  /** The hosts that are powered off. */
  off?: string[];
  isCommitRuleOff?: boolean;
  /** The index, term and leader of each, and `kept` or who replaced it. */
  unsafeCommits?: string[];
  /** Each manager with its term, last index and commit index. */
  logs?: string[];
  /** The visitors' mode. */
  visitors?: string | null;
  /** Each visit with its service and state, sorted. */
  visits?: string[];
  /** The items of each tally, and how many were acknowledged, counted and lost. */
  tallies?: string[];
  /** The rate of the background clients. */
  perSecond?: number;
  /** For each task with a CPU cost, that cost in microseconds and its CPU limit. */
  costs?: string[];
  isOverloaded?: boolean;
  /** Each exchange of the followed request, with its kind, server and status. Lookups are left out. */
  followed?: string[];
}

interface SavedItem {
  /** The item's folder and file name. */
  fixture: string;
  path: string;
  text: string;
}

/** A saved item that holds a cluster. */
export interface SavedSample extends SavedItem {
  kind: 'link' | 'embed' | 'session' | 'lesson' | 'storage';
  ask: { host: string };
  shown?: ShownFacts;
  /** The buttons to press, by a pattern for their names, or the addresses to visit in turn, and what each leads to. */
  afterwards?: (ShownFacts & ({ press: string } | { address: string }))[];
  facts: ClusterFacts & {
    [SAVED_VIEW_KEY]: string;
    bookmarks: string[];
    branches?: number;
    /** For each branch: its origin and end, its leader, its running tasks and its bookmarks. */
    branchEnds?: string[];
    /** The lesson that is open, if any, and its step. */
    lessonTitle?: string;
    stepTitle?: string;
    /** Phrases in the lesson's first step. */
    lessonSays?: string[];
    ownLessonTitle?: string;
    ownLessonIsListed?: boolean;
    progress?: unknown;
  };
}

/** An exported progress file. Its finished lessons are sorted in the facts. */
export interface ProgressSample extends SavedItem {
  kind: 'progress';
  facts: { progress: unknown };
}

const allSamples = FOLDERS.flatMap((name) => {
  const folder = fileURLToPath(new URL(`../testdata/${name}/`, import.meta.url));
  return readdirSync(folder)
    .filter((file) => file.endsWith('.facts.json'))
    .map((file) => {
      const sample = JSON.parse(readFileSync(folder + file, 'utf8')) as SavedSample | ProgressSample;
      const path = folder + sample.fixture;
      return { ...sample, fixture: `${name}/${sample.fixture}`, path, text: readFileSync(path, 'utf8').trim() };
    });
});

export const savedSamples: readonly SavedSample[] = allSamples.filter((sample) => sample.kind !== 'progress');
export const progressSamples: readonly ProgressSample[] = allSamples.filter((sample) => sample.kind === 'progress');

/** Ages and column widths depend on when a command runs, not on the saved state. */
const comparable = (line: string): string =>
  line.replace(/(less than a|about an?|\d+) (second|minute|hour|day)s? ago/gi, 'AGO').replace(/ +/g, ' ');

export function expectedFacts({ facts }: SavedSample): ClusterFacts {
  const { seconds, leader, machines, tasks, files, raft } = facts;
  const commands = Object.entries(facts.commands).map(([command, lines]) => [command, lines.map(comparable)]);
  return { seconds, leader, machines, tasks, files, raft, commands: Object.fromEntries(commands) };
}

function raftFacts({ machines, messages, raftHold }: Snapshot): RaftFacts {
  const managers = machines.flatMap(({ name, raft }) => {
    if (!raft) return [];
    const vote = machines.find((other) => other.raft?.raftId === raft.votedFor)?.name ?? raft.votedFor ?? 'nobody';
    const granted = raft.role === 'candidate' ? `, has the votes of ${raft.votesGranted.join(' ')}` : '';
    return `${name} ${raft.role} in term ${raft.term}, voted for ${vote}${granted}`;
  });
  const held = messages
    .filter(({ isPending }) => isPending)
    .map(({ kind, from, to, term }) => `${kind} from ${from} to ${to} in term ${term}`);
  return { managers, held: raftHold ? held : null };
}

export function shownFacts({
  services,
  machines,
  raftHold,
  unsafeCommits,
  visitors,
  network,
  taskLoads = [],
  findings = [],
  followed,
}: Snapshot): Required<Omit<ShownFacts, 'says'>> {
  const applications = visitors?.applications ?? [];
  return {
    services: services.map(({ name, desired }) => `${name} ${desired}`).sort(),
    off: machines.flatMap(({ name, power }) => (power ? [] : name)),
    isCommitRuleOff: raftHold?.isCommitRuleOff ?? false,
    unsafeCommits: (unsafeCommits ?? []).map(
      ({ index, term, leader, replacedBy = 'kept' }) => `${index} ${term} ${leader} ${replacedBy}`,
    ),
    logs: machines.flatMap(({ name, raft }) =>
      raft ? `${name} ${raft.term} ${raft.lastIndex} ${raft.commitIndex}` : [],
    ),
    visitors: visitors?.mode ?? null,
    visits: applications
      .flatMap(({ visits }) => visits.map(({ name, service, state }) => `${name} ${service} ${state}`))
      .sort(),
    tallies: applications.flatMap(({ tallies }) =>
      tallies.map(({ items, acknowledged, counted, lost }) => `${items} ${acknowledged} ${counted} ${lost}`),
    ),
    perSecond: network?.loads.findLast(({ ambient, running }) => ambient && running)?.perSecond ?? 0,
    costs: taskLoads.map(({ cost, limit }) => `${cost} ${limit}`),
    isOverloaded: findings.some(({ code }) => code === 'overloaded'),
    followed: (followed?.exchanges ?? [])
      .filter(({ kind }) => kind !== 'lookup')
      .map(({ kind, server, ended }) => `${kind} ${server?.name} ${ended?.status}`),
  };
}

/** Collects the same facts from an opened sample. `snapshot` must be taken first, because commands take virtual time. */
export async function observedFacts(
  { ask, facts }: SavedSample,
  snapshot: Snapshot,
  run: (host: string, command: string) => Promise<RunResult>,
): Promise<ClusterFacts> {
  const observed: ClusterFacts = {
    seconds: snapshot.now / 1e6,
    leader: snapshot.quorum?.leader ?? null,
    machines: snapshot.machines.map(({ name, power }) => `${name} ${power ? 'on' : 'off'}`),
    tasks: snapshot.tasks.map((task) => `${task.id} ${task.serviceName} ${task.desiredState} ${task.state}`).sort(),
    commands: {},
    files: {},
    raft: facts.raft && raftFacts(snapshot),
  };
  for (const command of Object.keys(facts.commands))
    observed.commands[command] = (await run(ask.host, command)).screen.split('\n').map(comparable);
  for (const name of Object.keys(facts.files)) {
    const [, host = ask.host, path] = /^(?:([\w.-]+):)?(.+)$/.exec(name)!;
    observed.files[name] = (await run(host, `cat ${path}`)).screen;
  }
  return observed;
}
