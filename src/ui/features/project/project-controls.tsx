/** The workspace's buttons for its whole folder, and the note on what the folder lacks for a deployment. */
import { t } from '@lingui/core/macro';
import { Download, Power, Rocket } from 'lucide-react';
import type { JSX } from 'react';
import {
  buildAndDeploy,
  dismissNeed,
  downloadProject,
  isOff,
  skipNeed,
  supplyNeed,
  useDeployment,
} from '../../actions/project.ts';
import { toggleNodePower } from '../../actions/quick-actions.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { CommandBlockButton } from '../../components/command-block.tsx';
import { accentNote } from '../../components/surfaces.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';

/** In a lesson or a lab sheet, typing the commands is the exercise. */
function useIsOffered(): boolean {
  const hasShells = useCapability('shells');
  return useActivity(({ activity }) => activity.kind === 'free') && hasShells;
}

export function ProjectButtons(): JSX.Element | null {
  const isRunning = useDeployment((state) => state.isRunning);
  if (!useIsOffered()) return null;
  return (
    <>
      <Button variant="quiet" icon={Download} aria-label={t`Download project`} onClick={() => void downloadProject()} />
      <Button variant="primary" size="large" icon={Rocket} aria-busy={isRunning} onClick={() => void buildAndDeploy()}>
        {t`Build and deploy`}
      </Button>
    </>
  );
}

export function NeedNote(): JSX.Element {
  const need = useDeployment((state) => state.need);
  const isOffered = useIsOffered();
  return (
    <div role="alert" className="flex-none">
      {isOffered && <PowerNote />}
      {need && isOffered && (
        <div className={`${accentNote} mx-3 mt-2 space-y-1.5 pb-2.5`}>
          <div className="flex items-start justify-between gap-1">
            <p className="pt-1 wrap-anywhere">{need.text}</p>
            <CloseButton aria-label={t`Dismiss`} onClick={dismissNeed} />
          </div>
          {need.command && (
            <CommandBlockButton className="block w-full px-2 py-1.5" onClick={() => supplyNeed(need)}>
              <span className="mr-2 font-semibold text-accent">{t`Run`}</span>{' '}
              <code translate="no" className="font-mono wrap-anywhere">
                {need.command}
              </code>
            </CommandBlockButton>
          )}
          <div className="flex flex-wrap gap-1.5 empty:hidden">
            {need.edit && (
              <Button variant="inverse" onClick={() => supplyNeed(need)}>
                {need.edit.label}
              </Button>
            )}
            {need.isOptional && <Button onClick={() => skipNeed(need)}>{t`Deploy without building it`}</Button>}
          </div>
        </div>
      )}
    </div>
  );
}

/** Says why Build and deploy has done nothing, for as long as that holds. */
function PowerNote(): JSX.Element | null {
  const host = useDeployment((state) => state.offHost);
  const isStillOff = useCluster((state) => host !== null && isOff(state, host));
  if (host === null || !isStillOff) return null;
  return (
    <div className={`${accentNote} mx-3 mt-2 flex flex-wrap items-center justify-between gap-x-3 gap-y-1`}>
      <p className="min-w-40 flex-1">{t`${host} is powered off, so it cannot build and deploy.`}</p>
      <Button variant="inverse" icon={Power} onClick={() => toggleNodePower(host)}>
        {t`Power on ${host}`}
      </Button>
    </div>
  );
}
