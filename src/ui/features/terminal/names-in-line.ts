/**
 * Finds the names in a terminal line, so that they can become links: nodes, services, tasks and containers (by name, id
 * or address), and URLs.
 */
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';

/** A name at the offsets `from` to `to` of the line. */
export interface NameInLine {
  from: number;
  to: number;
  /** The object that it names, or the URL that it leads to. */
  target: { ref: ObjectRef } | { url: string };
}

/** The prompt names its host on every line, so it is skipped. */
export const promptPattern = /^docker@\S+:\S*\$ ?/;

/** Returns the names from left to right. `host` is the terminal's host, which `localhost` stands for. */
export function namesInLine(line: string, snapshot: Snapshot, host: string): NameInLine[] {
  const start = promptPattern.exec(line)?.[0].length ?? 0;
  const found: NameInLine[] = [];
  let end = start;
  for (const match of line.slice(start).matchAll(/https?:\/\/[\w.-]+(?::\d+)?(?:\/[^\s"'<>)]*)?/g)) {
    const url = pageIn(match[0], snapshot, host);
    if (url) found.push({ from: start + match.index, to: start + match.index + match[0].length, target: { url } });
  }
  const index = indexOf(snapshot);
  for (const match of line.slice(start).matchAll(/[A-Za-z0-9][\w.-]*/g)) {
    const from = start + match.index;
    const name = match[0].replace(/[.-]+$/, '');
    if (from < end || found.some((page) => from >= page.from && from < page.to)) continue;
    const ref = index.get(name);
    if (!ref || !isApart(line, from, from + name.length, ref)) continue;
    end = from + name.length;
    found.push({ from, to: end, target: { ref } });
  }
  return found.sort((a, b) => a.from - b.from);
}

/**
 * Returns true if the name stands alone. `nginx` in `nginx:1.26` and `web` in `--name=/web` do not; the names in
 * `node1:8080` and `web.1@node1` do.
 */
function isApart(line: string, from: number, to: number, ref: ObjectRef): boolean {
  const isPrefix = line[to] === ':' && /\S/.test(line[to + 1] ?? ' ');
  if (isPrefix && !(ref.startsWith('machine:') && /^:\d+(?![\w.])/.test(line.slice(to)))) return false;
  return !/[-/_.]/.test(line[from - 1] ?? ' ') || line.slice(0, from).endsWith('//');
}

function pageIn(url: string, snapshot: Snapshot, host: string): string | null {
  const name = /^https?:\/\/([\w.-]+)/.exec(url)?.[1] ?? '';
  if (name === 'localhost' || name === '127.0.0.1') return url.replace(name, host);
  return snapshot.machines.some((machine) => machine.name === name || machine.address === name) ? url : null;
}

let known: { tables: readonly unknown[]; index: Map<string, ObjectRef> } | null = null;

/** Returns all known names. The index is rebuilt only when rows have changed. */
function indexOf(snapshot: Snapshot): Map<string, ObjectRef> {
  const { machines, nodes, services, tasks } = snapshot;
  const tables = [machines, nodes, services, tasks];
  if (known && tables.every((table, at) => table === known?.tables[at])) return known.index;
  const index = new Map<string, ObjectRef>();
  for (const task of tasks) nameTask(index, task);
  for (const { id, name } of services) for (const text of [id, id.slice(0, 12), name]) index.set(text, `service:${id}`);
  for (const { id, machine } of nodes) for (const text of [id, id.slice(0, 12)]) index.set(text, `machine:${machine}`);
  for (const { name, address, containers } of machines) {
    for (const { id, taskId, name: own } of containers) {
      const ref: ObjectRef = taskId ? `task:${taskId}` : `container:${id}`;
      for (const text of [id, id.slice(0, 12), own.replace(/^\//, '')]) index.set(text, ref);
    }
    index.set(address, `machine:${name}`);
    index.set(name, `machine:${name}`);
  }
  known = { tables, index };
  return index;
}

/** A slot's name refers to the task that should be running, or else to the newest. */
function nameTask(index: Map<string, ObjectRef>, task: Snapshot['tasks'][number]): void {
  const ref: ObjectRef = `task:${task.id}`;
  const place = task.slot > 0 ? String(task.slot) : (task.nodeId ?? '');
  const name = `${task.serviceName}.${place}`;
  for (const text of [task.id, task.id.slice(0, 12), `${name}.${task.id}`]) index.set(text, ref);
  if (task.desiredState === 'running' || !index.has(name)) index.set(name, ref);
}
