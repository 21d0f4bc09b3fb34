import { describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { LAPTOP } from '../../../../protocol/start.ts';
import { modelOf, testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { taskOf, withMachine, withNode } from '../../../../testing/fixtures/ui/snapshots.ts';
import { staleView, watchedSwarm } from '../../../../testing/fixtures/ui/watched.ts';
import { overviewModel } from './model.ts';

const steady = testCluster(3, 2, web(5));
const nodeOf = (snapshot: Snapshot, name: string) => modelOf(snapshot).nodes.find((node) => node.name === name)!;
const words = (snapshot: Snapshot, name: string) => {
  const { role, notes } = nodeOf(snapshot, name);
  return [role, ...notes.map(({ text, countdown }) => countdown ?? text)];
};
const silence = { heardAt: 0, downAt: 30e6, periods: 6 };

describe('the model of the Overview', () => {
  it('names each role, and has no notes while all is well', () => {
    expect(['node1', 'node2', 'node4'].map((name) => words(steady, name))).toEqual([
      ['Manager'],
      ['Leader'],
      ['Worker'],
    ]);
  });

  it("shows the laptop as the user's computer until it joins a swarm", () => {
    const laptop = { ...steady.machines[3]!, ...LAPTOP };
    const outside = { ...steady, quorum: null, machines: [{ ...laptop, swarm: 'inactive' as const, nodeId: null }] };
    expect(words(outside, 'laptop')).toEqual([
      'Your computer',
      LAPTOP.address,
      expect.stringContaining('docker-machine create'),
    ]);
    expect(words({ ...steady, machines: [laptop] }, 'laptop')).toEqual(['Worker']);
  });

  it("lists a node's labels, and counts those that have no room", () => {
    const labelled = (labels: Record<string, string>) => words(withNode(steady, 'node4', { labels }), 'node4');
    expect(labelled({ disk: 'ssd', gpu: '' })).toEqual(['Worker', 'disk=ssd', 'gpu']);
    expect(labelled({ zone: 'a', disk: 'ssd', rack: '1' })).toEqual(['Worker', 'disk=ssd', '2 more labels']);
  });

  it('has no tile for a global task that was given up before it started', () => {
    const given = taskOf('web', 0, 9, 'node1', 'pending', steady.now, { desiredState: 'shutdown' });
    const { tiles } = nodeOf({ ...steady, tasks: [...steady.tasks, given] }, 'node1');
    expect(tiles).toHaveLength(nodeOf(steady, 'node1').tiles.length);
  });

  it('shows each slot once on a node that is off, and no task that never got there and was given up', () => {
    const off = withMachine(steady, 'node4', { power: false });
    const { slot } = steady.tasks.find(({ machine }) => machine === 'node4');
    const again = taskOf('web', 0, slot, 'node4', 'ready', steady.now, { createdAt: steady.now });
    const never = taskOf('web', 0, 9, 'node4', 'assigned', steady.now, { desiredState: 'shutdown', containerId: null });
    const { tiles } = nodeOf({ ...off, tasks: [...off.tasks, again, never] }, 'node4');
    expect(tiles.map(({ label }) => label)).toEqual([`web.${slot}`]);
  });

  it('drops an old failure in a slot that was scaled away, but not one that was never restarted', () => {
    const failed = taskOf('web', 0, 9, 'node1', 'failed', steady.now, { desiredState: 'shutdown', successor: null });
    const later = { ...steady, now: steady.now + 60e6, tasks: [...steady.tasks, failed] };
    const names = (snapshot: Snapshot) => nodeOf(snapshot, 'node1').tiles.map(({ name }) => name);
    expect(names(later)).not.toContain('web.9');
    expect(names({ ...later, services: [{ ...steady.services[0]!, left: 1 }] })).toContain('web.9');
  });

  it('draws bare tables as empty only beside a volume that has rows', () => {
    const holding = (unit: 'row' | 'table') => ({
      volumes: [
        { name: 'data', anonymous: false, createdAt: 0, empty: false, containers: [], contents: { unit, count: 1 } },
      ],
    });
    const alone = withMachine(steady, 'node4', holding('table'));
    expect(nodeOf(alone, 'node4').holdings.volumes).toMatchObject([{ fill: 'full', states: ['1 table'] }]);
    const beside = withMachine(alone, 'node5', holding('row'));
    expect(nodeOf(beside, 'node4').holdings.volumes).toMatchObject([{ fill: 'none', states: ['0 rows'] }]);
  });

  it("sums a node up in one line, and shows the leader's belief only while it is wrong", () => {
    const summary = (snapshot: Snapshot) => {
      const { line, belief } = nodeOf(snapshot, 'node4');
      return [line.wordings[0], belief?.wordings[0]];
    };
    const off = withMachine(steady, 'node4', { power: false });
    const cut = withMachine(steady, 'node4', { cable: false, troubles: { diskFull: true } });
    expect(summary(withNode(steady, 'node4', { state: 'unknown', silence }))).toEqual([
      'Worker · Unknown: reconnecting',
      undefined,
    ]);
    expect(summary(withNode(steady, 'node4', { silence })), 'a node that has only lost its relay').toEqual([
      'Worker',
      undefined,
    ]);
    expect(summary(steady)).toEqual(['Worker', undefined]);
    expect(summary(withNode(off, 'node4', { silence }))).toEqual(['Powered off', 'Leader sees: Ready']);
    expect(summary(withNode(off, 'node4', { state: 'down' }))).toEqual(['Powered off · Marked Down', undefined]);
    expect(summary(withNode(cut, 'node4', { state: 'down' }))).toEqual([
      'Worker · Disconnected +1',
      'Leader sees: Down',
    ]);
  });

  it('puts a node on a network only while it has a container there', () => {
    const cluster = testCluster(3, 2, [...web(1), { name: 'db', replicas: 1, networks: ['backend'] }]);
    const { nodes } = modelOf(withMachine(cluster, 'node5', { power: false }));
    const hasDb = ({ tiles }) => tiles.some(({ name }) => name === 'db.1');
    expect(nodes.map(({ networks }) => networks)).toEqual(
      nodes.map((node) => (!node.power ? [] : hasDb(node) ? ['backend', 'ingress'] : ['ingress'])),
    );
  });

  it('keeps the port of a running node that has lost it, as one that is lacking', () => {
    const { nodes } = modelOf(withMachine(withMachine(steady, 'node4', { power: false }), 'node5', { cable: false }));
    expect(nodes.slice(3)).toMatchObject([
      { ports: [80], lackingPorts: [] },
      { ports: [], lackingPorts: [80] },
    ]);
  });

  it('stays equal from one heartbeat to the next', () => {
    const raft = { ...steady.machines[0]!.raft!, electionTimerStarted: steady.now + 1000 };
    expect(modelOf({ ...withMachine(steady, 'node1', { raft }), now: steady.now + 2000 })).toEqual(modelOf(steady));
  });

  it('shows the tasks of a node without power as stopped while the managers still count them', () => {
    const off = withNode(withMachine(steady, 'node4', { power: false }), 'node4', { silence });
    expect(words(off, 'node4')).toEqual(['Powered off', 'down']);
    expect(nodeOf(off, 'node4').tiles).toMatchObject([
      { name: 'web.4', look: 'failed', states: ['Stopped'], canBeKilled: false, networks: [] },
    ]);
  });

  it('explains a healthy node that a new leader lists as Unknown', () => {
    expect(words(withNode(steady, 'node4', { state: 'unknown', silence }), 'node4')).toEqual([
      'Worker',
      'Unknown: reconnecting',
    ]);
  });

  it('shows that the containers of a disconnected node still run', () => {
    const cut = withNode(withMachine(steady, 'node4', { cable: false }), 'node4', { state: 'down' });
    expect(words(cut, 'node4')).toEqual(['Worker', 'Marked Down', 'Disconnected']);
    expect(nodeOf(cut, 'node4').tiles[0]).toMatchObject({ look: 'stranded', canBeKilled: true });
  });

  it("counts a candidate's votes against the quorum, and spells out an overdue timer", () => {
    const raft = { ...steady.machines[0]!.raft!, role: 'candidate' as const, votesGranted: ['node1'] };
    const later = { ...withMachine(steady, 'node1', { raft }), now: steady.now + 5e6 };
    expect(words(later, 'node1')).toEqual(['Candidate', '1 vote, needs 2']);
    expect(words(later, 'node3')).toEqual(['Manager', 'election']);
  });

  it('names the images while a service runs two versions', () => {
    const updated = { ...steady, services: [{ ...steady.services[0]!, image: 'web:2.0' }] };
    expect(nodeOf(updated, 'node1').tiles[0]).toMatchObject({ outdated: true, states: ['web:1.0', '1.0'] });
  });

  it('keeps only the latest ended task of a slot that keeps failing', () => {
    const failures = [1, 2, 3].map((at) =>
      taskOf('web', 0, 9, 'node1', 'failed', steady.now, { id: `f${at}`, createdAt: steady.now + at }),
    );
    const { tiles } = nodeOf({ ...steady, tasks: [...steady.tasks, ...failures] }, 'node1');
    expect(tiles.map(({ ref }) => ref).slice(1)).toEqual(['task:f3']);
  });

  it('keeps running containers, with their names and colours, when no manager is left', () => {
    const headless = { ...steady, quorum: null, nodes: [], services: [], tasks: [] };
    const model = overviewModel(headless, headless, new Map([['web', { hueIndex: 3, label: 'web' }]]));
    expect(model.nodes[3]?.tiles).toMatchObject([{ label: 'web.4', hueIndex: 3, look: 'running' }]);
    expect(model.raft).toMatchObject({ titles: ['Raft: no manager is running'], hasQuorum: false });
  });

  it.each([
    ['lost-quorum', 'Raft: quorum lost'],
    ['no-leader', 'Raft: no known leader'],
    ['unreachable', 'Raft: state unknown'],
  ] as const)('names no leader and counts no managers while a watched swarm is stale: %s', (cause, title) => {
    const { nodes, raft } = modelOf({ ...watchedSwarm(), stale: staleView(cause) });
    expect(nodes.map(({ role }) => role)).toEqual(['Manager', 'Manager', 'Manager', 'Worker']);
    expect(raft?.titles).toEqual([title]);
  });

  it("shows a watched swarm's host-mode ports where their tasks run, and no port on a node that is Down", () => {
    const swarm = watchedSwarm();
    const modes = ['ingress', 'host'] as const;
    const services = swarm.services.map((service, index) => ({
      ...service,
      ports: [{ published: 80 + index, target: 80, protocol: 'tcp' as const, mode: modes[index]! }],
    }));
    const hostPorts = [{ published: 81, target: 80, protocol: 'tcp' as const }];
    const tasks = swarm.tasks.map((task) => (task.serviceName === 'db' ? { ...task, hostPorts } : task));
    const published = { ...swarm, services, tasks };
    expect(nodeOf(published, 'node1')).toMatchObject({ ports: [80], hostPorts: [] });
    expect(nodeOf(published, 'node4')).toMatchObject({ ports: [80, 81], hostPorts: [81] });
    expect(nodeOf(withNode(published, 'node4', { state: 'down' }), 'node4').ports).toEqual([]);
  });

  it('draws a watched swarm, which reports no containers, from its tasks and services', () => {
    const watched = withMachine(steady, 'node4', { known: 'node', containers: [] });
    expect(nodeOf(watched, 'node4').tiles).toMatchObject([
      { look: 'running', networks: ['ingress'], canBeKilled: false },
    ]);
  });

  it('counts the winner of an election as leader before it has committed its first entry', () => {
    const elected = {
      ...withMachine(steady, 'node2', { isLeader: false }),
      quorum: { ...steady.quorum!, leader: null },
    };
    expect(words(elected, 'node2')).toEqual(['Leader']);
    expect(modelOf(elected).raft?.titles[0]).toBe('Raft: 3 of 3 managers, quorum 2, term 3');
  });

  it.each([
    ['without power', { power: false, raft: null }],
    ['that drops its port', { closedPorts: [{ port: 2377, protocol: 'tcp' }] }],
  ])('marks the Raft link of a manager %s as broken', (_, change) => {
    expect(modelOf(withMachine(steady, 'node3', change)).raft?.links).toEqual([
      { from: 'node1', to: 'node2', broken: false },
      { from: 'node2', to: 'node3', broken: true },
    ]);
  });
});
