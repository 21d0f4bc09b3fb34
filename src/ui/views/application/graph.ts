/** Reduces the diagram to what decides its layout, so that counts and statuses can change without moving anything. */
import { t } from '@lingui/core/macro';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import type { Measure } from '../shared/geometry.ts';
import { withoutStack } from '../shared/short-names.ts';
import { BOX, headWidth, monoWidth, TEXT_PADDING } from './box-sizes.ts';
import { type Box, type Diagram, type Group, type Link, needsNetworkMarks } from './diagram.ts';
import { MARK_PITCH } from './layout/metrics.ts';
import type { GraphBox, GraphGroup } from './layout/types.ts';
import { textsOf } from './plain-box.tsx';
import { toggleWidth } from './stack-toggle.tsx';

const LABEL_PADDING = 6;

/** `collapsed`: the ids of the groups that show only their title. Null if groups cannot be collapsed. */
export function graphOf(diagram: Diagram, collapsed: ReadonlySet<string> | null, measure: Measure): GraphGroup[] {
  const widthOf = (name: string): number => Math.ceil(measure(name, SMALL_FONT_SIZE, 700));
  const hasMarks = needsNetworkMarks(diagram);
  return diagram.groups.map((group) => {
    const title = titleOf(group, diagram);
    const titleWidth = title ? widthOf(title) + (collapsed ? toggleWidth(group, measure) : 0) : 0;
    if (collapsed?.has(group.id)) return { id: group.id, titleWidth, boxes: [], arrows: [], networkWidths: {} };
    const boxes = [...group.boxes.values()].map((box) => graphBox(box, group, hasMarks, measure));
    const names = [...diagram.networks.values()]
      .filter(({ id }) => boxes.some(({ networks }) => networks.includes(id)))
      .map(({ id, name }) => [id, widthOf(withoutStack({ name, stack: group.stack }))] as const);
    const arrows = [...group.links.values()].map((link) => ({
      id: link.id,
      from: link.fromBox,
      to: link.toBox,
      labelWidth: Math.max(32, monoWidth(portsText(link)) + LABEL_PADDING),
    }));
    return { id: group.id, titleWidth, boxes, arrows, networkWidths: Object.fromEntries(names) };
  });
}

export function titleOf({ stack }: Group, { groups }: Diagram): string {
  if (stack !== null) return t`Stack ${stack}`;
  return groups.length > 1 ? t`No stack` : '';
}

/** Returns an arrow's label: `:80`, `ping`, or `:80+1` for a link with one more port. */
export function portsText({ ports }: Link): string {
  const [first, ...others] = [...new Set(ports.map(({ target }) => target.port))].sort((a, b) => a - b);
  return `${first === 0 ? 'ping' : `:${first}`}${others.length > 0 ? `+${others.length}` : ''}`;
}

function graphBox(box: Box, group: Group, hasMarks: boolean, measure: Measure): GraphBox {
  const { id } = box;
  if (box.kind === 'workload') {
    const { networks, mounts, replicas } = box.workload;
    return {
      id,
      role: 'member',
      networks,
      width: headWidth(box.workload, SMALL_FONT_SIZE, measure),
      marksWidth: hasMarks ? networks.length * MARK_PITCH + BOX.gap : 0,
      hasVolume: mounts.length > 0,
      hasSeveralTasks: (replicas?.desired ?? 0) > 1,
    };
  }
  const width = Math.ceil(measure(textsOf(box, group)[0], SMALL_FONT_SIZE, 700)) + TEXT_PADDING;
  if (box.kind === 'vacancy') return { id, role: 'vacancy', networks: [box.network], width };
  const isCaller = box.kind === 'clients' || (box.kind === 'reference' && box.isCaller);
  return { id, role: isCaller ? 'caller' : 'outsider', networks: [], width };
}
