/** The labels of the Overview that stand still, before and after the label pass. */
import type { Box } from '../../../state/geometry.ts';
import type { Label, Obstacle } from '../../canvas/labels/place-labels.ts';

/** The earlier kinds choose their places first. */
export const LABEL_KINDS = ['restore', 'island', 'rank', 'belief', 'flag', 'raft', 'cross', 'mark'] as const;

/** A place, with the wording that fits it. */
export interface Wording extends Box {
  text: string;
}

interface Subject {
  kind: (typeof LABEL_KINDS)[number];
  /** A host, an island's index, a link or a mark. */
  of: string;
}

export type Wish = Subject & Omit<Label<Wording>, 'priority'>;
export type PlacedLabel = Subject & Wording;

export interface StandingLabels {
  all: PlacedLabel[];
  /** The objects and labels that a travelling label must not cover. */
  occupied: Obstacle[];
  bounds: Box;
}

export const labelsOf = ({ all }: StandingLabels, kind: Subject['kind']): PlacedLabel[] =>
  all.filter((label) => label.kind === kind);
