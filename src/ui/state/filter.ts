/**
 * The filter for nodes and services. Its text is a list of terms: part of a name (`web`), a label (`zone=eu`, `label=zone`) or a
 * stack (`stack=shop`). An object is shown if any term matches it. If the terms match only services, all nodes stay, and the other
 * way round, so that `web` shows where web runs and `node1` shows what runs there.
 */
import { create } from 'zustand';
import type { MachineView, NodeView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { onNewSession, useCluster } from './cluster-store.ts';

export const useFilter = create<{ text: string; setText(text: string): void }>()((set) => ({
  text: '',
  setText: (text) => set({ text }),
}));

onNewSession(() => useFilter.getState().setText(''));

interface Filterable {
  name: string;
  labels?: Readonly<Record<string, string>> | undefined;
  stack?: string | undefined;
}

/** Splits `key=value` at the first equals sign; the value is null without one. */
function splitTerm(term: string): [key: string, value: string | null] {
  const at = term.indexOf('=');
  return at < 0 ? [term, null] : [term.slice(0, at), term.slice(at + 1)];
}

function hasLabel({ labels = {} }: Filterable, term: string): boolean {
  const [key, value] = splitTerm(term);
  return Object.entries(labels).some(
    ([labelKey, labelValue]) => labelKey.toLowerCase() === key && (!value || labelValue.toLowerCase() === value),
  );
}

function matches(object: Filterable, term: string): boolean {
  const [key, value] = splitTerm(term);
  if (value === null || key === 'name') return object.name.toLowerCase().includes(value ?? term);
  if (key === 'stack') return object.stack !== undefined && (value === '' || object.stack.toLowerCase() === value);
  return hasLabel(object, key === 'label' ? value : term);
}

/** Caches the result for the latest arguments, so that unchanged rows keep their identity from one snapshot to the next. */
function memoizeLast<Args extends unknown[], Result>(compute: (...args: Args) => Result): (...args: Args) => Result {
  let cached: { args: Args; result: Result } | null = null;
  return (...args) => {
    if (!cached?.args.every((arg, index) => arg === args[index])) cached = { args, result: compute(...args) };
    return cached.result;
  };
}

export const termsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean);

const servicesMatching = memoizeLast((services: ServiceView[], text: string) =>
  services.filter((service) => termsOf(text).some((term) => matches(service, term))),
);

const machinesMatching = memoizeLast((machines: MachineView[], nodes: NodeView[], text: string) => {
  const terms = termsOf(text);
  const labels = new Map(nodes.map((node) => [node.machine, { ...node.engineLabels, ...node.labels }]));
  return machines.filter(({ name }) => terms.some((term) => matches({ name, labels: labels.get(name) }, term)));
});

const tasksOf = memoizeLast((tasks: Snapshot['tasks'], services: ServiceView[]) => {
  const ids = new Set(services.map(({ id }) => id));
  return tasks.filter(({ serviceId }) => serviceId !== null && ids.has(serviceId));
});

/** Returns the snapshot with only the machines, services and tasks that pass the filter; without a filter, the same object. */
export const filterSnapshot: (snapshot: Snapshot, text: string) => Snapshot = memoizeLast(
  (snapshot: Snapshot, text: string) => {
    if (termsOf(text).length === 0) return snapshot;
    const services = servicesMatching(snapshot.services, text);
    const machines = machinesMatching(snapshot.machines, snapshot.nodes, text);
    if (services.length === 0 && machines.length > 0) return { ...snapshot, machines };
    const tasks = tasksOf(snapshot.tasks, services);
    return {
      ...snapshot,
      services,
      tasks,
      machines: machines.length > 0 || services.length === 0 ? machines : snapshot.machines,
    };
  },
);

export const matchingServices = (snapshot: Snapshot, text: string): ServiceView[] =>
  filterSnapshot(snapshot, text).services;

/** Selects a slice of the filtered snapshot. The selector has to return a stable value, as for `useCluster`. */
export function useFiltered<Slice>(select: (snapshot: Snapshot | null) => Slice): Slice {
  const text = useFilter((state) => state.text);
  return useCluster(({ snapshot }) => select(snapshot && filterSnapshot(snapshot, text)));
}
