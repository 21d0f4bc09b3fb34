/** Shows the progress of the chosen cluster above the "New cluster" dialog, if it takes a while to form. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { OpeningBar } from '../../features/sharing/opening-progress.tsx';
import { useOpening } from '../../state/opening.ts';
import { send } from '../../state/worker-client.ts';

export function FormingDialog({ title, onCancel }: { title: string; onCancel: () => void }): JSX.Element | null {
  const opening = useOpening((state) => state.opening);
  if (opening?.from !== 'start') return null;
  const cancel = (): void => {
    onCancel();
    send({ type: 'open-stop' });
  };
  return (
    <Dialog title={title} onClose={cancel} width="w-[400px]">
      <OpeningBar opening={opening} />
      <div className="mt-4 flex items-center justify-between gap-3">
        <p className="text-small text-t2">{t`If you cancel, your current cluster stays as it is.`}</p>
        <Button className="shrink-0" disabled={opening.share === 1} onClick={cancel}>{t`Cancel`}</Button>
      </div>
    </Dialog>
  );
}
