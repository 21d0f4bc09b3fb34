/** Types for the Overview's static labels. A `LabelRequest` lists candidate boxes, and placement picks one or none. */
import type { Box } from '../../../state/geometry.ts';
import type { Label, Obstacle } from '../../shared/labels/place-labels.ts';

/**
 * In order of priority: the button that ends a partition, a partition side's title, the scheduler's verdict, the
 * leader's belief, a lesson's goal, the Raft title, the cross on a broken link, and the name of a kind of message.
 */
export const LABEL_KINDS = ['restore', 'island', 'rank', 'belief', 'flag', 'raft', 'cross', 'mark'] as const;

/** A candidate box, with the text that fits it. */
export interface TextBox extends Box {
  text: string;
}

interface LabelId {
  kind: (typeof LABEL_KINDS)[number];
  /** The labelled object: a host, the index of a partition side, a link or a kind of message. */
  of: string;
}

export type LabelRequest = LabelId & Omit<Label<TextBox>, 'priority'>;
export type PlacedLabel = LabelId & TextBox;

export interface StaticLabels {
  all: PlacedLabel[];
  /** The boxes that a moving label must not cover. */
  occupied: Obstacle[];
  bounds: Box;
}

export const labelsOf = ({ all }: StaticLabels, kind: LabelId['kind']): PlacedLabel[] =>
  all.filter((label) => label.kind === kind);
