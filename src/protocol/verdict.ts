/** The result of one of a lesson's checks. */
export interface Verdict {
  holds: boolean;
  /** A sentence on the actual state, whether or not the check holds. It is empty if there is nothing to say. */
  saw: string;
  /** The check could not be evaluated, so `holds` proves nothing. */
  isUnknown?: true;
}
