/**
 * The settings that define an image's behaviour. They are written as `swarmscope.NAME` labels, or as keys of an
 * `x-swarmscope` block. See docs/images.md.
 */

import { parseDuration } from '../../lib/go-template/go-duration.ts';
import { memoryBytesOrNull } from '../../lib/memory-bytes.ts';
import { parseJson } from '../../lib/parse-json.ts';
import type { Micros } from '../../protocol/events.ts';
import { PROBLEM_IDS, type ProblemId } from '../../protocol/stack-problems.ts';
import { mistakeIn, VISITS_EXPECTED, type Visit } from './visits.ts';

/** A service to connect to. */
export interface Dependency {
  readonly host: string;
  readonly port: number;
  /** The path of the HTTP request. Null if only a connection is opened. */
  readonly path: string | null;
}

/** The parsed settings, by name. */
export interface Behaviour {
  readonly ports?: readonly number[];
  readonly response?: string;
  readonly status?: number;
  readonly startup?: Micros;
  /** In bytes. */
  readonly memory?: number;
  /** The CPU time of one request. */
  readonly cpu?: Micros;
  readonly calls?: readonly Dependency[];
  readonly call_every?: Micros;
  readonly needs?: readonly Dependency[];
  readonly crash_after?: Micros;
  readonly exit_code?: number;
  readonly unhealthy?: boolean;
  readonly unhealthy_after?: Micros;
  readonly stand_in?: boolean;
  readonly visits?: readonly Visit[];
  /** An absolute folder without a trailing slash, or `none`. */
  readonly data?: string;
  readonly exclusive?: boolean;
  readonly cluster?: string;
  /** The reason for each accepted problem. */
  readonly accept?: Partial<Record<ProblemId, string>>;
}

export interface Setting<T = unknown> {
  readonly kind: 'list' | 'text' | 'number' | 'duration' | 'boolean' | 'reasons' | 'visits';
  /** Completes the sentence "must be ...". */
  readonly expected: string;
  /** Returns null for invalid text. */
  readonly parse: (text: string) => T | null;
  /** Returns a more exact error than `expected` gives, or null. */
  readonly explain?: (text: string) => string | null;
  /** Only the failure test or the visitors read it, so the container runs as it would without it. */
  readonly isPassive?: true;
}

const MOST_ITEMS = 20;
const LONGEST_RESPONSE = 65_536;
/** The ports of databases and message brokers, which do not speak HTTP. */
export const NOT_HTTP = new Set([1433, 1883, 2181, 3306, 4222, 5432, 5672, 6379, 9042, 9092, 11_211, 27_017]);

function integer(text: string, least: number, most: number): number | null {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  return value >= least && value <= most ? value : null;
}

const port = (text: string): number | null => integer(text, 1, 65_535);

/** A number without a unit is in seconds. */
function duration(text: string, least: Micros = 0): Micros | null {
  const nanos = parseDuration(/^[\d.]+$/.test(text) ? `${text}s` : text);
  return nanos.ok && nanos.value / 1000 >= least ? Math.round(nanos.value / 1000) : null;
}

/** A size needs a unit here, because `200` is more likely a mistake than 200 bytes. */
function bytes(text: string): number | null {
  return /^\d{1,12}(\.\d+)? ?[kmg](i?b)?$/i.test(text) ? memoryBytesOrNull(text) : null;
}

/** It needs a unit, because `0.5` is more likely meant as cores than as seconds. Zero turns an image's setting off. */
function cpuTime(text: string): Micros | null {
  if (/^0(m?s)?$/.test(text)) return 0;
  const time = text.endsWith('s') ? duration(text, 10) : null;
  return time !== null && time <= 10_000_000 ? time : null;
}

function dependency(text: string): Dependency | null {
  const [, scheme, host, given = '80', path] = /^(http:\/\/|tcp:\/\/)?(\w[\w.-]*)(?::(\d+))?(\/\S*)?$/.exec(text) ?? [];
  const number = port(given);
  if (host === undefined || number === null || (scheme === 'tcp://' && path !== undefined)) return null;
  const isHttp = scheme === undefined ? path !== undefined || !NOT_HTTP.has(number) : scheme === 'http://';
  return { host, port: number, path: isHttp ? (path ?? '/') : null };
}

function listOf<T>(parse: (text: string) => T | null): (text: string) => T[] | null {
  return (text) => {
    const items = (text.match(/[^\s,]+/g) ?? []).map(parse);
    return items.length <= MOST_ITEMS && items.every((item) => item !== null) ? items : null;
  };
}

function dataFolder(text: string): string | null {
  const folder = text.replace(/\/+/g, '/').replace(/\/$/, '');
  return text === 'none' || /^(\/(?!\.\.?(\/|$))[^/\n]+)+$/.test(folder) ? folder : null;
}

/** A label holds a mapping as JSON. */
function mapping(text: string): object | null {
  const value = parseJson(text);
  return typeof value === 'object' && !Array.isArray(value) ? value : null;
}

function explainReasons(text: string): string | null {
  for (const [id, reason] of Object.entries(mapping(text) ?? {})) {
    if (!PROBLEM_IDS.some((known) => known === id))
      return `has the unknown problem ${JSON.stringify(id)}; the problems are ${PROBLEM_IDS.join(', ')}`;
    if (typeof reason !== 'string' || reason.trim() === '') return `needs a reason for "${id}", in words`;
  }
  return null;
}

function explainVisits(text: string): string | null {
  const mistake = mistakeIn(parseJson(text));
  if (!mistake) return null;
  const [index, key = 'it'] = mistake.path;
  return index === undefined
    ? mistake.problem
    : `has a mistake in visit ${Number(index) + 1}: ${key} ${mistake.problem}`;
}

const delay: Setting<Micros> = { kind: 'duration', expected: 'a duration such as 30s or 2m', parse: duration };
const flag: Setting<boolean> = {
  kind: 'boolean',
  expected: 'true or false',
  parse: (text) => (text === 'true' || text === 'false' ? text === 'true' : null),
};
const dependencies: Setting<readonly Dependency[]> = {
  kind: 'list',
  expected: `up to ${MOST_ITEMS} addresses such as db:5432 or api:8080/orders`,
  parse: listOf(dependency),
};

export const SETTINGS: { readonly [Name in keyof Behaviour]-?: Setting<NonNullable<Behaviour[Name]>> } = {
  ports: { kind: 'list', expected: `up to ${MOST_ITEMS} port numbers from 1 to 65535`, parse: listOf(port) },
  response: {
    kind: 'text',
    expected: `a text of up to ${LONGEST_RESPONSE} characters`,
    parse: (text) => (text.length <= LONGEST_RESPONSE ? text : null),
  },
  status: { kind: 'number', expected: 'an HTTP status from 200 to 599', parse: (text) => integer(text, 200, 599) },
  startup: delay,
  memory: { kind: 'text', expected: 'an amount with a unit, such as 200M or 1.5G', parse: bytes },
  cpu: {
    kind: 'duration',
    expected: 'the CPU time of one request with its unit, from 0.01ms to 10s, such as 10ms',
    parse: cpuTime,
  },
  calls: dependencies,
  call_every: { kind: 'duration', expected: 'a duration of at least 1s', parse: (text) => duration(text, 1_000_000) },
  needs: dependencies,
  crash_after: delay,
  exit_code: { kind: 'number', expected: 'an exit code from 0 to 255', parse: (text) => integer(text, 0, 255) },
  unhealthy: flag,
  unhealthy_after: delay,
  stand_in: flag,
  visits: {
    kind: 'visits',
    expected: VISITS_EXPECTED,
    parse: (text) => (explainVisits(text) === null ? (parseJson(text) as Visit[]) : null),
    explain: explainVisits,
    isPassive: true,
  },
  data: {
    kind: 'text',
    expected: 'an absolute folder such as /var/lib/app, or none',
    parse: dataFolder,
    isPassive: true,
  },
  exclusive: { ...flag, isPassive: true },
  cluster: {
    kind: 'text',
    expected: 'a name such as orders-db',
    parse: (text) => (/^(?!(true|false)$)\w[\w.-]*$/.test(text) ? text : null),
    isPassive: true,
  },
  accept: {
    kind: 'reasons',
    expected: 'a mapping from problem to reason, such as {"pinned": "it has a nightly backup"}',
    parse: (text) => (explainReasons(text) === null ? mapping(text) : null),
    explain: explainReasons,
    isPassive: true,
  },
};
