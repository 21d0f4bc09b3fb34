/** Reduces the diagram to what decides its layout, so that counts and statuses can change without moving anything. */
import { t } from '@lingui/core/macro';
import type { Box, Diagram, Group, Link } from './diagram.ts';
import { type Font, textWidth } from './fit-text.ts';
import type { GraphBox, GraphGroup } from './layout/types.ts';
import { nameWithin } from './workloads.ts';

export const NAME_FONT: Font = { size: 14, style: 'bold' };
export const DETAIL_FONT: Font = { size: 12, style: 'mono' };
const LABEL_PADDING = 8;

export function graphOf(diagram: Diagram): GraphGroup[] {
  return diagram.groups.map((group) => {
    const title = titleOf(group, diagram);
    const boxes = [...group.boxes.values()].map(graphBox);
    const names = [...new Set(boxes.flatMap(({ networks }) => networks))].map((id) => {
      const name = nameWithin(diagram.networks.get(id)!.name, group.stack);
      return [id, textWidth(name, NAME_FONT)] as const;
    });
    const arrows = [...group.links.values()].map((link) => ({
      id: link.id,
      from: link.fromBox,
      to: link.toBox,
      labelWidth: Math.max(32, textWidth(portsText(link), DETAIL_FONT) + LABEL_PADDING),
    }));
    return {
      id: group.id,
      titleWidth: title ? textWidth(title, NAME_FONT) : 0,
      boxes,
      arrows,
      networkWidths: Object.fromEntries(names),
    };
  });
}

export function titleOf({ stack }: Group, { groups }: Diagram): string {
  if (stack !== null) return t`Stack ${stack}`;
  return groups.length > 1 ? t`No stack` : '';
}

/** `:80`, `ping`, or `:80+1` for a link with one more port. */
export function portsText({ ports }: Link): string {
  const [first, ...others] = [...new Set(ports.map(({ target }) => target.port))].sort((a, b) => a - b);
  return `${first === 0 ? 'ping' : `:${first}`}${others.length > 0 ? `+${others.length}` : ''}`;
}

function graphBox(box: Box): GraphBox {
  const plain = { id: box.id, networks: [], hasVolume: false, isNarrow: false };
  switch (box.kind) {
    case 'workload':
      return { ...plain, role: 'member', networks: box.workload.networks, hasVolume: box.workload.mounts.length > 0 };
    case 'vacancy':
      return { ...plain, role: 'outsider', networks: [box.network] };
    case 'reference':
      return { ...plain, role: box.isCaller ? 'caller' : 'outsider' };
    case 'clients':
      return { ...plain, role: 'caller', isNarrow: true };
    case 'address':
      return { ...plain, role: 'outsider' };
  }
}
