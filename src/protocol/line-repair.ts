/** The wrong words of a typed command line, and the line with them repaired. */

/** A part of a text, in UTF-16 offsets. `to` is exclusive. */
export interface TextRange {
  from: number;
  to: number;
}

/** A wrong word, as a finding sees it. `repaired` is a whole line that has not been tried yet. */
export interface Correction extends TextRange {
  repaired?: string;
}

export interface LineRepair {
  line: string;
  wrong: TextRange[];
  /** It has worked on a copy of the cluster. Null if no correction did. */
  repaired: string | null;
}
