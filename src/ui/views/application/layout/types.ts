/** Input and output of the Application view's layout. All lengths are CSS pixels. */
import type { Box } from '../../../state/geometry.ts';
import type { Size } from '../../shared/element-size.ts';
import type { Polyline } from '../../shared/geometry.ts';
import type { Metrics } from './metrics.ts';

export interface GraphBox {
  readonly id: string;
  /**
   * A `member` belongs to the group's stack. A `caller` (such as the clients) stands before the members, and an
   * `outsider` (a target elsewhere) after them. A `vacancy` only keeps an empty network's area open.
   */
  readonly role: 'caller' | 'member' | 'outsider' | 'vacancy';
  readonly networks: readonly string[];
  /** The least width that shows its whole name on one line. */
  readonly width: number;
  /** The further width that the marks of its networks take. */
  readonly marksWidth?: number;
  readonly hasVolume?: boolean;
  readonly hasSeveralTasks?: boolean;
}

/** There is at most one arrow from one box to another, and none from a box to itself. */
export interface GraphArrow {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly labelWidth: number;
}

/** A part of the diagram that no arrow leaves, such as a stack. */
export interface GraphGroup {
  readonly id: string;
  /** The width of its title, or 0 if it has none. */
  readonly titleWidth: number;
  readonly boxes: readonly GraphBox[];
  /** Earlier arrows get the better label positions. */
  readonly arrows: readonly GraphArrow[];
  /** Width of each network's name, by id. */
  readonly networkWidths: Readonly<Record<string, number>>;
}

export interface PlacedNetwork {
  readonly network: string;
  /** The rectangle around its members. It is absent if they carry its mark instead, and its name stands in a legend. */
  readonly area?: Box;
  /** The free space for its name. */
  readonly label: Box;
}

export interface PlacedArrow {
  readonly id: string;
  /** Corners of its line. A curve has many. */
  readonly points: Polyline;
  /** The box of its port label, or null if there is no space for one. */
  readonly label: Box | null;
}

/** A group after the layout. The coordinates of its parts are relative to its top left corner. */
export interface PlacedGroup extends Box {
  readonly id: string;
  readonly title: Box | undefined;
  readonly boxes: readonly { readonly id: string; readonly rect: Box }[];
  readonly networks: readonly PlacedNetwork[];
  /** In the order of the graph's arrows. */
  readonly arrows: readonly PlacedArrow[];
}

/** The choices that all groups of a diagram share. */
export interface LayoutStyle {
  readonly metrics: Metrics;
  /** Networks are areas around their members, and not marks on them. */
  readonly hasAreas: boolean;
  /** The columns follow each other from top to bottom. */
  readonly isVertical: boolean;
}

export interface Layout extends Size, LayoutStyle {
  readonly groups: readonly PlacedGroup[];
}
