/** Small print in the picture of a route: the addresses behind a service's name, and a note at each end of the path. */
import { t } from '@lingui/core/macro';
import { ArrowRight } from 'lucide-react';
import type { JSX } from 'react';
import type { Route } from '../../../diagnosis/requests/route.ts';
import { placeLabels } from '../canvas/labels/place-labels.ts';
import { endNotes } from '../canvas/request/route-text.ts';
import type { RouteLayout } from './route-layout.ts';
import type { RouteModel } from './route-model.ts';

const RECORD_WIDTH = 96;
const TITLE_WIDTH = 230;
const NOTE = { width: 112, line: 14 };
/** Half the width of the overlay network's band. */
const BAND = 6;

/** Stands where a service with a virtual IP has its load balancer. */
export function DnsRecords({
  layout: { list: box },
  model: { records, service },
}: {
  layout: RouteLayout;
  model: RouteModel;
}): JSX.Element | null {
  if (!box || records.length === 0) return null;
  const shown = records.slice(0, Math.max(1, Math.floor((box.w - TITLE_WIDTH) / RECORD_WIDTH)));
  return (
    <p
      style={{ left: box.x, top: box.y + 4, maxWidth: box.w }}
      className="absolute flex h-8 items-center gap-2 rounded-card border border-node-edge bg-card px-2 text-small whitespace-nowrap"
    >
      <b>{t`DNS, no VIP:`}</b>
      <code className="truncate">{service?.name}</code>
      <ArrowRight size={16} aria-hidden="true" className="flex-none" />
      {shown.map((address) => (
        <code key={address} className="rounded-tag bg-raise px-1">
          {address}
        </code>
      ))}
      {records.length > shown.length && `+${records.length - shown.length}`}
    </p>
  );
}

/** Each note is left out where it would touch something else. */
export function PathNotes({ layout, route }: { layout: RouteLayout; route: Route }): JSX.Element | null {
  const { client, overlayLabel, nodes, isColumn } = layout;
  const notes = endNotes(route);
  const node = nodes.find((one) => one.node.name === route.task?.machine);
  const tile = node?.tasks.find(({ task }) => task.ref === route.task?.ref)?.box;
  if (!notes || !node || !tile || !overlayLabel || isColumn) return null;
  const { box, junction, tasks, more } = node;
  const bounds = { x: 0, y: 0, w: box.x + box.w + 11, h: layout.height };
  const labels = [
    { text: notes.client, x: client.x + 10, y: client.y - NOTE.line - 2, w: client.w - 10, h: NOTE.line },
    { text: notes.task, x: tile.x + tile.w / 2 + 11, y: tile.y + tile.h + 5, w: NOTE.width, h: 2 * NOTE.line },
  ].map((place) => ({ priority: 0, places: [place] }));
  const obstacles = [
    overlayLabel,
    { ...box, y: junction.y - BAND, h: 2 * BAND },
    ...tasks.flatMap((one) => [one.box, { x: one.approach[0]!.x, y: one.box.y, w: 1, h: junction.y - one.box.y }]),
    ...(more ? [more.box] : []),
  ];
  return (
    <div className="text-caption/3.5 font-semibold *:absolute">
      {placeLabels(labels, obstacles, bounds).map(
        (note) =>
          note && (
            <p key={note.x} style={{ left: note.x, top: note.y, width: note.w }}>
              {note.text}
            </p>
          ),
      )}
    </div>
  );
}
