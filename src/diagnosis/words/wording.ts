/** The type of a caption's text (the two lines that explain the cluster), and formatting helpers for all messages. */
import { plural } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { memoized } from '../../lib/memoized.ts';
import { numberText } from '../../lib/number-text.ts';
import type { ObjectRef } from '../../protocol/events.ts';

/** A remedy that one click carries out: it adds a number of workers, and then runs a command on any manager. */
export interface QuickFix {
  label: string;
  nodes?: number;
  command?: string;
}

export interface CaptionText {
  /** The most important fact, which is set in bold. */
  lead: string;
  /** Its consequence, or the next step. */
  rest: string;
  /** A sentence after `rest`: a surprise, or the visitors' verdict. */
  remark?: string;
  /** `rest` is needed to follow the story or to end the problem, so a surprise comes after it if there is room. */
  keepsReason?: boolean;
  /** The object that "Why?" opens in the inspector. */
  why?: ObjectRef;
  /** The part of `lead`, such as a mistyped option, that is highlighted as wrong. */
  misfit?: string | undefined;
  /** It states a problem. */
  isAlarming?: boolean;
  fix?: QuickFix | undefined;
}

export const captionLines = (lead: string, ...rest: string[]): CaptionText => ({
  lead,
  rest: rest.filter(Boolean).join(' '),
});

/** Wraps a command, an option or a key in backticks. The page sets it as code, and plain text keeps them. */
export const code = (text: string): string => `\`${text}\``;

const listFormatOf = memoized((locale) => new Intl.ListFormat(locale === 'en' ? 'en-GB' : locale));

/** Joins names as the page's language does: `a, b and c`. */
export const joinNames = (names: readonly string[]): string => listFormatOf(i18n.locale).format(names);

/** Lists up to four items. More become "a, b, c and 2 more". `sizes` says how many things each item stands for. */
export function shortList(items: readonly string[], sizes: readonly number[] = []): string {
  const others = items.slice(3).reduce((sum, _, index) => sum + (sizes[index + 3] ?? 1), 0);
  const shown = items.length > 4 ? [...items.slice(0, 3), plural(others, { one: '# more', other: '# more' })] : items;
  return joinNames(shown);
}

/** `15 s` or `0.5 s`, unbreakable. */
export const duration = (seconds: number): string => `${numberText(seconds, i18n.locale)}\u00a0s`;

const MEMORY_UNITS = ['MiB', 'GiB', 'TiB', 'PiB', 'EiB'];

/** `256 MiB` or `1.5 GiB`, in the largest unit that leaves a whole number before the point. */
export function memorySize(bytes: number): string {
  const step = Math.max(
    0,
    MEMORY_UNITS.findLastIndex((_, index) => bytes >= 2 ** 20 * 1024 ** index),
  );
  return `${Number((bytes / 2 ** 20 / 1024 ** step).toFixed(step === 0 ? 1 : 2))} ${MEMORY_UNITS[step]}`;
}

/** Two sizes that a sentence compares. They stay in MiB if a larger unit would make them look equal. */
export function comparedMemorySizes(a: number, b: number): [string, string] {
  const inMebibytes = (bytes: number): string => `${Number((bytes / 2 ** 20).toFixed(1))} MiB`;
  const write = memorySize(a) === memorySize(b) ? inMebibytes : memorySize;
  return [write(a), write(b)];
}

const MAX_QUOTE = 140;

/** Quotes a program's line, shortened to fit a caption. */
export function quoted(line: string): string {
  const text = line.replace(/[`“”]/g, "'").replace(/\.$/, '');
  return `“${text.length > MAX_QUOTE ? `${text.slice(0, MAX_QUOTE)}…` : text}”`;
}
