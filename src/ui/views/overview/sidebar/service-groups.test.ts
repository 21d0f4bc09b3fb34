import { expect, it } from 'vitest';
import { steadySwarm } from '../../../../testing/fixtures/ui/snapshots.ts';
import { groupServices } from './service-groups.ts';

it('lists services in the order of their creation, also a failing one', () => {
  const names = ['vote', 'redis', 'db'];
  const { services } = steadySwarm({ managers: 1, workers: 1, services: names.map((name) => ({ name, replicas: 1 })) });
  const listed = groupServices([{ ...services[2]!, running: 0, failed: 1 }, ...services.slice(0, 2)]).flatMap(
    (group) => group.services,
  );
  expect(listed.map(({ label }) => label)).toEqual(names);
});
