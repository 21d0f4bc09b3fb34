/** What cannot run says so: in the build, in the picture and in the caption. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('a built stand-in is announced and marked, and refuses a port that it does not expose', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?paused');
  const dockerfile = String.raw`FROM eclipse-temurin:21\nEXPOSE 8080\nCMD ["java", "-jar", "/shop.jar"]\n`;
  const { screen } = await swarm.run('node1', `printf '${dockerfile}' > Dockerfile; docker build -t shop .`);
  expect(screen).toContain('a stand-in will play this image');
  await swarm.run('node1', 'docker service create -d --name shop -p 9000:80 --constraint node.hostname==node1 shop');
  await swarm.advance(30);
  const marks = page.locator('#stage').getByRole('img', { name: /^A stand-in/ });
  await expect(marks).toHaveCount(1);
  await expect(page.locator('[data-tile]', { has: page.getByRole('img', { name: /^A stand-in/ }) })).toContainText(
    'shop',
  );
  await swarm.run('node1', 'curl -s node1:9000');
  await expect(page.getByText(/because of EXPOSE in your Dockerfile/).first()).toBeVisible();
});
