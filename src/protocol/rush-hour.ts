import type { WebRoute } from './web-route.ts';

/**
 * A rush hour is a burst of client traffic that overloads one service. It is saved with the traffic's settings,
 * so the user can still end it after a replay.
 */
export interface RushHour {
  /** The name of the service that it is meant to overload. */
  readonly service: string;
  /** The requests per second to which the clients return when it ends. With 0, they stop. */
  readonly calmRate: number;
  /** The port, host and path for all requests, while that port is served. Absent: the clients keep their usual targets. */
  readonly route?: WebRoute;
}
