/** Builds the heading of a search result: its group, such as Glossary, and its title. */
import { t } from '@lingui/core/macro';
import type { Passage } from './passage.ts';

export interface Heading {
  group: string;
  title: string;
  /** Set if the passage stays English in every language. */
  language?: 'en';
}

export function headingOf({ kind, title, source }: Passage): Heading {
  const path = source === '' || source === title ? title : `${source} › ${title}`;
  if (kind === 'command') return { group: t`Command`, title: source || title, language: 'en' };
  if (kind === 'manual' || kind === 'contributor') return { group: t`Manual`, title: path, language: 'en' };
  return { group: kind === 'term' ? t`Glossary` : t`Lesson`, title: path };
}
