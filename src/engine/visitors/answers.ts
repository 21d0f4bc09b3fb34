/** Judges an answer by its visit, and picks out what a visitor sees of it. */
import type { Visit } from '../../docker/behaviour/visits.ts';
import { unescapeHtml } from '../../lib/escape-html.ts';
import { headerOf } from '../../lib/header-of.ts';
import { findPattern } from '../../lib/text/text-pattern.ts';
import type { SeenAnswer } from '../../protocol/visitors.ts';
import type { FlowResult } from '../runtime/sockets.ts';

export type Impression = Omit<SeenAnswer, 'at' | 'flow' | 'url'>;

const LONGEST_TEXT = 120;
const MOST_BAR_PARTS = 6;

/** Without a visit, only a status of 500 or more is bad. Simplified: visitors keep no cookies and follow no redirects. */
export function readAnswer(visit: Visit | null, result: FlowResult): Impression {
  if (!result.ok) return { outcome: 'bad', status: result.reason, text: '' };
  const { status, body, headers } = result.response;
  if (!visit) return { outcome: status < 500 ? 'good' : 'bad', status, text: summaryOf(body) };
  if (visit.setup && headerOf(headers, 'location')?.includes(visit.setup))
    return { outcome: 'setup', status, text: '' };

  const error = captured(visit.reject, body);
  if (error !== null || status >= 400) return { outcome: 'bad', status, text: error || summaryOf(body) };
  const lacking = (lacks: string): Impression => ({ outcome: 'bad', status, text: summaryOf(body), lacks });
  if (visit.expect && !findPattern(visit.expect, body)) return lacking(visit.expect);
  const value = numberIn(captured(visit.count, body));
  if (visit.count && value === null) return lacking(visit.count);

  const version = captured(visit.version, body);
  return {
    outcome: 'good',
    status,
    text: captured(visit.show, body) ?? summaryOf(body),
    ...(visit.counts && value !== null && { count: { items: visit.counts, value } }),
    ...(visit.bar && { bar: barIn(visit.bar, body) }),
    ...(version && { version }),
  };
}

const plain = (html: string): string => unescapeHtml(html).slice(0, LONGEST_TEXT);

function captured(pattern: string | undefined, body: string): string | null {
  const match = pattern === undefined ? null : findPattern(pattern, body);
  return match && plain(match.captures.join(', '));
}

/** Returns a page's title, or else its first line of text. */
function summaryOf(body: string): string {
  const title = captured('<title>{}</title>', body);
  if (title) return title;
  const start = body.slice(0, 1000).trim();
  const text = start.startsWith('<') ? unescapeHtml(start.replace(/<[^<>]*>/g, ' ')).trim() : start;
  return text.split('\n', 1)[0]!.slice(0, LONGEST_TEXT);
}

/** Returns the last number in a text. "No votes yet" and "None" mean 0. */
function numberIn(text: string | null): number | null {
  const digits = text?.match(/\d+(,\d{3})*/g)?.at(-1);
  if (digits !== undefined) return Number(digits.replaceAll(',', ''));
  return /\b(no|none)\b/i.test(text ?? '') ? 0 : null;
}

function barIn(pattern: string, body: string): NonNullable<SeenAnswer['bar']> {
  const parts: { label: string; value: number }[] = [];
  for (let match = findPattern(pattern, body); match; match = findPattern(pattern, body, match.end)) {
    const [label = '', number = ''] = match.captures;
    const value = Number(/\d{1,15}(\.\d+)?/.exec(number)?.[0] ?? 0);
    if (parts.push({ label: plain(label), value }) === MOST_BAR_PARTS) break;
  }
  return parts;
}
