/** Fetches a text file from the web, without credentials. Each error's message gives the cause and what to do. */
import { t } from '@lingui/core/macro';
import { decodeTextFile, encodingProblem } from '../../course/opening/text-file.ts';
import { readAll, TooLarge } from '../../sandbox/saved/link-packing.ts';
import { fileAddress, gistNameVariants } from './file-address.ts';
import { gitlabApiAddresses, gitlabBranchVariants, gitlabGuess } from './gitlab-address.ts';

const TIMEOUT_SECONDS = 15;
const ANONYMOUS = { credentials: 'omit', referrerPolicy: 'no-referrer', cache: 'no-cache' } as const;

export interface FetchedText {
  text: string;
  /** The address that served it, after redirects. */
  source: URL;
}

export class NotFound extends Error {}
/** The host has answered with status 429. Further requests would only prolong its refusal. */
export class RateLimited extends Error {}
/** The file was found but cannot be used, or its host is too slow, so no other address for it would help. */
class Unusable extends Error {}

/** The files that can stand for a folder, the likeliest first. */
export const INDEX_PAGES = ['README.md', 'index.json', '_index.md', 'index.md', 'readme.md'];

/** Fetches a typed or linked address, which may be a repository's folder. `page` is this page's address. */
export function fetchLinked(
  typed: string,
  page: string,
  maxBytes: number,
  cancelled: AbortSignal,
): Promise<FetchedText> {
  const addresses = INDEX_PAGES.map((index) => fileAddress(typed, page, index).href);
  // A gist's anchor and a GitLab branch name are ambiguous, so each possible spelling is tried.
  const anchor = /^(?:https?:\/\/)?gist\.github\.com\/.*(#file-.*)/.exec(typed.trim())?.[1];
  const tried = addresses.flatMap(anchor ? gistNameVariants : gitlabBranchVariants);
  return fetchFirst(
    [...new Set(tried)].map((address) => new URL(address)),
    maxBytes,
    cancelled,
  ).catch((error: unknown) => {
    if (!anchor || !(error instanceof NotFound)) throw error;
    throw new NotFound(
      t`No file of the gist was found for ${anchor}, which does not tell the exact name. Press Raw beside the file, and use that address.`,
    );
  });
}

/** Fetches the first of the files that exists. If none does, the error names the first. */
export async function fetchFirst(
  [url, ...others]: readonly URL[],
  maxBytes: number,
  cancelled: AbortSignal,
): Promise<FetchedText> {
  return fetchText(url!, maxBytes, cancelled).catch((error: unknown) => {
    if (!(error instanceof NotFound) || others.length === 0) throw error;
    return fetchFirst(others, maxBytes, cancelled).catch((later: unknown) =>
      Promise.reject(later instanceof NotFound ? error : later),
    );
  });
}

/** As `fetchFile`, but refuses an HTML page. */
export function fetchText(url: URL, maxBytes: number, cancelled: AbortSignal): Promise<FetchedText> {
  const asText = (address: URL): Promise<FetchedText> => fetchFile(address, maxBytes, cancelled).then(refuseHtml);
  const guess = gitlabGuess(url);
  if (!guess) return asText(url);
  const variants = [...new Set(gitlabBranchVariants(guess.href))].map((address) => new URL(address));
  return asText(url).catch((error: unknown) => {
    if (error instanceof RateLimited || error instanceof Unusable) throw error;
    // If the host turns out to be no GitLab, the error is that of the address as it was given.
    return firstThatWorks(variants.map((address) => () => asText(address))).catch((later: unknown) =>
      Promise.reject(later instanceof RateLimited || later instanceof Unusable ? later : error),
    );
  });
}

function refuseHtml(fetched: FetchedText): FetchedText {
  const file = fetched.source.host + fetched.source.pathname;
  // Look past leading HTML comments, because Markdown may begin with one too.
  if (/^\s*<(!doctype|html|head|body|\?xml)/i.test(fetched.text.slice(0, 10_000).replace(/<!--.*?-->/gs, '')))
    throw new Error(t`${file} is an HTML page. Use the address of the raw file.`);
  return fetched;
}

export function fetchFile(url: URL, maxBytes: number, cancelled: AbortSignal): Promise<FetchedText> {
  const file = url.host + url.pathname;
  const apis = gitlabApiAddresses(url).map((api, _, all) => async (): Promise<FetchedText> => {
    const fetched = { ...(await request(api, file, maxBytes, cancelled)), source: url };
    // The site above a GitLab's sub-path may answer every address with its own page.
    return all.length === 1 || /\.(html?|php|xml|svg)$/i.test(file) ? fetched : refuseHtml(fetched);
  });
  // The raw URL comes last, because a self-hosted GitLab may refuse its API and still serve raw files.
  return firstThatWorks([...apis, () => request(url, file, maxBytes, cancelled)]);
}

/** Tries ways to fetch one file. If all fail, the error is the first `NotFound`, or else the first of all. */
async function firstThatWorks(ways: readonly (() => Promise<FetchedText>)[]): Promise<FetchedText> {
  const errors: unknown[] = [];
  for (const way of ways) {
    try {
      return await way();
    } catch (error) {
      if (error instanceof RateLimited || error instanceof Unusable) throw error;
      errors.push(error);
    }
  }
  throw errors.find((error) => error instanceof NotFound) ?? errors[0];
}

/** Fetches one URL as text. `file` is its name in error messages. */
async function request(url: URL, file: string, maxBytes: number, cancelled: AbortSignal): Promise<FetchedText> {
  const { host } = url;
  const timeout = AbortSignal.timeout(TIMEOUT_SECONDS * 1000);
  const signal = AbortSignal.any([cancelled, timeout]);
  const explain = (message: string): Error =>
    timeout.aborted
      ? new Unusable(t`${host} did not send the file within ${TIMEOUT_SECONDS} s. Try again.`)
      : new Error(message);
  const response = await fetch(url, { ...ANONYMOUS, signal }).catch(async () => {
    throw explain(await explainFetchFailure(url, signal));
  });
  if (!response.ok) {
    await response.body?.cancel();
    throw statusError(response.status, file, host);
  }
  const bytes = await readAll(response.body ?? new Blob().stream(), maxBytes).catch((error: unknown) => {
    if (error instanceof TooLarge) return null;
    throw explain(t`The connection to ${host} broke off before the end of the file. Try again.`);
  });
  const kilobytes = maxBytes / 1000;
  if (!bytes) throw new Unusable(t`${file} is larger than ${kilobytes} kB, which is the limit. Check the address.`);
  const text = decodeTextFile(bytes);
  if (text === null) throw new Unusable(`${file}: ${encodingProblem()}`);
  return { text, source: new URL(response.url) };
}

/** Returns why a fetch failed. Browsers hide that, so a `no-cors` request tests whether the host answers at all. */
function explainFetchFailure(url: URL, signal: AbortSignal): Promise<string> {
  const { host } = url;
  return fetch(url, { ...ANONYMOUS, signal, method: 'HEAD', mode: 'no-cors' }).then(
    () =>
      t`${host} answers, but does not allow cross-origin requests (CORS) for this address. Download the file and choose it here.`,
    () =>
      t`${host} is not reachable, or the browser blocks requests to it. Check the address and your connection, or download the file and choose it here.`,
  );
}

function statusError(status: number, file: string, host: string): Error {
  if (status === 429)
    return new RateLimited(
      t`${host} has had too many requests (status 429). Try again in a few minutes, or download the files and choose them here.`,
    );
  if (status === 404 || status === 410)
    return new NotFound(
      t`${file} was not found (status ${status}). Check the address. If the file is private, download it and choose it here.`,
    );
  if (status === 401 || status === 403)
    return new Error(
      t`Access to ${file} was refused (status ${status}), and no login is ever sent. Download the file and choose it here.`,
    );
  return new Error(t`The request for ${file} failed with status ${status}. Try again later.`);
}
