// @module-tag slow
/** Saved work with a chosen stack name, and with clients that take a route through a proxy. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

test("a link keeps the stack's name, the clients' routes and the rush hour's", async () => {
  const link = readFileSync(new URL('../testdata/saved-v2/web-clients.link.txt', import.meta.url), 'utf8').trim();
  const call = connect();
  expect(await call({ call: 'open', moment: { link } })).toMatchObject({ failure: null });
  const { network, services, taskLoads } = (await call({ call: 'snapshot' })).snapshot;
  const route = { port: 80, host: 'localhost', path: '/api', tls: false };
  expect(network.loads).toMatchObject([{ web: [route], rushHour: { service: 'Lab_app', route }, failed: 0 }]);
  expect(services.map(({ name }) => name)).toContain('Lab_app');
  expect(taskLoads[0].waiting).toBeGreaterThan(5);
});
