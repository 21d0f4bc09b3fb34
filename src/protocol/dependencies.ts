/** The packages from a project's own `node_modules`. A simulated `npm install` takes them from here. */

/** The size of all packages together, before compression. */
export const MAX_DEPENDENCY_BYTES = 60_000_000;

export interface Package {
  readonly name: string;
  readonly version: string;
  /** Its dependencies, including the optional ones and the peers. */
  readonly needs: readonly string[];
  /** The files of its commands, by name. */
  readonly commands?: Readonly<Record<string, string>>;
  /** It has compiled code, which cannot run here. */
  readonly isNative?: true;
  /** It has not come from a registry, so it may be the user's own text. */
  readonly isOwn?: true;
  /** The size of the archive before compression. */
  readonly bytes: number;
  /** Its files. See `images/node/dependencies/archive.ts`. */
  readonly archive: string;
}

/** One `node_modules`. */
export interface PackageTree {
  /** Indexes of `packages`, by places such as `koa` and `koa/node_modules/ms`. */
  readonly places: Readonly<Record<string, number>>;
  /** The packages that were left out because of the limit. */
  readonly tooLarge: readonly string[];
}

export interface Dependencies {
  /** Equal packages are stored once. */
  readonly packages: readonly Package[];
  readonly trees: readonly PackageTree[];
}
