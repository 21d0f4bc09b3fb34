/** Recognizes the errors of common clients for a refused connection to the loopback. */

const CALLS_ITSELF = /^(?=.*(ECONNREFUSED|connection refused|can't connect to))(?=.*(localhost|127\.0\.0\.1|::1\b))/i;
const PORT = /(?:localhost|127\.0\.0\.1|::1\]?):(\d+)|\bport (\d+)/;

/** Returns null for any other line of a log. The port is null if the line does not give it. */
export function loopbackErrorIn(line: string): { port: number | null } | null {
  return CALLS_ITSELF.test(line) ? { port: Number(PORT.exec(line)?.slice(1).find(Boolean)) || null } : null;
}
