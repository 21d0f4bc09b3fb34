/** Translates the names of visits (simulated user actions) in the built-in examples. Custom names stay as written. */
import { plural, t } from '@lingui/core/macro';
import { ownValue } from '../../lib/go-template/own-value.ts';
import type { NoticedVisit } from '../../protocol/story.ts';

const NAMES: Readonly<Record<string, () => string>> = {
  Voting: () => t({ message: 'Voting', context: 'visit' }),
  'The result page': () => t`The result page`,
  Reading: () => t({ message: 'Reading', context: 'visit' }),
  Posting: () => t`Posting`,
  'The shop': () => t`The shop`,
  Invoicing: () => t`Invoicing`,
  'The site': () => t`The site`,
};

/** The subject at the start of a sentence, in the singular. */
export const visitName = (name: string): string => ownValue(NAMES, name)?.() ?? name;

export const visitSubject = ({ name, isPlain }: NoticedVisit): string =>
  isPlain ? t`Visiting ${name}` : visitName(name);

const NOUNS: Readonly<Record<string, () => string>> = {
  votes: () => t({ message: 'votes', context: 'written by visitors' }),
  posts: () => t({ message: 'posts', context: 'written by visitors' }),
  invoices: () => t({ message: 'invoices', context: 'written by visitors' }),
};

export const itemNoun = (items: string): string => ownValue(NOUNS, items)?.() ?? items;

/** Such as "23 votes". Only the plural of a teacher's noun is known. */
export function itemCount(count: number, items: string): string {
  if (items === 'votes') return plural(count, { one: '# vote', other: '# votes' });
  if (items === 'posts') return plural(count, { one: '# post', other: '# posts' });
  if (items === 'invoices') return plural(count, { one: '# invoice', other: '# invoices' });
  return plural(count, { one: `# of the ${items}`, other: `# ${items}` });
}
