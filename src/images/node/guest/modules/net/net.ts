/** `node:net`. Many programs only test addresses with it, so its sockets are compiled on first use. */

import { library } from '../../core/host.ts';
import { defineLazily } from '../../core/lazy.ts';

type Net = typeof import('node:net');

const isIPv4 = (text: string): boolean => /^((25[0-5]|(2[0-4]|1\d|[1-9])?\d)(\.(?!$)|$)){4}$/.test(text);

function isIPv6(text: string): boolean {
  const tail = String(text).slice(String(text).lastIndexOf(':') + 1);
  const halves = (isIPv4(tail) ? `${text.slice(0, -tail.length)}0:0` : String(text)).split('::');
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  const isComplete = halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
  return isComplete && groups.every((group) => /^[\da-f]{1,4}$/i.test(group));
}

const socketClass = (): Net['Socket'] => library('part/socket');
const serverClass = (): Net['Server'] => library('part/socket-server');

function connect(...args: [number]): InstanceType<Net['Socket']> {
  const [options] = args;
  return new (socketClass())(typeof options === 'object' ? options : {}).connect(...args);
}

export default defineLazily(
  {
    connect,
    createConnection: connect,
    createServer: (...args: []): unknown => new (serverClass())(...args),
    isIPv4,
    isIPv6,
    isIP: (text: string): number => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0),
  },
  { Socket: socketClass, Stream: socketClass, Server: serverClass },
);
