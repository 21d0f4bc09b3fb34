/** The notes that a failed health check's output has if it has missed a server that runs. The diagnosis words them. */

export type CheckMismatch = { is: 'port'; port: string; ports: string } | { is: 'ipv6' };

export const IPV6_NOTE =
  "swarmscope: BusyBox's wget takes localhost for ::1, and the program listens only on IPv4. Use 127.0.0.1.";

export const wrongPortNote = (port: number, listening: readonly number[]): string =>
  `swarmscope: the check calls port ${port}, but the program listens on ${listening.join(', ')}.`;

export function checkMismatchIn(line: string): CheckMismatch | null {
  if (line === IPV6_NOTE) return { is: 'ipv6' };
  const [, port, ports] =
    /^swarmscope: the check calls port (\d+), but the program listens on (.+)\.$/.exec(line) ?? [];
  return port && ports ? { is: 'port', port, ports } : null;
}
