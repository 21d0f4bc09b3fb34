/** Stands in for a view or panel that would give away the cause of an incident. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';

export function Withheld(): JSX.Element {
  return (
    <div className="grid h-full place-content-center gap-2 px-6 text-center">
      <p className="text-large font-semibold text-balance">{t`Hidden until you name the cause`}</p>
      <p className="max-w-[52ch] text-t2">{t`On a real swarm, you would have only the terminal.`}</p>
    </div>
  );
}
