/** The dialog that makes a container call a service by name, after which the page follows the request. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { DebugInfo } from '../../../protocol/debug-info.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { subjectName, subjectOf } from '../../actions/actions.ts';
import { useCanFollow } from '../../actions/follow-request.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { SelectField } from '../../components/fields.tsx';
import { closeDialog } from '../../state/dialog.ts';
import { serviceWithId } from '../../state/rows.ts';
import { callCommand } from './call-command.ts';
import { type CallTarget, callTargets, connectCommand } from './call-targets.ts';
import { CommandForm } from './command-form.tsx';
import { TextField } from './form-fields.tsx';
import { runCall } from './run-call.ts';
import { MAX_PORT } from './service-draft.ts';

interface Props {
  snapshot: Snapshot;
  container: string;
  info: DebugInfo;
}

export function CallForm({ snapshot, container, info }: Props): JSX.Element {
  const subject = subjectOf(snapshot, `container:${container}`);
  const callerService = serviceWithId(snapshot, subject?.task?.serviceId ?? null);
  const targets = callTargets(snapshot, container, callerService, info.ports);
  const [choice, setChoice] = useState<{ id?: string; port?: string }>({});
  const [isConnecting, setConnecting] = useState(false);
  const canFollow = useCanFollow();
  const target = targets.find(({ service }) => service.id === choice.id) ?? targets[0];
  if (!subject?.machine || !target)
    return <Dialog title={t`Error`} onClose={closeDialog}>{t`The container is not running.`}</Dialog>;

  const [caller, node, name] = [subjectName(subject), subject.machine.name, target.service.name];
  const connection = callerService && !target.network ? connectCommand(snapshot, callerService, target.service) : null;
  if (connection && isConnecting) return <ConnectForm {...connection} />;
  const isOnlyService = targets.every(({ service }) => service === callerService);
  const port = choice.port ?? String(target.port ?? '');
  const isValid = port === '' || (/^[1-9]\d*$/.test(port) && Number(port) <= MAX_PORT);
  // An empty field means a ping (null). While the field is invalid, the preview uses the service's known port.
  const calledPort = isValid ? Number(port) || null : (target.port ?? null);
  const { command, tool } = callCommand(container, info, name, calledPort);
  return (
    <CommandForm
      title={t`Call from ${caller}`}
      intro={isOnlyService ? t`There is no other service yet. Choose Add, then Service, to get one to call.` : ''}
      host={node}
      command={command}
      errors={isValid ? {} : { port: t`Enter a port from 1 to ${MAX_PORT}, or none for a ping.` }}
      submit={target.network ? t`Call` : t`Call anyway`}
      run={() => runCall(node, name, command, canFollow)}
      aside={connection && <Button onClick={() => setConnecting(true)}>{t`Connect them…`}</Button>}
    >
      <div className="grid grid-cols-[1fr_7rem] gap-2">
        <SelectField
          label={t`Service`}
          value={target.service.id}
          options={targets.map((one) => [one.service.id, optionText(one)])}
          onChange={(id) => setChoice({ id })}
        />
        <TextField
          name="port"
          label={t`Port`}
          inputMode="numeric"
          placeholder={t`none`}
          value={port}
          onChange={(text) => setChoice({ ...choice, port: text })}
        />
      </div>
      <p role="status" className="text-small wrap-anywhere">
        {networkText(caller, target, connection ? undefined : callerService)}
      </p>
      <p className="text-small text-t2">
        {info.tools.includes(tool)
          ? t`The command runs on ${node}, where the container is.`
          : t`The command runs on ${node}. A debug container brings ${tool} into the network namespace of ${caller}.`}
      </p>
    </CommandForm>
  );
}

const optionText = ({ service: { name }, network }: CallTarget): string =>
  network ? name : t`${name} (no shared network)`;

/** Says whether caller and target share a network. `updated` is the caller's service, if only its newer tasks do. */
function networkText(
  caller: string,
  { service: { name }, network }: CallTarget,
  updated: ServiceView | undefined,
): string {
  if (network) return t`${caller} and ${name} share the network ${network}.`;
  return updated
    ? t`${caller} was started before its service joined the network of ${name}. Call from a newer task.`
    : t`${caller} and ${name} share no overlay network of their own, so the name will not be found.`;
}

function ConnectForm({ network, command }: { network: string; command: string }): JSX.Element {
  return (
    <CommandForm
      title={t`Connect them by ${network}`}
      intro={t`A task never changes, so Swarm replaces the service's tasks in a rolling update.`}
      command={command}
      errors={{}}
      submit={t`Connect`}
    >
      <p className="text-small text-t2">{t`Call again when the new tasks are running.`}</p>
    </CommandForm>
  );
}
