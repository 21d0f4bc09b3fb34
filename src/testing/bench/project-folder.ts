/// <reference lib="dom" />
/**
 * Opens a project with 20,000 files in `node_modules`, and times the page from the browser's event until it hands the files
 * to the worker. The program needs every package, and half of their files are code.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Page } from '@playwright/test';
import { openPage, withBuiltPage } from './browser.ts';
import type { Measurement, Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const RUNS = 3;
const PACKAGES = 500;
/** With its `package.json`, a package has 40 files. */
const FILES = { js: 19, 'd.ts': 10, 'js.map': 9, md: 1 };
const LINES = 40;

const WAYS: Readonly<Record<string, (page: Page, folder: string) => Promise<void>>> = {
  async chosen(page, folder) {
    await page.getByRole('button', { name: 'Open', exact: true }).click();
    await page.locator('input[webkitdirectory]').setInputFiles(folder, { timeout: 0 });
  },
  async dropped(page, folder) {
    const session = await page.context().newCDPSession(page);
    const drag = { x: 600, y: 200, data: { items: [], files: [folder], dragOperationsMask: 1 } };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
      await session.send('Input.dispatchDragEvent', { type, ...drag });
  },
};

export const projectFolder: Section = {
  name: 'project-folder',
  title: 'Reading a folder with 20,000 files in node_modules (Chromium)',
  run: () =>
    withBuiltPage(async (chrome, address) => {
      const folder = mkdtempSync(join(tmpdir(), 'project-'));
      try {
        writeProject(folder);
        const rows: Measurement[] = [];
        for (const [what, open] of Object.entries(WAYS)) {
          const values: number[] = [];
          for (let run = 0; run < RUNS; run++) {
            const page = await openPage(chrome, `${address}?paused`);
            const timing = await page.evaluateHandle(timeReading, PACKAGES);
            await open(page, folder);
            values.push(await timing.evaluate(({ done }) => done));
            await page.close();
          }
          rows.push({ what, unit: 'ms', values, better: 'less', aim: targets.folderMilliseconds });
        }
        return rows;
      } finally {
        rmSync(folder, { recursive: true });
      }
    }),
};

function writeProject(folder: string): void {
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  const names = Array.from({ length: PACKAGES }, (_, number) => `part-${number}`);
  write(
    'package.json',
    JSON.stringify({ dependencies: Object.fromEntries(names.slice(0, 20).map((name) => [name, '^1'])) }),
  );
  write('server.js', "require('http').createServer((_, response) => response.end()).listen(3000);\n");
  for (const [number, name] of names.entries()) {
    const needed = names.slice(20 + 24 * number, 20 + 24 * (number + 1));
    const dependencies = Object.fromEntries(needed.map((other) => [other, '^1']));
    write(`node_modules/${name}/package.json`, JSON.stringify({ name, version: '1.0.0', dependencies }));
    for (const [ending, count] of Object.entries(FILES))
      for (let file = 0; file < count; file++) {
        const lineOf = (_: unknown, line: number): string =>
          `exports.step${line} = (value) => value * ${number * line} + ${file ** line};\n`;
        write(`node_modules/${name}/lib/${file}.${ending}`, Array.from({ length: LINES }, lineOf).join(''));
      }
  }
}

/** Runs in the page. */
function timeReading(expected: number): { done: Promise<number> } {
  const { promise: done, resolve, reject } = Promise.withResolvers<number>();
  let began = 0;
  for (const type of ['change', 'drop']) addEventListener(type, () => (began = performance.now()), true);
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]) {
    Reflect.apply(postMessage, this, args);
    const { call } = args[0] as { call?: { call: string; dependencies?: { packages: unknown[] } } };
    if (call?.call !== 'read-import') return;
    if (call.dependencies?.packages.length === expected) resolve(performance.now() - began);
    else reject(new Error('The page has not read all packages.'));
  };
  setTimeout(() => reject(new Error('The page has not read the folder.')), 300_000);
  return { done };
}
