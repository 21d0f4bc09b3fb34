/** The forms that create what a service can use: a network, a volume or a secret. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { freeName } from '../../../lib/free-name.ts';
import { quoteForTrace } from '../../../lib/text/quoting.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { shownTerminal } from '../../actions/effects.ts';
import { SelectField } from '../../components/fields.tsx';
import { entryHost, swarmHosts } from '../../state/entry-host.ts';
import { machineNamed } from '../../state/rows.ts';
import { CommandForm } from './command-form.tsx';
import { TextField } from './form-fields.tsx';
import { nameErrors } from './names.ts';

interface Props {
  snapshot: Snapshot;
}

export function AddNetworkForm({ snapshot }: Props): JSX.Element {
  const taken = snapshot.networks?.map(({ name }) => name) ?? [];
  const [name, setName] = useState(freeName('backend', taken));
  return (
    <CommandForm
      title={t`Add network`}
      intro={t`Services on the same overlay network reach each other by name, on whichever nodes they run.`}
      command={`docker network create --driver overlay ${name}`}
      errors={nameErrors(name, taken)}
      submit={t`Create network`}
    >
      <TextField name="name" label={t`Name`} value={name} onChange={setName} />
      <p className="text-small text-t2">{t`The next service that you add can join it. For an existing service, click its name and choose Attach.`}</p>
    </CommandForm>
  );
}

export function AddVolumeForm({ snapshot }: Props): JSX.Element {
  const [host, setHost] = useState(
    () => swarmHosts(snapshot.machines).find(({ name }) => name === shownTerminal())?.name ?? entryHost(snapshot),
  );
  const machine = machineNamed(snapshot, host);
  const taken = machine?.volumes?.map(({ name }) => name) ?? [];
  const [name, setName] = useState(freeName('data', taken));
  const node = host;
  return (
    <CommandForm
      title={t`Add volume`}
      intro={t`A volume keeps files on one node's disk. A task on another node gets its own, empty volume of the same name.`}
      host={host}
      command={`docker volume create ${name}`}
      errors={{ ...nameErrors(name, taken), ...(!machine?.power && { host: t`${node} is powered off.` }) }}
      submit={t`Create volume`}
    >
      <div className="grid grid-cols-2 gap-2">
        <TextField name="name" label={t`Name`} value={name} onChange={setName} />
        <SelectField
          label={t`Node`}
          value={host}
          options={snapshot.machines.map((one) => [one.name, one.name])}
          onChange={setHost}
        />
      </div>
      <HowToAttach />
    </CommandForm>
  );
}

export function AddSecretForm({ snapshot }: Props): JSX.Element {
  const taken = snapshot.cluster?.secrets ?? [];
  const [name, setName] = useState(freeName('db_password', taken));
  const [value, setValue] = useState('example');
  return (
    <CommandForm
      title={t`Add secret`}
      intro={t`Every manager stores a secret. A worker gets it only if its tasks need it. Use a made-up value, because the terminal will show this command.`}
      command={`printf %s ${quoteForTrace(value)} | docker secret create ${name} -`}
      errors={{ ...nameErrors(name, taken), ...(value === '' && { value: t`Enter a value.` }) }}
      submit={t`Create secret`}
    >
      <div className="grid grid-cols-2 gap-2">
        <TextField name="name" label={t`Name`} value={name} onChange={setName} />
        <TextField name="value" label={t`Value`} keepsSpaces value={value} onChange={setValue} />
      </div>
      <HowToAttach />
    </CommandForm>
  );
}

function HowToAttach(): JSX.Element {
  return <p className="text-small text-t2">{t`To use it afterwards, click a service's name and choose Attach.`}</p>;
}
