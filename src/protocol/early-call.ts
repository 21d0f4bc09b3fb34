/**
 * A connection between services that has failed only while its target was starting for the first time. It is no fault.
 */
export interface EarlyCall {
  /** Key of its `ConnectionView`. */
  readonly connection: string;
  /** The name of the target service, or the dialled name if a running deployment has yet to create that. */
  readonly target: string;
  /** False once a request has been answered, or the target is up and the caller has not tried again. */
  readonly isWaiting: boolean;
}
