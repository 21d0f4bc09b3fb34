/** Stands in for a dialog or for the side column while its code downloads. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import { LoadingBar } from '../components/progress-bar.tsx';
import { floatingCard } from '../components/surfaces.ts';

/** A shorter wait shows nothing, because the indicator would only flash. */
const SHOW_DELAY_MS = 500;

export function DialogLoading(): JSX.Element | null {
  const [isLate, setIsLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setIsLate(true), SHOW_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isLate) return null;
  return (
    <div className={`${floatingCard} pointer-events-none fixed inset-0 z-30 m-auto h-fit w-56 space-y-2 p-4`}>
      <p role="status">{t`Loading…`}</p>
      <LoadingBar />
    </div>
  );
}

export function ColumnLoading() {
  return (
    <div className="space-y-2 px-4 py-3">
      <p role="status" className="text-small font-semibold text-t3">{t`Loading`}</p>
      <LoadingBar />
    </div>
  );
}
