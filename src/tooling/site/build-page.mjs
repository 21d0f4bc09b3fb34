// Builds the page in one language, with a progress line.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '../ensure.mjs';

/** Vite allows one build per project, but `npm start`, the site and the single file each have their own folder. */
export const VITE_BUILD = [join(root, 'node_modules/vite/bin/vite.js'), 'build', '--bypass-lock'];

/** The codes of the languages besides English. */
export const translations = readdirSync(join(root, 'src/content/locales'))
  .filter((name) => name.endsWith('.po'))
  .map((name) => basename(name, '.po'));

/** @type {(code: string) => string} */
export const languageName = (code) => new Intl.DisplayNames('en', { type: 'language' }).of(code) ?? code;

/**
 * Returns whether the build succeeded. Vite's messages are printed when it has ended.
 * @param {string} language
 * @param {readonly string[]} viteArguments
 * @param {{ isSingle?: boolean }} [options]
 * @returns {Promise<boolean>}
 */
export async function buildPage(language, viteArguments, { isSingle = false } = {}) {
  const { stdout } = process;
  const title = `Building the ${languageName(language)} ${isSingle ? 'single file' : 'page'} ...`;
  const started = Date.now();
  const elapsed = () => `${Math.round((Date.now() - started) / 1000)} s`;
  stdout.write(stdout.isTTY ? title : `${title}\n`);
  const progress = stdout.isTTY ? setInterval(() => stdout.write(`\r${title} ${elapsed()}`), 1000) : undefined;
  const vite = spawn(process.execPath, [...VITE_BUILD, ...viteArguments], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      NODE_ENV: 'production',
      SWARMSCOPE_LANGUAGE: language,
      SWARMSCOPE_SINGLE: isSingle ? '1' : '',
    },
  });
  /** @type {Buffer[]} */
  const messages = [];
  for (const stream of [vite.stdout, vite.stderr]) stream.on('data', (chunk) => messages.push(chunk));
  const [status] = await once(vite, 'close');
  clearInterval(progress);
  stdout.write(`${stdout.isTTY ? '\r' : ''}${title} ${status === 0 ? 'done' : 'failed'} after ${elapsed()}\n`);
  (status === 0 ? stdout : process.stderr).write(Buffer.concat(messages));
  return status === 0;
}
