/** Samples of saved work, each with the facts that a user saw when it was saved. They must open in every release. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { RunResult } from '../../protocol/worker-messages.ts';

const folder = fileURLToPath(new URL('../testdata/saved-v1/', import.meta.url));

/** The state of the cluster as a user sees it. */
export interface ClusterFacts {
  seconds: number;
  leader: string | null;
  machines: string[];
  tasks: string[];
  /** Output by command line. */
  commands: Record<string, string[]>;
  /** Contents by path, in the shell of the sample's host. */
  files: Record<string, string>;
}

export interface SavedSample {
  kind: 'link' | 'embed' | 'session' | 'lesson' | 'storage';
  /** File name of the saved item. */
  fixture: string;
  path: string;
  text: string;
  ask: { host: string };
  facts: ClusterFacts & {
    lens: string;
    bookmarks: string[];
    branches?: number;
    lessonTitle?: string;
    stepTitle?: string;
    progress?: unknown;
  };
}

export const savedSamples: readonly SavedSample[] = readdirSync(folder)
  .filter((name) => name.endsWith('.facts.json'))
  .map((name) => {
    const sample = JSON.parse(readFileSync(folder + name, 'utf8')) as SavedSample;
    const path = folder + sample.fixture;
    return { ...sample, path, text: readFileSync(path, 'utf8').trim() };
  });

/** Ages and column widths depend on when a command runs, not on the saved state. */
const comparable = (line: string): string =>
  line.replace(/(less than a|about an?|\d+) (second|minute|hour|day)s? ago/gi, 'AGO').replace(/ +/g, ' ');

export function expectedFacts({ facts }: SavedSample): ClusterFacts {
  const { seconds, leader, machines, tasks, files } = facts;
  const commands = Object.entries(facts.commands).map(([command, lines]) => [command, lines.map(comparable)]);
  return { seconds, leader, machines, tasks, files, commands: Object.fromEntries(commands) };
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
  };
  for (const command of Object.keys(facts.commands))
    observed.commands[command] = (await run(ask.host, command)).screen.split('\n').map(comparable);
  for (const path of Object.keys(facts.files)) observed.files[path] = (await run(ask.host, `cat ${path}`)).screen;
  return observed;
}
