/**
 * Formats a log line as the API sends it: timestamp, details, text, newline. Source: `moby:
 * daemon/server/httputils/write_log_stream.go`.
 * Details are sorted, query-encoded `key=value` pairs. Swarm logs add the node, service and task, from which the CLI
 * builds its prefixes.
 */
import type { LogLine } from '../../runtime/container.ts';
import { type EpochMs, rfc3339 } from '../convert/time.ts';
import type { LogContext } from '../host.ts';

/** Only the line of a service or task log has an `origin`. */
export function logText(
  line: LogLine,
  options: { readonly timestamps: boolean; readonly details: boolean },
  epochMs: EpochMs,
  origin?: LogContext,
): string {
  const details = options.details ? detailsText(line, origin) : '';
  return `${stamp(line, options.timestamps, epochMs)}${details}${line.text}\n`;
}

function detailsText({ details = [] }: LogLine, origin: LogContext | undefined): string {
  const ids = origin ? [`node.id=${origin.nodeId}`, `service.id=${origin.serviceId}`, `task.id=${origin.taskId}`] : [];
  return `${[...details, ...ids.map((pair) => `com.docker.swarm.${pair}`)].sort().join(',')} `;
}

/** The fraction always has nine digits. */
function stamp(line: LogLine, wanted: boolean, epochMs: EpochMs): string {
  if (!wanted) return '';
  const [seconds, fraction = ''] = rfc3339(epochMs, line.at).slice(0, -1).split('.') as [string, string?];
  return `${seconds}.${fraction.padEnd(9, '0')}Z `;
}
