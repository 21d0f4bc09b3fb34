/** The check that every supported browser must pass: the main job by mouse and keyboard, a reload, a shared link and the manual. */
import { deepStrictEqual } from 'node:assert';
import type { Browser } from './browser.ts';
import { button, click, ENTER, ready, shows, TERMINAL, type } from './page.ts';

const CLUSTER = `swarmscope.snapshot().then(({ quorum, nodes, tasks }) => ({
  leader: quorum.leader,
  nodes: nodes.map(({ machine, state }) => [machine, state]),
  tasks: tasks.map(({ id, machine, state }) => [id, machine, state]),
}))`;

const MOMENT = 'swarmscope.share().then(({ address, hash }) => ({ address, hash }))';

/** Throws at the first step that fails, and calls `passed` after each other one. */
export async function checkMainJob(browser: Browser, address: string, passed: (step: string) => void): Promise<void> {
  // Paused, so that the leader dies at the same virtual time in every run, however slow the machine is.
  await browser.open(`${address}?paused`);
  await ready(browser);
  await shows(browser, TERMINAL, /docker@node1/);
  passed('the page starts');

  await click(browser, button('Kill the leader'));
  await shows(browser, 'document.body', /Powered off/);
  await browser.evaluate('swarmscope.time.play()');
  await shows(browser, 'document.body', /services run normally without node1/);
  passed('killing the leader ends in a recap');

  await click(browser, TERMINAL);
  await type(browser, `docker node ls${ENTER}`);
  await shows(browser, TERMINAL, /node1 +Down +Active +Unreachable/);
  passed('a typed command runs');

  await browser.evaluate('swarmscope.time.pause()');
  const cluster = await browser.evaluate(CLUSTER);
  const moment = await browser.evaluate<{ address: string; hash: string }>(MOMENT);
  await browser.reload();
  await shows(browser, 'document.body', /Restored your last cluster/);
  deepStrictEqual(await browser.evaluate(CLUSTER), cluster);
  passed('a reload restores the cluster');

  // Without the autosave, only the link can bring the cluster back.
  await browser.open(`${address}favicon.svg`);
  await browser.evaluate('[sessionStorage.clear(), localStorage.clear()]');
  await browser.open(moment.address);
  await ready(browser);
  deepStrictEqual(await browser.evaluate(CLUSTER), cluster);
  deepStrictEqual(await browser.evaluate(`${MOMENT}.then(({ hash }) => hash)`), moment.hash);
  await shows(browser, TERMINAL, /docker@node/);
  passed('a shared link opens the same moment');

  await browser.open(`${address}docs/`);
  await click(browser, `document.querySelector('input[type=search]')`);
  await type(browser, 'inferred');
  await shows(browser, `document.querySelector('[role=search]')`, /Inferred ports and calls/);
  passed('the manual can be searched');
}
