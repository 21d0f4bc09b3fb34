/** Shows the form that the dialog store names. It reads one snapshot, so its options stay fixed while time runs. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { Dialog } from '../../components/dialog.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog, useDialog } from '../../state/dialog.ts';
import { serviceWithId } from '../../state/rows.ts';
import { AddNetworkForm, AddSecretForm, AddVolumeForm } from './add-object-forms.tsx';
import { AddServiceForm } from './add-service-form.tsx';
import { AttachForm } from './attach-form.tsx';
import { CallForm } from './call-form.tsx';
import { MoveTaskExplanation } from './move-task-explanation.tsx';
import { RolloutForm } from './rollout-form.tsx';

const ADD_FORMS = { service: AddServiceForm, network: AddNetworkForm, volume: AddVolumeForm, secret: AddSecretForm };
const UPDATE_FORMS = { rollout: RolloutForm, attach: AttachForm };

export default function FormDialog(): JSX.Element | null {
  const form = useDialog((state) => state.form);
  const [{ snapshot }] = useState(useCluster.getState);
  if (!form || !snapshot) return null;
  if (form.kind === 'move') return <MoveTaskExplanation snapshot={snapshot} object={form.object} to={form.to} />;
  if (form.kind === 'call') return <CallForm snapshot={snapshot} container={form.container} info={form.info} />;
  if (form.kind === 'busy') {
    const node = form.host;
    return (
      <Dialog title={t`The terminal is busy`} onClose={closeDialog} width="w-[460px]">
        {t`A command is still running on ${node}. End it with Ctrl+C, or with exit if it is a shell, and try again.`}
      </Dialog>
    );
  }
  if (form.kind === 'add') {
    const Form = ADD_FORMS[form.object];
    return <Form snapshot={snapshot} />;
  }
  const Form = UPDATE_FORMS[form.kind];
  const service = serviceWithId(snapshot, form.service);
  return service ? (
    <Form snapshot={snapshot} service={service} />
  ) : (
    <Dialog title={t`Error`} onClose={closeDialog}>{t`The service no longer exists.`}</Dialog>
  );
}
