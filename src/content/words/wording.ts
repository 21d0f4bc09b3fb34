/** The parts that captions are made of. */
import { plural } from '@lingui/core/macro';
import { i18n } from '#i18n';
import type { ObjectRef } from '../../protocol/events.ts';

export interface CaptionText {
  /** The most important fact, which is set in bold. */
  lead: string;
  /** Its consequence, or the next step. */
  rest: string;
  /** The object that "Why?" opens in the inspector. */
  why?: ObjectRef;
  /** It states a problem. */
  isAlarming?: boolean;
}

export const say = (lead: string, ...rest: string[]): CaptionText => ({ lead, rest: rest.filter(Boolean).join(' ') });

/** Lists up to four items, and counts the others. */
export function listOf(items: readonly string[]): string {
  const others = items.length - 3;
  const shown = others > 1 ? [...items.slice(0, 3), plural(others, { one: '# more', other: '# more' })] : items;
  return new Intl.ListFormat(i18n.locale === 'en' ? 'en-GB' : i18n.locale).format(shown);
}

/** `15 s` or `0.5 s`, unbreakable. */
export const duration = (seconds: number): string => `${seconds.toLocaleString(i18n.locale)}\u00a0s`;
