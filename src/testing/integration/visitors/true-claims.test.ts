// @module-tag slow
// Breaks the applications at random, and compares what the visitors claim with what the stores hold.
import { describe, expect, it } from 'vitest';
import { Cluster } from '../../../engine/cluster.ts';
import { Random, seedStream } from '../../../engine/kernel/random.ts';
import { seeds } from '../../fixtures/seeds.ts';
import { Visited } from '../../fixtures/visited.ts';

const APPLICATIONS = [
  { scenario: 'voting-app', store: 'db', queue: 'redis', query: "psql -U postgres -tAc 'SELECT COUNT(*) FROM votes'" },
  { scenario: 'blog', store: 'blogstack_db', query: "mysql -proot blog -Ne 'SELECT COUNT(*) FROM posts'" },
  { scenario: 'microservices', store: 'demo_invoices_db', query: 'redis-cli LLEN invoices' },
];

/** Causes a fault, and returns its repair. */
async function breakSomething(user, rng, favourites) {
  const pick = (list) => list[rng.int(list.length)];
  const service = pick([...favourites, ...favourites, ...user.world.snapshot().services.map(({ name }) => name)]);
  const { host = 'node1', id } = user.containerOf(service) ?? {};
  const kind = pick(['scale', 'kill', 'power', 'pause']);
  if (kind === 'power' && host !== 'node1') {
    user.powerOff(host);
    return () => user.powerOn(host);
  }
  if (kind !== 'scale' && id) {
    await user.run(host, `docker ${kind === 'pause' ? kind : 'kill'} ${id}`);
    return () => user.run(host, `docker unpause ${id}`);
  }
  await user.run('node1', `docker service scale -d ${service}=0`);
  return () => user.until('node1', `docker service scale -d ${service}=1`, /scaled/);
}

describe.each(APPLICATIONS)('$scenario', ({ scenario, store, queue, query }) => {
  it.each(seeds(3))('seed %i', async (seed) => {
    const rng = new Random(seedStream(seed, scenario));
    const perSecond = [1, 2, 2, 10][rng.int(4)];
    const user = new Visited(scenario, { seed, perSecond });
    await user.wait(20);
    // A write that has failed for its visitor may have been stored.
    const doubtful = () => user.applications[0].visits.find(({ name }) => /^(Vot|Post|Invoic)ing/.test(name)).failed;
    const watch = async (seconds) => {
      for (let i = 0; i < 2 * seconds; i++) {
        const before = user.tally.lost;
        await user.wait(0.5);
        const { lost, acknowledged } = user.tally;
        const { inFlight } = user.world.snapshot().network.loads[0];
        const kept = user.held(store) + (queue ? user.held(queue) : 0);
        if (lost > before) expect(lost).toBeLessThanOrEqual(acknowledged + doubtful() + inFlight - kept);
      }
    };
    for (let round = 0; round < 2; round++) {
      const repairs = [];
      for (let i = rng.between(1, 2); i > 0; i--) {
        repairs.unshift(await breakSomething(user, rng, [store, queue ?? store]));
        await watch(rng.between(2, 30));
      }
      for (const repair of repairs) await repair();
      await watch(rng.between(2, 40));
    }

    const copy = Cluster.restore(user.world.checkpoint(), user.world.library);
    await watch(150);
    copy.advance(user.world.now);
    expect(copy.snapshot().visitors).toEqual(user.world.snapshot().visitors);
    expect(user.complaints().filter((text) => !text.endsWith('lost'))).toEqual([]);

    while (user.world.snapshot().network.loads[0].inFlight > 0) await user.wait(0.013);
    const { lost, acknowledged } = user.tally;
    const slack = doubtful();
    user.world.stopLoad(1);
    await user.wait(1);
    const { host, id } = user.containerOf(store);
    const stored = Number((await user.ok(host, `docker exec ${id} ${query}`)).match(/\d+/g).at(-1));
    expect(user.held(store)).toBe(stored);
    // Behind a queue, a loss of less than a second's votes can pass for the worker's delay.
    const unseen = queue ? Math.floor(perSecond / 3) : 0;
    expect(lost).toBeGreaterThanOrEqual(acknowledged - stored - unseen);
    expect(lost).toBeLessThanOrEqual(acknowledged - stored + slack);
  });
});
