/** Logs of a container on this host, and of a swarm's services and tasks. `moby: daemon/logs.go`, `daemon/cluster/services.go ServiceLogs` */
import type { ServiceWithCounts, TasksWithNetworks } from '../../manager/controlapi/control-request.ts';
import type { LogOptions } from '../../manager/messages.ts';
import { keepsLogs } from '../../runtime/container-log.ts';
import { parseTimestamp } from '../convert/time.ts';
import type { Daemon } from '../daemon.ts';
import { invalidParameter, notImplemented, serverError } from '../errors.ts';
import { isTrue } from '../filters.ts';
import type { Route } from '../route.ts';
import type { Call, LogStream } from '../state.ts';
import { findContainer } from './find-container.ts';
import { logText } from './log-text.ts';

export const containerLogs: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const options = logOptions(daemon, call);
    if (!keepsLogs(container)) throw notImplemented('configured logging driver does not support reading');
    const { epochMs, now } = daemon.host;
    const until = call.request.query?.until ? parseTimestamp(epochMs, call.request.query.until) : null;
    const lines = container.logs.filter(
      (line) => options[line.stream] && line.at >= (options.since ?? 0) && line.at <= (until ?? now),
    );
    daemon.stream(call, container.config.tty ? 'terminal' : 'streams');
    const stream = { ...options, container: container.id };
    for (const line of lines.slice(options.tail === null ? 0 : Math.max(0, lines.length - options.tail)))
      daemon.host.chunk(call.id, { stream: line.stream, text: logText(line, stream, epochMs) });
    if (!options.follow || container.state !== 'running') return daemon.endStream(call);
    daemon.state.logStreams.set(call.id, stream);
  },
};

export const serviceLogs: Route = {
  needsManager: true,
  start(daemon, call) {
    checkSwarmLogOptions(daemon, call);
    daemon.control(call, 'service', { op: 'service.get', ref: call.params.id! });
  },
  stages: {
    service: (daemon, call, { service }: ServiceWithCounts) => subscribe(daemon, call, [service.id], []),
  },
};

export const taskLogs: Route = {
  needsManager: true,
  start(daemon, call) {
    checkSwarmLogOptions(daemon, call);
    daemon.control(call, 'task', { op: 'task.get', ref: call.params.id! });
  },
  stages: {
    task: (daemon, call, { tasks }: TasksWithNetworks) => subscribe(daemon, call, [], [tasks[0]!.id]),
  },
};

/** Lines arrive through `Dockerd.logLine` as the nodes send them. */
function subscribe(daemon: Daemon, call: Call, serviceIds: string[], taskIds: string[]): void {
  const { follow, stdout, stderr, tail, since } = logOptions(daemon, call);
  const asked = call.request.query?.since;
  if (since === null && asked && asked !== '0') {
    const why = `strconv.ParseInt: parsing ${JSON.stringify(asked)}: invalid syntax`;
    throw serverError(`could not parse since timestamp: ${why}`);
  }
  daemon.stream(call, 'streams');
  const selection = { serviceIds, taskIds, follow, stdout, stderr, tail, since };
  daemon.host.logs.subscribe(daemon.token(call, 'lines'), selection);
}

/** For services and tasks, `tail` must be a valid number. For containers, an invalid value means all lines. */
function checkSwarmLogOptions(daemon: Daemon, call: Call): void {
  logOptions(daemon, call);
  const { tail } = call.request.query ?? {};
  if (!tail || tail === 'all') return;
  if (!/^[+-]?\d+$/.test(tail)) throw serverError('tail value must be a positive integer or "all"');
  if (Number(tail) < 0) throw serverError('negative tail values not supported');
}

function logOptions(daemon: Daemon, call: Call): LogOptions & Pick<LogStream, 'timestamps' | 'details'> {
  const query = call.request.query ?? {};
  const stdout = isTrue(query.stdout);
  const stderr = isTrue(query.stderr);
  if (!stdout && !stderr) throw invalidParameter('Bad parameters: you must choose at least one stream');
  const tail = query.tail && /^\d+$/.test(query.tail) ? Number(query.tail) : null;
  return {
    follow: isTrue(query.follow),
    stdout,
    stderr,
    timestamps: isTrue(query.timestamps),
    details: isTrue(query.details),
    tail,
    since: query.since && query.since !== '0' ? parseTimestamp(daemon.host.epochMs, query.since) : null,
  };
}
