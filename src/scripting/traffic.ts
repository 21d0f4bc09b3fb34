/** Reads the arguments of a script's `traffic(...)`. */
import { quoted } from '../protocol/fault-checks.ts';
import type { LoadOrder } from '../protocol/network-call.ts';
import type { MachineView } from '../protocol/snapshot.ts';

const TARGET = /^(?:http:\/\/)?([^\s:/?#@]+)(?::(\d+))?((?:[/?](?!\/)|\/)[^\s#]*)?(?:#.*)?$/i;
const EXAMPLES = "such as 'node1:8080', 'node1:8080/orders' or 'http://node1/'";

export function loadOrder(perSecond: number, given: readonly unknown[], machines: readonly MachineView[]): LoadOrder {
  if (!(typeof perSecond === 'number' && perSecond >= 1 && perSecond <= 1000))
    throw new TypeError(`traffic: the rate must be 1 to 1000 requests per second, not ${quoted(perSecond)}`);
  const targets = given.map((target) => readTarget(target, machines));
  const [path, other] = new Set(targets.map((target) => target.path));
  if (path === undefined) throw new TypeError(`traffic: give a target, ${EXAMPLES}`);
  if (other !== undefined)
    throw new TypeError(`traffic: the targets must have the same path; call it once for ${path} and once for ${other}`);
  return { targets: targets.map(({ host, port }) => ({ host, port })), path, perSecond, timeoutMs: 10_000 };
}

function readTarget(target: unknown, machines: readonly MachineView[]): { host: string; port: number; path: string } {
  const [, host, digits = '80', path = ''] = (typeof target === 'string' && TARGET.exec(target)) || [];
  if (host === undefined) throw new TypeError(`traffic: ${quoted(target)} is not an HTTP target, ${EXAMPLES}`);
  const port = Number(digits);
  if (port < 1 || port > 65_535) throw new TypeError(`traffic: the port of ${quoted(target)} must be 1 to 65535`);
  if (!/^\d+(\.\d+){3}$/.test(host) && !machines.some(({ name }) => name === host))
    throw new TypeError(
      `traffic: no host is named ${quoted(host)}; requests come from outside, to a node's name or address`,
    );
  return { host, port, path: path.startsWith('/') ? path : `/${path}` };
}
