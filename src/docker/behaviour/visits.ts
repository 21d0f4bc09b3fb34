/** The `visits` setting: the requests that visitors send to a service, and what a good answer holds. See docs/visitors.md. */
import { parseDuration } from '../../lib/go-template/go-duration.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { capturesIn } from '../../lib/text/text-pattern.ts';

/** `expect`, `reject`, `count`, `show`, `bar` and `version` are patterns of `text-pattern.ts`. */
export interface Visit {
  /** A method and a path. Here and in `body`, `{n}` is the request's number, and `{a|b}` a random choice. */
  readonly request: string;
  /** The subject of "... works". The default is the request. */
  readonly name?: string;
  readonly body?: string;
  /** The `Host` header. */
  readonly host?: string;
  /** A published port or its target. The default is the service's first. */
  readonly port?: number;
  /** How often it is chosen, relative to the others. The default is 1. */
  readonly weight?: number;
  readonly expect?: string;
  readonly reject?: string;
  /** The path to which the application redirects until it is installed. */
  readonly setup?: string;
  /** A good answer acknowledges one more of these items. */
  readonly adds?: string;
  /** The answer has the number of these items where `count` matches. It may be as old as the duration `lag`. */
  readonly counts?: string;
  readonly count?: string;
  readonly lag?: string;
  readonly show?: string;
  /** Captures a label and a number, once for each part of the bar. */
  readonly bar?: string;
  readonly version?: string;
}

export interface VisitMistake {
  /** The visit's position and the key, as far as they are known. */
  readonly path: readonly (number | string)[];
  /** The rest of a sentence that starts with the path. */
  readonly problem: string;
}

interface Field {
  readonly type: 'string' | 'integer';
  /** Completes the sentence "must be ...". */
  readonly expected: string;
  accepts(value: unknown): boolean;
}

const MOST_VISITS = 10;
const LONGEST_TEXT = 2000;
const LONGEST_LAG_NS = 10e9;

function text(expected: string, accepts: (value: string) => boolean): Field {
  return { type: 'string', expected, accepts: (value) => typeof value === 'string' && accepts(value) };
}

const matching = (expected: string, form: RegExp): Field => text(expected, (value) => form.test(value));

function integer(most: number): Field {
  const accepts = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= most;
  return { type: 'integer', expected: `a whole number from 1 to ${most}`, accepts };
}

function pattern(expected: string, least: number, most: number): Field {
  return text(expected, (value) => {
    const captures = capturesIn(value);
    return captures !== null && captures >= least && captures <= most;
  });
}

const items = matching('a plural noun such as orders', /^\p{L}[\p{L} -]{0,23}$/u);
const wanted = pattern('a text to look for, such as "Thank you", with * between any two {}', 0, 4);

export const VISIT_FIELDS: { readonly [Key in keyof Visit]-?: Field } = {
  request: matching('a method in capitals and a path, such as "GET /orders"', /^(GET|POST|PUT|PATCH|DELETE) \/\S*$/),
  name: matching('a name of up to 30 characters, such as Ordering', /^\S.{0,29}$/),
  body: text('a text such as "item=book"', () => true),
  host: matching('a host name such as shop.example.com', /^\w[\w.-]*$/),
  port: integer(65_535),
  weight: integer(10),
  expect: wanted,
  reject: wanted,
  setup: matching('a path such as /install', /^\/\S*$/),
  adds: items,
  counts: items,
  count: pattern('a text with one {} for the number, such as "{} orders"', 1, 1),
  lag: text('a duration of up to 10s, with its unit', (value) => {
    const nanos = parseDuration(value);
    return nanos.ok && nanos.value >= 0 && nanos.value <= LONGEST_LAG_NS;
  }),
  show: pattern('a text with {} for the part to show, such as "<h1>{}</h1>", and * between any two {}', 1, 4),
  bar: pattern('a text with {} for a label, * and {} for a number, such as "<th>{}<*<td>{}<"', 2, 2),
  version: pattern('a text with one {} for the version, such as "version {}"', 1, 1),
};

export const VISITS_EXPECTED = `a list of up to ${MOST_VISITS} visits, such as [{"request": "GET /", "expect": "Welcome"}]`;

const NEEDS = { counts: 'count', count: 'counts', lag: 'counts' } as const;

/** Returns null if the value is a valid list of visits. */
export function mistakeIn(visits: unknown): VisitMistake | null {
  if (!Array.isArray(visits) || visits.length > MOST_VISITS) return { path: [], problem: `must be ${VISITS_EXPECTED}` };
  for (const [index, visit] of visits.entries()) {
    const mistake = mistakeInVisit(visit);
    if (mistake) return { ...mistake, path: [index, ...mistake.path] };
  }
  return null;
}

function mistakeInVisit(visit: unknown): VisitMistake | null {
  if (typeof visit !== 'object' || visit === null || Array.isArray(visit))
    return { path: [], problem: 'must be a mapping, such as "request: GET /"' };
  for (const [key, value] of Object.entries(visit)) {
    const problem = problemWith(key, value);
    if (problem) return { path: [key], problem };
  }
  if (!('request' in visit)) return { path: [], problem: 'needs a request, such as "request: GET /"' };
  for (const [key, needed] of Object.entries(NEEDS))
    if (key in visit && !(needed in visit))
      return { path: [key], problem: `needs "${needed}" beside it: ${VISIT_FIELDS[needed].expected}` };
  return null;
}

/** The value is not quoted, because a body can hold a password. */
function problemWith(key: string, value: unknown): string | null {
  const field = ownValue<Field>(VISIT_FIELDS, key);
  if (!field) return `is not a key of a visit; the keys are ${Object.keys(VISIT_FIELDS).join(', ')}`;
  if (typeof value === 'string' && value.length > LONGEST_TEXT) return `is longer than ${LONGEST_TEXT} characters`;
  if (field.accepts(value)) return null;
  const needsQuotes = field.type === 'string' && key !== 'lag' && typeof value !== 'string' && value !== null;
  return `must be ${field.expected}${needsQuotes ? ' (put a text in quotes)' : ''}`;
}
