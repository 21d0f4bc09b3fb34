/** Stands in for a dialog whose code is slow to download. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';

/** A shorter wait shows nothing, because the sign would only flash. */
const QUIET_MS = 500;

export function DialogLoading(): JSX.Element | null {
  const [isLate, setIsLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setIsLate(true), QUIET_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isLate) return null;
  return (
    <p
      role="status"
      className="pointer-events-none fixed inset-0 z-30 m-auto size-fit rounded-card border border-line2 bg-card px-5 py-3 shadow-overlay"
    >
      {t`Loading…`}
    </p>
  );
}
