/** A stack is imported from a paste, a file and an address, and a refusal keeps the cluster. */
import { expect } from '@playwright/test';
import { openFile, openText, showOpen } from '../support/open.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

const STACK = `services:\n  web:\n    image: nginx:1.26\n    deploy:\n      replicas: \${COUNT}\n`;

const deployed = (swarm: SwarmPage, service: string, replicas: number): Promise<number> =>
  swarm.advanceUntil(service, ({ services }) =>
    services.some(({ name, desired }) => name === service && desired === replicas),
  );

test('a refused paste keeps the cluster, and the assumptions of an imported file can be changed', async ({
  swarm,
  page,
}) => {
  await test.step('a refusal keeps the cluster and the text', async () => {
    await swarm.open();
    const before = await swarm.snapshot();
    for (const text of ['hello', 'https://school.example/#s=2.AAAA', '{"swarmscope":2', 'services:\n  a: [']) {
      await openText(page, text);
      await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible();
      await expect((await showOpen(page)).getByRole('textbox')).toHaveValue(text);
    }
    expect(await swarm.snapshot()).toEqual(before);
  });

  const field = page.getByRole('textbox', { name: 'COUNT' });

  await openFile(page, { name: 'shop.yml', text: STACK });
  await page.getByRole('dialog', { name: 'shop' }).getByText('1 assumption').click();
  await field.fill('3');
  await page.getByRole('button', { name: 'Deploy', exact: true }).click();
  await expect(swarm.scenarioButton).toContainText('shop');
  await deployed(swarm, 'shop_web', 3);
  await swarm.run('node1', 'sed -i s/web:/front:/ $(find . -name shop.yml)');
  await page.getByRole('button', { name: 'Assumptions' }).click();
  await field.fill('many');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible();
  await expect(field).toHaveValue('many');
  await field.fill('5');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await deployed(swarm, 'shop_front', 5);
});

test('a stack opens from an address and from a paste, and so does a list of nodes', async ({ swarm, page }) => {
  await page.route('**/files/a.yml', (route) => route.fulfill({ body: STACK.replace(/\$.*/, '2') }));
  await swarm.openRunning('./?stack=./files/a.yml&stack_name=shop');
  await expect(page.getByLabel('Imported stack')).toContainText('Imported shop from localhost');
  await deployed(swarm, 'shop_web', 2);
  expect(page.url()).not.toContain('stack=');

  await test.step('a pasted Compose file becomes a stack on five nodes', async () => {
    const dialog = page.getByRole('dialog', { name: 'Open' });
    await openText(swarm.page, 'services:\n  shop:\n    image: nginx:1.26\n    deploy:\n      replicas: 3\n');
    await expect(dialog).toBeHidden();
    await swarm.advanceUntil('the stack', ({ services }) =>
      services.some(({ name, desired }) => name === 'pasted_shop' && desired === 3),
    );
  });

  await test.step('a copy of a swarm that will differ asks first', async () => {
    const dialog = swarm.page.getByRole('dialog', { name: 'Open' });

    await openText(swarm.page, `${'a'.repeat(25)} * one Ready Active Leader\n${'b'.repeat(25)} two Down Active`);
    await expect(dialog.getByRole('status')).toContainText(
      'two is down or unreachable, so its copy starts powered off.',
    );
    await expect(dialog.getByRole('button', { name: 'Import anyway' })).toBeInViewport({ ratio: 1 });
    await dialog.getByRole('button', { name: 'Import anyway' }).click();
    await expect(swarm.scenarioButton).toContainText('Imported swarm, 2 nodes');
    expect(await swarm.node('two')).toMatchObject({ state: 'down' });
  });
});
