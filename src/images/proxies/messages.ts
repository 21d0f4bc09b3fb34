/** Reading and changing the HTTP messages that pass through a proxy, and the values in proxies' configurations. */

import type { AppRequest } from '../../engine/runtime/sockets.ts';
import { headerOf } from '../../lib/header-of.ts';
import type { Micros } from '../../protocol/events.ts';

export type Headers = Readonly<Record<string, string>>;

/** Replaces a header. An empty value removes it. */
export function withHeader(headers: Headers, name: string, value: string): Headers {
  const others = Object.entries(headers).filter(([own]) => own.toLowerCase() !== name.toLowerCase());
  return Object.fromEntries(value === '' ? others : [...others, [name, value]]);
}

/** Adds a value to a header. Cookies cannot be joined by commas, so each is a line. */
export function withAddedHeader(headers: Headers, name: string, value: string): Headers {
  const before = headerOf(headers, name);
  const separator = name.toLowerCase() === 'set-cookie' ? '\n' : ', ';
  return withHeader(headers, name, before === undefined ? value : `${before}${separator}${value}`);
}

/** Like `headerOf`, but it also knows `Host`. */
export function requestHeader(request: AppRequest, name: string): string | undefined {
  return name.toLowerCase() === 'host' ? request.host : headerOf(request.headers, name);
}

export function withRequestHeader(request: AppRequest, name: string, value: string): AppRequest {
  if (name.toLowerCase() === 'host') return { ...request, host: value };
  return { ...request, headers: withHeader(request.headers, name, value) };
}

/** The `Host` header in lower case, without its port. */
export function hostName({ host }: AppRequest): string {
  return host.replace(/:\d+$/, '').toLowerCase();
}

/** Splits a request target into its path and its query, without the `?`. */
export function splitTarget(target: string): [path: string, query: string] {
  const at = target.indexOf('?');
  return at < 0 ? [target, ''] : [target.slice(0, at), target.slice(at + 1)];
}

export function joinTarget(path: string, query: string): string {
  return query === '' ? path : `${path}?${query}`;
}

export function queryValue(query: string, name: string): string | undefined {
  return query
    .split('&')
    .find((pair) => pair.startsWith(`${name}=`))
    ?.slice(name.length + 1);
}

/** Compiles a PCRE or Go pattern, as far as JavaScript shares their syntax. Returns null if it is invalid. */
export function compilePattern(pattern: string, ignoresCase = false): RegExp | null {
  const source = pattern.replace('(?i)', '').replaceAll('(?P<', '(?<');
  try {
    return new RegExp(source, ignoresCase || pattern.includes('(?i)') ? 'i' : '');
  } catch {
    return null;
  }
}

/** Returns true for syntax that JavaScript lacks or reads differently, such as `[[:alpha:]]`, `\A` or `a++`. */
export function hasForeignSyntax(pattern: string): boolean {
  return (
    /\(\?(?!i\)|P<)[>#|'&a-zA-Z-]|[*+?]\+|\[:\w+:\]/.test(pattern.replace(/\\./g, '_')) || /\\[AKQZhpz]/.test(pattern)
  );
}

const UNITS: Readonly<Record<string, Micros>> = { us: 1, ms: 1e3, s: 1e6, m: 6e7, h: 36e8, d: 864e8 };

/** Parses `5s` or `1m30s`. A bare number is in `defaultUnit`. Returns null for anything else, and for zero. */
export function durationOf(text: string | undefined, defaultUnit: 'ms' | 's'): Micros | null {
  if (text === undefined || !/^\d+(?:(?:us|ms|[smhd])\d*)*$/.test(text)) return null;
  const parts = [...text.matchAll(/(\d+)([a-z]*)/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * (UNITS[unit || defaultUnit] ?? 0), 0) || null;
}

/** The log text for a part of a configuration that the simulator does not act on. */
export function notModelled(what: string): string {
  return `swarmscope: ${what} is not modelled and has no effect`;
}
