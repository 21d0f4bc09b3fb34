/** Lays out the labels of a node's published ports. */
import type { Point } from '../../../state/geometry.ts';
import type { NodeModel } from '../model/model.ts';
import type { Density } from './density.ts';
import type { Card } from './layout.ts';

const MONO_EM = 0.6;
/** The padding and border on both sides of a label. */
const FRAME = 16;

export const portWidthOf = (label: string, density: Density): number => label.length * density.label * MONO_EM + FRAME;

/** An open list of backends hangs from this tag on its network's line. */
export const VIP_WIDTH = 32;
export const vipX = ({ box }: Card): number => box.x + box.w - 20;

/** Places the boxes of a node's ports on the lower edge of its card, which begins at `corner`. `keptFree` pixels of the edge stay empty if possible. */
export function placePorts(
  { ports, hostPorts }: NodeModel,
  corner: Point,
  width: number,
  density: Density,
  keptFree: number,
): Pick<Card, 'port' | 'portLabel' | 'hostPort' | 'hostPortLabel'> {
  const meshPorts = ports.filter((port) => !hostPorts.includes(port));
  const hasBoth = meshPorts.length > 0 && hostPorts.length > 0;
  const at = (share: number): Point => ({ x: Math.round(corner.x + width * (hasBoth ? share : 0.5)), y: corner.y });
  const characters = (hasBoth ? width / 2 - FRAME : width - Math.max(24, FRAME + keptFree)) / (density.label * MONO_EM);
  const labelOf = (list: readonly number[]): string => {
    const label = portLabelOf(list, characters);
    // A box that is wider than its half of the card would cover the other one.
    return hasBoth && list.length > 1 && label.length > characters + 1 ? `+${list.length}` : label;
  };
  const host = labelOf(hostPorts);
  const named = `host ${host}`;
  return {
    port: at(0.25),
    portLabel: labelOf(meshPorts),
    hostPort: at(0.75),
    hostPortLabel: host && named.length <= characters ? named : host,
  };
}

/** Lists as many ports as fit into so many characters, and counts the others. */
function portLabelOf(ports: readonly number[], characters: number): string {
  for (let count = ports.length; count > 0; count--) {
    const more = count < ports.length ? [`+${ports.length - count}`] : [];
    const label = [...ports.slice(0, count).map((port) => `:${port}`), ...more].join(' ');
    if (label.length <= characters || count === 1) return label;
  }
  return '';
}
