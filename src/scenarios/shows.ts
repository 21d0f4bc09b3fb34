/**
 * Scenes for a lecture: each a world of its own and steps that a presenter goes through by one key. The seed is part of the scene, so it goes
 * the same way each time: it can be rehearsed. A test plays every one and looks at what it promises.
 */
import { t } from '@lingui/core/macro';
import type { Fault } from '../protocol/faults.ts';
import type { Start } from '../protocol/start.ts';
import { lessonStart, web } from './lessons/lesson-start.ts';

export interface Show {
  id: string;
  title: string;
  start: Start;
  lens: 'cluster' | 'raft' | 'network' | 'orchestration';
  steps: readonly ShowStep[];
}

export interface ShowStep {
  /** What the audience is told: the presenter's note. */
  note: string;
  moves: readonly ShowMove[];
}

export type ShowMove =
  | { kind: 'type'; host: string; command: string }
  | { kind: 'fault'; fault: Fault }
  /** So much virtual time passes before the next move. */
  | { kind: 'wait'; seconds: number };

const type = (host: string, command: string): ShowMove => ({ kind: 'type', host, command });
const wait = (seconds: number): ShowMove => ({ kind: 'wait', seconds });
const plain = (kind: 'power-off' | 'power-on' | 'cable-cut' | 'cable-mend', machine: string): ShowMove => ({
  kind: 'fault',
  fault: { kind, machine },
});
const slowLink = (from: string, to: string, delayMs: number): ShowMove => ({
  kind: 'fault',
  fault: { kind: 'link-quality', from, to, delayMs, jitterMs: 0, loss: 0 },
});

const usual = { managers: 3, workers: 2, services: [web(4)] };

export const shows: readonly Show[] = [
  {
    id: 'leader-dies',
    title: t`The leader dies`,
    start: lessonStart(t`The leader dies`, usual),
    lens: 'raft',
    steps: [
      {
        note: t`Three managers, one of them leads. Its heartbeats keep the others quiet. Ask: what if it goes?`,
        moves: [wait(3)],
      },
      {
        note: t`Its power is gone. Nobody knows yet: the others wait 10 to 19 seconds for a heartbeat.`,
        moves: [plain('power-off', 'node1')],
      },
      { note: t`The one whose timer ends first asks for votes, and leads.`, moves: [wait(20)] },
      {
        note: t`The old leader comes back, hears of the newer term, and follows.`,
        moves: [plain('power-on', 'node1'), wait(8)],
      },
    ],
  },
  {
    id: 'split-vote',
    title: t`Split vote`,
    // The paper's timers of 150 to 300 ms, and links of 20 ms: so two can ask before they hear of each other.
    start: lessonStart(t`Split vote`, { ...usual, seed: 8, profile: 'paper' }),
    lens: 'raft',
    steps: [
      {
        note: t`The timers of the Raft paper, 150 to 300 milliseconds, and slow links. Random timers are to keep managers from asking at once.`,
        moves: [
          wait(3),
          slowLink('node1', 'node2', 20),
          slowLink('node1', 'node3', 20),
          slowLink('node2', 'node3', 20),
          wait(1),
        ],
      },
      { note: t`The leader goes. Two are left, and both votes are needed.`, moves: [plain('power-off', 'node1')] },
      {
        note: t`Both ask before they hear of each other, each has voted for itself, nobody has two votes. The next term decides.`,
        moves: [wait(2)],
      },
    ],
  },
  {
    id: 'leader-isolated',
    title: t`The leader is cut off`,
    start: lessonStart(t`The leader is cut off`, usual),
    lens: 'raft',
    steps: [
      { note: t`The leader runs on, but its cable is out. Who leads?`, moves: [wait(3), plain('cable-cut', 'node1')] },
      {
        note: t`It hears from no majority and steps down; the other side elects its own. Never two that can write.`,
        moves: [wait(25)],
      },
      {
        note: t`What one types on the wrong side is not done.`,
        moves: [type('node1', 'docker service scale -d web=9'), wait(8)],
      },
      {
        note: t`The cable is in again: it learns the newer term, and follows.`,
        moves: [plain('cable-mend', 'node1'), wait(10)],
      },
    ],
  },
  {
    id: 'dies-mid-commit',
    title: t`The leader dies in mid-commit`,
    start: lessonStart(t`The leader dies in mid-commit`, usual),
    lens: 'raft',
    steps: [
      {
        note: t`The links to the others are slow now, so that an entry can be watched: 400 milliseconds each way.`,
        moves: [wait(3), slowLink('node1', 'node2', 400), slowLink('node1', 'node3', 400), wait(2)],
      },
      {
        note: t`A change is proposed. The others have it, their answers are on the way - and the leader dies. Is it lost?`,
        moves: [type('node1', 'docker service scale -d web=6'), wait(0.6), plain('power-off', 'node1')],
      },
      {
        note: t`Whoever wins has the entry, for it was on a majority. The new leader commits it: six tasks.`,
        moves: [wait(45)],
      },
    ],
  },
  {
    id: 'far-behind',
    title: t`A follower is far behind`,
    start: lessonStart(t`A follower is far behind`, usual),
    lens: 'raft',
    steps: [
      { note: t`One manager is away.`, moves: [wait(3), plain('power-off', 'node3'), wait(5)] },
      {
        note: t`The others go on without it: forty changes.`,
        moves: [
          type('node1', 'for i in $(seq 40); do docker node update --label-add n=$i node4 > /dev/null; done'),
          wait(15),
        ],
      },
      {
        note: t`It comes back. The leader finds where their logs agree and sends the rest.`,
        moves: [plain('power-on', 'node3'), wait(12)],
      },
    ],
  },
  {
    id: 'quorum-lost',
    title: t`Quorum lost, and repaired`,
    start: lessonStart(t`Quorum lost`, usual),
    lens: 'cluster',
    steps: [
      {
        note: t`Two of three managers go at once.`,
        moves: [wait(3), plain('power-off', 'node2'), plain('power-off', 'node3'), wait(25)],
      },
      {
        note: t`Containers run on, on every machine that has power. But nothing can be changed.`,
        moves: [type('node1', 'docker service scale web=8'), wait(25)],
      },
      {
        note: t`On the one that is left a new cluster is made out of what it knows.`,
        moves: [type('node1', 'docker swarm init --force-new-cluster --advertise-addr 192.168.99.101'), wait(30)],
      },
    ],
  },
];
