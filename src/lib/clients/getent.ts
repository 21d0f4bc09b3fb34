/** `getent hosts` resolves a name as programs do: from the hosts file first, then through DNS. The output follows glibc. */
import { isIpv4 } from '../subnets.ts';
import { type Client, noteIgnored, skipUnsimulated } from './client.ts';

/** The exit status for a key that was not found. */
const NOT_FOUND = 2;

export const getent: Client<{ database: string; name: string }> = {
  name: 'getent',
  start(io, [database = '', name, ...more]) {
    if (!/^(hosts|ahosts|ahostsv4)$/.test(database) || name === undefined)
      return skipUnsimulated(io, `getent ${database}`);
    if (database === 'hosts' && isIpv4(name)) return skipUnsimulated(io, 'getent hosts ADDRESS');
    if (more.length > 0) noteIgnored(io, 'a second name of getent');
    io.lookUp('name', name);
    return { database, name };
  },
  resolved(io, state, _token, result) {
    if (!result.ok) return io.exit(NOT_FOUND);
    const entries = state.database === 'hosts' ? [state.name] : [`STREAM ${state.name}`, 'DGRAM', 'RAW'];
    for (const address of result.addresses)
      for (const entry of entries) io.write('stdout', `${address.padEnd(15)} ${entry}\n`);
    io.exit(0);
  },
};
