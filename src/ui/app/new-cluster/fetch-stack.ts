/** Fetches stack files from the web. Each failure is an error whose message gives the cause and what to do. */

import { t } from '@lingui/core/macro';
import { MAX_FILE_BYTES } from '../../../course/opening/project-folder.ts';
import { fetchText } from '../../actions/fetch-text.ts';
import { fileAddress } from '../../actions/file-address.ts';

const MAX_ADDRESSES = 10;

export interface FetchedStack {
  files: Record<string, string>;
  stackFiles: string[];
  /** The first file's address. */
  name: string;
  /** The hosts that served the files, after redirects. */
  host: string;
}

/** Fetches a stack file, and override files from any further addresses. `page` is this page's own address. */
export async function fetchStack(
  addresses: readonly string[],
  page: string,
  signal: AbortSignal,
): Promise<FetchedStack> {
  if (addresses.length > MAX_ADDRESSES) throw new Error(t`A stack can have at most ${MAX_ADDRESSES} addresses.`);
  const urls = addresses.map((address) => fileAddress(address, page));
  const fetched = await Promise.all(urls.map((url) => fetchText(url, MAX_FILE_BYTES, signal)));
  const stackFiles: string[] = [];
  for (const { pathname } of urls) {
    const name = /\w[\w.-]*$/.exec(pathname)?.[0] ?? 'stack.yml';
    stackFiles.push(stackFiles.includes(name) ? `${stackFiles.length + 1}-${name}` : name);
  }
  return {
    files: Object.fromEntries(stackFiles.map((path, index) => [path, fetched[index]!.text])),
    stackFiles,
    // The query may hold a token, and the name is saved and shared.
    name: urls[0]!.origin + urls[0]!.pathname,
    host: [...new Set(fetched.map(({ source }) => source.host))].join(', '),
  };
}
