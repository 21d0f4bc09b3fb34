/** The caption's button that plays the failure which breaks the checklist's goal. */
import { t } from '@lingui/core/macro';
import { Play } from 'lucide-react';
import type { JSX } from 'react';
import { watchBreach } from '../../actions/watch-breach.ts';
import { Button } from '../../components/button.tsx';
import { useChecklist } from '../../state/checklist.ts';

export function WatchButton({ experiment }: { experiment: string }): JSX.Element {
  const isBusy = useChecklist(({ watched }) => watched?.branch === null);
  return (
    <Button icon={Play} aria-disabled={isBusy} onClick={() => isBusy || void watchBreach(experiment)}>
      {t`Watch it`}
    </Button>
  );
}
