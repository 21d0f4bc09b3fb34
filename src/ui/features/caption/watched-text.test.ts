import { describe, expect, test } from 'vitest';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { taskOf, withNode } from '../../../testing/fixtures/ui/snapshots.ts';
import { staleView, watchedSwarm } from '../../../testing/fixtures/ui/watched.ts';
import { ageText, describeHealthy, describeProblems, describeStale } from './watched-text.ts';

const healthy = watchedSwarm();
const workerDown = withNode(healthy, 'node4', { state: 'down' });

const withServices = (snapshot: Snapshot, ...changes: Partial<ServiceView>[]): Snapshot => ({
  ...snapshot,
  services: snapshot.services.map((service, index) => ({ ...service, ...changes[index] })),
});

function read(snapshot: Snapshot): string {
  const { lead, rest } = describeProblems(snapshot)!;
  return `${lead} | ${rest}`.replaceAll('\u00a0', ' ');
}

describe('the problems of a watched swarm', () => {
  test('a healthy swarm has none, and neither has a job that is under way', () => {
    expect(describeProblems(healthy)).toBeNull();
    expect(describeProblems(withServices(healthy, { completed: 1, running: 1, live: 1 }))).toBeNull();
  });

  test("a task on a dead node is missing, and Docker's count is explained", () => {
    expect(read(withServices(workerDown, {}, { live: 0 }))).toBe(
      'node4 is Down. db has 0 of 1 tasks running. | Docker still lists db 1/1, because it counts tasks on lost nodes.',
    );
  });

  test('a service whose tasks were replaced is not short', () => {
    expect(read(withServices(workerDown, { running: 4, live: 3 }))).toBe(
      'node4 is Down. | Every service has all its tasks.',
    );
  });

  test('all problems are named, the worst service first', () => {
    const updateStatus = { state: 'paused', message: '' };
    const failed = taskOf('db', 1, 9, 'node1', 'failed', 0, { err: 'non-zero exit (1)' });
    const snapshot = withServices(workerDown, { running: 2, live: 2, updateStatus }, { running: 0, live: 0 });
    expect(read({ ...snapshot, tasks: [failed] })).toBe(
      'node4 is Down. Tasks are missing: db 0/1 and web 2/3. The update of web is paused. | db: Last error: non-zero exit (1).',
    );
  });

  test('an unreachable manager comes with what is left of the fault tolerance', () => {
    const manager = { leader: false, reachability: 'unreachable', address: '' } as const;
    const members = healthy.quorum!.members.map((member) => ({ ...member, reachable: member.machine !== 'node3' }));
    expect(read({ ...withNode(healthy, 'node3', { manager }), quorum: { ...healthy.quorum!, members } })).toMatch(
      /^The manager node3 is unreachable\. \|.* One more manager failure would cost the quorum\.$/,
    );
  });
});

test('a healthy swarm is called so, unless a job is still under way', () => {
  expect(describeHealthy(healthy, 'cluster').lead).toBe('All nodes are Ready, and every service has all its tasks.');
  expect(describeHealthy(withServices(healthy, { completed: 1 }), 'cluster').lead).toMatch(/^The job web/);
});

describe('a stale picture', () => {
  test.each([
    ['lost-quorum', 'The swarm has lost its quorum.'],
    ['stalled', 'The swarm does not respond.'],
    ['unreachable', 'No response from tcp://m1:2376.'],
    ['refused', 'The swarm cannot be read from tcp://m1:2376.'],
  ] as const)('%s reads "%s"', (cause, lead) => {
    expect(describeStale(staleView(cause), healthy.nodes).lead).toBe(lead);
  });

  test('a lost quorum names the managers that were last reported unreachable, if any', () => {
    const manager = { leader: false, reachability: 'unreachable', address: '' } as const;
    const { nodes } = withNode(withNode(healthy, 'node2', { manager }), 'node3', { manager });
    const stale = staleView('lost-quorum');
    expect(describeStale(stale, nodes).rest).toMatch(
      /^Last reported unreachable: node2 and node3\. Containers on working/,
    );
    expect(describeStale(stale, healthy.nodes).rest).toMatch(/^tcp:\/\/m1:2376 reports that too few managers/);
  });

  test('its age counts from the last answer, not from when it was noticed', () => {
    const stale = { ...staleView('stalled'), lastGoodAt: 10e6, since: 30e6 };
    expect(ageText(stale, 45.6e6)).toMatch(/, 35 s ago$/);
    expect(ageText(stale, 135e6)).toMatch(/, 2 min 5 s ago$/);
    expect(ageText({ ...stale, lastGoodAt: null }, 45e6)).toBe('The swarm has not been read yet.');
  });
});
