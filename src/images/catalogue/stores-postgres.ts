/** PostgreSQL's data folder, which its program needs without the table of all stores. */

export const POSTGRES_DATA = '/var/lib/postgresql/data';

/** From version 18 on, the default folder has the version in its name. Any other folder stays as it is. */
export const postgresFolder = (given: string, major: string | undefined): string =>
  given === POSTGRES_DATA && Number(major) >= 18 ? `/var/lib/postgresql/${major}/docker` : given;
