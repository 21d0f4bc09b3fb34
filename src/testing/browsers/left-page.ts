/** Checks that a page in the back-forward cache does not keep the next one from saving. */
import { type Browser, until } from './browser.ts';
import { ready } from './page.ts';

/** Not every departure falls into a transaction. */
const DEPARTURES = 4;

const KEEP_SAVING = `void (async () => { for (let n = 0; ; n++) await swarmscope.run('node2', 'echo ' + n + ' > count'); })()`;

const WRITE_TO_STORAGE = `void (indexedDB.open('swarmscope').onsuccess = ({ target: { result } }) => {
  result.transaction('heads', 'readwrite').objectStore('heads').count().onsuccess = () => (window.isStorageFree = true);
  result.close();
})`;

export async function checkLeftPage(browser: Browser, address: string, passed: (step: string) => void): Promise<void> {
  await browser.open(`${address}?paused`);
  await ready(browser);
  for (let departure = 1; departure <= DEPARTURES; departure++) {
    await browser.evaluate(`swarmscope.run('node2', 'echo kept-${departure} > note')`);
    await browser.evaluate(KEEP_SAVING);
    await browser.open(`${address}docs/`);
    await browser.evaluate(WRITE_TO_STORAGE);
    await until('the storage to be free', () => browser.evaluate<boolean>('window.isStorageFree'));
    await browser.evaluate('history.back()');
    await until('the work to be back', async () => {
      const { screen } = await browser.evaluate<{ screen: string }>(
        `swarmscope.ready.then(() => swarmscope.run('node2', 'cat note'))`,
      );
      return screen.includes(`kept-${departure}`);
    });
  }
  passed('a page that was left frees the storage, and Back continues its work');
}
