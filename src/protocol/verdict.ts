/** The result of one of a lesson's checks. */
export interface Verdict {
  holds: boolean;
  /** A sentence on what was found. It is true whether or not the check holds, and empty if there is nothing to say. */
  saw: string;
  /** The check could not be evaluated, so `holds` proves nothing. */
  isUnknown?: true;
}
