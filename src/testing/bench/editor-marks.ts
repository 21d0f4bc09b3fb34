/// <reference lib="dom" />
/**
 * Measures the page's main thread while ten replicas play and the editor shows their variables. It takes turns with the
 * same text under a name that is no program's, for which the editor asks nothing and marks nothing.
 */
import { openPage, taskTime, withBuiltPage } from './browser.ts';
import { median, type Section } from './measurement.ts';
import { deployCommand, files } from './own-code.ts';
import { targets } from './reference-figures.ts';

const PER_SECOND = 20;
const ROUNDS = 5;
const SECONDS = 4;

export const editorMarks: Section = {
  name: 'editor-marks',
  title: `The editor's marks, with ten replicas at ${PER_SECOND} requests a second, in Chromium`,
  run: () =>
    withBuiltPage(async (chrome, address) => {
      const page = await openPage(chrome, `${address}?start=3%2B2&paused`);
      const writing = Object.entries(files).map(([path, text]) => `cat > ${path} <<'END'\n${text}\nEND\n`);
      const script = `mkdir app\n${writing.join('')}cp app/app.js app/a.txt && ${deployCommand()}`;
      await page.evaluate((command) => window.swarmscope.run('node1', command), script);
      await page.getByRole('button', { name: 'Editor', exact: true }).click();
      await page.evaluate(async (perSecond) => {
        await window.swarmscope.traffic(perSecond, 'node1:8080');
        await window.swarmscope.time.play();
      }, PER_SECOND);
      const busy = await taskTime(page, 'threadTicks');
      const workWith = async (name: string, values: number): Promise<number> => {
        await page.getByRole('button', { name: 'New file' }).click();
        await page.keyboard.type(`app/${name}\n`);
        await page.getByRole('textbox', { name: `app/${name} on node1` }).blur();
        await page.waitForFunction((count) => document.querySelectorAll('[data-tone=value]').length === count, values);
        await page.waitForTimeout(1000);
        const before = await busy();
        await page.waitForTimeout(1000 * SECONDS);
        return (1000 * ((await busy()) - before)) / SECONDS;
      };
      const rounds: [number, number][] = [];
      // The first round warms up.
      for (let round = 0; round <= ROUNDS; round++)
        rounds.push([await workWith('app.js', 10), await workWith('a.txt', 0)]);
      rounds.shift();
      return [
        {
          what: 'main thread, to that without marks',
          unit: 'x',
          values: rounds.map(([marked, plain]) => marked / plain),
          better: 'less',
          aim: targets.editorMarksRatio,
          beside: `${median(rounds.map(([marked]) => marked)).toFixed(0)} ms a second`,
        },
      ];
    }),
};
