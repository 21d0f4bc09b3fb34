/** Lists what the import of the running stack has assumed. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { describeAssumption } from '../../../content/words/assumption-words.ts';
import { Dialog } from '../../components/dialog.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';

export default function AssumptionsDialog(): JSX.Element {
  const assumptions = useCluster((state) => state.start?.imported?.assumptions) ?? [];
  return (
    <Dialog title={t`Assumptions`} onClose={closeDialog}>
      <ul>
        {assumptions.map((assumption) => (
          <li key={assumption.id}>{describeAssumption(assumption)}</li>
        ))}
      </ul>
    </Dialog>
  );
}
