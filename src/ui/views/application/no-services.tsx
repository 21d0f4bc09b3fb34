/** Stands in for the diagram while there is nothing to draw. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import { Button } from '../../components/button.tsx';
import { card } from '../../components/surfaces.ts';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { useFilter } from '../../state/filter.ts';

export function NoServices({ isFiltered }: { isFiltered: boolean }): JSX.Element {
  const hasScenarios = useCapability('scenarios');
  const hasLesson = useHasLesson();
  const isUnlisted = useCluster(({ snapshot }) => snapshot !== null && hasNoRunningManager(snapshot));
  if (isUnlisted && !isFiltered)
    return (
      <p className="m-auto px-6 text-center text-t2">{t`No manager is running, so the services cannot be listed.`}</p>
    );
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
          <code className={`${card} px-3 py-2 font-mono text-small select-all`}>
            docker service create --name web -p 80:80 nginx
          </code>
          {hasScenarios && (
            <Button className="mt-2" onClick={() => openDialog('starts')}>
              {t`Choose a scenario`}
            </Button>
          )}
        </>
      )}
    </div>
  );
}
