/** This folder is compiled without the types of browsers and Node.js. */
interface Blob {
  arrayBuffer(): Promise<ArrayBuffer>;
}

/** Resolves to null if the file cannot be read. */
export const bytesOf = async (file: Blob | null): Promise<Uint8Array | null> =>
  file?.arrayBuffer().then(
    (buffer) => new Uint8Array(buffer),
    () => null,
  ) ?? null;
