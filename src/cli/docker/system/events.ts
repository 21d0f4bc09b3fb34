/**
 * `docker events`: prints past events of this host (and of the swarm, on a manager), then streams new ones until Ctrl-C
 * or `--until`.
 * Source: `cli: cli/command/system/events.go`.
 */

import type { EventMessage } from '../../../docker/engine-api.ts';
import { eventType } from '../../../docker/go-types/events.ts';
import { createTemplate, type Template } from '../../../lib/go-template/template.ts';
import { clockOf, dateOf } from '../../../lib/text/calendar.ts';
import type { ApiChunk } from '../../../protocol/api.ts';
import { filterFlag, stringFlag } from '../../flags/flag-types.ts';
import { parseSince } from '../../opts/since.ts';
import { filtersQuery, followStream, orFail } from '../client.ts';
import { type Command, type CommandContext, noArgs } from '../command.ts';
import { inspectFormatFlag } from '../format-flag.ts';
import { interruptedStatus } from '../root.ts';

const filter = filterFlag();
const format = stringFlag({ name: 'format', description: inspectFormatFlag.description });
const since = stringFlag({ name: 'since', description: 'Begin with what has happened since a time' });
const until = stringFlag({ name: 'until', description: 'End at a time' });

export const eventsCommand: Command = {
  kind: 'command',
  name: 'events',
  aliasLine: 'docker system events, docker events',
  usage: '[OPTIONS]',
  description: 'Show events as they happen',
  args: noArgs,
  flags: [filter, format, since, until],
  run: showEvents,
};

async function showEvents(context: CommandContext): Promise<number> {
  const { api, flags, process, fail, out } = context;
  const template = eventTemplate(flags.get(format));
  if ('diagnostic' in template) return fail(`Error parsing format: ${template.diagnostic}`, 64);
  const timeOf = (text: string): string | undefined =>
    text ? orFail(parseSince(text, process.host.clock.now())) : undefined;
  const filters = filtersQuery(flags.get(filter));
  const query = { filters, since: timeOf(flags.get(since)), until: timeOf(flags.get(until)) };
  const print = (chunk: ApiChunk): void => {
    if ('json' in chunk) out(eventLine(chunk.json as EventMessage, template.template));
  };
  const stream = await api.stream('GET', '/events', { query }, print);
  const error = await followStream(stream, process.signal);
  if (error !== null) return fail(error);
  return process.signal.aborted ? interruptedStatus : 0;
}

/** Parses `--format` and tests it on an empty event. A null template selects the default format. */
function eventTemplate(text: string): { template: Template | null } | { diagnostic: string } {
  if (text === '') return { template: null };
  const created = createTemplate(text === 'json' ? '{{json .}}' : text);
  if (!created.ok) return { diagnostic: created.message };
  const nothing = { Type: '', Action: '', Actor: { ID: '', Attributes: {} }, time: 0, timeNano: 0 };
  const trial = created.template.execute({ type: eventType, value: nothing });
  return trial.ok ? { template: created.template } : { diagnostic: trial.message };
}

function eventLine(event: EventMessage, template: Template | null): string {
  if (template) return `${exactNanos(template.execute({ type: eventType, value: event }).text)}\n`;
  const { ID: id, Attributes: attributes } = event.Actor;
  const pairs = Object.keys(attributes)
    .sort()
    .map((key) => `${key}=${attributes[key]}`);
  return `${timestampText(event)} ${event.Type} ${event.Action} ${id}${pairs.length === 0 ? '' : ` (${pairs.join(', ')})`}\n`;
}

/** Fixes the nanoseconds in JSON too, because a double cannot hold a current Unix time in nanoseconds exactly. */
function exactNanos(json: string): string {
  return json.replace(/"timeNano":(\d+)/, (_, nanos: string) => `"timeNano":${Math.round(Number(nanos) / 1000)}000`);
}

/** RFC 3339 with nine digits. The daemon's clock counts microseconds; a double holds no more of the nanoseconds. */
function timestampText({ time, timeNano }: EventMessage): string {
  const micros = Math.round(timeNano / 1000) - time * 1_000_000;
  return `${dateOf(time)}T${clockOf(time)}.${String(micros).padStart(6, '0')}000Z`;
}
