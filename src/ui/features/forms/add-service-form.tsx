/** The Add service dialog, which builds and runs a `docker service create` command. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { addService } from '../../actions/quick-actions.ts';
import { Checkbox, SelectField } from '../../components/fields.tsx';
import { likelyOverlay, overlaysOf } from './attachments.ts';
import { CommandForm } from './command-form.tsx';
import { Presets, TextField } from './form-fields.tsx';
import {
  apiDraft,
  CACHED_API_IMAGE,
  cacheFor,
  createCommand,
  PLAIN_API_IMAGE,
  presetsFor,
  type ServiceDraft,
  validate,
} from './service-draft.ts';

const CHECKBOX_CLASSES = 'min-h-6 gap-2 text-small phone:min-h-11';

export function AddServiceForm({ snapshot }: { snapshot: Snapshot }): JSX.Element {
  const presets = presetsFor(snapshot.services);
  const networks = overlaysOf(snapshot).map(({ name }) => [name, name] as const);
  const [draft, setDraft] = useState<ServiceDraft>({
    ...presets[0]!.draft,
    network: likelyOverlay(snapshot)?.name ?? '',
  });
  const edit = (change: Partial<ServiceDraft>): void => setDraft({ ...draft, ...change });
  const choosePreset = (image: string): void => {
    const preset = presets.find((one) => one.draft.image === image)!.draft;
    edit({ ...preset, ...(image === PLAIN_API_IMAGE && apiDraft(preset, Boolean(draft.network))) });
  };
  const callsCache = draft.image === CACHED_API_IMAGE;
  const { name: cache, isReached } = cacheFor(snapshot, draft.network);
  return (
    <CommandForm
      title={t`Add service`}
      command={createCommand(draft, callsCache ? cache : undefined)}
      errors={validate(draft, snapshot.services)}
      submit={t`Create service`}
      run={(command) => addService(command, draft.port !== '')}
    >
      <Presets
        label={t`Start from`}
        value={callsCache ? PLAIN_API_IMAGE : draft.image}
        options={presets.map((preset) => [preset.draft.image, preset.label])}
        onChange={choosePreset}
      />
      <div className="grid grid-cols-2 gap-2">
        <TextField name="name" label={t`Name`} value={draft.name} onChange={(name) => edit({ name })} />
        {/* A preset's arguments belong to its image. */}
        <TextField name="image" label={t`Image`} value={draft.image} onChange={(image) => edit({ image, args: '' })} />
        <TextField
          name="replicas"
          label={t`Replicas`}
          inputMode="numeric"
          disabled={draft.isGlobal}
          value={draft.isGlobal ? '' : draft.replicas}
          onChange={(replicas) => edit({ replicas })}
        />
        <TextField
          name="port"
          label={t`Published port`}
          placeholder={t`none`}
          value={draft.port}
          onChange={(port) => edit({ port })}
        />
      </div>
      {networks.length > 0 && (
        <SelectField
          label={t`Overlay network`}
          value={draft.network ?? ''}
          options={[['', t`none`], ...networks]}
          onChange={(network) => edit({ network })}
        />
      )}
      <Checkbox className={CHECKBOX_CLASSES} checked={draft.isGlobal} onChange={(isGlobal) => edit({ isGlobal })}>
        {t`Global: one task on every node`}
      </Checkbox>
      {(callsCache || draft.image === PLAIN_API_IMAGE) && (
        <Checkbox className={CHECKBOX_CLASSES} checked={callsCache} onChange={(isOn) => edit(apiDraft(draft, isOn))}>
          {t`Call ${cache} for each request`}
        </Checkbox>
      )}
      {callsCache && !isReached && (
        <p className="text-small text-t2">{t`The API answers 503 until ${cache} (Add > Service > Cache) is on the same overlay network.`}</p>
      )}
    </CommandForm>
  );
}
