/// <reference lib="dom" />
/**
 * Opens a project with 20,000 files in `node_modules`, and times the page from the browser's event until it hands the files
 * to the worker. Half of each package's files are code. The program needs a fifth of the packages, the others being
 * tools for development, or else all of them.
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
/** Each of the project's dependencies needs so many further packages. */
const INDIRECT = 24;
const DIRECT = PACKAGES / (1 + INDIRECT);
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
        writePackages(folder);
        const rows: Measurement[] = [];
        for (const needed of [DIRECT / 5, DIRECT])
          for (const [way, open] of Object.entries(WAYS)) {
            writeManifest(folder, needed);
            const what = `${way}, ${needed * (1 + INDIRECT)} of ${PACKAGES} packages needed`;
            const values: number[] = [];
            for (let run = 0; run < RUNS; run++) {
              const page = await openPage(chrome, `${address}?paused`);
              const timing = await page.evaluateHandle(timeReading, needed * (1 + INDIRECT));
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

const NAMES = Array.from({ length: PACKAGES }, (_, number) => `part-${number}`);
const ranges = (names: readonly string[]): object => Object.fromEntries(names.map((name) => [name, '^1']));

function writeManifest(folder: string, needed: number): void {
  const manifest = {
    dependencies: ranges(NAMES.slice(0, needed)),
    devDependencies: ranges(NAMES.slice(needed, DIRECT)),
  };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
}

function writePackages(folder: string): void {
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  write('server.js', "require('http').createServer((_, response) => response.end()).listen(3000);\n");
  for (const [number, name] of NAMES.entries()) {
    const dependencies = ranges(NAMES.slice(DIRECT + INDIRECT * number, DIRECT + INDIRECT * (number + 1)));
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
