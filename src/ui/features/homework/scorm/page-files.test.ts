// @module-tag slow
import { afterEach, expect, it, vi } from 'vitest';
import { fetchPageFiles, whyNoPageFiles } from './page-files.ts';

afterEach(() => vi.unstubAllEnvs().unstubAllGlobals());

it('says why the development server and the single file cannot export', () => {
  expect(whyNoPageFiles()).toMatch(/^The development server/);
  vi.stubEnv('PROD', true).stubEnv('SWARMSCOPE_SINGLE', 'true');
  expect(whyNoPageFiles()).toMatch(/^The single file/);
});

it('refuses a page and a list of files from different releases', async () => {
  const site = { './': '<script src="./assets/old.js">', './files.json': '["./assets/new.js"]' };
  vi.stubGlobal('fetch', async (name: keyof typeof site) => new Response(site[name]));
  await expect(fetchPageFiles()).rejects.toThrow('different releases');
});
