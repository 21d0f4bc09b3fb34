/** The check that every supported browser must pass: the main job by mouse and keyboard, a reload, a shared link and the manual. */
import { deepStrictEqual } from 'node:assert';
import { type Browser, until } from './browser.ts';

const ENTER = '\uE007';

const button = (name: string): string =>
  `[...document.querySelectorAll('button')].find((button) => button.textContent.trim() === ${JSON.stringify(name)})`;

const TERMINAL = `[...document.querySelectorAll('.xterm')].find((terminal) => terminal.checkVisibility({ visibilityProperty: true }))`;

const CLUSTER = `swarmscope.snapshot().then(({ quorum, nodes, tasks }) => ({
  leader: quorum.leader,
  nodes: nodes.map(({ machine, state }) => [machine, state]),
  tasks: tasks.map(({ id, machine, state }) => [id, machine, state]),
}))`;

const MOMENT = 'swarmscope.share().then(({ address, hash }) => ({ address, hash }))';

/** Throws at the first step that fails, and calls `passed` after each other one. */
export async function checkMainJob(browser: Browser, address: string, passed: (step: string) => void): Promise<void> {
  const shows = (element: string, text: RegExp): Promise<boolean> =>
    until(String(text), async () =>
      text.test((await browser.evaluate<string>(`${element}.innerText`)).replaceAll('\u00a0', ' ')),
    );
  const ready = (): Promise<boolean> =>
    until('the first picture', () => browser.evaluate<boolean>('swarmscope.ready.then(() => true)'));

  // Paused, so that the leader dies at the same virtual time in every run, however slow the machine is.
  await browser.open(`${address}?paused`);
  await ready();
  await shows(TERMINAL, /docker@node1/);
  passed('the page starts');

  await click(browser, button('Kill the leader'));
  await shows('document.body', /Powered off/);
  await browser.evaluate('swarmscope.time.play()');
  await shows('document.body', /has recovered from losing node1/);
  passed('killing the leader ends in a recap');

  await click(browser, TERMINAL);
  await type(browser, `docker node ls${ENTER}`);
  await shows(TERMINAL, /node1 +Down +Active +Unreachable/);
  passed('a typed command runs');

  await browser.evaluate('swarmscope.time.pause()');
  const cluster = await browser.evaluate(CLUSTER);
  const moment = await browser.evaluate<{ address: string; hash: string }>(MOMENT);
  await browser.reload();
  await shows('document.body', /Restored your last cluster/);
  deepStrictEqual(await browser.evaluate(CLUSTER), cluster);
  passed('a reload restores the cluster');

  // Without the autosave, only the link can bring the cluster back.
  await browser.open(`${address}favicon.svg`);
  await browser.evaluate('[sessionStorage.clear(), localStorage.clear()]');
  await browser.open(moment.address);
  await ready();
  deepStrictEqual(await browser.evaluate(CLUSTER), cluster);
  deepStrictEqual(await browser.evaluate(`${MOMENT}.then(({ hash }) => hash)`), moment.hash);
  await shows(TERMINAL, /docker@node/);
  passed('a shared link opens the same moment');

  await browser.open(`${address}docs/`);
  await click(browser, `document.querySelector('input[type=search]')`);
  await type(browser, 'inferred');
  await shows(`document.querySelector('[role=search]')`, /Inferred ports and calls/);
  passed('the manual can be searched');
}

async function click(browser: Browser, element: string): Promise<void> {
  const box = await until(element, () =>
    browser.evaluate<{ x: number; y: number; width: number; height: number } | null>(
      `${element}?.getBoundingClientRect().toJSON()`,
    ),
  );
  const actions = [
    { type: 'pointerMove', x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) },
    { type: 'pointerDown', button: 0 },
    { type: 'pointerUp', button: 0 },
  ];
  await browser.perform({ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions });
}

function type(browser: Browser, text: string): Promise<void> {
  const actions = [...text].flatMap((value) => [
    { type: 'keyDown', value },
    { type: 'keyUp', value },
  ]);
  return browser.perform({ type: 'key', id: 'keyboard', actions });
}
