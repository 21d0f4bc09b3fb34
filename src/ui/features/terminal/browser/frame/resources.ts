/** Fetches a page's files from the simulated cluster, and gives each a `blob:` address, which the frame may load. */
import { headerOf } from '../../../../../lib/header-of.ts';
import type { Destination } from '../../../../../protocol/browser-request.ts';
import { notify, request } from './channel.ts';
import type { FrameResponse } from './messages.ts';

/** A document fetches each file once. */
const files = new Map<string, Promise<FrameResponse | null>>();

export const isLocalData = (url: string): boolean => /^\s*(data|blob):/i.test(url);

export const typeOf = ({ headers }: FrameResponse): string => headerOf(headers, 'content-type') ?? '';

export const blobUrl = (text: string, type: string): string =>
  URL.createObjectURL(new Blob([text], { type: `${type.split(';')[0]};charset=utf-8` }));

/** Resolves to null unless the file arrives with a status of success. */
export function fetchFile(url: string, destination: Destination, needsCors = false): Promise<FrameResponse | null> {
  const key = `${destination} ${needsCors} ${url}`;
  if (!files.has(key)) {
    const access = needsCors
      ? ({ mode: 'cors', credentials: 'same-origin' } as const)
      : ({ mode: 'no-cors', credentials: 'include' } as const);
    const asked = request({ url, method: 'GET', headers: {}, body: '', destination, redirect: 'follow', ...access });
    files.set(
      key,
      asked.then((file) => (file && file.status >= 200 && file.status < 300 ? file : null)),
    );
  }
  return files.get(key)!;
}

/** Browsers refuse a style sheet or a module of another type, such as the HTML with which some servers answer any path. */
export function hasType(file: FrameResponse, wanted: RegExp): boolean {
  if (!wanted.test(typeOf(file))) notify('type', `${file.url} (${typeOf(file)})`);
  return wanted.test(typeOf(file));
}

export async function mediaUrl(url: string, destination: 'image' | 'font' = 'image'): Promise<string | null> {
  const file = await fetchFile(url, destination, destination === 'font');
  return file && blobUrl(file.body, typeOf(file));
}

/** `importers` are the style sheets whose `@import` has led here. */
export async function styleSheetUrl(url: string, importers: readonly string[] = []): Promise<string | null> {
  const file = importers.includes(url) ? null : await fetchFile(url, 'style');
  if (!file || !hasType(file, /^(text\/css|$)/i)) return null;
  return blobUrl(await linkStyles(file.body, file.url, [...importers, url]), 'text/css');
}

const QUOTED = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;
/** Comments and strings are matched only to skip them. */
const CSS_TOKEN = new RegExp(
  String.raw`/\*[^]*?\*/|(@import\s*)?url\(\s*(${QUOTED}|[^)"'\s]*)\s*\)|(@import\s*)(${QUOTED})|${QUOTED}`,
  'gi',
);

/** Replaces the addresses in CSS. A file that is missing gets empty data. */
export async function linkStyles(css: string, base: string, importers: readonly string[] = []): Promise<string> {
  const replacements = [...css.matchAll(CSS_TOKEN)].map(async (match) => {
    const rule = match[1] ?? match[3];
    const link = (match[2] ?? match[4] ?? '').replace(/^["']|["']$/g, '');
    if (link === '' || link.startsWith('#') || isLocalData(link) || !URL.canParse(link, base)) return match[0];
    const { href, pathname } = new URL(link, base);
    const kind = /\.(woff2?|[ot]tf|eot)$/i.test(pathname) ? 'font' : 'image';
    const address = await (rule ? styleSheetUrl(href, importers) : mediaUrl(href, kind));
    return `${rule ? '@import ' : ''}url("${address ?? 'data:text/css,'}")`;
  });
  const linked = await Promise.all(replacements);
  return css.replace(CSS_TOKEN, () => linked.shift()!);
}
