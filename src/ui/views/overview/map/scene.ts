/**
 * The map as data: nodes, their tasks and the tray. Node boxes are in map pixels, and the whole map fits at zoom 1. Boxes inside a node
 * are in screen pixels from its upper left corner, so text keeps its size while the map grows (semantic zoom).
 * A part that has not changed since the previous scene is the same object, so `===` decides what to repaint.
 */

import type { Micros, ObjectRef } from '../../../../protocol/events.ts';
import type { TaskView } from '../../../../protocol/snapshot.ts';
import type { Box, Point } from '../../../state/geometry.ts';
import type { TaskLook } from '../../canvas/task-states.ts';
import type { NodeInfo, TitleGlyph } from './node-info.ts';
import type { StorageMark } from './node-storage.ts';
import type { StandaloneContainer } from './standalone-containers.ts';

/** The level of detail: a card with labelled tasks, a cell with small tasks, or a plain tile. */
export type Level = 'card' | 'cell' | 'dot';

/** A hue that stands for a service: index into the fills, striped from the seventh on. */
export interface ServiceMark {
  serviceId: string | null;
  name: string;
  monogram: string;
  hueIndex: number;
}

/** A task or standalone container as a square in its node or in the tray. */
export interface TaskMark {
  ref: ObjectRef;
  task: TaskView | StandaloneContainer;
  service: ServiceMark;
  look: TaskLook;
  /** Screen pixels from the machine's corner. */
  box: Box;
  /** Lines in the square: slot and name, or monogram with slot, or nothing when it is too small. */
  label: string[];
  /** When the mark of an ended task disappears. */
  until: Micros | null;
}

/** The state text under one square, or centred under neighbours that share it. */
export interface TaskWords {
  text: string;
  x: number;
  y: number;
  /** Half-width of the bracket that ties several squares to one text; 0 for one square. */
  bracket: number;
  refs: ObjectRef[];
}

/** Many tasks of one service in one machine, as a row of dots with a count. */
export interface TaskGroup {
  service: ServiceMark;
  box: Box;
  marks: TaskMark[];
  /** Side of a dot and dots per line; 0 when there is room for the number only. */
  dot: number;
  columns: number;
  label: string;
}

export interface MachineMark {
  ref: ObjectRef;
  name: string;
  info: NodeInfo;
  shape: 'hexagon' | 'rounded';
  /** In map pixels. */
  box: Box;
  /** Depth of a hexagon's points in screen pixels. */
  point: number;
  level: Level;
  /** The scale of text and squares relative to their natural size. */
  unit: number;
  nameText: string;
  nameSize: number;
  nameAt: Point;
  /** Right end of the name: small things (timer, term) come after it. */
  nameEnd: number;
  title: {
    text: string;
    glyph: TitleGlyph;
    strong: boolean;
    size: number;
    at: Point;
  } | null;
  foot: { text: string; size: number; at: Point } | null;
  /** At the right end of the bottom line. */
  storage: StorageMark[];
  /** Place of the election timer, if this is a manager. */
  timer: { at: Point; radius: number; term: Point | null } | null;
  tasks: TaskMark[];
  words: TaskWords[];
  groups: TaskGroup[];
  /** The area for tasks, which the hatching of a dead node leaves free. */
  inner: Box;
}

/** The pending tasks. They are drawn beside the leader, where the scheduler runs. */
export interface TrayMark {
  /** In map pixels. Its squares are in screen pixels from its corner. */
  box: Box;
  tasks: TaskMark[];
  /** How many more there are than shown. */
  more: number;
  total: number;
}

/** An object that the pointer or the keyboard can reach. */
export type Target = { ref: ObjectRef; box: Box };
