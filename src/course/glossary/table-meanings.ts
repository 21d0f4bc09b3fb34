/** Says what the headings and the states in Docker's tables mean. A table is recognised by its headings. */
import { t } from '@lingui/core/macro';
import type { TextRange } from '../../protocol/line-repair.ts';
import { glossary, type TermId } from './glossary.ts';

export interface Meaning extends TextRange {
  text: string;
}

interface Column {
  heading: string;
  /** Explains a cell, or returns undefined. */
  cell?(text: string): string | undefined;
}

const define = (id: TermId): string => glossary[id].definition;

/** Explains a cell by its first word, which leaves out the age in `Running 5 minutes ago`. */
const byFirstWord = (meanings: Readonly<Record<string, string>>): Column['cell'] => {
  const byWord = new Map(Object.entries(meanings));
  return (text) => byWord.get(text.split(' ')[0]!);
};

const NODES: Record<string, Column> = {
  ID: {
    heading: t`The node's ID, which it got when it joined.`,
    cell: (text) => (text.endsWith('*') ? t`The star marks the node that has answered this command.` : undefined),
  },
  HOSTNAME: { heading: t`The name of the node's host. Commands accept it in place of the ID.` },
  STATUS: {
    heading: t`Whether the leader gets the node's heartbeats.`,
    cell: byFirstWord({
      Ready: t`The node's heartbeats arrive, as far as the leader knows.`,
      Down: t`The node has left or its heartbeats have stopped, so the leader has given up its tasks.`,
      Unknown: t`The leader has not heard from the node yet, as after an election.`,
    }),
  },
  AVAILABILITY: {
    heading: t`Whether the scheduler may give the node tasks. You set it with docker node update.`,
    cell: byFirstWord({
      Active: t`The node may get new tasks, as long as it is Ready.`,
      Pause: t`The node gets no new tasks, but keeps those that it has.`,
      Drain: define('drain'),
    }),
  },
  'MANAGER STATUS': {
    heading: t`A manager's part in Raft. It is empty for a worker.`,
    cell: byFirstWord({
      Leader: define('leader'),
      Reachable: define('follower'),
      Unreachable: t`A manager that the leader cannot reach. It cannot vote, but still counts towards the total.`,
    }),
  },
  'ENGINE VERSION': { heading: t`The version of Docker on the node.` },
};

const SERVICES: Record<string, Column> = {
  ID: { heading: t`The beginning of the service's ID. Commands accept it in place of the name.` },
  NAME: { heading: t`The service's name. In a stack, it begins with the stack's name.` },
  MODE: {
    heading: t`Whether the service runs a number of replicas, one task on every node, or a job.`,
    cell: (text) => define(text.endsWith('job') ? 'job' : text === 'global' ? 'global-service' : 'replicated-service'),
  },
  REPLICAS: { heading: t`The tasks that the managers list as Running, and the desired number.`, cell: replicasText },
  IMAGE: { heading: t`The image that new tasks of the service run.` },
  PORTS: {
    heading: t`The ports that the routing mesh publishes on every node.`,
    cell: (text) => {
      const [, published, target] = /^\*:([\d-]+)->([\d-]+)\/\w+$/.exec(text) ?? [];
      return published && target && t`Port ${published} of every node leads to port ${target} of one of the tasks.`;
    },
  },
};

function replicasText(text: string): string | undefined {
  const [, running, desired] = /^(\d+)\/(\d+)/.exec(text) ?? [];
  if (!running || !desired) return undefined;
  const counts = t`Tasks listed as Running: ${running}. Desired: ${desired}.`;
  if (running === desired) return counts;
  const reason =
    Number(running) > Number(desired)
      ? t`The extra ones are still stopping, or are on a node that is Down and cannot report their end.`
      : t`docker service ps shows what the others are doing.`;
  return `${counts} ${reason}`;
}

const TASKS: Record<string, Column> = {
  ID: { heading: t`The beginning of the task's ID, which is not the ID of its container.` },
  NAME: {
    heading: t`The service's name and the task's slot. A global service has the node's ID in place of a slot.`,
    cell: (text) => (text.startsWith('\\_') ? t`An earlier task of the same slot, kept as history.` : undefined),
  },
  IMAGE: { heading: t`The image that the task was created with.` },
  NODE: { heading: t`The node that the task was assigned to. It is empty until the scheduler has found one.` },
  'DESIRED STATE': {
    heading: t`The state that the managers want the task to reach.`,
    cell: byFirstWord({
      Running: t`The managers want this task to run.`,
      Ready: t`The task may be prepared, but has to wait for a delay or for the old task to stop.`,
      Shutdown: t`The managers no longer want this task. It will never run again.`,
      Complete: t`The task belongs to a job, and should run until it is done.`,
      Remove: t`The task is deleted as soon as it has stopped.`,
    }),
  },
  'CURRENT STATE': {
    heading: t`The last state that the managers know of, and since when. It is outdated if the node is Down.`,
    cell: byFirstWord({
      New: t`The task has been created, and waits for its network addresses.`,
      Pending: t`The task waits for the scheduler to find it a node.`,
      Assigned: t`The task has a node, which has not confirmed it yet.`,
      Accepted: t`The node has received the task.`,
      Preparing: t`The node is pulling the image and creating the container.`,
      Ready: t`The container has been created, and waits to be started.`,
      Starting: t`The container is starting, or has not passed its health check yet.`,
      Running: t`The container was running when its node last reported.`,
      Complete: t`The container has exited with code 0.`,
      Failed: t`The container has exited with an error, become unhealthy or could not start.`,
      Shutdown: t`The task was stopped because the managers no longer wanted it.`,
      Rejected: t`The task could not be prepared, for example because its image is missing.`,
      Orphaned: t`The task's node was removed, or has been Down for too long.`,
    }),
  },
  ERROR: { heading: t`Why the task has failed or is waiting. --no-trunc shows the whole text.` },
  PORTS: { heading: t`Only ports that are published in host mode. docker service ls shows those of the routing mesh.` },
};

const CONTAINERS: Record<string, Column> = {
  'CONTAINER ID': { heading: t`The beginning of the container's ID. Only this host knows the container.` },
  IMAGE: { heading: t`The image that the container was created from.` },
  COMMAND: { heading: t`The command that the container runs. The container ends when this does.` },
  CREATED: { heading: t`How long ago the container was created.` },
  STATUS: {
    heading: t`Whether the container runs, since when, and how its health check stands.`,
    cell: (text) => {
      if (text.startsWith('Exited'))
        return t`The container has ended. Its exit code is in parentheses: 0 means success.`;
      return text.includes('health') ? define('health-check') : undefined;
    },
  },
  PORTS: { heading: t`The container's ports. Only those with an arrow are published by the container itself.` },
  NAMES: { heading: t`The container's name. That of a task is made of its service, its slot and its ID.` },
};

const NETWORKS: Record<string, Column> = {
  'NETWORK ID': { heading: t`The beginning of the network's ID.` },
  NAME: { heading: t`The network's name.`, cell: byFirstWord({ ingress: define('ingress') }) },
  DRIVER: { heading: t`The kind of network.`, cell: byFirstWord({ overlay: define('overlay-network') }) },
  SCOPE: { heading: t`Whether the network belongs to the whole swarm, or only to this host.` },
};

/** Each table, after the headings that only it has. */
const TABLES: readonly (readonly [RegExp, Record<string, Column>])[] = [
  [/HOSTNAME|MANAGER STATUS/, NODES],
  [/\bMODE\b|REPLICAS/, SERVICES],
  [/(DESIRED|CURRENT) STATE/, TASKS],
  [/CONTAINER ID +IMAGE|\bNAMES\b/, CONTAINERS],
  [/NETWORK ID/, NETWORKS],
];

/** Returns the meanings in one row of the table that has this `header`. The row may be the header itself. */
export function meaningsInRow(header: string, row: string): Meaning[] {
  const columns = TABLES.find(([headings]) => headings.test(header))?.[1];
  const headings = [...header.matchAll(/\S+( \S+)*/g)];
  return headings.flatMap(({ 0: heading, index }, position) => {
    const column = columns?.[heading];
    const padded = row.slice(index, headings[position + 1]?.index);
    const cell = padded.trim();
    const text = row === header ? column?.heading : cell && column?.cell?.(cell);
    const from = index + padded.indexOf(cell);
    return text ? { from, to: from + cell.length, text } : [];
  });
}
