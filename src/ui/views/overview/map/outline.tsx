/**
 * The map as a tree, for keyboards and screen readers: nodes with their tasks, and services. Moving in it moves the
 * selection, and Enter or the menu key opens the context menu. It is invisible until it has the focus or is pinned.
 */

import { plural, t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, memo, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { cached } from '../../../../lib/cached.ts';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { Checkbox } from '../../../components/fields.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { serviceStatusIn } from '../../../state/service-status.ts';
import type { MapNode } from './map-model.ts';
import type { Scene } from './scene.ts';
import { fullTile, type MapTile } from './steady-tile.ts';

interface OutlineProps {
  scene: Scene | null;
  onFocusRef(ref: ObjectRef | null): void;
}

interface Branch {
  ref: ObjectRef;
  label: string;
  /** Is called only while the branch is open. A leaf has none. */
  children?: (() => Branch[]) | undefined;
}

/** One visible line of the tree. */
interface Line extends Omit<Branch, 'children'> {
  parent: ObjectRef | null;
  level: number;
  /** Undefined for a leaf. */
  expanded: boolean | undefined;
  position: number;
  siblingCount: number;
}

interface LineProps extends Omit<Line, 'ref' | 'parent'> {
  itemRef: ObjectRef;
  /** The line that the Tab key leads to. */
  active: boolean;
  selected: boolean;
  onFocus(ref: ObjectRef): void;
}

/** Headings, which stand for no object. */
const MACHINES: ObjectRef = 'outline:machines';
const WAITING: ObjectRef = 'outline:waiting';
const SERVICES: ObjectRef = 'outline:services';

/** With more nodes than this, their branch starts closed: its lines would delay the first picture. */
const MAX_NODES_LISTED = 250;
const MAX_PENDING_LISTED = 20;
const ALL_OPEN: ReadonlySet<ObjectRef> = new Set([MACHINES, WAITING, SERVICES]);
const NODES_CLOSED: ReadonlySet<ObjectRef> = new Set([WAITING, SERVICES]);

export function Outline({ scene, onFocusRef }: OutlineProps): JSX.Element | null {
  const [userOpened, setOpen] = useState<ReadonlySet<ObjectRef> | null>(null);
  const open = userOpened ?? ((scene?.nodes.length ?? 0) > MAX_NODES_LISTED ? NODES_CLOSED : ALL_OPEN);
  const [current, setCurrent] = useState<ObjectRef | null>(null);
  const [isPinned, setIsPinned] = useState(false);
  const tree = useRef<HTMLDivElement>(null);
  const lines = useMemo(
    () => (scene ? linesOf(scene, open, useCluster.getState().snapshot ?? scene.shown) : []),
    [scene, open],
  );
  const active = lines.some((line) => line.ref === current) ? current : (lines[0]?.ref ?? null);

  const elementOf = (ref: ObjectRef): HTMLElement | null =>
    tree.current!.querySelector(`[data-ref="${CSS.escape(ref)}"]`);
  const toggle = (ref: ObjectRef, wanted: boolean) => {
    const next = new Set(open);
    if (wanted) next.add(ref);
    else next.delete(ref);
    setOpen(next);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const index = lines.findIndex((line) => line.ref === active);
    const line = lines[index];
    if (!line || event.ctrlKey || event.metaKey || event.altKey) return;
    const command = keyAction(event, line, lines, index);
    if (command === null) return;
    event.preventDefault();
    event.stopPropagation();
    if (command.kind === 'toggle') toggle(line.ref, command.open);
    else if (command.kind === 'menu') openMenuAt(line.ref, elementOf(line.ref));
    else if (command.ref) elementOf(command.ref)?.focus();
  };
  const onFocus = useCallback(
    (ref: ObjectRef) => {
      setCurrent(ref);
      const isObject = !ref.startsWith('outline:');
      onFocusRef(isObject ? ref : null);
      if (isObject) useCluster.getState().select(ref);
    },
    [onFocusRef],
  );
  useEffect(() => () => onFocusRef(null), [onFocusRef]);

  const selection = useCluster((state) => state.selection);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only another selection moves the current line, not each scene.
  useEffect(() => {
    if (!selection || !scene || tree.current?.contains(document.activeElement)) return;
    const host = scene.nodes.find(({ tiles }) => tiles.some(({ ref }) => ref === selection));
    if (host && !open.has(`machine:${host.name}`)) toggle(`machine:${host.name}`, true);
    setCurrent(selection);
  }, [selection]);

  if (!scene) return null;
  return (
    <nav
      aria-label={t`Outline of the map`}
      className={
        isPinned
          ? 'absolute top-2 bottom-2 left-2 w-80 max-w-[90%] overflow-auto border border-line2 bg-stage p-2'
          : 'sr-only focus-within:not-sr-only focus-within:absolute! focus-within:top-2 focus-within:left-2 focus-within:max-h-[calc(100%-16px)] focus-within:w-80 focus-within:max-w-[90%] focus-within:overflow-auto focus-within:border focus-within:border-line2 focus-within:bg-stage focus-within:p-2!'
      }
      onBlur={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget)) onFocusRef(null);
      }}
    >
      <Checkbox
        checked={isPinned}
        onChange={setIsPinned}
        className="min-h-6 gap-2 pb-1 text-small"
      >{t`Keep the outline open`}</Checkbox>
      <div aria-label={t`Nodes, tasks and services`} onKeyDown={onKeyDown} ref={tree} role="tree">
        {lines.map(({ ref, parent, ...line }) => (
          <OutlineLine
            key={`${parent} ${ref}`}
            {...line}
            itemRef={ref}
            active={ref === active}
            selected={ref === selection}
            onFocus={onFocus}
          />
        ))}
      </div>
    </nav>
  );
}

/** Renders again only when its text or position changes. */
const OutlineLine = memo(function OutlineLine(props: LineProps): JSX.Element {
  const { itemRef, label, level, expanded, active, selected, position, siblingCount, onFocus } = props;
  return (
    <div
      aria-expanded={expanded}
      aria-level={level}
      aria-posinset={position}
      aria-selected={selected}
      aria-setsize={siblingCount}
      className="cursor-default py-0.5 text-small aria-selected:font-[650]"
      data-ref={itemRef}
      onClick={(event) => event.currentTarget.focus()}
      onContextMenu={(event) => {
        event.preventDefault();
        openMenuAt(itemRef, event.currentTarget);
      }}
      onFocus={() => onFocus(itemRef)}
      onKeyDown={() => {}}
      role="treeitem"
      style={{ paddingLeft: (level - 1) * 14 + 2 }}
      tabIndex={active ? 0 : -1}
    >
      {label}
    </div>
  );
});

/** Returns the visible lines from top to bottom. */
export function linesOf(scene: Scene, open: ReadonlySet<ObjectRef>, unfiltered = scene.shown): Line[] {
  const flatten = (branches: Branch[], parent: ObjectRef | null, level: number): Line[] =>
    branches.flatMap(({ ref, label, children }, index) => {
      const expanded = children && open.has(ref);
      const line = { ref, label, parent, level, expanded, position: index + 1, siblingCount: branches.length };
      return expanded ? [line, ...flatten(children(), ref, level + 1)] : line;
    });
  const { nodes, pending, shown } = scene;
  const serviceLeaf = (service: ServiceView): Branch => ({
    ref: `service:${service.id}`,
    label: `${service.name}: ${serviceStatusIn(unfiltered, service).summary}, ${service.mode}, ${service.image}`,
  });
  const pendingLeaves = (): Branch[] => pending.slice(0, MAX_PENDING_LISTED).map(taskLeaf);
  const headings: Branch[] = [
    { ref: MACHINES, label: `${t`Nodes`}, ${nodes.length}`, children: () => nodes.map(nodeBranch) },
    { ref: WAITING, label: `${t`Tasks without a node`}, ${pending.length}`, children: pendingLeaves },
    {
      ref: SERVICES,
      label: `${t`Services`}, ${shown.services.length}`,
      children: () => shown.services.map(serviceLeaf),
    },
  ];
  const listed = headings.filter(({ ref }) => ref !== WAITING || pending.length > 0);
  return flatten(listed, null, 1);
}

const nodeBranch = (node: MapNode): Branch => ({
  ref: `machine:${node.name}`,
  label: cached(labels, node, nodeLabel),
  children: node.tiles.length > 0 ? () => node.tiles.map(taskLeaf) : undefined,
});

const labels = new WeakMap<MapNode, string>();

function nodeLabel({ name, role, notes, meters, tiles, session }: MapNode): string {
  const count = tiles.filter(({ ref }) => ref.startsWith('task:')).length;
  const containerCount = tiles.length - count;
  return [
    name,
    role,
    // A countdown would change while it is being read.
    ...notes.flatMap(({ text, countdown }) => (countdown ? [] : text)),
    ...(session?.missed ? [missedText(session.missed)] : []),
    ...meters.map(({ label }) => label),
    plural(count, { one: '# task', other: '# tasks' }),
    ...(containerCount > 0 ? [plural(containerCount, { one: '# container', other: '# containers' })] : []),
  ].join(', ');
}

const missedText = ({ count, limit }: { count: number; limit: number }): string =>
  t`${count} of ${limit} heartbeats missed`;

function taskLeaf(tile: MapTile): Branch {
  const { ref, name, states, tooltipLines } = fullTile(tile);
  return { ref, label: [...new Set([name, states[0], ...tooltipLines])].join(', ') };
}

type KeyCommand = { kind: 'go'; ref: ObjectRef | undefined } | { kind: 'toggle'; open: boolean } | { kind: 'menu' };

/** Maps a key to its command, following the WAI-ARIA tree pattern. Enter and the menu key open the menu. */
export function keyAction(
  { key, shiftKey }: { key: string; shiftKey: boolean },
  line: Line,
  lines: readonly Line[],
  index: number,
): KeyCommand | null {
  const goTo = (other: Line | undefined): KeyCommand => ({ kind: 'go', ref: other?.ref });
  const toggle: KeyCommand = { kind: 'toggle', open: !line.expanded };
  const activate: KeyCommand = line.ref.startsWith('outline:') ? toggle : { kind: 'menu' };
  const openIfClosed = line.expanded === false ? toggle : null;
  const commands: Record<string, KeyCommand | null> = {
    ArrowDown: goTo(lines[index + 1]),
    ArrowUp: goTo(lines[index - 1]),
    Home: goTo(lines[0]),
    End: goTo(lines.at(-1)),
    ArrowRight: line.expanded ? goTo(lines[index + 1]) : openIfClosed,
    ArrowLeft: line.expanded ? toggle : line.parent && { kind: 'go', ref: line.parent },
    Enter: activate,
    ' ': activate,
    ContextMenu: { kind: 'menu' },
    F10: shiftKey ? { kind: 'menu' } : null,
  };
  return commands[key] ?? null;
}

function openMenuAt(ref: ObjectRef, element: Element | null): void {
  if (ref.startsWith('outline:')) return;
  const box = element?.getBoundingClientRect();
  useCluster.getState().openMenu(ref, box ? box.left + 40 : 0, box ? box.bottom : 0);
}
