// @module-tag slow
import { describe, expect, it } from 'vitest';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { INSTALL_DRUPAL, Visited } from '../../fixtures/visited.ts';

async function busy(scenario, options) {
  const user = new Visited(scenario, options);
  if (scenario === 'drupal') await user.run('node1', INSTALL_DRUPAL);
  await user.wait(40);
  return user;
}

const BEHIND = {
  'voting-app': ['redis', 'worker', 'db'],
  drupal: ['psql'],
  blog: ['blogstack_db'],
  microservices: ['webapp', 'customers', 'products', 'invoices', 'customers_db', 'products_db', 'invoices_db'].map(
    (name) => `demo_${name}`,
  ),
};

describe.each(Object.entries(BEHIND))('%s', (scenario, services) => {
  it.each(services)('the visitors notice the loss of %s within 15 s', async (service) => {
    const user = await busy(scenario);
    expect(user.complaints()).toEqual([]);
    const deadline = user.world.now + 15e6;
    await user.ok('node1', `docker service scale -d ${service}=0`);
    user.world.advance(deadline);
    expect(user.complaints().join()).toMatch(/fails|uncounted/);
  });

  it.each([1, 2, 20])('shows no trouble while it is healthy, at %i requests a second', async (perSecond) => {
    const user = await busy(scenario, { perSecond });
    for (let i = 0; i < 100; i++) {
      user.world.advance(user.world.now + 370_000);
      expect(user.complaints()).toEqual([]);
    }
    expect(user.world.snapshot().visitors.troubles).toEqual([]);
    expect(user.applications[0]).toMatchObject({ isPlain: false, answer: { outcome: 'good' } });
  });
});

describe('what the class sees', () => {
  it('votes pile up while the worker is stopped, and then the result catches up', async () => {
    const user = await busy('voting-app');
    await user.ok('node1', 'docker service scale worker=0');
    await user.wait(5);
    const { counted } = user.tally;
    await user.wait(25);
    expect(user.complaints()).toEqual(['votes uncounted']);
    expect(user.tally.counted).toBe(counted);
    expect(user.containerOf('redis').holds).toMatchObject({
      unit: 'queued',
      count: expect.closeTo(user.tally.uncounted, -1),
    });
    await user.ok('node1', 'docker service scale worker=1');
    await user.wait(5);
    expect(user.complaints()).toEqual([]);
    expect(user.held('db')).toBeGreaterThan(counted + 20);
  });

  it('the queued votes die with redis', async () => {
    const user = await busy('voting-app');
    await user.ok('node1', 'docker service scale worker=0');
    await user.wait(30);
    const { host, id, holds } = user.containerOf('redis');
    await user.ok(host, `docker kill ${id}`);
    await user.ok('node1', 'docker service scale worker=1');
    await user.wait(40);
    expect(user.complaints()).toEqual(['votes lost']);
    expect(user.tally.lost).toBe(holds.count);
  });

  it("the result begins at zero after the database's node dies, and the volume stays there", async () => {
    const user = await busy('voting-app');
    const { host, holds } = user.containerOf('db');
    user.powerOff(host);
    await user.wait(90);
    expect(user.containerOf('db').host).not.toBe(host);
    expect(user.complaints()).toEqual(['votes lost']);
    expect(user.tally.lost).toBeGreaterThanOrEqual(holds.count);
    const { volumes } = user.world.snapshot().machines.find(({ name }) => name === host);
    expect(volumes.find(({ name }) => name === 'db-data').contents).toEqual(holds);
  });

  it('the blog is down with its pinned database, and every post comes back', async () => {
    const user = await busy('blog', { perSecond: 50 });
    const { host, holds } = user.containerOf('blogstack_db');
    expect(holds.count).toBeGreaterThan(400);
    user.world.startLoad(ambientOrder(2));
    user.powerOff(host);
    await user.wait(60);
    expect(user.complaints()).toEqual(['Reading fails', 'Posting fails']);
    user.powerOn(host);
    await user.wait(120);
    expect(user.complaints()).toEqual([]);
    expect(user.tally.counted).toBeGreaterThan(holds.count);
    const { screen } = await user.run('node1', "curl -s localhost:3001 | grep -c '<h3>'");
    expect(screen).toBe('10');
  });

  it('voting goes on without a quorum, and scaling is refused', async () => {
    const user = new Visited('voting-app');
    for (const node of ['node2', 'node3']) await user.run('node1', `docker node update --availability drain ${node}`);
    await user.wait(60);
    const before = user.tally;
    for (const host of ['node2', 'node3']) user.powerOff(host);
    await user.wait(60);
    expect(user.tally.counted).toBeGreaterThan(before.counted + 20);
    expect(user.tally.lost).toBe(before.lost);
    expect(user.applications[0].visits.map(({ state }) => state)).toEqual(['works', 'works']);
    expect((await user.run('node1', 'docker service scale vote=3')).screen).toContain('does not have a leader');
  });

  it('both versions answer during a rollout, and their shares shift', async () => {
    const user = await busy('microservices');
    await user.ok('node1', 'docker service scale demo_customers=4');
    await user.ok(
      'node1',
      'docker service update -d --update-delay 10s --image embair/swarm-demo:customers-v2 demo_customers',
    );
    const shares = [];
    for (let i = 0; i < 20; i++) {
      shares.push(user.applications[0].versions.find(({ name }) => name === 'v2')?.share ?? 0);
      await user.wait(5);
    }
    expect([shares[0], shares.at(-1)]).toEqual([0, 1]);
    expect(new Set(shares).size).toBeGreaterThan(4);
  });
});

it('a page with status 200 that reports a failed back end is a failure', async () => {
  const user = await busy('microservices');
  await user.ok('node1', 'docker service scale demo_products=0');
  await user.wait(15);
  expect(user.applications[0].answer).toMatchObject({
    status: 200,
    outcome: 'bad',
    text: expect.stringContaining('products'),
  });
  expect(user.world.snapshot().network.loads[0].byFailure['bad answer']).toBeGreaterThan(5);
});

it('the shop lists its newest invoices, also after their store has begun again', async () => {
  const user = await busy('microservices', { perSecond: 10 });
  const { host, id, holds } = user.containerOf('demo_invoices_db');
  expect((await user.run('node1', 'curl -s localhost | grep -c ×')).screen).toBe('10');
  await user.ok(host, `docker kill ${id}`);
  await user.wait(30);
  expect(user.tally.lost).toBeCloseTo(holds.count, -1);
  expect(user.tally.counted).toBeCloseTo(user.held('demo_invoices_db'), -1);
});

it("Drupal's installer is no trouble at first, but is when the database has lost the site", async () => {
  const user = new Visited('drupal');
  await user.wait(10);
  expect(user.complaints()).toEqual(['The site setup']);
  await user.ok('node1', INSTALL_DRUPAL);
  await user.wait(5);
  expect(user.applications[0].answer.text).toBe('Welcome to Drupal');
  await user.ok('node1', 'docker service update --force psql');
  await user.wait(15);
  expect(user.complaints()).toEqual(['The site fails']);
  expect(user.applications[0].answer.outcome).toBe('setup');
  await user.ok('node1', INSTALL_DRUPAL);
  await user.wait(10);
  expect(user.complaints()).toEqual([]);
});

it('visits an application that was deployed by hand under other names, and sends GET / to the rest', async () => {
  const user = new Visited('3+2');
  await user.ok('node1', 'docker network create -d overlay net');
  for (const words of [
    'queue --network name=net,alias=redis redis:7',
    'store --network name=net,alias=db -e POSTGRES_HOST_AUTH_METHOD=trust postgres:15',
    'ballot --network net -p 80 dockersamples/examplevotingapp_vote',
    'score --network net -p 9001:80 dockersamples/examplevotingapp_result',
    'web -p 80:80 nginx',
  ])
    await user.ok('node1', `docker service create --name ${words}`);
  await user.wait(10);
  expect(user.complaints()).toEqual(['votes uncounted']);
  expect(user.applications[1]).toMatchObject({ isPlain: true, answer: { text: 'Welcome to nginx!' } });
});

it('keeps two voting apps apart by their networks, also when services are removed', async () => {
  const user = new Visited('3+2');
  for (const app of ['a', 'b']) {
    for (const net of ['front', 'back']) await user.ok('node1', `docker network create -d overlay ${app}${net}`);
    for (const words of [
      `queue --network name=${app}front,alias=redis redis:7`,
      `store --network name=${app}back,alias=db -e POSTGRES_HOST_AUTH_METHOD=trust postgres:15`,
      `poll --network ${app}front -p 80 dockersamples/examplevotingapp_vote`,
      `score --network ${app}back -p 80 dockersamples/examplevotingapp_result`,
      `work --network ${app}front --network ${app}back dockersamples/examplevotingapp_worker`,
    ])
      await user.ok('node1', `docker service create --name ${app}${words}`);
  }
  await user.ok('node1', 'docker service rm bwork');
  await user.wait(20);
  expect(user.applications.map(({ tallies }) => tallies[0]?.uncounted > 0)).toEqual([false, true]);
  await user.ok('node1', 'docker service rm ascore bpoll');
  await user.wait(20);
  expect(user.applications.map(({ visits }) => visits.map(({ service }) => service))).toEqual([['apoll'], ['bscore']]);
});

describe('old knowledge is not stated as the present', () => {
  it('after a break', async () => {
    const user = await busy('voting-app');
    user.world.stopLoad(1);
    await user.wait(30);
    user.world.startLoad(ambientOrder(2));
    expect(user.applications[0]).toMatchObject({ answer: null, visits: [{ state: 'unknown' }, { state: 'unknown' }] });
    expect(user.world.snapshot().visitors.since).toBeUndefined();
  });

  it('while the count cannot be read', async () => {
    const user = await busy('voting-app');
    for (const change of ['worker=0', 'result=0', 'worker=1']) {
      await user.ok('node1', `docker service scale ${change}`);
      await user.wait(15);
    }
    expect(user.complaints()).toEqual(['The result page fails']);
  });
});
