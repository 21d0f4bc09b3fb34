/** Draws the end of a run with the Overview's cards and tiles. It shows only the nodes and services that matter. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { amountText } from '../../../diagnosis/what-if/data-words.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Run } from '../../../protocol/what-if.ts';
import type { Box } from '../../state/geometry.ts';
import { type CardNode, cardHeads } from '../../views/parts/card-head.ts';
import { tilesByMachine } from '../../views/parts/columns/node-tiles.ts';
import { cardNode } from '../../views/parts/columns/plan.ts';
import { allServiceStyles } from '../../views/parts/columns/service-styles.ts';
import { NodeCard } from '../../views/parts/node-card.tsx';
import { LINE_HEIGHT, TILE_SIZES } from '../../views/parts/sizes.ts';
import { TaskTile } from '../../views/parts/task-tile.tsx';
import type { Tile } from '../../views/parts/tile.ts';
import { squareFace, type TileFace, tileFace } from '../../views/parts/tile-face.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import { boxStyle, type Measure } from '../../views/shared/geometry.ts';
import { useMeasure } from '../../views/shared/measure.ts';
import { TIME_PLACEHOLDER } from '../../views/shared/node-line.ts';
import type { Contrast } from './contrast.ts';

/** What both sides show. Without `services`, they show all. */
export interface Focus {
  services: readonly string[];
  nodes: readonly string[];
}

const MAX_NODES = 5;
const CARD = { top: 20, height: 136, widest: 164, wide: 124, gap: 8 };

export function focusOf(ends: readonly Snapshot[], runs: readonly Run[], main: Contrast | undefined): Focus {
  const services = main?.service ? [main.service] : [...new Set(runs.flatMap(({ disturbed }) => disturbed))];
  const machines = ends.flatMap((end) => end.machines);
  const isAboutLeader = runs.some(({ figures }) => 'leaderless' in figures);
  const telling = new Set([
    ...runs.flatMap(({ failedNodes, data }) => [
      ...failedNodes,
      ...data.flatMap((one) => ('from' in one ? one.from : [])),
    ]),
    ...(isAboutLeader ? machines.flatMap(({ name, role }) => (role === 'manager' ? name : [])) : []),
    ...ends.flatMap((end) =>
      [...tilesOf(end, services)].flatMap(([host, { length }]) => (host && length > 0 ? host : [])),
    ),
  ]);
  const all = [...new Set(machines.map(({ name }) => name))];
  const shown = (telling.size > 0 ? [...telling] : all).slice(0, MAX_NODES);
  return { services, nodes: all.filter((name) => shown.includes(name)) };
}

/** Tasks that have ended and were replaced are left out. */
function tilesOf(snapshot: Snapshot, services: readonly string[]): Map<string | null, Tile[]> {
  const isShown = ({ name, look, generation }: Tile): boolean =>
    look !== 'ended' &&
    (generation !== 'old' || look === 'stranded') &&
    (services.length === 0 ||
      services.some((one) => name === one || name.startsWith(`${one}.`) || name.startsWith(`${one} `)));
  const tiles = tilesByMachine(snapshot, snapshot, allServiceStyles(snapshot), {});
  // A meter would show the load in the user's own cluster.
  return new Map([...tiles].map(([host, own]) => [host, own.filter(isShown).map(({ load: _, ...tile }) => tile)]));
}

interface Props {
  snapshot: Snapshot;
  run: Run;
  focus: Focus;
  /** The name of its side. */
  label: string;
}

export function EndPicture({ snapshot, run, focus, label }: Props): JSX.Element {
  const [area, { width }] = useElementSize<HTMLDivElement>();
  const measure = useMeasure();
  const tiles = tilesOf(snapshot, focus.services);
  const machines = snapshot.machines.filter(({ name }) => focus.nodes.includes(name));
  // Countdowns would be those of the user's own cluster.
  const nodes = machines.map((machine): CardNode => {
    const node = cardNode(machine, snapshot);
    const wordings = [...node.line.wordings.filter((text) => !text.includes(TIME_PLACEHOLDER)), node.role];
    return { ...node, shortName: node.name, hasTimer: false, line: { ...node.line, wordings } };
  });
  const w = Math.min(CARD.widest, Math.floor((width + CARD.gap) / focus.nodes.length) - CARD.gap);
  const heads = cardHeads(nodes, w < CARD.wide ? 'narrow' : 'wide', { w, h: CARD.height }, measure);
  const isSplit = ({ name }: Tile): boolean =>
    run.data.some(({ is, service }) => is === 'split' && name.startsWith(service));
  const [pending, others] = [tiles.get(null)?.length ?? 0, snapshot.machines.length - machines.length];
  const elsewhere = [...tiles].some(([host, { length }]) => host !== null && !focus.nodes.includes(host) && length > 0);
  const notes = [
    pending > 0 && plural(pending, { one: '# task has no node.', other: '# tasks have no node.' }),
    elsewhere && plural(others, { one: '# more node is not shown.', other: '# more nodes are not shown.' }),
  ].filter(Boolean);
  const description = nodes.map(({ name, role }) =>
    [name, role, ...(tiles.get(name) ?? []).map((tile) => tile.name), dataNote(run, name)].filter(Boolean).join(', '),
  );
  return (
    <div ref={area} className="w-full">
      <p className="text-large font-semibold text-t2 desktop:hidden">{label}</p>
      <div role="img" aria-label={description.join('; ')}>
        <div inert className="relative" style={{ height: CARD.top + CARD.height }}>
          {width > 0 &&
            nodes.map((node, index) => {
              const [head, note] = [heads[index]!, dataNote(run, node.name)];
              const box = { x: focus.nodes.indexOf(node.name) * (w + CARD.gap), y: CARD.top, w, h: CARD.height };
              const body = { ...head.body, h: head.body.h - 5 - (note ? 2 * LINE_HEIGHT : 0) };
              return (
                <NodeCard key={node.name} node={node} head={head} canKill={false} style={boxStyle(box)}>
                  {placeTiles(tiles.get(node.name) ?? [], body, measure).map(({ tile, face, box: own }) => (
                    <TaskTile
                      key={tile.ref}
                      tile={tile}
                      face={face}
                      canKill={false}
                      style={{ ...boxStyle(own), ...(isSplit(tile) && { outline: '2px solid var(--danger)' }) }}
                    />
                  ))}
                  {note && (
                    <p className="absolute inset-x-2 bottom-1.5 text-small leading-4 font-bold text-danger">{note}</p>
                  )}
                </NodeCard>
              );
            })}
        </div>
      </div>
      {notes.length > 0 && <p className="mt-1 text-small text-t2">{notes.join(' ')}</p>}
    </div>
  );
}

function dataNote(run: Run, node: string): string {
  const loss = run.data.flatMap((one) => (one.is !== 'split' && one.from === node ? one : []))[0];
  if (!loss) return '';
  const data = amountText(loss);
  return loss.is === 'lost' ? t`${data} lost` : t`${data} left behind`;
}

/** Takes the largest size of tile at which all fit. Squares that do not fit are left out. */
function placeTiles(tiles: readonly Tile[], body: Box, measure: Measure): { tile: Tile; face: TileFace; box: Box }[] {
  for (const size of ['large', 'line'] as const) {
    const { height, gap } = TILE_SIZES[size];
    const placed = tiles.flatMap((tile, row) => {
      const face = tileFace(tile, size, body.w, measure, false);
      return face ? { tile, face, box: { ...body, y: body.y + row * (height + gap), h: height } } : [];
    });
    if (placed.length === tiles.length && tiles.length * (height + gap) - gap <= body.h) return placed;
  }
  const { height, gap } = TILE_SIZES.square;
  const countIn = (length: number): number => Math.max(1, Math.floor((length + gap) / (height + gap)));
  const columns = countIn(body.w);
  return tiles.slice(0, columns * countIn(body.h)).map((tile, index) => {
    const [x, y] = [body.x + (index % columns) * (height + gap), body.y + Math.floor(index / columns) * (height + gap)];
    return { tile, face: squareFace(tile), box: { x, y, w: height, h: height } };
  });
}
