/** Loads the search, and limits it to the help that the current activity allows. */
import { t } from '@lingui/core/macro';
import { useEffect, useMemo, useState } from 'react';
import { searchLoader } from '../../../course/search/load-search.ts';
import { PASSAGES_FILE, type Passage } from '../../../course/search/passage.ts';
import { SCOPES } from '../../../course/search/scopes.ts';
import type { Hit, Search } from '../../../course/search/search.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { useHelpLimits } from '../../state/findings.ts';
import { hasManual } from '../../state/manual.ts';

/** The single-file build has the passages inline in its HTML. */
const loadSearch = searchLoader(async () => {
  const inline = document.getElementById('passages');
  return inline ? new Response(inline.textContent) : fetch(`./${PASSAGES_FILE}`);
});

export interface SearchResults {
  /** Null until it has loaded. */
  search: Search | null;
  hits: readonly Hit[];
  /** The lessons on this subject, if one can be started now. */
  lessons: readonly Passage[];
  /** Says why results may be missing, and is empty otherwise. */
  notice: string;
}

/** Returns the results for a query. The index is loaded when the first letter is typed. */
export function useSearch(query: string): SearchResults {
  const [search, setSearch] = useState<Search | null>(null);
  const [hasFailed, setHasFailed] = useState(false);
  const isGraded = useHelpLimits((state) => state.isGraded);
  const trimmed = query.trim();
  useEffect(() => {
    if (trimmed !== '') loadSearch().then(setSearch, () => setHasFailed(true));
  }, [trimmed]);
  return useMemo(() => {
    if (trimmed === '') return { search, hits: [], lessons: [], notice: '' };
    const failure = t`The search could not be loaded. Check the connection, and type again.`;
    if (!search) return { search, hits: [], lessons: [], notice: hasFailed ? failure : t`Loading…` };
    // A scope weights each kind of passage, and a weight of 0 leaves that kind out.
    const scope = isGraded ? SCOPES.graded : { ...SCOPES.course, ...(!hasManual() && { manual: 0 }) };
    const notice = isGraded
      ? t`The glossary, the lessons and the manual are not searched during a test, troubleshooting or an assignment.`
      : '';
    const hits = search.find(trimmed, scope);
    const lessons = isGraded || !hasCapability('scenarios') ? [] : search.lessonsOn(trimmed, hits);
    return { search, hits, lessons, notice };
  }, [search, trimmed, hasFailed, isGraded]);
}
