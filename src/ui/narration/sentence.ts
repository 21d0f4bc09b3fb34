/** The two-part sentence that describes an event. */
import { i18n } from '#i18n';

/** `lead` says what happened and may be set in bold. `rest` says why, or what follows; it may be empty. */
export interface Sentence {
  lead: string;
  rest: string;
}

/** Each part of `rest` is a whole sentence, or empty. */
export const say = (lead: string, ...rest: string[]): Sentence => ({ lead, rest: rest.filter(Boolean).join(' ') });

/** Joins names as the page's language does: `a, b and c`. */
export const listed = (names: readonly string[]): string =>
  new Intl.ListFormat(i18n.locale === 'en' ? 'en-GB' : i18n.locale).format(names);
