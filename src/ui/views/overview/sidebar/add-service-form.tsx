/** A small form that builds and runs `docker service create`. */
import { t } from '@lingui/core/macro';
import { type FormEvent, Fragment, type JSX, useId, useState } from 'react';
import { addService } from '../../../actions/quick-actions.ts';
import { Button } from '../../../components/button.tsx';
import { Checkbox } from '../../../components/fields.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { createCommand, type DraftErrors, presetsFor, type ServiceDraft, validate } from './service-draft.ts';

const servicesNow = () => useCluster.getState().snapshot?.services ?? [];

export default function AddServiceForm({ onDone }: { onDone: () => void }): JSX.Element {
  const id = useId();
  const hasManager = useCluster(({ snapshot }) => Boolean(snapshot?.quorum));
  const [presets] = useState(() => presetsFor(servicesNow()));
  const [draft, setDraft] = useState(presets[0]!.draft);
  const [errors, setErrors] = useState<DraftErrors>({});
  const [failure, setFailure] = useState('');
  const [isRunning, setRunning] = useState(false);

  const edit = (next: ServiceDraft): void => {
    setDraft(next);
    setFailure('');
    if (Object.keys(errors).length > 0) setErrors(validate(next, servicesNow()));
  };
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    if (isRunning) return;
    const found = validate(draft, servicesNow());
    setErrors(found);
    const [invalid] = Object.keys(found);
    if (invalid) return event.currentTarget.querySelector<HTMLElement>(`[name=${invalid}]`)?.focus();
    setRunning(true);
    const { exit, output } = await addService(createCommand(draft), draft.port !== '');
    setRunning(false);
    if (exit === 0) onDone();
    else setFailure(output);
  };
  const field = (name: keyof DraftErrors, label: string, placeholder?: string): JSX.Element => (
    <label className="grid gap-0.5 text-small text-t2">
      {label}
      <input
        name={name}
        value={name === 'replicas' && draft.isGlobal ? '' : draft[name]}
        disabled={name === 'replicas' && draft.isGlobal}
        inputMode={name === 'replicas' ? 'numeric' : 'text'}
        placeholder={placeholder}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        aria-invalid={name in errors}
        aria-describedby={name in errors ? `${id}-${name}` : undefined}
        // A preset's arguments belong to its image.
        onChange={({ target }) =>
          edit({ ...draft, [name]: target.value.trim(), ...(name === 'image' && { args: '' }) })
        }
        className="h-8 w-full min-w-0 rounded-control border border-line2 bg-stage px-2 text-body text-t1 placeholder:text-t3 disabled:bg-raise aria-invalid:border-danger phone:h-11"
      />
    </label>
  );

  return (
    <form onSubmit={(event) => void submit(event)} noValidate className="grid w-[340px] max-w-full gap-2.5">
      <h2 className="text-large font-bold">{t`Add service`}</h2>
      <fieldset aria-label={t`Presets`} className="flex flex-wrap gap-1.5">
        {presets.map((preset) => (
          <Button
            key={preset.label}
            aria-pressed={preset.draft.image === draft.image}
            onClick={() => edit(preset.draft)}
            className="grow aria-pressed:border-accent aria-pressed:font-semibold"
          >
            {preset.label}
          </Button>
        ))}
      </fieldset>
      <div className="grid grid-cols-2 gap-2">
        {field('name', t`Name`)}
        {field('image', t`Image`)}
        {field('replicas', t`Replicas`)}
        {field('port', t`Published port`, t`none`)}
      </div>
      <Checkbox
        className="min-h-6 gap-2 text-small phone:min-h-11"
        checked={draft.isGlobal}
        onChange={(isChecked) => edit({ ...draft, isGlobal: isChecked })}
      >
        {t`Global: one task on every node`}
      </Checkbox>
      <code translate="no" className="rounded-control bg-raise px-2 py-1.5 font-mono text-caption break-words">
        {[...createCommand(draft).matchAll(/\S+/g)].map(({ 0: word, index }) => (
          <Fragment key={index}>
            <span className="inline-block max-w-full">{word}</span>{' '}
          </Fragment>
        ))}
      </code>
      <div role="alert" className="grid gap-1 text-small break-words text-danger empty:hidden">
        {Object.entries(errors).map(([name, message]) => (
          <p key={name} id={`${id}-${name}`}>
            {message}
          </p>
        ))}
        {failure && <p>{failure}</p>}
        {!hasManager && <p>{t`Services need a running manager. Add a manager node or start one first.`}</p>}
      </div>
      <div className="flex justify-end gap-2">
        <Button variant="quiet" onClick={onDone}>{t`Cancel`}</Button>
        <Button type="submit" variant="primary" disabled={!hasManager}>
          {isRunning ? t`Waiting for the leader…` : t`Create service`}
        </Button>
      </div>
    </form>
  );
}
