import { createServer } from 'node:net';

/** Finds `count` consecutive free ports. */
export async function freePorts(count: number): Promise<number> {
  for (;;) {
    // Stays below the ephemeral range, where an outgoing connection could take the port of a stopped daemon.
    // Browsers refuse port 10080.
    const base = 10_100 + Math.floor(Math.random() * 20_000);
    const isFree = (port: number) =>
      new Promise<boolean>((resolve) => {
        const probe = createServer();
        probe.once('error', () => resolve(false));
        probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
      });
    const all = await Promise.all(Array.from({ length: count }, (_, i) => isFree(base + i)));
    if (all.every(Boolean)) return base;
  }
}
