/** Merges the palette's actions and objects for a query with the matching passages of documentation. */
import { t } from '@lingui/core/macro';
import type { Hit } from '../../../course/search/search.ts';
import { hitUrl } from '../../player/search/hit-text.tsx';
import type { SearchResults } from '../../player/search/use-search.ts';
import { defaultEntries, entriesOfQuery, eventSearch, lessonEntry, typeCommandEntry } from './entries.ts';
import { type Entry, harmlessFirst, rank } from './rank.ts';

/** At most this many entries come before the passages, unless the user asks for more. */
const MAX_LEADING_ENTRIES = 2;

export interface EntrySource {
  entriesFor(query: string): Entry[];
  /** The names of the cluster's nodes and services, in lower case. */
  names: ReadonlySet<string>;
}

/**
 * Returns the rows of the palette: entries (actions and objects), then passages of the documentation (`hits`). Unless
 * the query clearly means an entry, a long list of entries is folded. `showAll` unfolds it, and is null once it has
 * been called.
 */
export function resultsFor(
  query: string,
  entrySource: EntrySource,
  { search, hits, lessons }: SearchResults,
  showAll: (() => void) | null,
): Entry[] {
  if (query.trim() === '') return defaultEntries();
  const exact = entriesOfQuery(query);
  // `2377` looks like a time and `docker swarm ports` like a command, but both are questions for the documentation.
  const isNumber = /^\d{3,}$/.test(query.trim());
  const isQuestion =
    hits.length > 0 && (isNumber || (exact[0]?.isCommand === true && !search?.isCommand(query.trim())));
  const matching = (words: string): Entry[] => rank(isQuestion ? [] : exact, entrySource.entriesFor(words), words);
  const asTyped = matching(query);
  const entries = asTyped.length > 0 || !search ? asTyped : matching(search.corrected(query));
  const passages = [...hits.map(passageEntry), ...(isQuestion ? exact : [])];
  // Matching lessons go second, behind the best passage, because starting one replaces the cluster.
  passages.splice(1, 0, ...lessons.map(({ lesson, title }) => lessonEntry(lesson!, t`Start the lesson: ${title}`)));
  const namesObject = query.split(/[\s.]+/).some((word) => entrySource.names.has(word.toLowerCase()));
  if (hits.length === 0 || namesObject || (exact.length > 0 && !isQuestion))
    return harmlessFirst([...entries, ...passages], eventSearch(query.trim()));

  // The best passage takes the place of the harmless first entry, so that no row moves when it arrives.
  const first = entries[0]?.changesCluster ? passages.splice(0, 1) : [];
  const count = entries.length - MAX_LEADING_ENTRIES;
  if (!showAll || count < 2) return [...first, ...entries, ...passages];
  const more: Entry = { group: '', text: t`Show ${count} more like these`, staysOpen: true, run: showAll };
  return [...first, ...entries.slice(0, MAX_LEADING_ENTRIES), more, ...passages];
}

function passageEntry(hit: Hit): Entry {
  const { command, title } = hit.passage;
  const address = hitUrl(hit);
  if (command && !address) return { ...typeCommandEntry(`${command} --help`), hit };
  return {
    group: '',
    text: title,
    hit,
    staysOpen: true,
    run: () => address && window.open(address, '_blank', 'noopener'),
  };
}
