/**
 * Reads the rows of `docker node ls`, `docker service ls` and `docker network ls`, as a table or as JSON lines, and
 * turns them into the part of the inspect output that they reveal. Rows are matched by their words and not by their
 * columns, because chat programs collapse spaces.
 */
import type { Fields } from '../../protocol/fields-of.ts';
import { text } from '../../protocol/untrusted.ts';

const NODE_ROW =
  /^(?:([a-z0-9]{12,25}) )?(?:\* )?(\S+) (?:Accepted )?(Ready|Down|Unknown|Disconnected) (Active|Pause|Drain)\b ?(Leader|Reachable|Unreachable)?/i;
const SERVICE_ROW =
  /^(?:[a-z0-9]{12,25} )?(\S+) (replicated job|global job|replicated|global) (\d+\/\d+(?: \([^)]*\))*) (\S+) ?(.*)$/;
const NETWORK_ROW = /^([a-z0-9]{12,25}) (\S+) (overlay) swarm$/;
/** A published range is not expanded beyond this. */
const MAX_PORTS = 200;

/** Returns the object that a line of a table stands for, or null if it is no such row. */
export function objectOfRow(line: string): Fields | null {
  const row = line
    .slice(0, 4000)
    .replace(/[\s|│]+/g, ' ')
    .trim();
  const node = NODE_ROW.exec(row);
  if (node) return listedNode(node[1] ?? '', node[2]!, node[3]!, node[4]!, node[5] ?? '');
  const service = SERVICE_ROW.exec(row);
  if (service) return listedService(service[1]!, service[2]!, service[3]!, service[4]!, service[5]!);
  const network = NETWORK_ROW.exec(row);
  return network && { Id: network[1], Name: network[2], Driver: network[3], IPAM: {} };
}

/** Returns the object that a line of `--format json` stands for, or null if it is no such line. */
export function objectOfJsonLine(line: Fields): Fields | null {
  const field = (name: string): string => text(line, name);
  if (field('Hostname') && field('Availability'))
    return listedNode(field('ID'), field('Hostname'), field('Status'), field('Availability'), field('ManagerStatus'));
  if (field('Name') && field('Mode') && field('Image'))
    return listedService(field('Name'), field('Mode'), field('Replicas'), field('Image'), field('Ports'));
  if (field('Name') && field('Driver') && field('Scope') && field('ID'))
    return { Id: field('ID'), Name: field('Name'), Driver: field('Driver'), IPAM: {} };
  return null;
}

function listedNode(id: string, hostname: string, state: string, availability: string, manager: string): Fields {
  return {
    ID: id,
    Spec: { Role: manager ? 'manager' : 'worker', Availability: availability.toLowerCase() },
    Description: { Hostname: hostname },
    Status: { State: state.toLowerCase() },
    ...(manager && { ManagerStatus: { Leader: /^leader$/i.test(manager), Reachability: manager.toLowerCase() } }),
  };
}

function listedService(name: string, mode: string, replicas: string, image: string, ports: string): Fields {
  const perNode = /max (\d+) per node/.exec(replicas)?.[1];
  const published = portsOf(ports);
  return {
    Spec: {
      Name: name,
      Mode: modeOf(mode, replicas),
      TaskTemplate: {
        ContainerSpec: { Image: image },
        ...(perNode && { Placement: { MaxReplicas: Number(perNode) } }),
      },
      ...(published.length > 0 && { EndpointSpec: { Mode: 'vip', Ports: published } }),
    },
  };
}

/** `replicas` is a cell such as `2/3` or `0/0 (4/4 completed)`. */
function modeOf(mode: string, replicas: string): Fields {
  const desired = Number(/\/(\d+)/.exec(replicas)?.[1] ?? 1);
  const completions = Number(/\/(\d+) completed/.exec(replicas)?.[1] ?? 1);
  if (mode === 'global') return { Global: {} };
  if (mode === 'global job') return { GlobalJob: {} };
  if (mode === 'replicated job')
    return { ReplicatedJob: { MaxConcurrent: desired || completions, TotalCompletions: completions } };
  return { Replicated: { Replicas: desired } };
}

/** Reads a cell such as `*:80->80/tcp, *:7000-7002->7000-7002/udp`. */
function portsOf(cell: string): Fields[] {
  return [...cell.matchAll(/\*:(\d+)(?:-(\d+))?->(\d+)(-\d+)?\/(\w+)/g)].flatMap(
    ([, first, last, target, range, protocol]) =>
      Array.from({ length: Math.min(MAX_PORTS, Number(last ?? first) - Number(first) + 1) }, (_, offset) => ({
        Protocol: protocol,
        PublishedPort: Number(first) + offset,
        TargetPort: Number(target) + (range ? offset : 0),
        PublishMode: 'ingress',
      })),
  );
}
