import { expect, it } from 'vitest';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { StoryView } from '../../../../protocol/story.ts';
import { modelOf, testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { wireSubject } from './wire-subject.ts';

const crowded = testCluster(3, 2, [...web(9), { name: 'db', replicas: 1, networks: ['back'] }]);
const story: StoryView = {
  trigger: 1,
  cause: 1,
  startedAt: 0,
  steps: [],
  step: 0,
  nodes: [],
  findings: [],
  phase: { is: 'monitoring', service: 'db' },
};
const taskOf = (service: string): ObjectRef =>
  `task:${crowded.tasks.find(({ serviceName }) => serviceName === service)!.id}`;
const subject = (snapshot: Snapshot, selection: ObjectRef | null = null) =>
  wireSubject(modelOf(snapshot), snapshot, selection);

it('prefers the selection to the story', () => {
  expect(subject({ ...crowded, story })).toEqual([taskOf('db')]);
  expect(subject({ ...crowded, story }, taskOf('web'))).toEqual([taskOf('web')]);
});

it('keeps all wires at rest, and where they are few', () => {
  expect(subject(crowded)).toBeNull();
  expect(subject(testCluster(3, 2, web(6)), 'machine:node1')).toBeNull();
});
