/** The whole glossary, in alphabetical order. */

import { t } from '@lingui/core/macro';
import { glossary } from '../../../../course/glossary/glossary.ts';
import { Button } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { ScrollRegion } from '../../../components/scroll-region.tsx';
import { closeDialog, openDialog } from '../../../state/dialog.ts';
import { useHelpLimits } from '../../../state/findings.ts';

export default function GlossaryDialog() {
  const isGraded = useHelpLimits((state) => state.isGraded);
  if (isGraded)
    return (
      <Dialog title={t`Glossary`} onClose={() => closeDialog()}>
        <p>{t`The glossary is not available during a test, troubleshooting or an assignment.`}</p>
      </Dialog>
    );
  const entries = Object.values(glossary).sort((a, b) => a.name.localeCompare(b.name));
  return (
    <Dialog title={t`Glossary`} onClose={() => closeDialog()} width="w-[760px]">
      <Button data-begin-here="" className="mb-3" onClick={() => openDialog('palette')}>{t`Search for a term`}</Button>
      <ScrollRegion
        name={t`Definitions`}
        className="h-[min(640px,calc(100*var(--dvh)-172px))] overflow-y-auto border-t border-line"
      >
        <dl className="text-prominent">
          {entries.map(({ name, definition }) => (
            <div key={name} className="grid gap-x-4 border-b border-line py-2 pr-2 sm:grid-cols-[170px_1fr]">
              <dt className="font-[650]">{name}</dt>
              <dd className="text-t2">{definition}</dd>
            </div>
          ))}
        </dl>
      </ScrollRegion>
    </Dialog>
  );
}
