/** Input and output of the Application view's layout. All lengths are CSS pixels. */

export interface GraphBox {
  readonly id: string;
  /** Callers stand before the group's members and outsiders after them. */
  readonly role: 'caller' | 'member' | 'outsider';
  readonly networks: readonly string[];
  readonly hasVolume: boolean;
  /** It holds only a word or two. */
  readonly isNarrow: boolean;
  /** The least width that shows its whole name on one line. */
  readonly leastWidths: Readonly<Record<Density, number>>;
  /** Its width in a dependency graph, with the marks of its networks. Null: it only holds an area open, and is left out there. */
  readonly markedWidths: Readonly<Record<Density, number>> | null;
}

/** There is at most one arrow from one box to another, and none from a box to itself. */
export interface GraphArrow {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** 0: a graph leaves the label out. */
  readonly labelWidth: number;
}

/** A part of the diagram that no arrow leaves, such as a stack. */
export interface GraphGroup {
  readonly id: string;
  /** 0: it has no title. */
  readonly titleWidth: number;
  readonly boxes: readonly GraphBox[];
  /** Earlier arrows get the better label positions. */
  readonly arrows: readonly GraphArrow[];
  /** Width of each network's name, by id. */
  readonly networkWidths: Readonly<Record<string, number>>;
  /** Present if it has two kinds of arrow, which its legend has to tell apart. */
  readonly lineLegendWidth?: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rect extends Point, Size {}

export interface PlacedBox {
  readonly id: string;
  /** Includes the volume below the box. */
  readonly rect: Rect;
}

/** A network whose members cannot all stand next to each other has several areas. */
export interface PlacedArea {
  readonly network: string;
  readonly rect: Rect;
  /** The free space for its name. */
  readonly label: Rect;
}

/** Names the network that a mark stands for. */
export interface LegendEntry {
  readonly network: string;
  readonly rect: Rect;
}

export interface PlacedArrow {
  readonly id: string;
  /** Corners of its line. A curve has many. */
  readonly points: readonly Point[];
  /** Null if there is no room for it. */
  readonly label: Rect | null;
  /** The place of a client symbol, if the arrow is a stub that begins there and not at the box of the clients. */
  readonly origin?: Rect;
}

export type Density = 'large' | 'full' | 'compact' | 'tiny';

/** Coordinates are relative to the group's top left corner. */
export interface PlacedGroup extends Size {
  readonly id: string;
  readonly density: Density;
  readonly title: Rect | null;
  readonly boxes: readonly PlacedBox[];
  readonly areas: readonly PlacedArea[];
  /** Null if networks are drawn as areas, and not as marks on the boxes. */
  readonly legend: readonly LegendEntry[] | null;
  readonly lineLegend?: Rect | undefined;
  /** In the order of the graph's arrows. */
  readonly arrows: readonly PlacedArrow[];
}

export interface Layout extends Size {
  readonly groups: readonly (PlacedGroup & Point)[];
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

export function moved<Shape extends Point>(shape: Shape, by: Point): Shape {
  return { ...shape, x: shape.x + by.x, y: shape.y + by.y };
}

/** The rectangle that has the two points as opposite corners. */
export function between(a: Point, b: Point): Rect {
  return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}
