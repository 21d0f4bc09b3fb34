/** A broken invariant: which one, and in words what was seen. Thrown by checkers, caught by the simulation's runner. */
export class Violation extends Error {
  override name = 'Violation';
  readonly invariant: string;

  constructor(invariant: string, message: string) {
    // Many are made only to say what is not at rest yet, and nobody reads where.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(`${invariant}: ${message}`);
    Error.stackTraceLimit = stackTraceLimit;
    this.invariant = invariant;
  }
}
