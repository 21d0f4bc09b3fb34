/**
 * Scenes for a lecture: each has its own cluster, and steps that the presenter plays with one key. The seed is part of the scene, so every run is
 * the same and can be rehearsed. A note describes the state at the end of its step, and a test checks each of its sentences there.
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
  /** The panel beside the Raft view's ring. Absent: the messages. */
  raftPanel?: 'log';
  /** Clients send requests to the published port from the start. */
  clients?: true;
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
const slowManagerLinks = (delayMs: number): SceneMove[] => [
  slowLink('node1', 'node2', delayMs),
  slowLink('node1', 'node3', delayMs),
  slowLink('node2', 'node3', delayMs),
];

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
        note: t`This cluster has slow links and the Raft paper's election timeouts of 150 to 300 ms. Timeouts are random so that managers rarely become candidates at once. Here, both followers happen to have the same one.`,
        moves: [wait(3), ...slowManagerLinks(20), wait(1)],
      },
      {
        note: t`The leader fails. Two managers remain, and a candidate needs both votes.`,
        moves: [plain('power-off', 'node1')],
      },
      {
        note: t`Both time out before either request arrives. Each votes for itself in term 3 and refuses the other, so the vote is split.`,
        // The step ends after both refusals have arrived, and before the next timeout.
        moves: [wait(0.26)],
      },
      {
        note: t`Their new timeouts are further apart, and node3 is first. It gets node2's vote in term 4 and becomes the leader.`,
        moves: [wait(0.15)],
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
        moves: [type('node1', 'docker service scale -d web=9'), wait(1)],
      },
      {
        note: t`It keeps starting elections that it cannot win, so its term is now higher than the leader's. Ask: what happens when it returns?`,
        moves: [wait(15)],
      },
      {
        note: t`It is reconnected. When the leader reaches it again and sees the higher term, the leader steps down. The swarm has no leader, although all three managers are up.`,
        moves: [plain('cable-mend', 'node1'), wait(12.5)],
      },
      {
        note: t`node3 tries first, but its term is out of date. node1 cannot win either: its log is behind, so both of the others refuse their votes.`,
        moves: [wait(13)],
      },
      {
        note: t`node2 is elected again, and node1 follows it. The return has cost the swarm almost half a minute without a leader.`,
        moves: [wait(16)],
      },
    ],
  },
  {
    id: 'dies-mid-commit',
    title: t`The leader fails mid-commit`,
    start: lessonScenario(t`The leader fails mid-commit`, usual),
    view: 'raft',
    raftPanel: 'log',
    steps: [
      {
        note: t`The links between the managers now take 400 ms each way, so that you can watch a log entry travel. All three logs end at entry 35.`,
        moves: [wait(3), ...slowManagerLinks(400), wait(2)],
      },
      {
        note: t`The leader appends the change to its log as entry 36 and sends it to the followers. The entry is dashed, because it is not committed.`,
        moves: [type('node1', 'docker service scale -d web=6'), wait(0.2)],
      },
      {
        note: t`The followers store entry 36, but the leader fails before their replies arrive. Ask: is the change lost?`,
        moves: [wait(0.57), plain('power-off', 'node1')],
      },
      {
        note: t`A majority stored entry 36, so any new leader has it. node2 wins the election and appends entry 37 in its own term.`,
        moves: [wait(15.85)],
      },
      {
        note: t`Once node3 has stored entry 37, the leader commits it, and entry 36 with it.`,
        moves: [wait(0.8)],
      },
      {
        note: t`The change has survived: the service has six desired replicas.`,
        moves: [type('node2', 'docker service ls'), wait(0.1)],
      },
    ],
  },
  {
    id: 'far-behind',
    title: t`A follower is far behind`,
    start: lessonScenario(t`A follower is far behind`, usual),
    view: 'raft',
    raftPanel: 'log',
    steps: [
      { note: t`node3 is powered off. All three logs end at entry 35.`, moves: [wait(3), plain('power-off', 'node3')] },
      {
        note: t`The other two commit forty changes without it. Their logs end at entry 75, while node3's match index stays at 35.`,
        moves: [
          type('node1', 'for i in $(seq 40); do docker node update --label-add n=$i node4 > /dev/null; done'),
          wait(2.5),
        ],
      },
      {
        note: t`node3 restarts. The leader sends it every entry after 35, and the three logs are equal again.`,
        moves: [plain('power-on', 'node3'), wait(2)],
      },
    ],
  },
  {
    id: 'quorum-lost',
    title: t`Quorum lost and restored`,
    start: lessonScenario(t`Quorum lost`, usual),
    view: 'cluster',
    clients: true,
    steps: [
      {
        note: t`Two of the three managers fail at once, and their two tasks with them. The leader has no majority and steps down.`,
        moves: [wait(3), plain('power-off', 'node2'), plain('power-off', 'node3'), wait(25)],
      },
      {
        note: t`Without a quorum, the swarm refuses every change and does not replace the lost tasks. The other two containers keep answering the clients. Only requests to the two failed nodes time out.`,
        moves: [type('node1', 'docker service scale web=8'), wait(5)],
      },
      {
        note: t`--force-new-cluster makes the remaining manager a cluster of its own, with the state it had.`,
        moves: [type('node1', 'docker swarm init --force-new-cluster --advertise-addr 192.168.99.101'), wait(12)],
      },
      {
        note: t`With a leader, the swarm recovers: it marks the two failed nodes Down and replaces their tasks. Four tasks run again.`,
        moves: [wait(35)],
      },
      {
        note: t`Changes are accepted again. Promoting the two workers gives the swarm three managers, so it tolerates one failure.`,
        moves: [type('node1', 'docker node promote node4 node5'), wait(5)],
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
        moves: [type('node1', 'docker service scale -d web=7'), wait(3)],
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
        moves: [wait(20)],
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
    clients: true,
    steps: [
      { note: t`Four tasks run the old image. Ask: how do you replace them without an outage?`, moves: [wait(3)] },
      {
        note: t`Swarm replaces one task, while the other three keep serving. The command sets an update delay of 5 seconds, so the next task has to wait.`,
        moves: [type('node1', 'docker service update -d --image nginx:1.27 --update-delay 5s web'), wait(6)],
      },
      {
        note: t`The other three follow one at a time, each after that delay. All four run the new image, and no request has failed.`,
        moves: [wait(36)],
      },
    ],
  },
];
