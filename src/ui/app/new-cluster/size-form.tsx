/** Creates a cluster with any number of nodes, managers and tasks, or one of three large sizes. */
import { t } from '@lingui/core/macro';
import { type FormEvent, type JSX, useId, useState } from 'react';
import {
  managersFor,
  maxNodes,
  maxTasks,
  mixedScenario,
  scenarioOfSize,
  sizeProblem,
} from '../../../content/scenarios/scenarios.ts';
import type { Start } from '../../../protocol/start.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { NumberField } from '../../components/fields.tsx';

const MAX_MANAGERS = 9;
const largeScenarios = [mixedScenario(50, 1000), mixedScenario(200, 5000), mixedScenario(maxNodes, 10_000)];

const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

export function SizeForm({ onCreate }: { onCreate: (start: Start) => void }): JSX.Element {
  const [nodes, setNodes] = useState(12);
  const [chosenManagers, setManagers] = useState<number | null>(null);
  const [tasks, setTasks] = useState(0);
  const [problem, setProblem] = useState<string | null>(null);
  const titleId = useId();
  const largeId = useId();
  const maxManagers = nodes >= 1 ? Math.min(nodes, MAX_MANAGERS) : MAX_MANAGERS;
  const managers = Math.min(chosenManagers ?? managersFor(nodes || 1), maxManagers);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const exceeded = sizeProblem({ nodes, managers, tasks });
    setProblem(exceeded);
    // The browser reports empty fields and fractions.
    if (!exceeded && event.currentTarget.reportValidity()) onCreate(scenarioOfSize(nodes, tasks, managers));
  };
  return (
    <div ref={reveal} className="mt-4 flex flex-wrap gap-x-10 gap-y-4">
      <form noValidate onSubmit={submit} onChange={() => setProblem(null)} aria-labelledby={titleId}>
        <h3 id={titleId} className="mb-1 font-[650]">{t`Custom size`}</h3>
        <div className="flex flex-wrap items-end gap-x-3 gap-y-2">
          <NumberField label={t`Nodes`} value={nodes} min={1} max={maxNodes} onChange={setNodes} />
          <NumberField label={t`Managers`} value={managers} min={1} max={maxManagers} onChange={setManagers} />
          <NumberField label={t`Replicas of web`} value={tasks} min={0} max={maxTasks} onChange={setTasks} />
          <Button type="submit">{t`Create cluster`}</Button>
        </div>
        <Alert message={problem} className="mt-2 font-semibold text-danger" />
      </form>
      <section aria-labelledby={largeId}>
        <h3 id={largeId} className="mb-1 font-[650]">{t`Large clusters`}</h3>
        <p className="text-small text-t2">{t`The largest needs a few seconds to start, and much memory.`}</p>
        <div className="flex flex-wrap gap-2">
          {largeScenarios.map((start) => (
            <Button key={start.name} onClick={() => onCreate(start)}>
              {start.title}
            </Button>
          ))}
        </div>
      </section>
    </div>
  );
}
