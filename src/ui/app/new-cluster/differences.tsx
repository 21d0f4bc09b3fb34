/** Lists how an imported swarm differs from its original. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';

export function Differences({ notes, className = '' }: { notes: readonly string[]; className?: string }): JSX.Element {
  const distinct = [...new Set(notes)];
  return (
    <div role="status" className={`text-small wrap-anywhere ${className}`}>
      <p className="font-semibold">{t`Some things will differ in the simulator:`}</p>
      <ul className="list-disc pl-5 text-t2">
        {distinct.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </div>
  );
}
