/** Describes what a node stores besides its tasks: volumes, secrets, configs and its certificate. */

import { plural, t } from '@lingui/core/macro';
import type { TraceEvent } from '../../../../protocol/events.ts';
import type { MachineView, Snapshot, VolumeContents, VolumeView } from '../../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import { heldDataText } from '../../../state/held-data.ts';
import { nodeWithId } from '../../../state/rows.ts';

export interface HeldVolume {
  name: string;
  /** `some`: only a program's own files, or less than the data that stayed behind. */
  fill: 'none' | 'some' | 'full';
  isShared: boolean;
  /** Wordings of its state, longest first. */
  states: string[];
  /** Its task moved to another node: this is either the volume left behind or the new one without the data. */
  isSeparated: boolean;
  hueIndex: number;
}

export interface HeldFiles {
  kind: 'secret' | 'config';
  names: readonly string[];
  /** The node has just deleted them. */
  isGone: boolean;
}

export interface Holdings {
  volumes: HeldVolume[];
  files: HeldFiles[];
  /** `old` and `new` name its issuer during and just after a CA rotation. Null: it is not shown. */
  certificate: 'old' | 'new' | 'manager' | 'worker' | null;
}

/** Returns a certificate's texts, each as lines. A role needs a heading, or it would read as the node's role. */
export function certificateTexts(state: NonNullable<Holdings['certificate']>): string[][] {
  const text = { old: t`Old CA`, new: t`New CA`, manager: t`Manager`, worker: t`Worker` }[state];
  return state === 'old' || state === 'new' ? [[text]] : [[t`Certificate: ${text}`], [`${t`Certificate`}:`, text]];
}

/** Returns the wordings of a node's secrets or configs, longest first. The last counts them. */
export function filesTexts({ kind, names }: HeldFiles): string[] {
  const count =
    kind === 'secret'
      ? plural(names.length, { one: '# secret', other: '# secrets' })
      : plural(names.length, { one: '# config', other: '# configs' });
  return names.length === 1 ? [names[0]!, count] : [count];
}

/** `recent` are the events of the last few seconds. */
export function holdingsOf(
  machine: MachineView,
  snapshot: Snapshot,
  recent: readonly TraceEvent[],
  showsCertificate: boolean,
  showsVolumes: boolean,
): Holdings {
  const volumes = showsVolumes ? (machine.volumes ?? []) : [];
  return {
    // Anonymous volumes are left out, because they are removed with their containers.
    volumes: volumes.flatMap((one) => (one.anonymous ? [] : heldVolume(one, machine.name, snapshot))),
    files: [...heldFiles('secret', machine, recent), ...heldFiles('config', machine, recent)],
    certificate: certificateOf(machine, snapshot, recent, showsCertificate),
  };
}

/**
 * Describes a volume by comparing it with those of the same name on other nodes. If a database moves from node1 to
 * node2, node1's reads "left behind, 3 rows" and node2's "new, empty". A finding reports such a move.
 */
function heldVolume(volume: VolumeView, host: string, { findings = [], services, machines }: Snapshot): HeldVolume {
  const { name, contents, shared } = volume;
  const taskMoves = findings.flatMap((one) =>
    one.code === 'volume-left-behind' && one.figures.volume === name ? one.figures : [],
  );
  const isNew = taskMoves.some(({ to, hadOwn }) => to === host && !hadOwn);
  const isLeftBehind = taskMoves.some(({ from, also }) => from === host || also?.includes(host));
  const hasData = (one: VolumeView): boolean => one.name === name && (one.contents?.count ?? 0) > 0;
  const onAnyNode = (test: (one: VolumeView) => boolean): boolean => machines.some((one) => one.volumes?.some(test));
  const isEmpty = !contents || (!hasData(volume) && (isNew || onAnyNode(hasData)));
  const hasRows = (one: VolumeView): boolean => one.name === name && one.contents?.unit === 'row';
  // Bare tables count as data only while no other node has rows in them.
  const lacksRows = contents?.unit === 'table' && onAnyNode(hasRows);
  const isSmaller = onAnyNode((one) => one.name === name && (one.contents?.count ?? 0) > (contents?.count ?? 0));
  const amount = isEmpty ? t`empty` : contentsText(lacksRows ? { unit: 'row', count: 0 } : contents);
  const remark = shared ? t`shared` : isLeftBehind ? t`left behind` : isNew ? t`new` : '';
  const owner = services.find(({ mounts }) => mounts?.some(({ source }) => source === name));
  const fillIfUsed = hasData(volume) && !(isNew && isSmaller) ? 'full' : 'some';
  const amountMattersMore = isEmpty || lacksRows || (hasRows(volume) && !shared);
  return {
    name,
    fill: isEmpty || lacksRows ? 'none' : fillIfUsed,
    isShared: shared === true,
    states: remark ? [`${remark}, ${amount}`, amountMattersMore ? amount : remark, amount] : [amount],
    isSeparated: isLeftBehind || isNew,
    hueIndex: owner?.hueIndex ?? NO_SERVICE,
  };
}

function contentsText({ unit, count }: VolumeContents): string {
  if (unit === 'row') return heldDataText({ unit, count });
  if (count === 0) return t`initialised`;
  if (unit === 'table') return plural(count, { one: '# table', other: '# tables' });
  if (unit === 'key') return heldDataText({ unit, count });
  return plural(count, { one: '# file', other: '# files' });
}

function heldFiles(kind: HeldFiles['kind'], machine: MachineView, recent: readonly TraceEvent[]): HeldFiles[] {
  const held = machine[`${kind}s`] ?? [];
  const withdrawn = `${kind}.withdrawn` as const;
  const gone = recent.flatMap((event) =>
    event.kind === withdrawn && event.machine === machine.name ? event.data.name : [],
  );
  return [
    { kind, names: held, isGone: false },
    { kind, names: [...new Set(gone)].filter((name) => !held.includes(name)), isGone: true },
  ].filter(({ names }) => names.length > 0);
}

/** Returns the issuer during and just after a CA rotation, and otherwise the role if that was requested. */
function certificateOf(
  { nodeId, role, known }: MachineView,
  snapshot: Snapshot,
  recent: readonly TraceEvent[],
  isRequested: boolean,
): Holdings['certificate'] {
  const node = nodeWithId(snapshot, nodeId);
  // A node that was removed from the swarm keeps its certificate, so its role is still shown.
  if (!node?.certificate) return isRequested && !known ? role : null;
  const waiting = snapshot.cluster?.rootRotation?.waiting;
  if (waiting) return waiting.includes(node.id) ? 'old' : 'new';
  if (recent.some(({ kind }) => kind === 'ca.rotation.completed')) return 'new';
  return isRequested ? (role ?? node.role) : null;
}
