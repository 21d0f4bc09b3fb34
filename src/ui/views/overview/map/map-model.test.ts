import { expect, it } from 'vitest';
import { assess } from '../../../../diagnosis/assessment/assess.ts';
import { steadySwarm, withTaskContainers } from '../../../../testing/fixtures/ui/snapshots.ts';
import { MapModelBuilder } from './map-model.ts';

it('reads no task of an unchanged snapshot, and leaves the assessment where it is', () => {
  const swarm = withTaskContainers(
    steadySwarm({ managers: 3, workers: 17, services: [{ name: 'web', replicas: 60 }] }),
  );
  const read = new Set();
  const spy = {
    get(task, field) {
      read.add(task.id);
      return task[field];
    },
  };
  const first = { ...swarm, tasks: swarm.tasks.map((task) => new Proxy(task, spy)) };
  const builder = new MapModelBuilder();
  builder.describe(first);
  const assessment = assess(first);
  read.clear();
  const next = { ...first, now: first.now + 1 };
  expect(builder.describe(next).nodes.flatMap(({ tiles }) => tiles)).toHaveLength(60);
  expect(read.size).toBe(0);
  expect(assess(next)).toBe(assessment);
});
