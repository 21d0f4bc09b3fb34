// @module-tag slow
/** Tests the captions about visitors. The narration checker watches each run. */
import { expect, it } from 'vitest';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { diagnose } from '../../../sandbox/simulation/world-diagnosis.ts';
import { captionOf } from '../../fixtures/ui/caption-reader.ts';
import { INSTALL_DRUPAL, Visited } from '../../fixtures/visited.ts';
import { NarrationChecker } from '../../invariants/narration/narration-checker.ts';

class Reader extends Visited {
  checker = new NarrationChecker(this.world);

  static async of(scenario) {
    const user = new Reader(scenario);
    if (scenario === 'drupal') await user.run('node1', INSTALL_DRUPAL);
    await user.wait(20);
    return user;
  }

  /** Returns the caption of each second, one per line. */
  async read(seconds, command?, host = 'node1') {
    if (command) await this.ok(host, `docker ${command}`);
    const lines = [];
    while (lines.length < seconds) {
      await this.wait(1);
      this.checker.observe();
      const snapshot = this.world.snapshot();
      lines.push(captionOf({ ...snapshot, ...diagnose(this.world, snapshot) }));
    }
    return lines.filter((line, at) => line !== lines[at - 1]).join('\n');
  }

  kill(service) {
    const { host, id } = this.containerOf(service);
    return this.read(25, `kill ${id}`, host);
  }
}

it.each(['voting-app', 'blog', 'microservices', 'drupal'])('a healthy %s has no finding', async (scenario) => {
  const user = await Reader.of(scenario);
  expect(await user.read(30)).toMatch(/^A swarm of \d nodes runs \d+ services\.( The Application view.*)?$/);
  expect(diagnose(user.world, user.world.snapshot()).findings).toEqual([]);
});

it('votes pile up and are caught up with, and the next story has a clean record', async () => {
  const user = await Reader.of('voting-app');
  expect(await user.read(20, 'service scale -d worker=0')).toMatch(
    /New votes are not counted, because worker has 0 replicas\.$/,
  );
  expect(await user.read(10, 'service scale -d worker=1')).toMatch(/has caught up\.$/);
  expect(await user.read(12, 'service scale -d vote=3')).toMatch(/One new task started\.$/);
  expect(await user.read(10)).toMatch(/saw no errors\.$/);
});

it("votes that died with redis are not blamed on the worker's start, or on a later story", async () => {
  const user = await Reader.of('voting-app');
  await user.read(20, 'service scale -d worker=0');
  expect(await user.kill('redis')).toMatch(/votes are not counted|redis\.1 started without \d+ queued items/);
  expect(await user.read(30, 'service scale -d worker=1')).not.toMatch(/lost|missing/);
  expect(await user.read(20, 'service scale -d vote=3')).not.toMatch(/lost|missing/);
});

it("the database's data stays on its node, also when that returns", async () => {
  const user = await Reader.of('voting-app');
  const { host } = user.containerOf('db');
  user.powerOff(host);
  const captions = await user.read(60);
  expect(captions).toMatch(new RegExp(`started without its \\d+ rows, which stayed on ${host}\\.$`));
  expect(captions).not.toMatch(/run normally|nothing yet|no errors/);
  user.powerOn(host);
  expect(await user.read(30)).toMatch(/has rejoined.*running tasks stay where they are\.$/);
});

it("the blog's posts are back with its node", async () => {
  const user = await Reader.of('blog');
  const { host } = user.containerOf('blogstack_db');
  user.powerOff(host);
  expect(await user.read(40)).toMatch(/Pending.*Visits fail/);
  user.powerOn(host);
  expect(await user.read(50)).toMatch(/data is all there\.$/);
});

it('visits go on without a quorum', async () => {
  const user = await Reader.of('voting-app');
  for (const node of ['node2', 'node3']) await user.read(40, `node update --availability drain ${node}`);
  for (const host of ['node2', 'node3']) user.powerOff(host);
  expect(await user.read(40)).toMatch(/accepts no changes\. Containers keep running[^\n]*$/);
});

it('an update and two killed stores each tell their own harm', async () => {
  const user = await Reader.of('microservices');
  const update = 'service update -d --image embair/swarm-demo:customers-v2 demo_customers';
  expect(await user.read(25, update)).toMatch(/was updated.* had failures for \d s\.$/);
  expect(await user.kill('demo_invoices_db')).toMatch(/started without \d+ list items[^\n]*$/);
  expect(await user.kill('demo_invoices_db')).toMatch(/started without \d+ list items[^\n]*$/);
});

it('the idle caption tells of trouble that no finding knows', async () => {
  const user = await Reader.of('voting-app');
  expect(await user.read(15, 'service rm worker')).toMatch(
    /removed the service worker.* New votes are not counted, because worker was removed\.$/,
  );
  expect(await user.read(2, 'volume create data')).toMatch(
    /runs 4 services\. New votes are not counted, because worker was removed\.$/,
  );
});

it.each(['switched off', 'stopped'])('visitors who were %s vouch for nothing', async (how) => {
  const user = await Reader.of('voting-app');
  if (how === 'stopped') user.world.stopLoad(user.world.snapshot().network.loads[0].id);
  else user.world.startLoad({ ...ambientOrder(2), visitors: false });
  expect(await user.kill('vote')).toMatch(/restart delay\.$/);
  user.world.startLoad({ ...ambientOrder(2), visitors: true });
  expect(await user.read(20)).toMatch(/^.*restart delay\.$/);
});
