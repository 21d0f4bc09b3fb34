/**
 * Published ports: short `8080:80/udp`, `8000-8002:80-82`, and long `published=8080,target=80,mode=host`.
 * Source: `cli: opts/swarmopts/port.go`, `go-connections: nat/nat.go`; errors checked against the real client.
 */

import type { PortConfig, PortProtocol } from '../../docker/engine-api.ts';
import {
  orThrow,
  ParseError,
  type ParseResult,
  parsed,
  tryParse,
  unparsable,
} from '../../lib/go-template/parse-result.ts';
import { parseCsv } from './csv.ts';
import { cut } from './cut.ts';
import { decimalOrFault } from './go-number.ts';
import { canonicalIp } from './ip-address.ts';

/** Ports that one `--publish` stands for. */
export function parsePorts(text: string): ParseResult<PortConfig[]> {
  return /\w+=\w+/.test(text) ? tryParse(() => [readLong(text)]) : parseShort(text);
}

/** `--publish-rm` and the listing name a port like this: `8080:80/tcp/ingress`. */
export function portKey(port: PortConfig): string {
  return `${port.PublishedPort ?? 0}:${port.TargetPort ?? 0}/${port.Protocol ?? ''}/${port.PublishMode ?? ''}`;
}

function readLong(text: string): PortConfig {
  const port: PortConfig = {};
  for (const field of orThrow(parseCsv(text))) setField(port, field);
  if (!port.TargetPort) throw new ParseError("missing mandatory field 'target'");
  return complete(port);
}

/** Fills in the defaults, in Docker's field order. Omits a `PublishedPort` of 0, so that the daemon picks one. */
function complete(port: PortConfig): PortConfig {
  return {
    Protocol: port.Protocol ?? 'tcp',
    TargetPort: port.TargetPort,
    ...(port.PublishedPort ? { PublishedPort: port.PublishedPort } : {}),
    PublishMode: port.PublishMode ?? 'ingress',
  };
}

function setField(port: PortConfig, field: string): void {
  const { head: key, rest: value } = cut(field.toLowerCase(), '=');
  if (value === null || key === '') throw new ParseError(`invalid field: ${field}`);
  if (key === 'protocol') {
    if (!isProtocol(value)) throw new ParseError(`invalid protocol value '${value}'`);
    port.Protocol = value;
  } else if (key === 'mode') {
    if (value !== 'ingress' && value !== 'host')
      throw new ParseError(`invalid publish mode value (${value}): must be either 'ingress' or 'host'`);
    port.PublishMode = value;
  } else if (key === 'target' || key === 'published') {
    const number = decimalOrFault(value, 16);
    if (typeof number === 'string')
      throw new ParseError(`invalid ${key} port (${value}): value must be an integer: ${number}`);
    port[key === 'target' ? 'TargetPort' : 'PublishedPort'] = number;
  } else throw new ParseError(`invalid field key: ${key}`);
}

function isProtocol(value: string): value is PortProtocol {
  return value === 'tcp' || value === 'udp' || value === 'sctp';
}

interface Range {
  start: number;
  end: number;
}

/** As in Docker, only the first two numbers count. */
function parseRange(text: string): Range | null {
  const parts = text.split('-');
  const start = decimalOrFault(parts[0]!, 16);
  const end = parts.length === 1 ? start : decimalOrFault(parts[1]!, 16);
  return typeof start === 'string' || typeof end === 'string' || end < start ? null : { start, end };
}

function parseShort(text: string): ParseResult<PortConfig[]> {
  const spec = parsePortSpec(text);
  if (!spec.ok) return spec;
  return spec.value.ip === '' ? parsed(spec.value.ports) : unparsable('hostip is not supported');
}

/** The short form with the address that stack files may name: `127.0.0.1:8080-8081:80/udp`. */
export function parsePortSpec(text: string): ParseResult<{ ip: string; ports: PortConfig[] }> {
  const parts = text.split(':');
  const [port = '', protocol] = parts.at(-1)!.split('/');
  const hostPort = parts[parts.length - 2] ?? '';
  const ip = bareIp(parts.slice(0, -2).join(':'));
  if (!ip.ok) return ip;
  if (port === '') return unparsable(`no port specified: ${text}<empty>`);
  const target = parseRange(port);
  if (target === null) return unparsable(`invalid containerPort: ${port}`);
  const published = hostPort === '' ? { start: 0, end: 0 } : parseRange(hostPort);
  if (published === null) return unparsable(`invalid hostPort: ${hostPort}`);
  const [targetSpan, publishedSpan] = [target.end - target.start, published.end - published.start];
  if (hostPort !== '' && targetSpan !== publishedSpan && targetSpan !== 0) {
    return unparsable(`invalid ranges specified for container and host Ports: ${port} and ${hostPort}`);
  }
  const lower = protocol?.toLowerCase() || 'tcp';
  if (!isProtocol(lower)) return unparsable(`invalid proto: ${protocol}`);
  return parsed({ ip: ip.value, ports: expand(target, hostPort === '' ? null : published, lower) });
}

/** `[::1]` without its brackets. */
function bareIp(text: string): ParseResult<string> {
  let ip = text;
  if (ip.startsWith('[')) {
    if (!ip.endsWith(']')) return unparsable(`invalid IP address ${ip}: address ${ip}:: missing ']' in address`);
    ip = ip.slice(1, -1);
  }
  return ip !== '' && canonicalIp(ip) === null ? unparsable(`invalid IP address: ${ip}`) : parsed(ip);
}

/**
 * Maps a range of published ports to one container port, or to a range.
 * Simplified: the result is in ascending order. Docker's order is that of a Go map, which is random.
 */
function expand(target: Range, published: Range | null, protocol: PortProtocol): PortConfig[] {
  const count = Math.max(target.end - target.start, published ? published.end - published.start : 0) + 1;
  const single = target.start === target.end;
  return Array.from({ length: count }, (_, index) =>
    complete({
      Protocol: protocol,
      TargetPort: single ? target.start : target.start + index,
      PublishedPort: published ? published.start + index : 0,
    }),
  );
}
