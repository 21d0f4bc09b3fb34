/// <reference lib="dom" />
/** Pastes a lab sheet into the page, and waits until all of it is painted beside its hosts. */
import type { Browser } from '@playwright/test';
import { openPage, withBuiltPage } from './browser.ts';
import { median, type Section } from './measurement.ts';

const PAIRS = 5;
const WORDS = { short: 5000, long: 50_000 } as const;
const AIM = 12;

export const sheets: Section = {
  name: 'sheets',
  title: 'Opening a lab sheet (Chromium at 1366x650, no GPU)',
  run: () =>
    withBuiltPage(async (chrome, address) => {
      const [short, long]: [number[], number[]] = [[], []];
      for (let pair = 0; pair < PAIRS; pair++) {
        short.push(await measure(chrome, address, WORDS.short));
        long.push(await measure(chrome, address, WORDS.long));
      }
      const values = long.map((ms, pair) => ms / short[pair]!);
      const beside = `${Math.round(median(long))} against ${Math.round(median(short))} ms`;
      return [{ what: '50,000 words against 5,000', unit: 'times', values, better: 'less', aim: AIM, beside }];
    }),
};

const sectionOf = (number: number): string => `
## Step ${number}

${'The **manager** keeps the desired state of `web`, and replaces every task that fails. '.repeat(5)}

~~~console
root@manager1:~# docker service create --name web${number} -p ${8000 + number}:80 nginx
verify: Service converged
root@worker1:~# curl http://<manager-ip>:${8000 + number}
~~~

Save this as \`site${number}.yml\`:

~~~yaml
services:
  web:
    image: nginx
~~~
`;

function sheetOf(words: number): string {
  const length = Math.ceil(words / sectionOf(0).trim().split(/\s+/).length);
  return `# ${words} words\n${Array.from({ length }, (_, number) => sectionOf(number)).join('')}`;
}

/** A tiny sheet comes first, so that loading the code does not count. */
async function measure(chrome: Browser, address: string, words: number): Promise<number> {
  const page = await openPage(chrome, address);
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.getByRole('dialog', { name: 'Open' }).getByRole('textbox').fill(sheetOf(1));
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await page.locator('[data-part]').first().waitFor();
  const ms = await page.evaluate(paste, sheetOf(words));
  await page.close();
  return ms;
}

/** Runs in the page. */
async function paste(text: string): Promise<number> {
  const count = (): number => document.querySelectorAll('[data-part]').length;
  const clipboardData = new DataTransfer();
  clipboardData.setData('text', text);
  const [before, began] = [count(), performance.now()];
  document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  while (count() <= before) {
    if (performance.now() - began > 60_000) throw new Error('The sheet did not open.');
    await new Promise(requestAnimationFrame);
  }
  await window.swarmscope.painted();
  return performance.now() - began;
}
