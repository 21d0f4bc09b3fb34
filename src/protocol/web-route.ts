/** The request with which the background clients use one published port. */
export interface WebRoute {
  readonly port: number;
  /** The `Host` header. */
  readonly host: string;
  readonly path: string;
  readonly tls: boolean;
}

/** A route that leads through a proxy to an application. Both services are given by their ids. */
export interface ProxiedRoute {
  readonly route: WebRoute;
  readonly proxy: string;
  readonly application: string;
}
