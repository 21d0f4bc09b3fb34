/** Bundles the simulation into one file, optionally with some source files replaced. The project's files stay unchanged. */
import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { rolldown } from 'rolldown';
import { binaries } from '../../tooling/plugins/binaries.mjs';
import type * as Simulation from '../simulation/simulation.ts';

/** Imports the unmodified simulation as one bundle. `root` is the project's folder. */
export async function importBundledSimulation(root: string): Promise<typeof Simulation> {
  const file = await bundleSimulation(root);
  try {
    return await import(/* @vite-ignore */ pathToFileURL(file).href);
  } finally {
    rmSync(file, { force: true });
  }
}

/** Returns the path of the bundle, which the caller must delete. `sources` maps paths from `root` to the code that replaces them. */
export async function bundleSimulation(
  root: string,
  sources: ReadonlyMap<string, string> = new Map(),
  entry = 'src/testing/simulation/simulation.ts',
): Promise<string> {
  const folder = join(root, 'node_modules', '.cache', 'swarmscope');
  mkdirSync(folder, { recursive: true });
  const output = join(folder, `simulation-${randomUUID()}.mjs`);
  const unused = new Set(sources.keys());
  const load = (id: string): string | undefined => {
    const file = relative(root, id).split(sep).join('/');
    unused.delete(file);
    return sources.get(file);
  };
  const bundle = await rolldown({
    input: join(root, entry),
    platform: 'node',
    external: [/^node:/],
    resolve: { alias: { '@lingui/core/macro': join(root, 'src/content/locales/english.ts') } },
    logLevel: 'warn',
    plugins: [...binaries, { name: 'replace-sources', load }],
  });
  await bundle.write({ file: output, format: 'esm', codeSplitting: false });
  await bundle.close();
  if (unused.size === 0) return output;
  rmSync(output);
  throw new Error(`the simulation does not import ${[...unused].join(', ')}`);
}
