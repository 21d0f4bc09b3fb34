/** Turns the arguments of a script's `fault(...)` into a fault. */
import type { Fault, FaultKind } from '../protocol/faults.ts';

/** Throws if the kind is unknown or an argument is missing. */
export function parseFault(kind: FaultKind, host: string, rest: readonly unknown[]): Fault {
  switch (kind) {
    case 'power-off':
    case 'power-on':
    case 'daemon-stop':
    case 'daemon-start':
    case 'daemon-restart':
    case 'daemon-pause':
    case 'daemon-resume':
    case 'clock-mend':
    case 'disk-full':
    case 'disk-mend':
    case 'cable-cut':
    case 'cable-mend':
    case 'machine-remove':
      return { kind, machine: host };
    case 'machine-create':
      return {
        kind,
        machine: host,
        address: words(rest[0], kind, 'an address'),
        ...(rest[1] !== undefined && { architecture: words(rest[1], kind, 'an architecture') }),
      };
    case 'clock-rate':
      return { kind, machine: host, rate: Number(rest[0]) };
    case 'clock-jump':
      return { kind, machine: host, seconds: Number(rest[0]) };
    case 'disk-slow':
      return { kind, machine: host, syncMs: Number(rest[0]) };
    case 'disk-lost':
      return { kind, machine: host, what: rest[0] === 'raft' ? 'raft' : 'everything' };
    case 'link-cut':
    case 'link-mend':
    case 'link-clog':
    case 'link-unclog':
      return { kind, from: host, to: words(rest[0], kind, 'the other host') };
    case 'partition':
    case 'links-mend':
      return { kind, machines: [host, ...(Array.isArray(rest[0]) ? rest[0] : rest)].map(String) };
    case 'link-quality':
      return { kind, from: host, to: words(rest[0], kind, 'the other host'), ...(rest[1] as object | undefined) };
    case 'port-close':
    case 'port-open':
      return { kind, machine: host, port: Number(rest[0]), protocol: rest[1] === 'udp' ? 'udp' : 'tcp' };
    case 'address-add':
    case 'address-remove':
      return { kind, machine: host, address: words(rest[0], kind, 'an address'), device: String(rest[1] ?? 'eth0') };
    case 'mtu':
      return { kind, machine: host, bytes: Number(rest[0]) };
    case 'container-crash':
      return { kind, machine: host, container: words(rest[0], kind, 'a container'), exitCode: Number(rest[1] ?? 137) };
    default:
      throw new Error(`no such fault: ${String(kind)}`);
  }
}

function words(value: unknown, kind: string, what: string): string {
  if (typeof value === 'string' && value !== '') return value;
  throw new Error(`${kind} needs ${what}`);
}
