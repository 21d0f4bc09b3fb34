/** The databases' real clients in the page's worker, each of which is a download of its own. */
import { expect } from '@playwright/test';
import { test } from '../support/swarm-page.ts';

const CLIENT = /\/node-client-(.+)-[\w-]{8}\.js$/;

test.use({ serviceWorkers: 'block' });

test('a program downloads only the client that it uses', async ({ swarm, context }) => {
  const downloads: string[] = [];
  await context.route(CLIENT, (route) => {
    downloads.push(CLIENT.exec(route.request().url())![1]!);
    return route.continue();
  });
  await swarm.open();
  const node = async (name: string, source: string) => {
    const script = `npm install ${name} >/dev/null && node -e "$0"`;
    const command = `docker run --rm -q --network back -w /tmp node:26-alpine sh -c '${script}' "${source}"`;
    return (await swarm.run('node1', command)).stdout.trim();
  };
  await swarm.run(
    'node1',
    `docker network create back && docker run -d --network back --name cache redis:8 &&
     docker run -d --network back --name db -e POSTGRES_PASSWORD=pw postgres:17 && sleep 10`,
  );
  expect(await node('dotenv', 'console.log(1)')).toBe('1');
  expect(downloads).toEqual([]);

  const count = "require('redis').createClient({ url: 'redis://cache' }).connect().then((db) => db.incrBy('n', 7))";
  expect(await node('redis', `${count}.then(console.log).then(process.exit)`)).toBe('7');
  const ask = "new (require('pg').Pool)({ connectionString: 'postgres://postgres:pw@db' }).query('SELECT 8 AS n')";
  expect(await node('pg', `${ask}.then(({ rows }) => console.log(rows[0].n))`)).toBe('8');
  expect(downloads).toEqual(['redis', 'pg']);
});
