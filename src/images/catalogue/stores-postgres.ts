/** PostgreSQL's data folder, which its program needs without the table of all stores. */

export const POSTGRES_DATA = '/var/lib/postgresql/data';

/** From version 18 on, the default folder has the version in its name. Any other folder stays as it is. */
export const postgresFolder = (given: string, major: string | undefined): string =>
  given === POSTGRES_DATA && Number(major) >= 18 ? `/var/lib/postgresql/${major}/docker` : given;

/** The official image's tags without a version that stand for 18 or later. Those of older distributions do not. */
export const NEWEST_POSTGRES: RegExp =
  /^(docker\.io\/|(.*\/)?library\/)?postgres(:(latest|trixie|bookworm|alpine(3\.(2[2-9]|[3-9]\d))?))?$/;
