/** Fetches the files of the running build, to put them into a SCORM package. `files.json` lists them. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { isScormPackage } from '../../../state/is-scorm-package.ts';
import { servedSession } from '../../../state/server-connection.ts';
import { LAUNCH_FILE } from './manifest.ts';
import type { PageFiles } from './scorm-package.ts';

const fileList = v.pipe(v.string(), v.parseJson(), v.array(v.string()));

/** Returns the reason why this page cannot supply its files, or null if it can. */
export function whyNoPageFiles(): string | null {
  if (!import.meta.env.PROD)
    return t`The development server has no built files to put into a package. Run “npm start”, and export from that page.`;
  if (import.meta.env.SWARMSCOPE_SINGLE)
    return t`The single file lacks the separate files that a package needs. Export from Swarmscope on a website.`;
  if (servedSession() !== null) return t`This page belongs to a served cluster. Export from Swarmscope on a website.`;
  if (isScormPackage()) return t`This page is itself part of a package. Export from Swarmscope on a website.`;
  return null;
}

/** Rejects with a message for the teacher. */
export async function fetchPageFiles(): Promise<PageFiles> {
  const [page, list] = await Promise.all([fetchFile('./'), fetchFile('./files.json')]);
  const decoder = new TextDecoder();
  const names = v.parse(v.fallback(fileList, []), decoder.decode(list));
  const referencedAssets = decoder.decode(page).match(/\.\/assets\/[\w.-]+/g) ?? [];
  if (referencedAssets.length === 0 || !referencedAssets.every((name) => names.includes(name)))
    throw new Error(t`The site's files belong to different releases. Reload the page and try again.`);
  const files = names.map(async (name) => [name.slice('./'.length), await fetchFile(name)] as const);
  return { [LAUNCH_FILE]: page, ...Object.fromEntries(await Promise.all(files)) };
}

async function fetchFile(name: string): Promise<Uint8Array> {
  const failure = t`The file ${name} could not be loaded. Check the connection, reload the page and try again.`;
  try {
    const response = await fetch(name, { cache: 'no-cache' });
    // Some hosts answer every unknown address with the page.
    const isPage = response.headers.get('Content-Type')?.includes('text/html') ?? false;
    if (!response.ok || (isPage && name !== './' && !name.endsWith('.html')))
      throw new Error(`HTTP ${response.status}`);
    return new Uint8Array(await response.arrayBuffer());
  } catch (cause) {
    throw new Error(failure, { cause });
  }
}
