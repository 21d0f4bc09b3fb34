/** A learner types their own mistakes with time paused, and the caption explains each. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const cases = JSON.parse(readFileSync('src/testing/testdata/cases/own-mistakes.json', 'utf8'));

for (const { id, kind, start, files = {}, steps } of cases)
  test(`${kind} is explained when it is typed${id === 'secret-path-as-value-a' ? '' : ' @long'}`, async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open('./?paused');
    await page.evaluate(async (name) => {
      await window.swarmscope.load(name);
      await window.swarmscope.time.pause();
    }, start);
    for (const [name, text] of Object.entries<string>(files))
      await page.evaluate((line) => window.swarmscope.run('node1', line), `echo ${btoa(text)} | base64 -d > ${name}`);
    const terminal = await swarm.openTerminal('node1');
    const caption = page.locator('main [role=status]').first();
    for (const step of steps) {
      if (step.wait) await swarm.advance(step.wait);
      if (step.caption) await expect(caption).toContainText(new RegExp(step.caption.expect, 'is'));
      if (!step.run) continue;
      await terminal.press('Control+l');
      await expect.poll(() => terminal.text()).toBe(terminal.prompt);
      await terminal.type(`${step.run}; echo "exit=$?"`);
      await terminal.press('Enter');
      await expect(async () => {
        const isWaiting = await page.getByRole('status').filter({ hasText: 'This command is waiting' }).isVisible();
        if (isWaiting) await swarm.advance(5);
        expect(await terminal.text()).toMatch(/^exit=\d+$/m);
      }).toPass({ intervals: [100] });
      const output = (await terminal.text()).split('exit=$?"').at(-1)!.trimStart();
      if (step.exit !== undefined) expect(output).toContain(`exit=${step.exit}`);
      if (step.expect) expect(output).toMatch(new RegExp(step.expect, 'ms'));
      if (step.reject) expect(output).not.toMatch(new RegExp(step.reject, 'ms'));
    }
  });
