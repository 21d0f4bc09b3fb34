// @module-tag slow
/** A followed request among the visitors' own. */
import { describe, expect, it } from 'vitest';
import { routeOf } from '../../../diagnosis/requests/route.ts';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { followedAt } from '../../../ui/state/followed.ts';
import { routeText } from '../../../ui/views/shared/request/route-text.ts';
import { stepCaption } from '../../../ui/views/shared/request/step-caption.ts';
import { querySummary } from '../../../ui/views/shared/request/step-labels.ts';
import { INSTALL_DRUPAL } from '../../fixtures/visited.ts';
import { example, follow, stepSnapshots } from '../../fixtures/worker/following.ts';

async function visited(scenario, perSecond) {
  const viewer = await example(scenario);
  if (scenario === 'drupal') await viewer.run(INSTALL_DRUPAL, 'node1');
  await viewer.call({ call: 'load-start', order: { ...ambientOrder(perSecond), visitors: true } });
  await viewer.call({ call: 'advance', seconds: 5 });
  return viewer;
}

async function told(viewer) {
  const captions = (await stepSnapshots(viewer)).map((one, index) => stepCaption(followedAt(one.followed, index), one));
  return captions.map(({ lead, rest }) => `${lead} ${rest}`).join('\n');
}

const VOTE = 'curl -b voter_id=mine -d vote=a node2';
const insertsIn = ({ exchanges }) => exchanges.flatMap(({ request }) => request.match(/INSERT.*/) ?? []);

describe.each([2, 20])('at %i requests a second', (perSecond) => {
  it('a vote reaches the result, and no other vote is told', async () => {
    const viewer = await visited('voting-app', perSecond);
    // The first has to wait for the paused worker, behind the votes of visitors.
    const { snapshot } = await viewer.call({ call: 'snapshot' });
    const { machine, containerId } = snapshot.tasks.findLast(
      (task) => task.serviceName === 'worker' && task.state === 'running',
    );
    const docker = `ssh ${machine} docker`;
    for (const [command, handover] of [
      [`${docker} pause ${containerId}; sleep 5; ${VOTE}; ${docker} unpause ${containerId}`, 'The item has waited'],
      [`sleep 1; ${VOTE.replace('mine', 'mine2')}`, 'It was waiting'],
    ]) {
      const story = await follow(viewer, command);
      expect(insertsIn(story)).toEqual([expect.stringContaining('mine')]);
      expect(await told(viewer)).toMatch(
        new RegExp(`queue in redis.1.*worker.1 takes.*${handover}.*writes to db.1.*result.1 reads`, 's'),
      );
    }
  });

  it('a post is written once', async () => {
    const viewer = await visited('blog', perSecond);
    const { exchanges } = await follow(viewer, "curl -d 'title=mine&body=x' localhost:3001/posts");
    expect(exchanges.map(querySummary)).toEqual(['POST /posts', 'INSERT INTO posts']);
    expect(await told(viewer)).toContain('writes to db.1');
  });

  it('an invoice is written once', async () => {
    const viewer = await visited('microservices', perSecond);
    const story = await follow(viewer, "curl -d 'create=invoice&customer=1&product=1&quantity=7' localhost");
    expect((await told(viewer)).match(/writes to \w+/g)).toEqual(['writes to invoices_db']);
    expect(story.isCut).toBe(false);
  });
});

it('a vote that waits behind others is followed out of the queue', async () => {
  const viewer = await visited('voting-app', 20);
  const { containerId, machine } = viewer.snapshot.tasks.findLast(
    ({ serviceName, state }) => serviceName === 'worker' && state === 'running',
  );
  const story = await follow(
    viewer,
    `docker pause ${containerId}; sleep 1; ${VOTE}; docker unpause ${containerId}`,
    machine,
  );
  expect(await told(viewer)).toMatch(/worker.1 takes.*has waited in the queue.*writes to db.1.*result.1 reads/s);
  expect(insertsIn(story)).toEqual([expect.stringContaining('mine')]);
});

it("the two queries of a long blog's page can be told apart", async () => {
  const viewer = await visited('blog', 20);
  const { exchanges } = await follow(viewer, 'curl localhost:3001');
  expect(await told(viewer)).toMatch(/calls db.1\..*calls db.1 again\./s);
  expect(exchanges.map(querySummary)).toEqual(['GET /', 'SELECT COUNT … FROM posts', 'SELECT … FROM posts']);
});

it('an installed Drupal reads its database', async () => {
  const viewer = await visited('drupal', 2);
  await follow(viewer, 'curl localhost');
  expect(await told(viewer)).toMatch(/calls psql.1.*200 OK.*also involved psql.1/s);
});

it.each([
  ['microservices', 'scale demo_products=0', '200 OK'],
  ['drupal', 'update --force psql', 'HTTP 302'],
])('a bad answer of %s is no success', async (scenario, command, status) => {
  const viewer = await visited(scenario, 2);
  await viewer.run(`docker service ${command}`, 'node1');
  await viewer.call({ call: 'advance', seconds: 10 });
  const { snapshot } = viewer;
  const flow = snapshot.network.failedSample;
  expect(routeText(snapshot, routeOf(snapshot, flow)).lead).toContain('not with the expected page');
  expect(snapshot.network.requests.some(({ isBadAnswer }) => isBadAnswer)).toBe(true);
  await viewer.call({ call: 'follow', request: { flow: flow.id, sentAt: flow.openedAt }, ms: 0 });
  expect(await told(viewer)).toMatch(new RegExp(`${status}. That is not the page.*not with the expected page`, 's'));
});
