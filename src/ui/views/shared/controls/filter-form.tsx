/** The filter's text field, with the cluster's stacks and labels as one-click terms. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef, useState } from 'react';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { Button } from '../../../components/button.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { useFilter, useFiltered } from '../../../state/filter.ts';

const MAX_SUGGESTIONS = 12;

/** Lists stacks, then labels, then service names. Docker's own labels are left out. */
function suggestedTerms({ services, nodes }: Snapshot): string[] {
  const stacks = services.flatMap(({ stack }) => (stack ? [`stack=${stack}`] : []));
  const labels = [...services, ...nodes]
    .flatMap((object) => Object.entries(object.labels ?? {}))
    .filter(([key]) => !key.startsWith('com.docker.'))
    .map(([key, value]) => `${key}=${value}`);
  const terms = new Set([...stacks, ...labels, ...services.map(({ name }) => name)]);
  return [...terms].filter((term) => term.length <= 32 && !/[\s,]/.test(term)).slice(0, MAX_SUGGESTIONS);
}

export function FilterForm({ onDone }: { onDone: () => void }): JSX.Element {
  const { text, setText } = useFilter();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);
  const [suggestions] = useState(() => {
    const { snapshot } = useCluster.getState();
    return snapshot ? suggestedTerms(snapshot) : [];
  });
  const nodes = useFiltered((snapshot) => snapshot?.machines.length ?? 0);
  const services = useFiltered((snapshot) => snapshot?.services.length ?? 0);
  const allNodes = useCluster(({ snapshot }) => snapshot?.machines.length ?? 0);
  const allServices = useCluster(({ snapshot }) => snapshot?.services.length ?? 0);
  const terms = text.split(/[\s,]+/).filter(Boolean);
  const toggle = (term: string): void =>
    setText((terms.includes(term) ? terms.filter((other) => other !== term) : [...terms, term]).join(' '));
  return (
    <form
      className="grid w-72 max-w-full gap-2 text-small"
      onSubmit={(event) => {
        event.preventDefault();
        onDone();
      }}
    >
      <label className="grid gap-1 font-semibold">
        {t`Filter by name, label or stack`}
        <input
          ref={input}
          value={text}
          onChange={({ target }) => setText(target.value)}
          placeholder="web  node1  zone=eu  stack=shop"
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          className="h-8 min-w-0 rounded-control border border-line2 bg-stage px-2 text-body font-normal placeholder:text-t3 phone:h-11"
        />
      </label>
      <div className="flex flex-wrap gap-1 empty:hidden">
        {suggestions.map((term) => (
          <Button key={term} size="small" aria-pressed={terms.includes(term)} onClick={() => toggle(term)}>
            {term}
          </Button>
        ))}
      </div>
      <p role="status" className="text-t2">
        {nodes + services === 0
          ? t`No results`
          : t`Nodes: ${nodes} of ${allNodes}. Services: ${services} of ${allServices}.`}
      </p>
    </form>
  );
}
