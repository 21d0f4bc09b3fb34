import { isIP } from 'node:net';
import { lookUpError, newId } from '../connection.ts';
import { systemError, wrongType } from '../core/errors.ts';
import { call, handlers } from '../core/host.ts';
import { Handle } from '../core/loop.ts';
import { fillGaps, gap } from '../gaps.ts';
import { ERROR_CODES, OTHER_METHODS } from './dns-names.ts';

interface Found {
  addresses: readonly string[];
  isTemporary: boolean;
}

const waiting = new Map<number, (found: Found) => void>();

handlers.resolved = (found) => waiting.get(found.id)?.(found);

function find(name: string): Promise<Found> {
  if (typeof name !== 'string') throw wrongType('hostname', 'of type string', name);
  const id = newId();
  const handle = new Handle().setOpen(true);
  call('lookUp', id, name);
  return new Promise<Found>((resolve) => waiting.set(id, resolve)).finally(() => {
    waiting.delete(id);
    handle.setOpen(false);
  });
}

async function lookup(name: string, options?: number | { all?: boolean }): Promise<object> {
  const { addresses, isTemporary } = isIP(name) ? { addresses: [name], isTemporary: false } : await find(name);
  if (addresses.length === 0) throw lookUpError(name, isTemporary ? 'EAI_AGAIN' : 'ENOTFOUND');
  const all = addresses.map((address) => ({ address, family: isIP(address) }));
  return typeof options === 'object' && options.all ? all : all[0]!;
}

async function resolve4(hostname: string): Promise<string[]> {
  const { addresses, isTemporary } = await find(hostname);
  if (addresses.length > 0) return [...addresses];
  const code = isTemporary ? 'ETIMEOUT' : 'ENOTFOUND';
  throw systemError(code, 'queryA', `queryA ${code} ${hostname}`, { hostname, errno: undefined });
}

const resolve = (name: string, type = 'A'): Promise<string[]> =>
  type === 'A' ? resolve4(name) : gap(`DNS records of type ${type}`);

/** Simplified: it asks the container's name server, and ignores `timeout` and `tries`. */
class Resolver {
  resolve = resolve;
  resolve4 = resolve4;
  constructor() {
    fillGaps(this, 'dns.Resolver.', OTHER_METHODS);
  }
}

export default {
  lookup,
  resolve4,
  resolve,
  Resolver,
  ...ERROR_CODES,
  /** All addresses are IPv4, so there is nothing to order. */
  setDefaultResultOrder(): void {},
};
