/** Replaces the names of simulated machines, which a real swarm does not have. */

/** A label of the node's name takes its place. */
export const withNodeLabels = (text: string, simulated: readonly string[]): string =>
  text.replace(/\bnode\.hostname( *[=!]= *)([\w.-]+)/gi, (constraint, operator: string, node: string) =>
    simulated.includes(node.toLowerCase()) ? `node.labels.${node.toLowerCase()}${operator}true` : constraint,
  );

/** Takes a volume's driver options. If it is on a simulated NFS server, returns its folder and its new mount options. */
export function simulatedShare(
  { type = '', o = '', device = '' }: Readonly<Record<string, string>>,
  simulated: readonly string[],
  replace: (address: string) => string,
): { directory: string; options: string } | null {
  const address = /(?:^|,)addr=([^,]+)/.exec(o)?.[1] ?? '';
  if (!type.startsWith('nfs') || !simulated.includes(address)) return null;
  return {
    directory: device.replace(/^.*?:/, ''),
    options: o.replace(`addr=${address}`, () => `addr=${replace(address)}`),
  };
}
