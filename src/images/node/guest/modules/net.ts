/** `node:net`, without data: the simulation's connections carry whole messages, and no stream of bytes. */

import { Socket } from './probe-socket.ts';

const isIPv4 = (text: string): boolean => /^((25[0-5]|(2[0-4]|1\d|[1-9])?\d)(\.(?!$)|$)){4}$/.test(text);

function isIPv6(text: string): boolean {
  const tail = String(text).slice(String(text).lastIndexOf(':') + 1);
  const halves = (isIPv4(tail) ? `${text.slice(0, -tail.length)}0:0` : String(text)).split('::');
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  const isComplete = halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
  return isComplete && groups.every((group) => /^[\da-f]{1,4}$/i.test(group));
}

const connect = (...args: unknown[]): Socket => new Socket().connect(...args);

export default {
  Socket,
  connect,
  createConnection: connect,
  isIPv4,
  isIPv6,
  isIP: (text: string): number => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0),
};
