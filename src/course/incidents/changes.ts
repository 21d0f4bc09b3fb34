/**
 * Finds what the learner has done to a cluster during an incident: the settings that differ between two inventories
 * (lists of objects and their settings), and the actions in between that have left no such difference. Commands,
 * buttons and scripts all count, and refused commands do not.
 */
import type { TraceEvent } from '../../protocol/events.ts';
import { writeFault } from '../../protocol/fault-syntax.ts';
import type { Fault, FaultKind } from '../../protocol/faults.ts';
import type { Inventory, InventoryItem, ItemKind } from '../../protocol/inventory.ts';

export interface Change {
  kind: ItemKind;
  name: string;
  host?: string;
  /** `created`, `removed`, `recreated`, the name of a setting, or an action of `actionOf`. */
  what: string;
  added: readonly string[];
  removed: readonly string[];
}

/** Returns the text that rules match, such as `service web image` or `volume data@node2 removed`. */
export function changeKey(change: Change): string {
  return `${itemKey(change)} ${change.what}`;
}

export function itemKey({ kind, name, host }: Pick<InventoryItem, 'kind' | 'name' | 'host'>): string {
  return [kind, host ? `${name}@${host}` : name].filter(Boolean).join(' ');
}

/** `events` are those between the two inventories. */
export function changesBetween(before: Inventory, after: Inventory, events: readonly TraceEvent[]): Change[] {
  const differences = differencesOf(before, after);
  const byId = new Map(events.map((event) => [event.id, event]));
  const actions = events.flatMap((event) => actionOf(event, rootCauseOf(event, byId), after) ?? []);
  const distinct = new Map(actions.map((action) => [`${changeKey(action)} ${action.added}`, action]));
  return [...[...distinct.values()].filter((action) => !isCoveredBy(differences, action)), ...differences];
}

function change(subject: Pick<Change, 'kind' | 'name' | 'host'>, what: string, ...added: string[]): Change {
  const { kind, name, host } = subject;
  return { kind, name, ...(host && { host }), what, added, removed: [] };
}

const HOST_KINDS: readonly ItemKind[] = ['host', 'volume', 'directory'];

function differencesOf(before: Inventory, after: Inventory): Change[] {
  const old = new Map(before.items.map((item) => [itemKey(item), item]));
  const current = new Map(after.items.map((item) => [itemKey(item), item]));
  const isNew = ({ createdAt }: InventoryItem): boolean => createdAt >= before.now;
  const changed = after.items.flatMap((item): Change[] => {
    if (item.kind === 'swarm') return [];
    const previous = old.get(itemKey(item));
    if (previous) return [...(isNew(item) ? [change(item, 'recreated')] : []), ...settingChanges(previous, item)];
    // A task creates its volumes by itself, and an object from a backup is not new.
    return item.kind === 'host' || (item.kind !== 'volume' && isNew(item)) ? [change(item, 'created')] : [];
  });
  // A missing item counts as removed only if it would be listed. The swarm's objects are not listed without a manager,
  // and a directory is listed only while a container asks for it.
  const isKnown = ({ kind }: InventoryItem): boolean =>
    HOST_KINDS.includes(kind) ? kind !== 'directory' : current.has('swarm');
  const gone = before.items.filter((item) => isKnown(item) && !current.has(itemKey(item)));
  return [...changed, ...gone.map((item) => change(item, 'removed'))];
}

/** Pairs of settings. The second changes with the first, and is then not listed. */
const DEPENDENT_SETTINGS = [
  ['power', 'daemon'],
  ['power', 'blocked'],
  ['daemon', 'blocked'],
  ['blocked', 'iptables'],
] as const;

function settingChanges(previous: InventoryItem, item: InventoryItem): Change[] {
  const changes = Object.keys({ ...previous.settings, ...item.settings }).flatMap((setting): Change[] => {
    const old = previous.settings[setting] ?? [];
    const current = item.settings[setting] ?? [];
    const added = current.filter((value) => !old.includes(value));
    const removed = old.filter((value) => !current.includes(value));
    return added.length + removed.length > 0 ? [{ ...change(item, setting), added, removed }] : [];
  });
  const has = (setting: string): boolean => changes.some(({ what }) => what === setting);
  return changes.filter(({ what }) => !DEPENDENT_SETTINGS.some(([first, second]) => what === second && has(first)));
}

/** Follows the causes of an event back to the first one that is among these events. */
function rootCauseOf(event: TraceEvent, byId: ReadonlyMap<number, TraceEvent>): TraceEvent {
  let first = event;
  for (let cause = byId.get(first.cause); cause; cause = byId.get(first.cause)) first = cause;
  return first;
}

/**
 * Returns the action that an event shows, or null. `input` is its root cause, which tells a `docker kill` or `docker
 * pull` by the learner from what Swarm does by itself.
 */
function actionOf(event: TraceEvent, input: TraceEvent, after: Inventory): Change | null {
  const host = { kind: 'host', name: event.machine ?? '' } as const;
  const path = input.kind === 'input.request' ? input.data.path : '';
  switch (event.kind) {
    case 'service.updated':
      return change({ kind: 'service', name: event.data.name }, event.data.forced ? 'forced' : 'updated');
    case 'service.rolled-back':
      return change({ kind: 'service', name: event.data.name }, 'updated');
    case 'node.updated':
      return event.data.availability?.to === 'drain'
        ? change({ kind: 'node', name: event.data.hostname }, 'drained')
        : null;
    case 'container.exited': {
      const isKill =
        input.kind === 'input.fault' ? input.data.kind === 'container-crash' : /^\/containers\//.test(path);
      const service = event.data.name.split('.')[0]!;
      const isTask = after.items.some(({ kind, name }) => kind === 'service' && name === service);
      return isKill && isTask ? change({ kind: 'service', name: service }, 'killed') : null;
    }
    case 'image.pulled':
      return path === '/images/create' ? change(host, 'pulled', event.data.image) : null;
    case 'swarm.init':
      return change(host, 'init');
    case 'swarm.leave':
      return path === '/swarm/leave' ? change(host, 'left') : null;
    case 'swarm.force-new-cluster':
      return change(host, 'force-new-cluster');
    case 'disk.swarm-restored':
      return change(host, 'restored');
    case 'input.fault':
      return faultAction(event.data);
    default:
      return null;
  }
}

/** The faults that interrupt a host, with the action that they count as and the setting that they change. */
const INTERRUPTIONS: Partial<Record<FaultKind, readonly [action: string, setting: string]>> = {
  'power-off': ['rebooted', 'power'],
  'daemon-stop': ['restarted', 'daemon'],
  'daemon-restart': ['restarted', 'daemon'],
  'cable-cut': ['reconnected', 'cable'],
};

/** Matches the faults whose effects show in the inventory or in other events. */
const DETECTED_ELSEWHERE = /^(power-on|daemon-start|cable-mend|port-|address-|mtu|machine-|container-crash)/;

function faultAction(fault: Fault): Change | null {
  const [action] = INTERRUPTIONS[fault.kind] ?? [];
  if (action && 'machine' in fault) return change({ kind: 'host', name: fault.machine }, action);
  const text = DETECTED_ELSEWHERE.test(fault.kind) ? null : writeFault(fault);
  return text === null ? null : change({ kind: 'swarm', name: '' }, 'fault', text);
}

/** Returns true if a lasting difference already accounts for this action. */
function isCoveredBy(differences: readonly Change[], action: Change): boolean {
  const related = differences.filter((difference) => itemKey(difference) === itemKey(action));
  if (action.what === 'updated') return related.length > 0;
  if (action.what === 'drained') return related.some(({ added }) => added.includes('drain'));
  const [, setting] = Object.values(INTERRUPTIONS).find(([name]) => name === action.what) ?? [];
  return related.some(({ what, added }) => what === setting && added.length === 0);
}
