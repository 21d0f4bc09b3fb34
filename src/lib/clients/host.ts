/** `host` prints the addresses of a name, or the name of an address. Source of the layout: BIND 9.18. */
import { isIpv4 } from '../subnets.ts';
import { readOptions } from '../text/getopt.ts';
import { type Client, exitWithError, leniencyOf, skipUnsimulated } from './client.ts';
import { failureCode, noteOtherServer, query, replyTo, reverseName } from './nslookup.ts';

const OPTIONS = { short: '4t:', unsimulated: '-c= -m= -N= -p= -R= -W=' };

export const host: Client<string> = {
  name: 'host',
  start(io, args) {
    const read = readOptions(args, OPTIONS, 'host', leniencyOf(io, true));
    const [name, server] = read.ok ? read.options.operands : [];
    if (!read.ok || name === undefined) return exitWithError(io, 'Usage: host [-t type] hostname [server]', 1);
    const type = read.options.value('t');
    if (type !== null && !/^(a|ptr)$/i.test(type)) return skipUnsimulated(io, `host -t ${type}`);
    noteOtherServer(io, 'host', server);
    query(io, name);
    return name;
  },
  resolved(io, name, _token, reply) {
    const result = replyTo(name, reply);
    const asked = isIpv4(name) ? reverseName(name) : name;
    if (result.ok && isIpv4(name)) io.write('stdout', `${asked} domain name pointer ${result.pointer}.\n`);
    else if (result.ok) io.write('stdout', result.addresses.map((one) => `${name} has address ${one}\n`).join(''));
    else if (result.reason === 'no answer') io.write('stdout', ';; no servers could be reached\n');
    else
      io.write(
        'stdout',
        `Host ${asked} not found: ${result.reason === 'server failure' ? 2 : 3}(${failureCode(result)})\n`,
      );
    io.exit(result.ok ? 0 : 1);
  },
};
