// @module-tag slow
/** Plays each scene, and checks every sentence that it says and every answer that it offers against the cluster. */

import { expect, test } from 'vitest';
import { plainText, textsOf } from '../../../course/format/blocks.ts';
import { blocksOf, type Step } from '../../../course/format/lesson.ts';
import { readInline } from '../../../course/format/markdown/read-inline.ts';
import { sceneMoves, sceneView } from '../../../course/talks/scene.ts';
import { sampleOf } from '../../../diagnosis/what-if/differences.ts';
import { logOf } from '../../../docker/raft-logs.ts';
import { cached } from '../../../lib/cached.ts';
import { rankScore } from '../../../lib/statistics.ts';
import { openLocalSession } from '../../../node/library/local-session.ts';
import { type EventKind, isKind } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { type PlayedStep, playScene } from '../../talks/play-scene.ts';
import { shippedScenes } from '../../talks/shipped.ts';

const machine = ({ machines }: Snapshot, host: string) => machines.find(({ name }) => name === host)!;
const raft = (snapshot: Snapshot, host: string) => machine(snapshot, host).raft!;
const clients = ({ network }: Snapshot) => network!.loads[0]!;
const managers = ({ machines }: Snapshot) => machines.flatMap(({ name, raft }) => (raft ? [{ name, ...raft }] : []));
const roles = (snapshot: Snapshot) => Object.fromEntries(managers(snapshot).map(({ name, role }) => [name, role]));
const heldMessages = ({ raftHold, messages }: Snapshot) =>
  raftHold && messages.flatMap(({ raft, dropped, kind, to }) => (raft && !dropped ? [`${kind} to ${to}`] : []));
const decisionOf = ({ after }: PlayedStep, host: string) => raft(after, host).arrivals!.at(-1)!.decision;
const downNodes = ({ nodes }: Snapshot) =>
  nodes.flatMap((node) => (node.state === 'down' ? [node.machine] : [])).sort();
const eventsOf = <Kind extends EventKind>({ events }: PlayedStep, kind: Kind) => events.filter(isKind(kind));
const hostsOf = (stop: PlayedStep, kind: EventKind) => eventsOf(stop, kind).map((event) => event.machine);

function timeoutAt(snapshot: Snapshot, host: string): number {
  const { electionTimerStarted, electionTimeout } = raft(snapshot, host);
  return electionTimerStarted + electionTimeout;
}

/** The containers that really run, whatever the managers count. */
const containers = ({ machines }: Snapshot, host?: string) =>
  machines
    .filter(({ name, power }) => power && name === (host ?? name))
    .flatMap((one) => one.containers.filter(({ state }) => state === 'running'));
const fewestContainers = (states: Snapshot[]) => Math.min(...states.map((state) => containers(state).length));
const versions = (snapshot: Snapshot) =>
  containers(snapshot)
    .map(({ image }) => /:([\d.]+)/.exec(image)?.[1])
    .sort();

/** Returns the last index of each running manager's log. Fails if the scene does not show the logs. */
function shownLogEnds({ scene, index, after }: PlayedStep): number[] {
  expect(sceneView(scene, index)).toEqual({ view: 'raft', raftPanel: 'log' });
  return managers(after).map(({ lastIndex }) => lastIndex);
}

function expectLeaderPoweredOff({ before, after }: PlayedStep): void {
  expect(machine(after, before.quorum!.leader!).power).toBe(false);
}

function expectChangeRefused({ command, after }: PlayedStep): void {
  expect(command?.screen.join('')).toContain('The swarm does not have a leader');
  expect(after.services[0]?.desired).toBe(4);
}

const output = ({ command }: PlayedStep) => command!.screen.join(' ').trim();
const answerers = (stop: PlayedStep) => [...output(stop).matchAll(/Hostname: (\S+)/g)].map(([, name]) => name!);
const leaders = (snapshot: Snapshot) =>
  managers(snapshot)
    .filter(({ role }) => role === 'leader')
    .map(({ name }) => name)
    .join();
const running = ({ tasks }: Snapshot) => tasks.filter(({ state }) => state === 'running');
const taskIds = (snapshot: Snapshot) =>
  running(snapshot)
    .map(({ id }) => id)
    .sort()
    .join();
const newTasks = ({ before, after }: PlayedStep) =>
  after.tasks.filter(({ id }) => !before.tasks.some((old) => old.id === id));
const taskAddresses = ({ network }: Snapshot) =>
  network!.endpoints.flatMap(({ task, interfaces }) =>
    task ? interfaces.map(({ address }) => address.split('/')[0]) : [],
  );
const virtualIps = ({ network }: Snapshot) => network!.balancers.map(({ virtualIp }) => virtualIp);
const brokenTask = ({ tasks }: Snapshot) => tasks.find(({ image }) => image.includes(':v2'))!;
const updateState = ({ after }: PlayedStep) => after.services[0]!.updateStatus?.state;

function expectFourTasksOnFiveNodes({ after }: PlayedStep): void {
  expect([containers(after).length, after.nodes.length]).toEqual([4, 5]);
}

function expectOneLeaderOfThree({ after }: PlayedStep): void {
  expect(roles(after)).toEqual({ node1: 'leader', node2: 'follower', node3: 'follower' });
}

const elections = new Map<Step, Promise<number[][]>>();

/** Returns the seconds without a leader in each variant of the step's experiment. */
function electionsOf({ scene, index }: PlayedStep): Promise<number[][]> {
  const step = scene.steps[index]!;
  return cached(elections, step, async () => {
    const { subject, setting, value } = step.predict!.experiment!;
    const changes = value ? [{ name: value, lines: [`!${setting} ${value}`] }] : [];
    const { call } = await openLocalSession(scene.start);
    const { answer } = await call({ call: 'what-if', question: { subject, changes } });
    return answer!.variants.map(({ runs }) => sampleOf(runs, 'leaderless'));
  });
}

const shareOf = (sample: readonly number[], matches: (seconds: number) => boolean): number =>
  sample.filter(matches).length / sample.length;

type Checks = Record<string, (stop: PlayedStep) => void | Promise<void>>;

const totalOf = ({ taskLoads }: Snapshot, field: 'waiting' | 'answering' | 'cores') =>
  taskLoads!.reduce((sum, load) => sum + load[field], 0);
const queuedTasks = ({ taskLoads }: Snapshot) =>
  taskLoads!
    .flatMap(({ task, waiting }) => (waiting > 4 ? [task] : []))
    .sort()
    .join();

const scalingToSeven: Record<string, (stop: PlayedStep) => void> = {
  'The command changes only the desired state.': (stop) =>
    expect(eventsOf(stop, 'service.updated').map(({ data }) => data)).toEqual([
      { name: 'web', replicas: { from: 4, to: 7 } },
    ]),
  'The orchestrator creates the missing tasks, and the scheduler gives each to a node with the fewest.': (stop) => {
    expect(eventsOf(stop, 'task.created')).toHaveLength(3);
    expect(stop.after.machines.map(({ name }) => containers(stop.after, name).length).sort()).toEqual([1, 1, 1, 2, 2]);
  },
};

/** By scene, a check for each sentence of its notes and of the feedback that the class sees. */
const checks: Record<string, Checks> = {
  'leader-dies': {
    'One of three managers is the leader.': expectOneLeaderOfThree,
    "Its heartbeats reset the followers' election timers.": ({ during }) => {
      for (const host of ['node2', 'node3'])
        expect(new Set(during.map((state) => raft(state, host).electionTimerStarted)).size).toBeGreaterThan(2);
    },
    'Raft allows one leader per term.': ({ after }) =>
      expect([leaders(after), ...managers(after).map(({ term }) => term)]).toEqual(['node1', 2, 2, 2]),
    'The leader is powered off.': expectLeaderPoweredOff,
    'The followers do not know yet: each waits 10 to 19 seconds, its election timeout.': ({ after }) => {
      for (const host of ['node2', 'node3']) {
        const { leaderMachine, electionTimeout } = raft(after, host);
        expect(leaderMachine).toBe('node1');
        expect(electionTimeout).toBeGreaterThanOrEqual(10e6);
        expect(electionTimeout).toBeLessThanOrEqual(19e6);
      }
    },
    'Each follower has a random timeout, and that of node2 is about to expire.': ({ after }) => {
      expect(roles(after)).toEqual({ node2: 'follower', node3: 'follower' });
      expect(timeoutAt(after, 'node2') - after.now).toBeLessThan(100_000);
    },
    'A candidate begins a new term, votes for itself and asks the others.': (stop) => {
      expect(timeoutAt(stop.before, 'node2')).toBeLessThan(timeoutAt(stop.before, 'node3'));
      expect(hostsOf(stop, 'raft.election.started')).toEqual(['node2']);
      expect(Math.abs(timeoutAt(stop.before, 'node2') - stop.after.now)).toBeLessThan(100_000);
      expect(raft(stop.after, 'node2')).toMatchObject({ role: 'candidate', term: 3, votedFor: 'node2' });
    },
    'Its request is held on the link.': ({ after }) =>
      expect(heldMessages(after)).toEqual(['raft.vote-request to node3']),
    "node3 has not voted in term 3, and node2's log of changes is as up to date as its own.": (stop) => {
      expect(decisionOf(stop, 'node3').code).toBe('log-up-to-date');
      expect(heldMessages(stop.after)).toEqual(['raft.vote-reply to node2']);
    },
    'Each manager votes once per term, so only one can win.': ({ after }) =>
      expect([leaders(after), ...managers(after).map(({ votedFor }) => votedFor)]).toEqual(Array(3).fill('node2')),
    'Two of three are a majority, the quorum.': (stop) =>
      expect(decisionOf(stop, 'node2')).toMatchObject({ yes: 2, needed: 2 }),
    'Each copy draws other timeouts, and a few need a second round.': async (stop) => {
      const share = shareOf((await electionsOf(stop))[0]!, (seconds) => seconds > 19.1);
      expect(share).toBeGreaterThan(0);
      expect(share).toBeLessThan(0.25);
    },
    'The old leader restarts, sees the higher term and rejoins as a follower.': ({ before, after }) =>
      expect(raft(after, 'node1')).toMatchObject({
        role: 'follower',
        term: raft(before, 'node2').term,
        leaderMachine: 'node2',
      }),
  },
  'split-vote': {
    "This cluster has the Raft paper's election timeouts of 150 to 300 ms.": ({ after }) => {
      for (const host of ['node2', 'node3']) {
        expect(raft(after, host).electionTimeout).toBeGreaterThanOrEqual(150_000);
        expect(raft(after, host).electionTimeout).toBeLessThanOrEqual(300_000);
      }
    },
    'Timeouts are random so that managers rarely become candidates at once.': ({ after }) =>
      expect(raft(after, 'node2').electionTimeout).toBeGreaterThan(raft(after, 'node2').electionTimeoutBase),
    'Here, timers and messages are held, so that you can force that case.': ({ after }) =>
      expect(heldMessages(after)).toEqual([]),
    'The leader fails.': expectLeaderPoweredOff,
    'Two managers remain, and a candidate needs both votes.': ({ after }) => {
      expect(roles(after)).toEqual({ node2: 'candidate', node3: 'candidate' });
      expect(after.quorum?.needed).toBe(2);
    },
    'Both followers time out before either request arrives.': ({ after }) =>
      expect(heldMessages(after)).toEqual(['raft.vote-request to node2', 'raft.vote-request to node3']),
    'Each votes for itself in term 3 and refuses the other, so the vote is split.': (stop) => {
      for (const host of ['node2', 'node3']) {
        expect(raft(stop.after, host)).toMatchObject({ role: 'candidate', term: 3, votesGranted: [host] });
        expect(decisionOf(stop, host).code).toBe('already-voted');
      }
    },
    'Term 4 is new, so node2 becomes a follower and has a vote to give.': ({ after }) =>
      expect(raft(after, 'node2')).toMatchObject({ role: 'follower', term: 4, votedFor: 'node3' }),
    'The followers time out together, so the first round fails.': async (stop) =>
      expect(shareOf((await electionsOf(stop))[1]!, (seconds) => seconds > 0.2)).toBeGreaterThan(0.8),
    'node3 leads term 4, and term 3 has ended without a leader.': (stop) => {
      expect(eventsOf(stop, 'raft.leader')).toMatchObject([{ data: { term: 4, votes: ['node3', 'node2'] } }]);
      expect(roles(stop.after)).toEqual({ node2: 'follower', node3: 'leader' });
    },
  },
  'leader-isolated': {
    'One of three managers is the leader.': expectOneLeaderOfThree,
    'The leader keeps running, but it is disconnected from the network.': ({ after }) =>
      expect(machine(after, 'node1')).toMatchObject({ cable: false, raft: { role: 'leader' } }),
    'node1 cannot reach a majority and steps down, and the other two elect a new leader.': ({ after }) =>
      expect(roles(after)).toEqual({ node1: 'follower', node2: 'leader', node3: 'follower' }),
    'At no time can two leaders commit.': ({ before, after }) =>
      expect(raft(after, 'node1').commitIndex).toBe(raft(before, 'node1').commitIndex),
    'A command on the isolated manager fails.': expectChangeRefused,
    "It keeps starting elections that it cannot win, so its term is now higher than the leader's.": ({
      before,
      after,
    }) => {
      expect(raft(after, 'node1')).toMatchObject({ role: 'candidate', votesGranted: ['node1'] });
      expect(raft(after, 'node1').term).toBeGreaterThan(raft(before, 'node1').term);
      expect(raft(after, 'node1').term).toBeGreaterThan(raft(after, 'node2').term);
      expect(raft(after, 'node2').role).toBe('leader');
    },
    'It is reconnected.': ({ after }) => expect(machine(after, 'node1').cable).toBe(true),
    'When the leader reaches it again and sees the higher term, the leader steps down.': (stop) =>
      expect(eventsOf(stop, 'raft.stepped-down')).toMatchObject([
        { machine: 'node2', data: { was: 'leader', term: raft(stop.after, 'node1').term } },
      ]),
    'The swarm has no leader, although all three managers are up.': ({ after }) =>
      expect(roles(after)).toEqual({ node1: 'candidate', node2: 'follower', node3: 'follower' }),
    'node3 tries first, but its term is out of date.': (stop) => {
      expect(hostsOf(stop, 'raft.election.started')).toEqual(['node3', 'node1']);
      expect(eventsOf(stop, 'raft.vote')[0]?.data.reasonCode?.code).toBe('stale-term');
    },
    'node1 cannot win: its log is behind, so both of the others refuse their votes.': (stop) => {
      for (const host of ['node2', 'node3']) expect(decisionOf(stop, host).code).toBe('log-behind');
      expect(eventsOf(stop, 'raft.leader')).toEqual([]);
    },
    'node2 is elected again, and node1 follows it.': ({ after }) => {
      expect(roles(after)).toEqual({ node1: 'follower', node2: 'leader', node3: 'follower' });
      expect(raft(after, 'node1').leaderMachine).toBe('node2');
    },
    'The return has cost the swarm almost half a minute without a leader.': (stop) => {
      const seconds = (eventsOf(stop, 'raft.leader')[0]!.at - stop.before.quorum!.leaderlessSince!) / 1e6;
      expect(seconds).toBeGreaterThan(25);
      expect(seconds).toBeLessThan(30);
    },
  },
  'dies-mid-commit': {
    'Messages are held on their links, so that you can watch a log entry travel.': ({ after }) =>
      expect(heldMessages(after)).toEqual([]),
    'All three logs end at entry 35.': (stop) => expect(shownLogEnds(stop)).toEqual([35, 35, 35]),
    'The leader appends the change to its log as entry 36 and sends it to the followers.': (stop) => {
      expect(shownLogEnds(stop)).toEqual([36, 35, 35]);
      expect(raft(stop.after, 'node1').entries.at(-1)?.note).toBe('web 4 → 6');
      expect(stop.after.messages.filter(({ kind }) => kind === 'raft.append').map(({ to }) => to)).toEqual([
        'node2',
        'node3',
      ]);
    },
    'The entry is dashed, because it is not committed.': ({ after }) =>
      expect(raft(after, 'node1').commitIndex).toBe(35),
    'The followers store entry 36, but the leader fails before their replies arrive.': (stop) => {
      expect(shownLogEnds(stop)).toEqual([36, 36]);
      expectLeaderPoweredOff(stop);
      expect(heldMessages(stop.after)).toEqual(Array(2).fill('raft.append-reply to node1'));
    },
    'Voters compare their last entries, whether those are committed or not.': (stop) => {
      expect(decisionOf(stop, 'node3')).toMatchObject({ candidate: { index: 36 }, voter: { index: 36 } });
      expect(raft(stop.after, 'node3').commitIndex).toBe(35);
    },
    'A majority stored entry 36, so any new leader has it.': ({ after }) => {
      for (const host of ['node2', 'node3'])
        expect(raft(after, host).entries).toContainEqual({ index: 36, term: 2, note: 'web 4 → 6' });
    },
    'node2 wins the election and appends entry 37 in its own term.': (stop) => {
      expect(shownLogEnds(stop)).toEqual([37, 36]);
      expect(raft(stop.after, 'node2')).toMatchObject({ role: 'leader', term: 3, commitIndex: 35 });
      expect(raft(stop.after, 'node2').entries.at(-1)?.term).toBe(3);
    },
    'Once node3 has stored entry 37, the leader commits it, and entry 36 with it.': (stop) => {
      expect(shownLogEnds(stop)).toEqual([38, 37]);
      expect(raft(stop.after, 'node2').commitIndex).toBe(37);
    },
    'The change has survived: the service has six desired replicas.': ({ command }) =>
      expect(command?.screen.at(-1)).toMatch(/ web .* \d\/6 /),
  },
  'far-behind': {
    'node3 is powered off.': ({ after }) => expect(machine(after, 'node3').power).toBe(false),
    'All three logs end at entry 35.': (stop) =>
      expect(shownLogEnds({ ...stop, after: stop.during.at(-1)! })).toEqual([35, 35, 35]),
    'The other two commit forty changes without it.': ({ before, after }) => {
      for (const host of ['node1', 'node2'])
        expect(raft(after, host).commitIndex - raft(before, host).commitIndex).toBe(40);
    },
    "Their logs end at entry 75, while node3's match index stays at 35.": (stop) => {
      expect(shownLogEnds(stop)).toEqual([75, 75]);
      expect(raft(stop.after, 'node1').peers.find((peer) => peer.machine === 'node3')?.matchIndex).toBe(35);
    },
    'node3 restarts.': ({ after }) => expect(raft(after, 'node3').role).toBe('follower'),
    'The leader sends it every entry after 35, and the three logs are equal again.': (stop) => {
      expect(eventsOf(stop, 'raft.snapshot.restored')).toEqual([]);
      expect(new Set(shownLogEnds(stop)).size).toBe(1);
      expect(raft(stop.after, 'node3').entries).toEqual(raft(stop.after, 'node1').entries);
    },
  },
  'quorum-lost': {
    'The quorum is two of three managers.': ({ after }) =>
      expect([after.quorum?.needed, managers(after).length]).toEqual([2, 3]),
    'Four tasks run on five nodes.': expectFourTasksOnFiveNodes,
    'Two of the three managers fail at once, and their two tasks with them.': ({ before, after }) => {
      expect(Object.keys(roles(after))).toEqual(['node1']);
      expect([containers(before).length, containers(after).length]).toEqual([4, 2]);
    },
    'The leader has no majority and steps down.': (stop) => {
      expect(hostsOf(stop, 'raft.stepped-down')).toEqual(['node1']);
      expect(stop.after.quorum?.leader).toBeNull();
    },
    'Without a quorum, the swarm refuses every change and does not replace the lost tasks.': (stop) => {
      expectChangeRefused(stop);
      expect(containers(stop.after)).toHaveLength(2);
    },
    'The other two containers keep answering the clients.': ({ before, after }) => {
      const { byContainer } = clients(before);
      const answering = Object.entries(clients(after).byContainer).filter(([id, count]) => count !== byContainer[id]);
      expect(answering).toHaveLength(2);
    },
    'Only requests to the two failed nodes time out.': ({ before, after }) => {
      expect(Object.keys(clients(after).byFailure)).toEqual(['timed out (node unreachable)']);
      // The clients ask the five nodes in turn.
      const [earlier, now] = [clients(before), clients(after)];
      expect((now.failed - earlier.failed) / (now.sent - earlier.sent)).toBe(2 / 5);
    },
    'It makes the remaining manager a cluster of its own, with the state it had.': ({ before, after, command }) => {
      expect(command?.exit).toBe(0);
      expect(raft(after, 'node1')).toMatchObject({ role: 'leader', members: ['node1'] });
      expect(after.tasks.map(({ id }) => id)).toEqual(before.tasks.map(({ id }) => id));
    },
    'With a leader, the swarm recovers: it marks the two failed nodes Down and replaces their tasks.': (stop) => {
      expect(downNodes(stop.after)).toEqual(['node2', 'node3']);
      expect(eventsOf(stop, 'task.created')).toHaveLength(2);
    },
    'Four tasks run again.': ({ after }) => expect(containers(after)).toHaveLength(4),
    'Changes are accepted again.': ({ command }) => expect(command?.exit).toBe(0),
    'Promoting the two workers gives the swarm three managers, so it tolerates one failure.': ({ after }) => {
      expect(roles(after)).toEqual({ node1: 'leader', node4: 'follower', node5: 'follower' });
      expect(raft(after, 'node1').members).toHaveLength(3);
    },
  },
  'scale-up': {
    'Four tasks run on five nodes.': expectFourTasksOnFiveNodes,
    ...scalingToSeven,
  },
  'rush-hour': {
    ...scalingToSeven,
    'We assume that a request takes 200 ms of CPU time.': ({ after }) =>
      expect(after.taskLoads).toMatchObject(Array(4).fill({ cost: 200_000, capacity: 5 })),
    'Swarm never scales by itself, so the requests queue.': ({ after }) =>
      expect(queuedTasks(after)).toBe(taskIds(after)),
    'Only new requests are shared, so the old queues shrink slowly.': ({ before, after }) =>
      expect(totalOf(after, 'waiting')).toBeLessThan(totalOf(before, 'waiting')),
    'A core answers five a second, however many tasks share it.': ({ after }) =>
      expect([running(after).length, Math.round(totalOf(after, 'cores'))]).toEqual([15, 10]),
  },
  'worker-dies': {
    'Five tasks run on five nodes.': ({ after }) =>
      expect(after.machines.map(({ name }) => containers(after, name).length)).toEqual([1, 1, 1, 1, 1]),
    'A heartbeat says that its node is alive.': ({ during }) =>
      expect(during.flatMap(({ nodes }) => nodes.filter(({ silence }) => silence))).toEqual([]),
    'Only four of the five tasks run, but nothing has told the managers yet.': ({ after }) => {
      expect([after.services[0]!.running, containers(after).length]).toEqual([5, 4]);
      expect(downNodes(after)).toEqual([]);
    },
    'Its heartbeats stop.': ({ during }) =>
      expect(during.some(({ nodes }) => nodes.some((node) => node.machine === 'node5' && node.silence))).toBe(true),
    'After about 15 seconds without a heartbeat, the leader marks node5 Down and replaces its task.': ({
      before,
      during,
      after,
    }) => {
      // The last heartbeat came up to 5 seconds before the power failed.
      const seconds = (during.find((state) => downNodes(state).length > 0)!.now - before.now) / 1e6;
      expect(seconds).toBeGreaterThan(9);
      expect(seconds).toBeLessThan(16);
      expect(downNodes(after)).toEqual(['node5']);
      expect([containers(before).length, containers(after).length]).toEqual([4, 5]);
    },
    'The worker returns and stays empty, because Swarm does not move running tasks.': ({ before, after }) => {
      expect(downNodes(after)).toEqual([]);
      expect(containers(after, 'node5')).toEqual([]);
      expect(containers(after)).toEqual(containers(before));
    },
  },
  'rolling-update': {
    'Four tasks run the old image.': ({ after }) => expect(versions(after)).toEqual(['1.26', '1.26', '1.26', '1.26']),
    'Swarm replaces one task, while the other three keep serving.': ({ before, during, after }) => {
      expect(versions(after)).toEqual(['1.26', '1.26', '1.26']);
      expect(fewestContainers(during)).toBe(3);
      expect(clients(after).answered).toBeGreaterThan(clients(before).answered);
    },
    'The command sets an update delay of 5 seconds, so the next task has to wait.': (stop) => {
      expect(sceneMoves(stop.scene.steps[stop.index]!)[0]).toMatchObject({
        command: expect.stringContaining('--update-delay 5s'),
      });
      expect(eventsOf(stop, 'task.created')).toHaveLength(1);
    },
    'The other three follow one at a time, each after the delay.': (stop) => {
      const started = stop.after.tasks.filter(({ state }) => state === 'running').sort((a, b) => a.since - b.since);
      expect(
        started.slice(1).map(({ createdAt }, index) => Math.round((createdAt - started[index]!.since) / 1e6)),
      ).toEqual([5, 5, 5]);
      expect(fewestContainers(stop.during)).toBe(3);
    },
    'All four run the new image, and no request has failed.': ({ after }) => {
      expect(versions(after)).toEqual(['1.27', '1.27', '1.27', '1.27']);
      expect(after.services[0]?.updateStatus?.state).toBe('completed');
      expect(clients(after).failed).toBe(0);
    },
  },
  'routing-mesh': {
    'The two tasks of web run on node2 and node3.': ({ after }) =>
      expect(
        running(after)
          .map((task) => task.machine)
          .sort(),
      ).toEqual(['node2', 'node3']),
    'Every node accepts a published port, and the routing mesh forwards to a task.': (stop) => {
      expect(containers(stop.after, 'node1')).toEqual([]);
      expect(answerers(stop)).toHaveLength(1);
    },
    'Each task answers with its name.': (stop) => expect(output(stop)).toMatch(/^Hostname: web\.[12]$/),
    "A node's load balancer does not prefer its own task: it takes all tasks in turn.": (stop) =>
      expect(answerers(stop).join()).toMatch(/^(web\.1,web\.2|web\.2,web\.1),\1$/),
    'The mesh cannot help a client that calls a dead node.': (stop) => {
      expect(running(stop.after).filter((task) => task.machine === 'node2')).toHaveLength(2);
      expect(output(stop)).toMatch(/^curl: \((7|28)\)/);
    },
    'The other nodes still answer.': async ({ scene }) => {
      const probe = { title: '', text: [], run: ['node1: curl -s node1 node2 | grep Hostname', 'wait 1'] };
      const played = await playScene({ ...scene, steps: [...scene.steps, probe] });
      expect(answerers(played.at(-1)!)).toHaveLength(2);
    },
  },
  'service-discovery': {
    'Three tasks of api and the container client share an overlay network.': ({ after }) => {
      const attached = after.network!.endpoints.filter(({ interfaces }) =>
        interfaces.some(({ networkName }) => networkName === 'inside'),
      );
      expect(attached.map(({ name }) => name.split('.')[0]).sort()).toEqual(['api', 'api', 'api', 'client']);
    },
    "The name resolves to the service's virtual IP, 10.0.1.2.": (stop) => {
      expect(output(stop)).toBe('10.0.1.2');
      expect(virtualIps(stop.after)).toContain('10.0.1.2');
    },
    'Behind the virtual IP, each new connection goes to the next task.': (stop) =>
      expect(answerers(stop).sort()).toEqual(['api.1', 'api.2', 'api.3']),
    'The virtual IP outlives the tasks, so a caller can remember it.': (stop) => expect(output(stop)).toBe('10.0.1.2'),
    'All three tasks are new.': (stop) => {
      expect(running(stop.after)).toHaveLength(3);
      expect(newTasks(stop)).toEqual(running(stop.after));
    },
  },
  'failing-health-check': {
    'Two healthy tasks run version 1.': ({ after }) =>
      expect(containers(after)).toMatchObject(
        Array(2).fill({ health: 'healthy', image: expect.stringContaining(':v1') }),
      ),
    'The check is curl -f localhost, and an update starts a new task before it stops an old one.': ({ scene }) =>
      expect(scene.setup!.join()).toMatch(/--health-cmd "curl -f localhost" --health-interval 3s .* start-first/),
    'The container runs, but its task stays in Starting until a check succeeds.': ({ after }) => {
      const { id, state } = brokenTask(after);
      expect(state).toBe('starting');
      expect(containers(after).find(({ taskId }) => taskId === id)?.failedCheck?.output).toContain('500');
    },
    'Swarm stops the unhealthy task, which never got a request.': ({ after }) => {
      expect(brokenTask(after)).toMatchObject({ state: 'failed', err: expect.stringContaining('unhealthy') });
      expect(Object.keys(clients(after).byContainer)).toHaveLength(2);
    },
    'This service is set to roll back, so both tasks of version 1 stay.': (stop) => {
      expect(updateState(stop)).toBe('rollback_completed');
      expect(taskIds(stop.after)).toBe(taskIds(stop.before));
    },
    'Without a check, Running only means that a process exists.': ({ after }) =>
      expect(running(after)).toMatchObject(Array(2).fill({ image: expect.stringContaining(':v2') })),
    'Now every request gets the error.': ({ during, after }) => {
      const [earlier, now] = [clients(during.at(-31)!), clients(after)];
      expect([now.answered - earlier.answered, now.failed - earlier.failed]).toEqual([0, 6]);
      expect(Object.keys(now.byFailure)).toEqual(['server error']);
    },
  },
};

/** Says for each answer of a question whether the cluster has done that. */
type Outcome = (stop: PlayedStep) => Record<string, boolean> | Promise<Record<string, boolean>>;

/** Plays a command on node1 in place of the step's own actions. */
async function succeedsInstead({ scene, index }: PlayedStep, command: string): Promise<boolean> {
  const probe = { title: '', text: [], run: [`node1: ${command}`, 'wait 30'] };
  const played = await playScene({ ...scene, steps: [...scene.steps.slice(0, index), probe] });
  return played.at(-1)!.command?.exit === 0;
}

/** By scene, the outcome of each question in order. */
const outcomes: Record<string, Outcome[]> = {
  'leader-dies': [
    (stop) => ({
      'They start an election': hostsOf(stop, 'raft.election.started').length > 0,
      'They wait for a heartbeat': managers(stop.after).every(({ leaderMachine }) => leaderMachine === 'node1'),
      'They mark it Down': downNodes(stop.after).length > 0,
    }),
    ({ after }) => ({
      node3: timeoutAt(after, 'node3') < timeoutAt(after, 'node2'),
      node2: timeoutAt(after, 'node2') < timeoutAt(after, 'node3'),
    }),
    ({ after }) => {
      const { role, term } = raft(after, 'node2');
      return {
        'a candidate in term 3': role === 'candidate' && term === 3,
        'a candidate in term 2': role === 'candidate' && term === 2,
        'the leader of term 3': role === 'leader',
      };
    },
    ({ after }) => {
      const { votedFor } = raft(after, 'node3');
      return {
        'Yes, I vote for you': votedFor === 'node2',
        'No, I vote for myself': votedFor === 'node3',
        'Wait, I will ask node1 first': !votedFor,
      };
    },
    ({ after: { quorum } }) => ({
      'Three, one per manager': quorum?.needed === 3,
      'One, only its own': quorum?.needed === 1,
      'Two of three': quorum?.needed === 2,
    }),
    ({ after }) => ({ True: leaders(after) === 'node1', False: raft(after, 'node1').leaderMachine === 'node2' }),
    async (stop) => {
      const [sample = []] = await electionsOf(stop);
      return {
        'Mostly 10 to 20 seconds': shareOf(sample, (seconds) => seconds >= 10 && seconds <= 20) > 0.5,
        'The same time in every copy': new Set(sample).size === 1,
        'Mostly under 5 seconds': shareOf(sample, (seconds) => seconds < 5) > 0.5,
      };
    },
  ],
  'split-vote': [
    ({ after: { quorum } }) => ({
      'One: its own vote': quorum?.needed === 1,
      'Two: both that are left': quorum?.needed === 2,
      'Three: one per manager': quorum?.needed === 3,
    }),
    ({ after }) => ({
      'node2, with two votes': leaders(after) === 'node2',
      'node3, with two votes': leaders(after) === 'node3',
      'Neither of the candidates': managers(after).every(({ name, votedFor }) => votedFor === name),
    }),
    (stop) => ({
      'No, it has voted already': decisionOf(stop, 'node2').code === 'already-voted',
      'Nothing, it is a rival': heldMessages(stop.after)!.length === 0,
      'Yes, in a new term': raft(stop.after, 'node2').votedFor === 'node3',
    }),
    ({ after }) => {
      const terms = managers(after).flatMap(({ entries }) => entries.flatMap(({ term }) => (term > 2 ? [term] : [])));
      return {
        'Term 4, but not term 3': terms.join() === '4',
        'Terms 3 and 4': terms.includes(3),
        'Neither 3 nor 4': terms.length === 0,
      };
    },
    async (stop) => {
      const [random = [], fixed = []] = await electionsOf(stop);
      const score = rankScore(random, fixed);
      return {
        'Elections get quicker': score < -4,
        'Elections get slower': score > 4,
        'It makes no difference': Math.abs(score) <= 4,
      };
    },
  ],
  'leader-isolated': [
    ({ after }) => {
      const { role } = raft(after, 'node1');
      return {
        'A follower': role === 'follower',
        'A candidate': role === 'candidate',
        'The leader': role === 'leader',
      };
    },
    ({ after }) => ({
      'Only node1, just as before': leaders(after) === 'node1',
      'Only one of the others': /^node[23]$/.test(leaders(after)),
      'node1 and another one': leaders(after).startsWith('node1,'),
    }),
    ({ command, before, after }) => ({
      'You get an error': command?.exit === 1,
      'It is stored for later': raft(after, 'node1').lastIndex > raft(before, 'node1').lastIndex,
      'New tasks start there': containers(after, 'node1').length > containers(before, 'node1').length,
    }),
    ({ after }) => {
      const lead = raft(after, 'node1').term - raft(after, leaders(after)).term;
      return { "Below the leader's": lead < 0, "Equal to the leader's": lead === 0, "Above the leader's": lead > 0 };
    },
    ({ after }) => ({
      'It goes on leading': leaders(after) === 'node2',
      'It gives up its role': raft(after, 'node2').role === 'follower',
      'It expels node1': !raft(after, 'node2').members.includes('node1'),
    }),
    (stop) => {
      const votes = ['node2', 'node3'].filter((host) => raft(stop.after, host).votedFor === 'node1').length;
      return { 'Neither of them': votes === 0, 'Just one of them': votes === 1, 'Both of them': votes === 2 };
    },
    (stop) => {
      const seconds = (eventsOf(stop, 'raft.leader')[0]!.at - stop.before.quorum!.leaderlessSince!) / 1e6;
      return Object.fromEntries([15, 30, 60].map((guess) => [`About ${guess} seconds`, Math.abs(seconds - guess) < 5]));
    },
  ],
  'dies-mid-commit': [
    (stop) => ({
      "Only the leader's": shownLogEnds(stop).join() === '36,35,35',
      "Only the followers'": shownLogEnds(stop).join() === '35,36,36',
      'All three at once': shownLogEnds(stop).join() === '36,36,36',
    }),
    ({ after }) => {
      const committed = after.machines.flatMap((one) => ((logOf(one)?.commitIndex ?? 0) > 35 ? [one.name] : []));
      return {
        'Only the leader': committed.join() === 'node1',
        'The two followers': committed.join() === 'node2,node3',
        'None of the three yet': committed.length === 0,
      };
    },
    ({ after }) => {
      const { votedFor, lastIndex } = raft(after, 'node3');
      return {
        'No, it refuses': votedFor !== 'node2',
        'Yes, the logs are equal': votedFor === 'node2' && lastIndex === 36,
        'Yes, but it deletes entry 36': lastIndex < 36,
      };
    },
    ({ after }) => {
      const { entries, commitIndex } = raft(after, leaders(after));
      const isKept = entries.some(({ index, term }) => index === 36 && term === 2);
      return {
        'It deletes it from its log': !isKept,
        'It keeps it, uncommitted': isKept && commitIndex < 36,
        'It commits it right away': commitIndex >= 36,
      };
    },
    ({ after }) => {
      const { commitIndex, entries } = raft(after, 'node2');
      return {
        'Entry 36, but not 37': commitIndex === 36,
        'Entry 37, but not 36': !entries.some(({ index }) => index === 36),
        'Both entries, 36 and 37': commitIndex === 37,
      };
    },
    (stop) => ({
      'Six, as requested': output(stop).includes('/6'),
      'Four, as before': output(stop).includes('/4'),
      'None, until a retry': output(stop).includes('/0'),
    }),
  ],
  'far-behind': [
    ({ before, after }) => {
      const count = raft(after, 'node1').commitIndex - raft(before, 'node1').commitIndex;
      return { 'None of them': count === 0, 'All of them': count === 40, 'Only the first': count === 1 };
    },
    (stop) => {
      const hasSnapshot = eventsOf(stop, 'raft.snapshot.restored').length > 0;
      const hasAll = raft(stop.after, 'node3').lastIndex >= 75;
      return {
        'A snapshot of the state': hasSnapshot,
        'Only the newest entry': !hasAll,
        'Each entry that it lacks': hasAll && !hasSnapshot,
      };
    },
  ],
  'quorum-lost': [
    ({ after }) => ({
      Nobody: leaders(after) === '',
      'node1, as before': leaders(after) === 'node1',
      'One of the workers': /node[45]/.test(leaders(after)),
    }),
    ({ after }) => {
      const { length } = containers(after);
      return { 'None at all': length === 0, 'Two, as now': length === 2, 'All eight': length === 8 };
    },
    async (stop) => ({
      '`node promote node4 node5`': await succeedsInstead(stop, 'docker node promote node4 node5'),
      '`node rm --force node2 node3`': await succeedsInstead(stop, 'docker node rm --force node2 node3'),
      '`swarm init --force-new-cluster`': leaders(stop.after) === 'node1',
    }),
    ({ after }) => {
      const { length } = containers(after);
      return {
        'Two, the survivors': length === 2,
        'Four, as at the start': length === 4,
        'Eight, as last requested': length === 8,
      };
    },
    ({ after }) => {
      const spare = managers(after).length - after.quorum!.needed;
      return { 'Any one of them': spare === 1, 'Any two of them': spare === 2, 'Still none': spare === 0 };
    },
  ],
  'scale-up': [
    (stop) => {
      const counts = stop.after.machines.map(({ name }) => containers(stop.after, name).length);
      return {
        'Three on the empty one': containers(stop.after, 'node4').length === 3,
        'Only on the two workers': containers(stop.after, 'node1').length === 0,
        'One or two on each of them': counts.every((count) => count === 1 || count === 2),
      };
    },
  ],
  'rush-hour': [
    (stop) => ({
      True: newTasks(stop).length > 0,
      False: taskIds(stop.after) === taskIds(stop.before),
    }),
    (stop) => ({
      'All seven tasks': queuedTasks(stop.after) === taskIds(stop.after),
      'The three new tasks': newTasks(stop).some(({ id }) => queuedTasks(stop.after).includes(id)),
      'The four old tasks': queuedTasks(stop.after) === taskIds(stop.before),
    }),
    ({ after }) => {
      const isNear = (rate: number) => Math.abs(totalOf(after, 'answering') - rate) < 2;
      return { 'About 50': isNear(50), 'About 55': isNear(55), 'All of them': isNear(60) };
    },
  ],
  'worker-dies': [
    (stop) => ({
      'node5 is Ready': /node5 +Ready/.test(output(stop)),
      'node5 is Down': /node5 +Down/.test(output(stop)),
      'node5 has left': !output(stop).includes('node5'),
    }),
    (stop) => {
      const old = stop.before.tasks.find((task) => task.machine === 'node5')!;
      const same = stop.after.tasks.find(({ id }) => id === old.id)!;
      return {
        'It moves to another node': same.machine !== 'node5',
        'A new task replaces it': newTasks(stop)[0]?.slot === old.slot,
        'It waits for node5': same.desiredState === 'running',
      };
    },
    ({ after }) => ({
      True: containers(after, 'node5').length === 0,
      False: running(after).some((task) => task.machine === 'node5'),
    }),
  ],
  'rolling-update': [
    ({ after }) => {
      const stopped = 4 - containers(after).length;
      return { 'One of the four': stopped === 1, 'Two of the four': stopped === 2, 'All four at once': stopped === 4 };
    },
    ({ after }) => {
      const { failed, sent } = clients(after);
      return {
        'About a quarter': failed > sent / 8,
        'Not a single one': failed === 0,
        'One for each task': failed === 4,
      };
    },
  ],
  'routing-mesh': [
    (stop) => ({
      'It refuses the connection': answerers(stop).length === 0,
      'It starts a task for it': newTasks(stop).length > 0,
      'It forwards the request': answerers(stop).length === 1,
    }),
    (stop) => {
      const { slot } = running(stop.after).find((task) => task.machine === 'node2')!;
      const own = answerers(stop).filter((name) => name === `web.${slot}`).length;
      return { 'Both tasks, in turn': own === 2, 'Its own task, always': own === 4, 'Its own task, mostly': own === 3 };
    },
    (stop) => ({
      'Yes, the mesh takes over': stop.command!.exit === 0,
      'No, they get no answer': output(stop).includes('timed out'),
    }),
  ],
  'service-discovery': [
    (stop) => {
      const found = output(stop).split(' ');
      const isOfTask = taskAddresses(stop.after).includes(found[0]);
      return {
        'Three, one for each task': found.length === 3,
        'One, that of a task': found.length === 1 && isOfTask,
        'One, which no task has': found.length === 1 && !isOfTask,
      };
    },
    (stop) => {
      const names = new Set(answerers(stop));
      const local = `api.${running(stop.after).find((task) => task.machine === 'node1')!.slot}`;
      return {
        'Each of the three, in turn': names.size === 3,
        'Always the one on node1': names.size === 1 && names.has(local),
        'Always the same far one': names.size === 1 && !names.has(local),
      };
    },
    (stop) => {
      const isOfTask = taskAddresses(stop.after).includes(output(stop).split(' ')[0]);
      const isSame = virtualIps(stop.before).includes(output(stop));
      return {
        'A new virtual IP': !isOfTask && !isSame,
        'The same virtual IP': isSame,
        "The new tasks' addresses": isOfTask,
      };
    },
  ],
  'failing-health-check': [
    ({ after }) => {
      const { state } = brokenTask(after);
      return { Pending: state === 'pending', Running: state === 'running', Starting: state === 'starting' };
    },
    ({ after }) => {
      const { failed, lastSecond } = clients(after);
      return {
        'None at any time': failed === 0,
        'A third, for a while': failed > 0 && lastSecond.failed === 0,
        'Half, from now on': lastSecond.failed > 0,
      };
    },
    (stop) => ({
      'It rolls the update back': updateState(stop) === 'rollback_completed',
      'It completes the update': updateState(stop) === 'completed',
      'It pauses the update': updateState(stop) === 'paused',
    }),
  ],
};

function sentencesOf(step: Step): string[] {
  const texts = [readInline(step.predict?.because ?? ''), ...blocksOf(step).flatMap(textsOf)];
  return texts.map(plainText).flatMap((text) => (text ? text.split(/(?<=[.?]) /) : []));
}

const scenes = shippedScenes();

test.each(scenes)('the notes and the right answers of $id are true, and the other answers false', async (scene) => {
  const questions = [...outcomes[scene.id]!];
  for (const stop of await playScene(scene)) {
    const step = scene.steps[stop.index]!;
    for (const sentence of sentencesOf(step))
      try {
        await checks[scene.id]?.[sentence]?.(stop);
      } catch (cause) {
        throw new Error(`“${step.title}” says: ${sentence}`, { cause });
      }
    if (step.mark) expect(output(stop), step.title).toContain(step.mark);
    if (!step.predict) continue;
    const { question, answers, right } = step.predict;
    const claimed = Object.fromEntries(answers.map((answer, index) => [answer, index === right]));
    expect(await questions.shift()!(stop), question).toEqual(claimed);
  }
  expect(questions).toEqual([]);
});

test.each(scenes)('every sentence of $id has a check', ({ id, steps }) => {
  expect(Object.keys(checks[id] ?? {}).sort()).toEqual(steps.flatMap(sentencesOf).sort());
});
