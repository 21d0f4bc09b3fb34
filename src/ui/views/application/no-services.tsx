/** Stands in for the diagram while there is nothing to draw. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { useFilter } from '../../state/filter.ts';
import { usePanels } from '../../state/panels.ts';
import { useWatched } from '../../state/watched.ts';

export function NoServices({ isFiltered }: { isFiltered: boolean }): JSX.Element {
  const isWatched = useWatched() !== undefined;
  const hasLesson = usePanels((state) => state.lesson !== null);
  return (
    <div className="grid flex-1 place-content-center justify-items-center gap-2 px-6 text-center">
      <p className="text-heading font-bold">{isFiltered ? t`No service matches the filter` : t`No services yet`}</p>
      {isFiltered ? (
        <Button onClick={() => useFilter.getState().setText('')}>{t`Clear the filter`}</Button>
      ) : hasLesson ? null : (
        <>
          <p className="max-w-[56ch] text-t2">
            {t`This view shows your services, the networks that connect them, and which service calls which. Add a service in the Overview, or run:`}
          </p>
          <code className="rounded-control bg-chrome px-3 py-2 font-mono text-small select-all">
            docker service create --name web -p 80:80 nginx
          </code>
          {!isWatched && (
            <Button className="mt-2" onClick={() => usePanels.getState().set({ dialog: 'starts' })}>
              {t`Choose an example scenario`}
            </Button>
          )}
        </>
      )}
    </div>
  );
}
