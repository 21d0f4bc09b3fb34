// @module-tag slow
/** The starter's registry serves the nodes, so nothing mistakes it for the application. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { createCluster } from '../../../images/clusters.ts';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { describeCluster } from '../../../ui/features/caption/idle-caption.ts';
import { suggestedUrl } from '../../../ui/features/terminal/browser/published.ts';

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
