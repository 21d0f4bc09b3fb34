// @module-tag slow
/** The starter's registry serves the nodes, so nothing mistakes it for the application. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { createCluster } from '../../../images/clusters.ts';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { describeCluster } from '../../../ui/features/caption/idle-caption.ts';
import { suggestedUrl } from '../../../ui/features/terminal/browser/published.ts';
import { projectUser } from './project-user.ts';

const snapshot = createCluster(scenarioNamed('my-app')).snapshot();

test.each(['application', 'cluster'])('the caption of the view %s names the first step', (view) => {
  expect(describeCluster(snapshot, view, true)).toMatchObject({
    lead: expect.stringContaining('registry'),
    rest: expect.stringContaining('Build and deploy'),
  });
  expect(describeCluster(snapshot, view, false).rest).not.toContain('Build and deploy');
});

test('the Browser tab suggests the application', () => {
  const [registry] = snapshot.services;
  const app = { ...registry, image: 'registry:5000/notes', ports: [{ ...registry.ports[0], published: 8080 }] };
  expect(suggestedUrl({ ...snapshot, services: [registry, app] })).toContain(':8080');
});

test.each([
  [[], false],
  [['standInCode'], true],
])('under the earlier rules %j, that the clients call the registry is %s', (earlier, isCalled) => {
  const cluster = createCluster({ ...scenarioNamed('my-app'), earlier });
  cluster.startLoad({ ...ambientOrder(2), web: [] });
  cluster.advance(cluster.now + 5e6);
  expect(cluster.snapshot().network.loads[0].sent > 0).toBe(isCalled);
});

test.each([true, false, 'visitors'])('with the opening clients %s, the starter is called alone', async (clients) => {
  const { call, deploy } = await projectUser('my-app', '/notes');
  await call({ call: 'load', start: 'my-app', paused: true, clients });
  if (!clients) await call({ call: 'load-start', order: ambientOrder(2) });
  await call({ call: 'advance', seconds: 5 });
  expect((await call({ call: 'snapshot' })).snapshot.network.loads[0].sent).toBe(0);
  if (clients !== true) return;
  await deploy();
  const { network, findings } = (await call({ call: 'snapshot' })).snapshot;
  expect(new Set(network.loads[0].targets.map(({ port }) => port))).toEqual(new Set([8080]));
  expect(findings.map(({ code }) => code)).not.toContain('stack-differs');
});
