/** The whole glossary, with a search field. */

import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { searchGlossary } from '../../../../course/glossary/search.ts';
import { Dialog } from '../../../components/dialog.tsx';
import { ScrollRegion } from '../../../components/scroll-region.tsx';
import { closeDialog } from '../../../state/dialog.ts';
import { useRemedies } from '../../../state/findings.ts';

export default function GlossaryDialog() {
  const [query, setQuery] = useState('');
  const isGraded = useRemedies((state) => state.isGraded);
  if (isGraded)
    return (
      <Dialog title={t`Glossary`} onClose={() => closeDialog()}>
        <p>{t`The glossary is not available during a test, an incident or homework.`}</p>
      </Dialog>
    );
  const entries = searchGlossary(query);
  const count = entries.length;
  return (
    <Dialog title={t`Glossary`} onClose={() => closeDialog()} width="w-[760px]">
      <div className="mb-3 flex items-center gap-3">
        <input
          type="search"
          data-begin-here=""
          aria-label={t`Search the glossary`}
          placeholder={t`Search the glossary`}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
          className="h-9 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2.5 text-large phone:h-11"
        />
        <p role="status" className="text-t2">
          {count === 0 ? t`No results` : t`Terms: ${count}`}
        </p>
      </div>
      {/* The height is fixed, so that the field stays in place while the list shrinks. */}
      <ScrollRegion
        key={query}
        name={t`Definitions`}
        className="h-[min(640px,calc(100dvh-172px))] overflow-y-auto border-t border-line"
      >
        <dl className="text-lens">
          {entries.map(({ id, name, definition }) => (
            <div key={id} className="grid gap-x-4 border-b border-line py-2 pr-2 sm:grid-cols-[170px_1fr]">
              <dt className="font-[650]">{name}</dt>
              <dd className="text-t2">{definition}</dd>
            </div>
          ))}
        </dl>
      </ScrollRegion>
    </Dialog>
  );
}
