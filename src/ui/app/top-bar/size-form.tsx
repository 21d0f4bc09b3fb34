/** Creates a cluster with any number of nodes, managers and tasks. */
import { t } from '@lingui/core/macro';
import { type FormEvent, type JSX, useId, useState } from 'react';
import { managersFor, maxMachines, scenarioOfSize } from '../../../content/scenarios/scenarios.ts';
import type { Start } from '../../../protocol/start.ts';
import { Button } from '../../components/button.tsx';

const MAX_MANAGERS = 9;
const MAX_TASKS = 2000;

export function SizeForm({ onCreate }: { onCreate: (start: Start) => void }): JSX.Element {
  const [nodes, setNodes] = useState(12);
  const [chosenManagers, setManagers] = useState<number | null>(null);
  const [tasks, setTasks] = useState(0);
  const titleId = useId();
  const mostManagers = Math.min(nodes || MAX_MANAGERS, MAX_MANAGERS);
  const managers = Math.min(chosenManagers ?? managersFor(nodes || 1), mostManagers);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    onCreate(scenarioOfSize(nodes, tasks, managers));
  };
  return (
    <form onSubmit={submit} aria-labelledby={titleId} className="mt-4">
      <h3 id={titleId} className="mb-1 font-[650]">{t`Custom size`}</h3>
      <div className="flex flex-wrap items-end gap-x-3 gap-y-2">
        <NumberField label={t`Nodes`} value={nodes} min={1} max={maxMachines} onChange={setNodes} />
        <NumberField label={t`Managers`} value={managers} min={1} max={mostManagers} onChange={setManagers} />
        <NumberField label={t`Replicas of web`} value={tasks} min={0} max={MAX_TASKS} onChange={setTasks} />
        <Button type="submit">{t`Create cluster`}</Button>
      </div>
    </form>
  );
}

function NumberField(props: {
  label: string;
  value: number;
  min: number;
  max: number;
  onChange: (value: number) => void;
}): JSX.Element {
  const { label, value, min, max, onChange } = props;
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="block text-caption text-t2">
        {label}
      </label>
      <input
        id={id}
        type="number"
        required
        min={min}
        max={max}
        value={Number.isNaN(value) ? '' : value}
        onChange={(event) => onChange(event.target.valueAsNumber)}
        className="h-8 w-24 rounded-control border border-line2 bg-stage px-2 font-mono text-t1 max-[720px]:h-11"
      />
    </div>
  );
}
