// @module-tag slow
/** Walks at random through the page's activities. */

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { seeds } from '../fixtures/seeds.ts';
import { BareProfile } from '../fixtures/worker/bare-profile.ts';
import { BareTab } from '../fixtures/worker/bare-tab.ts';
import { pageCode } from '../page/page-code.mjs';
import { ASSIGNMENT, SHEET, type ShownCluster, Walk, type WalkedPage } from './walk.ts';

function clusterIn({ at, hash, file }): ShownCluster {
  const { files = {} } = JSON.parse(file);
  const paths = Object.entries(files).flatMap(([host, disk]) => Object.keys(disk.files).map((path) => host + path));
  return { at, hash, notes: paths.filter((path) => path.includes('note-')).sort() };
}

class WalkedTab extends BareTab implements WalkedPage {
  script(path, ...args) {
    return path.split('.').reduce((object, name) => object[name], this.page.swarmscope)(...args);
  }

  async press(control, pick) {
    this.click();
    return (await this.page.press(control, pick)) !== false;
  }

  async settle() {
    const { page } = this;
    await page.swarmscope.ready;
    for (const end = Date.now() + 60_000; ; await sleep(2)) {
      expect(Date.now(), 'the page comes to rest').toBeLessThan(end);
      // A step's own commands need time.
      if (page.isBuilding()) continue;
      if (page.isActing()) await page.swarmscope.time.advance(0.5);
      else await page.swarmscope.time.pause();
      // The next trial of a goal follows after a rest.
      if ((await page.isSettled()) && Date.now() > this.triedAt + 250) return;
    }
  }

  async describe() {
    const other = await new Promise((resolve) => {
      const link = this.session.attachToFollower((message) => {
        if (message.type !== 'result') return;
        link.close();
        resolve(clusterIn(message.result));
      });
      if (link) link.receive({ type: 'call', id: 1, call: { call: 'share', view: 'cluster', privateValues: true } });
      else resolve(null);
    });
    const cluster = clusterIn(await this.script('share', { privateValues: true }));
    return { ...this.page.describe(), address: this.location.search, title: this.document.title, cluster, other };
  }

  async reload() {
    await this.announceReload();
    this.load('reload');
    await this.settle();
  }

  async entry() {
    return { index: this.index, count: this.entries.length };
  }

  async go(direction) {
    super.go(direction === 'back' ? -1 : 1);
    await this.settle();
  }

  async stored() {
    return { ...this.profile.items };
  }

  async autosaves() {
    return [...this.profile.disk.heads.values()];
  }

  openTab(address) {
    return open(new URL(address, 'http://localhost/').href, this.profile);
  }

  async closeTab() {
    await this.announceReload();
    this.close();
  }

  async openElsewhere(address) {
    const other = await open(address);
    const { cluster } = await other.describe();
    other.close();
    return cluster;
  }
}

async function open(address, profile = new BareProfile(false, {})) {
  const tab = new WalkedTab(pageCode, address, profile);
  tab.load('navigate');
  await tab.settle();
  return tab;
}

// Odd seeds have no Web Locks, as on plain HTTP.
test.for(seeds(2))('a reload shows the same after each of 25 random moves (seed %i)', async (seed) => {
  const tab = await open('http://localhost/', new BareProfile(seed % 2 === 0, { [SHEET.address]: SHEET.text }));
  await tab.page.receiveHomework(ASSIGNMENT);
  await new Walk(tab, seed).walk(25);
});
