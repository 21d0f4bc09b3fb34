/** A violated invariant, with its name and a description. Checkers throw it and the simulation catches it. */
export class Violation extends Error {
  override name = 'Violation';
  readonly invariant: string;

  constructor(invariant: string, message: string) {
    // Skip the stack trace: many violations only report that the swarm has not converged yet.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(`${invariant}: ${message}`);
    Error.stackTraceLimit = stackTraceLimit;
    this.invariant = invariant;
  }
}
