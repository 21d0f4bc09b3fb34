/** Marks the background clients' rate as a rush hour's. It changes no request, and is recorded so that a replay can end it too. */
export interface RushHour {
  /** The name of the service that it is meant to overload. */
  readonly service: string;
  /** The requests per second after it, or 0. */
  readonly calmRate: number;
}
