/** Compose progress: plain lines on a pipe, and a redrawn display on a terminal. */
import { expect, it } from 'vitest';
import type { VirtualClock } from '../../../protocol/api.ts';
import { Screen } from '../../../shell/text/screen.ts';
import { createProgress, type Progress } from './progress.ts';

let now = 0;
const clock: VirtualClock = { now: () => now, sleep: () => new Promise(() => undefined) };

function play(progress: Progress): void {
  progress.event({ id: 'Network shop_default', status: 'working', statusText: 'Creating' });
  progress.event({ id: 'Network shop_default', status: 'done', statusText: 'Created' });
  progress.event({ id: 'Container shop-web-1', status: 'working', statusText: 'Starting' });
  now += 1500;
  progress.aside(() => undefined);
  progress.event({ id: 'Container shop-web-1', status: 'done', statusText: 'Started' });
  progress.close();
}

it('prints a line for every change without a terminal', () => {
  let text = '';
  const stream = { write: (more: string) => void (text += more), closed: false, terminal: null };
  play(createProgress(stream, clock, 'auto', 'Running'));
  expect(text).toBe(
    ' Network shop_default  Creating\n Network shop_default  Created\n Container shop-web-1  Starting\n Container shop-web-1  Started\n',
  );
});

it.each([
  [
    60,
    [
      '[+] Running 2/2',
      ' ✔ Network shop_default  Created                       0.0s',
      ' ✔ Container shop-web-1  Started                       1.5s',
    ],
  ],
  [30, ['[+] Running 2/2', ' ✔ Network shop_default  Crea', ' ✔ Container shop-web-1  Star']],
])('is drawn in place on a terminal of %i columns', (columns, lines) => {
  const screen = new Screen(columns, 20);
  const stream = { write: (text: string) => screen.write(text), closed: false, terminal: { columns, rows: 20 } };
  play(createProgress(stream, clock, 'auto', 'Running'));
  expect(screen.lines().map((line) => line.trimEnd())).toEqual(lines);
});
