/** Direct manipulation: cables that are pulled, scissors and lasso on the stage, links by sliders, several things at once; the same by keys. */
import { expect, type Page } from '@playwright/test';
import { plugOf } from '../src/ui/views/canvas/hands/plug.ts';
import { layoutRaft } from '../src/ui/views/canvas/raft-layout.ts';
import type { Spot } from './picture-page.ts';
import { type SwarmPage, test } from './swarm-page.ts';

/** Where the plug of a machine is. */
async function plug(swarm: SwarmPage, machine: string): Promise<Spot & { loose: Spot }> {
  const { box } = await swarm.placeOf(`machine:${machine}`);
  const { role } = await swarm.machine(machine);
  const { socket, loose } = plugOf({ shape: role === 'manager' ? 'hexagon' : 'rounded' }, box);
  return { ...socket, loose };
}

async function drag(page: Page, path: readonly Spot[], release = true): Promise<void> {
  const [first, ...rest] = path;
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 4 });
  if (release) await page.mouse.up();
}

const words = (swarm: SwarmPage) => swarm.page.getByRole('status', { name: 'What letting go does' });

test('a cable gives when it is pulled, not before; its end is put back', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  const at = await plug(swarm, 'node3');
  await drag(page, [at, { x: at.x, y: at.y + 25 }], false);
  await expect(words(swarm)).toHaveText('node3: pull to cut its cable');
  await page.mouse.move(at.x + 10, at.y + 70, { steps: 4 });
  await expect(words(swarm)).toHaveText('node3: cable out. The others: 2 of 3 managers: keeps leader node1');
  await page.mouse.move(at.x, at.y + 30, { steps: 4 });
  await expect(words(swarm), 'it does not flutter').toHaveText(/cable out/);
  await page.mouse.move(at.x, at.y + 8, { steps: 4 });
  await expect(words(swarm)).toHaveText('node3: pull to cut its cable');
  await page.mouse.up();
  expect((await swarm.machine('node3')).cable).toBe(true);

  await drag(page, [at, { x: at.x + 10, y: at.y + 70 }]);
  await expect.poll(async () => (await swarm.machine('node3')).cable).toBe(false);
  await terminal.expectText('cable cut: node3');
  await swarm.painted();
  await drag(page, [at.loose, { x: at.x + 2, y: at.y + 2 }]);
  await expect.poll(async () => (await swarm.machine('node3')).cable).toBe(true);
  await terminal.expectText('cable mended: node3');

  await drag(page, [at, { x: at.x, y: at.y + 80 }], false);
  await page.keyboard.press('Escape');
  await expect(words(swarm)).toBeHidden();
  await page.mouse.up();
  expect((await swarm.machine('node3')).cable, 'Escape takes it back').toBe(true);
});

test('scissors part the machines, and say before what each island can do', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('?start=5%2B2');
  const { box: second } = await swarm.placeOf('machine:node2');
  const { box: third } = await swarm.placeOf('machine:node3');
  const x = (second.x + second.w + third.x) / 2;
  await swarm.leaveText();
  await page.keyboard.press('x');
  await expect(words(swarm)).toContainText('Draw a line between machines');
  await drag(
    page,
    [
      { x, y: second.y - 10 },
      { x, y: second.y + second.h + 10 },
    ],
    false,
  );
  await expect(words(swarm).getByRole('listitem')).toHaveText([
    /^A\s*node1, node2.*: 2 of 5 managers: no quorum$/,
    /^B\s*node3, node4, node5.*: 3 of 5 managers: elects a new leader$/,
  ]);
  await page.mouse.up();
  await expect.poll(async () => (await swarm.snapshot()).links?.length ?? 0).toBeGreaterThan(0);
  await swarm.terminal('node1').expectText(/partition: .*\| the rest/);
  const strip = page.getByRole('region', { name: 'Cut links' });
  await expect(strip).toContainText('2 of 5 managers: no quorum');
  await swarm.advance(40);
  await expect(strip).toContainText('3 of 5 managers: keeps leader node');
  expect(['node3', 'node4', 'node5']).toContain(await swarm.leader());

  await page.getByRole('button', { name: 'Mend all links' }).click();
  await expect(strip).toBeHidden();
  expect((await swarm.snapshot()).links).toEqual([]);
});

test('several machines are selected at once and acted upon together', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.clickOn('machine:node4');
  const { spot } = await swarm.placeOf('machine:node5');
  await page.keyboard.down('Shift');
  await page.mouse.click(spot.x, spot.y);
  await page.keyboard.up('Shift');
  const bar = page.getByRole('group', { name: 'Do something to all that is selected' });
  await expect(bar).toContainText('2 selected: node4, node5');
  await bar.getByRole('button', { name: 'Cut cable' }).click();
  await expect.poll(async () => (await swarm.machine('node4')).cable).toBe(false);
  expect((await swarm.machine('node5')).cable).toBe(false);
  await swarm.leaveText();
  await page.keyboard.press('c');
  await expect.poll(async () => (await swarm.machine('node5')).cable).toBe(true);
  await bar.getByRole('button', { name: 'Select nothing' }).click();
  await expect(bar).toBeHidden();

  // By lasso.
  const boxes = await Promise.all(['node4', 'node5'].map((name) => swarm.placeOf(`machine:${name}`)));
  const [left, right] = boxes.map(({ box }) => box);
  await page.keyboard.press('l');
  await drag(page, [
    { x: left!.x + 10, y: left!.y - 8 },
    { x: right!.x + right!.w - 10, y: right!.y - 8 },
    { x: right!.x + right!.w - 10, y: right!.y + right!.h - 6 },
    { x: left!.x + 10, y: left!.y + left!.h - 6 },
    { x: left!.x + 14, y: left!.y + 20 },
  ]);
  await expect(bar).toContainText('2 selected: node4, node5');
  await bar.getByRole('button', { name: 'Drain' }).click();
  const terminal = swarm.terminal('node1');
  await terminal.expectText('docker node update --availability drain node4');
  await swarm.advance(5);
  await terminal.expectText('docker node update --availability drain node5');
  expect((await swarm.node('node5')).availability).toBe('drain');

  // By keys: arrows, with Shift more of them.
  await swarm.leaveText();
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Shift+ArrowRight');
  await page.keyboard.press('Shift+ArrowRight');
  await expect(bar).toContainText('3 selected: node1, node2, node3');
});

test('delay, jitter and loss of a link by sliders, from the menu and from the palette', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.clickOn('machine:node3', 'right');
  await page.getByRole('menuitem', { name: 'Links: delay, loss, cuts…' }).click();
  const panel = page.getByRole('region', { name: 'Links of node3' });
  await panel.getByRole('combobox', { name: 'To which machine' }).selectOption('node1');
  const delay = panel.getByRole('slider', { name: 'Delay' });
  await delay.focus();
  for (let stops = 0; stops < 8; stops++) await page.keyboard.press('ArrowRight');
  const link = async () => (await swarm.snapshot()).links?.find(({ from, to }) => from === 'node3' && to === 'node1');
  await expect.poll(async () => (await link())?.delayMs).toBe(200);
  await expect(delay).toHaveAttribute('aria-valuetext', '200 ms');
  await swarm.terminal('node1').expectText('link-quality: node3 ↔ node1: delayMs 200');
  await panel.getByRole('slider', { name: 'Loss' }).focus();
  await page.keyboard.press('End');
  await expect.poll(async () => (await link())?.loss).toBe(1);
  await panel.getByRole('group', { name: 'From node3 to node1' }).getByRole('button', { name: 'Cut' }).click();
  await expect.poll(async () => (await link())?.cut).toBe(true);
  await panel.getByRole('button', { name: 'As it was made' }).click();
  await expect.poll(async () => (await swarm.snapshot()).links).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(panel).toBeHidden();

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'What to find or do' }).fill('link node1 node2 delay');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Links of node1' })).toBeVisible();
});

test('in the Raft lens the link of two managers is pulled until it breaks', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.keyboard.press('2');
  await swarm.painted();
  const findMiddle = async () => {
    await swarm.painted();
    const area = await swarm.stageArea();
    const snapshot = await swarm.snapshot();
    const scene = await swarm.measured((measure) => layoutRaft(snapshot, area.w, area.h, measure));
    const [a, b] = [scene.byName.get('node2')!.center, scene.byName.get('node3')!.center];
    return { x: area.x + (a.x + b.x) / 2, y: area.y + (a.y + b.y) / 2 };
  };
  const middle = await findMiddle();
  await drag(page, [middle, { x: middle.x, y: middle.y + 70 }], false);
  await expect(words(swarm)).toHaveText('node2 – node3 cut: all still reach each other over the rest');
  await page.mouse.up();
  await expect.poll(async () => (await swarm.snapshot()).links?.filter(({ cut }) => cut).length).toBe(2);
  await swarm.terminal('node1').expectText('link-cut: node2 → node3');
  // The strip that tells of the cut has taken some of the stage's height.
  await expect(page.getByRole('region', { name: 'Cut links' })).toBeVisible();
  const now = await findMiddle();
  await drag(page, [now, { x: now.x, y: now.y + 70 }]);
  await expect.poll(async () => (await swarm.snapshot()).links).toEqual([]);
});

test('what a service can suffer is in its menu', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const [web] = (await swarm.snapshot()).services;
  await swarm.clickOn(`service:${web!.id}`, 'right');
  await page.getByRole('menu', { name: 'web' }).getByRole('menuitem', { name: 'One task more' }).click();
  await swarm.terminal('node1').expectText('docker service scale web=7');
  await swarm.advance(10);
  expect((await swarm.snapshot()).services[0]!.running).toBe(7);
});

test('what must hold is looked at in every picture; when it breaks, time stops there', async ({ swarm }) => {
  const { page } = swarm;
  // A picture in which two lead in one term, which the engine never makes.
  await page.addInitScript(() => {
    const Own = window.Worker;
    window.Worker = class extends Own {
      override set onmessage(listener: (event: MessageEvent) => void) {
        super.onmessage = (event: MessageEvent) => {
          const { checks } = event.data.delta ?? {};
          if (checks && 'breakIt' in window)
            event.data.delta.checks = checks.map((check: { id: string }) =>
              check.id === 'one-leader'
                ? { ...check, state: 'broken', told: 'term 2 has two: node1 and node3' }
                : check,
            );
          listener(event);
        };
      }
    } as typeof Worker;
  });
  await swarm.open();
  await swarm.advance(1);
  const button = page.getByRole('button', { name: 'What must hold: 7 of 7 hold' });
  await button.click();
  const list = page.getByRole('region', { name: 'What must hold' });
  await expect(list.getByRole('listitem')).toHaveCount(7);
  await expect(list).toContainText('A term has at most one leader. holds: term 2: node1');
  await page.keyboard.press('Escape');
  await expect(list).toBeHidden();
  await expect(button).toBeFocused();

  await page.evaluate(() => Object.assign(window, { breakIt: true }));
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(30);
  await expect(list).toContainText('term 2 has two: node1 and node3');
  await expect(page.getByRole('button', { name: 'What must hold: 1 of 7 broken' })).toBeVisible();
});
