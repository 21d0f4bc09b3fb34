/** The properties that must always hold in a swarm, with what the latest check found. */
import { t } from '@lingui/core/macro';
import { Check, Ellipsis, type LucideIcon, Minus, X } from 'lucide-react';
import type { JSX } from 'react';
import type { CheckView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';

const states: Record<CheckView['state'], { icon: LucideIcon; label: string; className: string }> = {
  holds: { icon: Check, label: t`Holds`, className: '' },
  lags: { icon: Ellipsis, label: t`Converging`, className: '' },
  broken: { icon: X, label: t`Violated`, className: 'font-semibold text-danger' },
  idle: { icon: Minus, label: t`Nothing to check`, className: 'text-t3' },
};

export default function InvariantList(): JSX.Element {
  const checks = useCluster(({ snapshot }) => snapshot?.checks);
  return (
    <div className="w-[400px] max-w-full text-small">
      <h2 className="text-large font-bold">{t`Invariants`}</h2>
      <p className="mb-2 text-t2">{t`These properties are checked continuously. Time stops if one is violated.`}</p>
      <ul>
        {checks?.map(({ id, words, state, told }) => {
          const { icon: Icon, label, className } = states[state];
          return (
            <li key={id} className="flex gap-2.5 border-t border-line py-1.5">
              <Icon size={16} role="img" aria-label={label} className={`mt-0.5 flex-none ${className}`} />
              <span className="min-w-0">
                <span className={className}>{words}.</span> <span className="block text-t2">{told}</span>
              </span>
            </li>
          );
        })}
      </ul>
    </div>
  );
}
