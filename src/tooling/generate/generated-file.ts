/** A file that `npm run generate` writes, as it should be now. */
export interface GeneratedFile {
  /** Relative to the project's folder, which is the working directory. */
  path: string;
  text: string;
}

/** The same for a file that is not text. */
export interface GeneratedBinary {
  path: string;
  bytes: Buffer;
}
