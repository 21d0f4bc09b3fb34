/** Lists the tasks that a load balancer could choose, in round-robin order, and marks its choice. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Candidate } from '../../../protocol/network-view.ts';
import { useShortNames } from '../canvas/task-names.ts';
import { withoutIds } from './names.ts';

interface Props {
  candidates: readonly Candidate[];
  choice: string | null | undefined;
  /** The endpoints whose containers are gone, although the load balancer still lists them. */
  stale?: ReadonlySet<string> | undefined;
  /** Shows only this many around the choice, and counts the others. */
  limit?: number;
}

export function Candidates({ candidates, choice, stale, limit = candidates.length }: Props): JSX.Element {
  const shorten = useShortNames();
  const size = candidates.length > limit ? limit - 1 : limit;
  const chosen = candidates.findIndex(({ endpoint }) => endpoint === choice);
  const first = Math.max(0, Math.min(chosen - 1, candidates.length - size));
  const shown = candidates.slice(first, first + size);
  const count = candidates.length - shown.length;
  return (
    <ul className="text-caption">
      {shown.map(({ endpoint, name, address, weight }) => {
        const isChosen = endpoint === choice;
        const note = stale?.has(endpoint) ? t`gone` : weight === 0 ? t`weight 0` : '';
        return (
          <li
            key={endpoint}
            aria-current={isChosen || undefined}
            className={`flex flex-wrap gap-x-2 rounded-control px-1.5 py-px in-data-compact:py-0 ${isChosen ? 'bg-inverse font-bold text-on-inverse' : ''}`}
          >
            <span className="min-w-0 wrap-anywhere" title={name}>
              {shorten(withoutIds(name))}
            </span>
            {note && <span className={`flex-none font-bold ${isChosen ? '' : 'text-danger'}`}>{note}</span>}
            <span className="ml-auto font-mono">{address}</span>
          </li>
        );
      })}
      {count > 0 && <li className="px-1.5 py-px text-t2 in-data-compact:py-0">{t`+${count} more`}</li>}
    </ul>
  );
}
