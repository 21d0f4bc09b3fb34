/** SQL in the page's worker, which downloads its engine with the first statement. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.use({ serviceWorkers: 'block' });

test('a database answers a query, and only that loads SQL', async ({ swarm, context }) => {
  let downloads = 0;
  await context.route(/\/sql-[^/]*\.js$/, (route) => {
    downloads++;
    return route.continue();
  });
  await swarm.open();
  await swarm.run('node1', 'docker run -d --name db -e POSTGRES_PASSWORD=pw postgres:17');
  await swarm.run('node1', 'until docker exec db pg_isready; do sleep 1; done');
  expect(downloads).toBe(0);
  const query = 'SELECT sum(n) FROM generate_series(1, 10) n';
  expect((await swarm.run('node1', `docker exec db psql -U postgres -tAc '${query}'`)).stdout.trim()).toBe('55');
  expect(downloads).toBe(1);
});
