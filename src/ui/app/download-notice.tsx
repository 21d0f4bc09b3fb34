/** Reports code that could not be downloaded. It is in the first bundle, since a later download may fail too. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { CloseButton } from '../components/button.tsx';
import { dismissMissingPart, ReloadButton, useHasMissingPart } from '../components/lazy.tsx';
import { floatingCard } from '../components/surfaces.ts';
import { useOpening } from '../state/opening.ts';

export function DownloadNotice(): JSX.Element | null {
  const isWaiting = useOpening((state) => state.isWaitingForCode);
  const hasMissingPart = useHasMissingPart();
  if (!isWaiting && !hasMissingPart) return null;
  return (
    <div role="alert" className={`pointer-events-auto flex items-start gap-2 ${floatingCard} p-4`}>
      <div className="space-y-2">
        {hasMissingPart && <p>{t`A part of the page could not be loaded.`}</p>}
        {isWaiting && (
          <p>{t`A part of the simulator could not be downloaded. Commands and saving may wait until it arrives. Check your connection; the page keeps trying.`}</p>
        )}
        <ReloadButton />
      </div>
      {!isWaiting && (
        // The tooltip is off, because its code may be missing too.
        <CloseButton aria-label={t`Dismiss`} tooltip="" onClick={dismissMissingPart} />
      )}
    </div>
  );
}
