/** What the databases' packages have in common. */

export type Callback<Value> = (error: Error | null, value?: Value) => void;

/** Gives `work` the program's callback, or else returns a promise. */
export function settled<Value>(
  callback: Callback<Value> | undefined,
  work: (done: Callback<Value>) => void,
): Promise<Value> | undefined {
  if (callback) return void work(callback);
  return new Promise((resolve, reject) => work((error, value) => (error ? reject(error) : resolve(value!))));
}

/** Reads `scheme://user:password@host:port/database?option=value`. A part that is missing is undefined. */
export function partsOf(text: string): Partial<Record<string, string>> {
  const url = new URL(text);
  const { username: user, password, hostname: host, port, pathname } = url;
  const parts = Object.entries({ user, password, host, port, database: pathname.slice(1) }).filter(
    ([, part]) => part !== '',
  );
  return {
    ...Object.fromEntries(parts.map(([name, part]) => [name, decodeURIComponent(part)])),
    ...Object.fromEntries(url.searchParams),
  };
}
