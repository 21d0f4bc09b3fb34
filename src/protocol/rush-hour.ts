import type { WebRoute } from './web-route.ts';

/** A rush hour is a burst of client traffic that overloads one service. It is recorded, so a replay can end it too. */
export interface RushHour {
  /** The name of the service that it is meant to overload. */
  readonly service: string;
  /** The requests per second after it, or 0. */
  readonly calmRate: number;
  /** All requests take this route while its port is served. Absent: they are shared as before. */
  readonly route?: WebRoute;
}
