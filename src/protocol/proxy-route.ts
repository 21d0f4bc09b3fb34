/** A request that reaches one of a reverse proxy's sites. */
export interface ProxyRoute {
  /** The container's port. */
  readonly port: number;
  /** The name that the `Host` header must have. Absent: any. */
  readonly host?: string;
  readonly path: string;
  /** The client must speak TLS. */
  readonly isSecure?: true;
}

/** An address to which a proxy's configuration forwards requests. */
export interface Upstream {
  readonly host: string;
  readonly port: number;
}
