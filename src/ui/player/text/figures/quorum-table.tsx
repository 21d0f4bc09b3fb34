/** The quorum of 1 to 7 managers. The learner picks a size and fails managers to see whether a quorum remains. */
import { t } from '@lingui/core/macro';
import { Server, ServerOff } from 'lucide-react';
import { useState } from 'react';
import { MANAGER_COUNTS, quorumOf, toleratedFailures } from './quorum.ts';

export function QuorumTable() {
  const [size, setSize] = useState(3);
  const [failed, setFailed] = useState<readonly number[]>([]);
  const choose = (managers: number): void => {
    setSize(managers);
    setFailed([]);
  };
  const toggle = (manager: number): void =>
    setFailed(failed.includes(manager) ? failed.filter((other) => other !== manager) : [...failed, manager]);
  const [up, quorum] = [size - failed.length, quorumOf(size)];
  const rows = [
    { name: t`Quorum`, count: quorumOf },
    { name: t`Can fail`, count: toleratedFailures },
  ];
  return (
    <div className="text-small">
      <table aria-label={t`Quorum and fault tolerance`} className="w-full table-fixed text-center text-body">
        <thead>
          <tr>
            <th scope="row" className="w-[76px] text-left text-small font-normal text-t2">{t`Managers`}</th>
            {MANAGER_COUNTS.map((managers) => (
              <th key={managers} scope="col" className="p-px">
                <button
                  type="button"
                  aria-label={t`Managers: ${managers}`}
                  aria-pressed={managers === size}
                  onClick={() => choose(managers)}
                  className="h-7 w-full rounded-control bg-raise font-[650] outlined:border outlined:border-line2 aria-pressed:bg-accent aria-pressed:text-on-inverse"
                >
                  {managers}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, count }) => (
            <tr key={name} className="h-6 border-b border-line">
              <th scope="row" className="text-left text-small font-normal text-t2">
                {name}
              </th>
              {MANAGER_COUNTS.map((managers) => (
                <td key={managers} className={managers === size ? 'bg-accent/15 font-[650]' : ''}>
                  {count(managers)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="mt-2 mb-1 text-t2">{t`Select a manager to fail or restore it:`}</p>
      <div className="flex gap-1">
        {MANAGER_COUNTS.slice(0, size).map((manager) => {
          const Icon = failed.includes(manager) ? ServerOff : Server;
          return (
            <button
              key={manager}
              type="button"
              aria-label={t`Fail manager ${manager}`}
              aria-pressed={failed.includes(manager)}
              onClick={() => toggle(manager)}
              className="grid h-9 w-10 place-items-center rounded-control border border-accent bg-accent-soft text-accent aria-pressed:border-dashed aria-pressed:border-danger aria-pressed:bg-danger-soft aria-pressed:text-danger"
            >
              <Icon size={18} aria-hidden="true" />
            </button>
          );
        })}
      </div>
      <p role="status" className="mt-1.5">
        <span className="block">{t`Up: ${up} of ${size}. Needed: ${quorum}.`}</span>{' '}
        <strong className={`block font-[650] ${up >= quorum ? 'text-accent' : 'text-danger'}`}>
          {up >= quorum ? t`Quorum: the swarm accepts changes.` : t`No quorum: no leader and no changes.`}
        </strong>
      </p>
    </div>
  );
}
