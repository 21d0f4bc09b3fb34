/**
 * Formats a log line as the API sends it: timestamp, details, text, newline. Source: `moby:
 * daemon/server/httputils/write_log_stream.go`.
 * Details are sorted, query-encoded `key=value` pairs. Swarm logs add the node, service and task, from which the CLI
 * builds its prefixes.
 */
import type { LogLine } from '../../runtime/container.ts';
import { type EpochMs, rfc3339 } from '../convert/time.ts';
import { isTrue } from '../filters.ts';
import type { LogContext } from '../host.ts';

export function logText(
  line: LogLine,
  options: { readonly timestamps: boolean; readonly details: boolean },
  epochMs: EpochMs,
): string {
  const details = options.details ? detailsText(line, []) : '';
  return `${stamp(line, options.timestamps, epochMs)}${details}${line.text}\n`;
}

export function swarmLogText(
  line: LogLine,
  context: LogContext,
  query: Readonly<Record<string, string>>,
  epochMs: EpochMs,
): string {
  const origin = [`node.id=${context.nodeId}`, `service.id=${context.serviceId}`, `task.id=${context.taskId}`];
  const details = isTrue(query.details)
    ? detailsText(
        line,
        origin.map((pair) => `com.docker.swarm.${pair}`),
      )
    : '';
  return `${stamp(line, isTrue(query.timestamps), epochMs)}${details}${line.text}\n`;
}

function detailsText({ details = [] }: LogLine, more: readonly string[]): string {
  return `${[...details, ...more].sort().join(',')} `;
}

/** The fraction always has nine digits. */
function stamp(line: LogLine, wanted: boolean, epochMs: EpochMs): string {
  if (!wanted) return '';
  const [seconds, fraction = ''] = rfc3339(epochMs, line.at).slice(0, -1).split('.') as [string, string?];
  return `${seconds}.${fraction.padEnd(9, '0')}Z `;
}
