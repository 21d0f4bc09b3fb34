/**
 * Scenes for a lecture: each has its own cluster, and steps that the presenter plays with one key. The seed is part of the scene, so every run is
 * the same and can be rehearsed. A test plays each scene and checks what its notes promise.
 */
import { t } from '@lingui/core/macro';
import type { Fault } from '../../protocol/faults.ts';
import type { Start } from '../../protocol/start.ts';
import { lessonScenario, web } from './lesson-scenario.ts';

export interface Scene {
  id: string;
  title: string;
  start: Start;
  view: 'cluster' | 'raft' | 'network' | 'orchestration';
  steps: readonly SceneStep[];
}

export interface SceneStep {
  /** The speaker note. */
  note: string;
  moves: readonly SceneMove[];
}

export type SceneMove =
  | { kind: 'type'; host: string; command: string }
  | { kind: 'fault'; fault: Fault }
  /** Lets virtual time pass before the next move. */
  | { kind: 'wait'; seconds: number };

const type = (host: string, command: string): SceneMove => ({ kind: 'type', host, command });
const wait = (seconds: number): SceneMove => ({ kind: 'wait', seconds });
const plain = (kind: 'power-off' | 'power-on' | 'cable-cut' | 'cable-mend', machine: string): SceneMove => ({
  kind: 'fault',
  fault: { kind, machine },
});
const slowLink = (from: string, to: string, delayMs: number): SceneMove => ({
  kind: 'fault',
  fault: { kind: 'link-quality', from, to, delayMs, jitterMs: 0, loss: 0 },
});

const usual = { managers: 3, workers: 2, services: [web(4)] };

export const lectureScenes: readonly Scene[] = [
  {
    id: 'leader-dies',
    title: t`The leader fails`,
    start: lessonScenario(t`The leader fails`, usual),
    view: 'raft',
    steps: [
      {
        note: t`One of three managers is the leader. Its heartbeats reset the followers' election timers. Ask: what happens if it fails?`,
        moves: [wait(3)],
      },
      {
        note: t`The leader is powered off. The followers do not know yet: each waits 10 to 19 seconds for a heartbeat.`,
        moves: [plain('power-off', 'node1')],
      },
      {
        note: t`The follower whose election timeout expires first requests votes and becomes the leader.`,
        moves: [wait(20)],
      },
      {
        note: t`The old leader restarts, sees the higher term and rejoins as a follower.`,
        moves: [plain('power-on', 'node1'), wait(8)],
      },
    ],
  },
  {
    id: 'split-vote',
    title: t`Split vote`,
    // With timeouts of 150 to 300 ms and links of 20 ms, two followers can become candidates before either request arrives.
    start: lessonScenario(t`Split vote`, { ...usual, seed: 8, profile: 'paper' }),
    view: 'raft',
    steps: [
      {
        note: t`This cluster has slow links and the Raft paper's election timeouts of 150 to 300 ms. Timeouts are random so that managers rarely become candidates at once.`,
        moves: [
          wait(3),
          slowLink('node1', 'node2', 20),
          slowLink('node1', 'node3', 20),
          slowLink('node2', 'node3', 20),
          wait(1),
        ],
      },
      {
        note: t`The leader fails. Two managers remain, and a candidate needs both votes.`,
        moves: [plain('power-off', 'node1')],
      },
      {
        note: t`Both become candidates and vote for themselves, so neither gets a majority. The election in the next term decides.`,
        moves: [wait(2)],
      },
    ],
  },
  {
    id: 'leader-isolated',
    title: t`The leader is isolated`,
    start: lessonScenario(t`The leader is isolated`, usual),
    view: 'raft',
    steps: [
      {
        note: t`The leader keeps running, but it is disconnected from the network. Ask: who is the leader now?`,
        moves: [wait(3), plain('cable-cut', 'node1')],
      },
      {
        note: t`It cannot reach a majority and steps down, and the other two elect a new leader. At no time can two leaders commit.`,
        moves: [wait(25)],
      },
      {
        note: t`A command on the isolated manager fails.`,
        moves: [type('node1', 'docker service scale -d web=9'), wait(8)],
      },
      {
        note: t`Once reconnected, it learns the current term and rejoins as a follower.`,
        moves: [plain('cable-mend', 'node1'), wait(10)],
      },
    ],
  },
  {
    id: 'dies-mid-commit',
    title: t`The leader fails mid-commit`,
    start: lessonScenario(t`The leader fails mid-commit`, usual),
    view: 'raft',
    steps: [
      {
        note: t`The links to the followers now take 400 ms each way, so that you can watch a log entry travel.`,
        moves: [wait(3), slowLink('node1', 'node2', 400), slowLink('node1', 'node3', 400), wait(2)],
      },
      {
        note: t`The leader proposes a change. The followers store it, but the leader fails before their replies arrive. Ask: is the change lost?`,
        moves: [type('node1', 'docker service scale -d web=6'), wait(0.6), plain('power-off', 'node1')],
      },
      {
        note: t`A majority stored the entry, so any new leader has it and commits it. The service scales to six tasks.`,
        moves: [wait(45)],
      },
    ],
  },
  {
    id: 'far-behind',
    title: t`A follower is far behind`,
    start: lessonScenario(t`A follower is far behind`, usual),
    view: 'raft',
    steps: [
      { note: t`One manager is powered off.`, moves: [wait(3), plain('power-off', 'node3'), wait(5)] },
      {
        note: t`The other two commit forty changes without it.`,
        moves: [
          type('node1', 'for i in $(seq 40); do docker node update --label-add n=$i node4 > /dev/null; done'),
          wait(15),
        ],
      },
      {
        note: t`It restarts. The leader finds the last entry on which their logs match and sends the rest.`,
        moves: [plain('power-on', 'node3'), wait(12)],
      },
    ],
  },
  {
    id: 'quorum-lost',
    title: t`Quorum lost and restored`,
    start: lessonScenario(t`Quorum lost`, usual),
    view: 'cluster',
    steps: [
      {
        note: t`Two of the three managers fail at once.`,
        moves: [wait(3), plain('power-off', 'node2'), plain('power-off', 'node3'), wait(25)],
      },
      {
        note: t`Containers keep running on the remaining nodes, but without a quorum the swarm refuses every change.`,
        moves: [type('node1', 'docker service scale web=8'), wait(25)],
      },
      {
        note: t`--force-new-cluster makes the remaining manager a cluster of its own, with the state it had.`,
        moves: [type('node1', 'docker swarm init --force-new-cluster --advertise-addr 192.168.99.101'), wait(30)],
      },
    ],
  },
  {
    id: 'scale-up',
    title: t`A service scales up`,
    start: lessonScenario(t`A service scales up`, usual),
    view: 'cluster',
    steps: [
      { note: t`Four tasks run on five nodes. Ask: where will three more go, and who decides?`, moves: [wait(3)] },
      {
        note: t`The command changes only the desired state. The orchestrator creates the missing tasks, and the scheduler gives each to a node with the fewest.`,
        moves: [type('node1', 'docker service scale -d web=7'), wait(10)],
      },
    ],
  },
  {
    id: 'worker-dies',
    title: t`A worker fails`,
    start: lessonScenario(t`A worker fails`, { ...usual, services: [web(5)] }),
    view: 'cluster',
    steps: [
      {
        note: t`A worker loses power. Ask: how can the managers find out?`,
        moves: [wait(3), plain('power-off', 'node5')],
      },
      {
        note: t`Its heartbeats stop. After a timeout the leader marks it Down and replaces its task on another node.`,
        moves: [wait(40)],
      },
      {
        note: t`The worker returns and stays empty, because Swarm does not move running tasks.`,
        moves: [plain('power-on', 'node5'), wait(20)],
      },
    ],
  },
  {
    id: 'rolling-update',
    title: t`A rolling update`,
    start: lessonScenario(t`A rolling update`, usual),
    view: 'cluster',
    steps: [
      { note: t`Four tasks run the old image. Ask: how do you replace them without an outage?`, moves: [wait(3)] },
      {
        note: t`Swarm replaces one task at a time, while the other three keep serving.`,
        moves: [type('node1', 'docker service update -d --image nginx:1.27 web'), wait(22)],
      },
    ],
  },
];
