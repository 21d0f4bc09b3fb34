/** Small print in the picture of a route: the addresses behind a service's name, and a note at each end of the path. */
import { t } from '@lingui/core/macro';
import { ArrowRight } from 'lucide-react';
import type { JSX } from 'react';
import type { Route } from './route.ts';
import type { RouteLayout } from './route-layout.ts';
import type { RouteModel } from './route-model.ts';
import { endNotes } from './route-text.ts';

const RECORD_WIDTH = 96;
const TITLE_WIDTH = 230;
/** A note needs half of a node's width, and this length of line. */
const NOTE = { width: 112, height: 34 };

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
      className="absolute flex h-8 items-center gap-2 rounded-card border-2 border-t1 px-2 text-small whitespace-nowrap"
    >
      <b>{t`DNS, no VIP:`}</b>
      <code className="truncate">{service?.name}</code>
      <ArrowRight size={16} aria-hidden="true" className="flex-none" />
      {shown.map((address) => (
        <code key={address} className="rounded-control border border-line2 px-1">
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
  const tile = node?.tasks[0]?.box;
  if (!notes || !node || !tile || !overlayLabel || isColumn) return null;
  const [aboveClient, belowTile] = [client.y - 16, tile.y + tile.h + 5];
  const hasRoom = node.tasks.length === 1 && node.box.w >= 2 * NOTE.width && node.junction.y - belowTile >= NOTE.height;
  return (
    <div className="text-caption/3.5 font-semibold *:absolute">
      {aboveClient >= overlayLabel.y + overlayLabel.h && (
        <p style={{ left: client.x + 10, top: aboveClient }}>{notes.client}</p>
      )}
      {hasRoom && <p style={{ left: node.junction.x + 11, top: belowTile, width: NOTE.width }}>{notes.task}</p>}
    </div>
  );
}
