/** Offers the files of saved work whose cluster could not be opened. */

import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { IconButton } from '../../components/button.tsx';
import { downloadText } from '../../components/download.ts';
import { useOpening } from '../../state/opening.ts';

export function RescuedFiles() {
  const files = useOpening((state) => state.rescuedFiles);
  if (files.length === 0) return null;
  return (
    <div className="my-2 w-full min-w-0 pr-3">
      <p>{t`The files that were saved with it are intact:`}</p>
      <ul className="max-h-[30dvh] overflow-y-auto">
        {files.map(({ host, path, text }) => {
          const name = `${host}:${path}`;
          return (
            <li key={name} className="flex items-center gap-2">
              <span translate="no" className="min-w-0 flex-1 font-mono text-small break-all">
                {name}
              </span>
              <IconButton
                icon={Download}
                aria-label={t`Download ${name}`}
                onClick={() => downloadText(path.slice(path.lastIndexOf('/') + 1), text)}
              />
            </li>
          );
        })}
      </ul>
    </div>
  );
}
