/**
 * Finds the names in a terminal line, so that they can become links: nodes, services, tasks and containers (by name, id
 * or address), URLs, and the prefix of the simulator's own notes.
 */
import { cached } from '../../../lib/cached.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { MANUAL_PAGES, type ManualPage } from '../../state/manual.ts';
import { taskWithId } from '../../state/rows.ts';

/** A name at the offsets `from` to `to` of the line. */
export interface NameInLine {
  from: number;
  to: number;
  /** The object that it names, or the URL or the page of the manual that it leads to. */
  target: { ref: ObjectRef } | { url: string } | { manual: ManualPage };
}

/** The prompt names its host on every line, so it is skipped. */
export const promptPattern = /^docker@\S+:\S*\$ ?/;

/** Returns the names from left to right. `host` is the terminal's host, which `localhost` stands for. */
export function namesInLine(line: string, snapshot: Snapshot, host: string): NameInLine[] {
  const start = promptPattern.exec(line)?.[0].length ?? 0;
  const names: NameInLine[] = [];
  let end = start;
  // The `swarmscope:` prefix of a simulator's note links to the manual.
  const note = start === 0 ? /(?<=^|\s)swarmscope:(?= )/.exec(line) : null;
  if (note) {
    const manual = line.includes('is a stand-in') ? MANUAL_PAGES.standIns : MANUAL_PAGES.differences;
    names.push({ from: note.index, to: note.index + note[0].length, target: { manual } });
  }
  // URLs link to the Browser if they lead into the cluster.
  for (const match of line.slice(start).matchAll(/https?:\/\/[\w.-]+(?::\d+)?(?:\/[^\s"'<>)]*)?/g)) {
    const url = clusterUrl(match[0], snapshot, host);
    if (url) names.push({ from: start + match.index, to: start + match.index + match[0].length, target: { url } });
  }
  // Any other word links to the object that it names.
  for (const match of line.slice(start).matchAll(/[A-Za-z0-9][\w.-]*/g)) {
    const from = start + match.index;
    const name = match[0].replace(/[.-]+$/, '');
    if (from < end || names.some((link) => from >= link.from && from < link.to)) continue;
    const ref = objectNamed(snapshot, name);
    if (!ref || !isStandalone(line, from, from + name.length, ref)) continue;
    end = from + name.length;
    names.push({ from, to: end, target: { ref } });
  }
  return names.sort((a, b) => a.from - b.from);
}

const MOST_SPECIFIC_FIRST = ['task:', 'container:', 'machine:', 'service:'];

/** Returns the most specific object that the line names, so that a table's row can stand for it. */
export function refInLine(line: string, snapshot: Snapshot): ObjectRef | null {
  const refs = namesInLine(line, snapshot, '').flatMap(({ target }) => ('ref' in target ? target.ref : []));
  return MOST_SPECIFIC_FIRST.flatMap((kind) => refs.filter((ref) => ref.startsWith(kind)))[0] ?? null;
}

/**
 * Returns true if the name stands alone. `nginx` in `nginx:1.26` and `web` in `--name=/web` do not; the names in
 * `node1:8080` and `web.1@node1` do.
 */
function isStandalone(line: string, from: number, to: number, ref: ObjectRef): boolean {
  const isPrefix = line[to] === ':' && /\S/.test(line[to + 1] ?? ' ');
  const isHostWithPort = isPrefix && ref.startsWith('machine:') && /^:\d+(?![\w.])/.test(line.slice(to));
  if (isPrefix && !isHostWithPort) return false;
  return !/[-/_.]/.test(line[from - 1] ?? ' ') || line.slice(0, from).endsWith('//');
}

/** Returns the URL with `localhost` replaced by `host`, or null if it leads outside the cluster. */
function clusterUrl(url: string, snapshot: Snapshot, host: string): string | null {
  const name = /^https?:\/\/([\w.-]+)/.exec(url)?.[1] ?? '';
  if (name === 'localhost' || name === '127.0.0.1') return url.replace(name, host);
  return snapshot.machines.some((machine) => machine.name === name || machine.address === name) ? url : null;
}

const SHORT_ID_LENGTH = 12;

/** Returns the object with this name, id or address, or null. It is called for every word of every visible row. */
function objectNamed(snapshot: Snapshot, word: string): ObjectRef | null {
  const { machines, nodes, services, tasks } = snapshot;
  const isShortId = word.length === SHORT_ID_LENGTH;
  const hasId = ({ id }: { id: string }): boolean => (isShortId ? id.startsWith(word) : id === word);
  const indexed = cached(hostIndexes, machines, indexHosts).get(word);
  if (indexed) return indexed;
  const node = nodes.findLast(hasId);
  if (node) return `machine:${node.machine}`;
  const service = services.findLast((one) => one.name === word || hasId(one));
  if (service) return `service:${service.id}`;
  const taskById = (): TaskView | undefined => (isShortId ? tasks.findLast(hasId) : taskWithId(snapshot, word));
  const task = word.includes('.') ? taskNamed(snapshot, word) : taskById();
  return task ? `task:${task.id}` : null;
}

const hostIndexes = new WeakMap<Snapshot['machines'], Map<string, ObjectRef>>();

/** Indexes the hosts by name and address, and their containers by name, id and short id. A host's name wins. */
function indexHosts(machines: Snapshot['machines']): Map<string, ObjectRef> {
  const index = new Map<string, ObjectRef>();
  for (const { containers } of machines)
    for (const { id, name, taskId } of containers) {
      const ref: ObjectRef = taskId ? `task:${taskId}` : `container:${id}`;
      for (const word of [name.replace(/^\//, ''), id, id.slice(0, SHORT_ID_LENGTH)]) index.set(word, ref);
    }
  for (const { name, address } of machines) for (const word of [name, address]) index.set(word, `machine:${name}`);
  return index;
}

const tasksByService = new WeakMap<Snapshot['tasks'], Map<string, TaskView[]>>();

/** `web.1.ID` names one task. `web.1` names the slot's task that should be running, or else its first. */
function taskNamed(snapshot: Snapshot, word: string): TaskView | undefined {
  const [prefix, last] = splitAtLastDot(word);
  const isInSlot = ({ serviceName, slot, nodeId }: TaskView, [service, slotOrNode]: [string, string]): boolean =>
    serviceName === service && (slot > 0 ? String(slot) : nodeId) === slotOrNode;
  const exact = taskWithId(snapshot, last);
  if (exact && isInSlot(exact, splitAtLastDot(prefix))) return exact;
  const byService = cached(tasksByService, snapshot.tasks, (tasks) =>
    Map.groupBy(tasks, ({ serviceName }) => serviceName),
  );
  const inSlot = byService.get(prefix)?.filter((task) => isInSlot(task, [prefix, last])) ?? [];
  return inSlot.findLast(({ desiredState }) => desiredState === 'running') ?? inSlot[0];
}

function splitAtLastDot(word: string): [string, string] {
  const dot = word.lastIndexOf('.');
  return [word.slice(0, Math.max(0, dot)), word.slice(dot + 1)];
}
