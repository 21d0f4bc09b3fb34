/** `dig` queries the resolver and prints the DNS message. Source of the layout: BIND 9.18. */
import type { LookUpResult } from '../../protocol/network-call.ts';
import { isIpv4 } from '../subnets.ts';
import { type Client, type ClientIo, exitWithError, noteIgnored } from './client.ts';
import { failureCode, noteOtherServer, query, replyTo, reverseName } from './nslookup.ts';

interface DigState {
  args: readonly string[];
  name: string;
  type: string;
  short: boolean;
  startedMs: number;
}

/** The TTL of every answer from Docker's embedded DNS server, in seconds. */
const TTL = 600;
const TYPES = ['A', 'AAAA', 'PTR', 'ANY', 'SRV', 'TXT', 'MX', 'NS', 'CNAME', 'SOA'];

export const dig: Client<DigState> = {
  name: 'dig',
  start(io, args) {
    const state: DigState = { args, name: '', type: 'A', short: args.includes('+short'), startedMs: io.nowMs };
    for (let i = 0; i < args.length; i++) {
      const word = args[i]!;
      if (word === '-x') {
        state.name = args[++i] ?? '';
        state.type = 'PTR';
      } else if (word === '-t') state.type = (args[++i] ?? 'A').toUpperCase();
      else if (TYPES.includes(word.toUpperCase()) && args.filter((one) => /^\w/.test(one)).length > 1)
        state.type = word.toUpperCase();
      else if (word.startsWith('@')) noteOtherServer(io, 'dig', word.slice(1));
      else if (!/^[+-]/.test(word)) state.name = word;
      else if (!/^(\+short|-4)$/.test(word))
        noteIgnored(io, `dig ${/^-[bcfkpy]$/.test(word) ? `${word} ${args[++i]}` : word}`);
    }
    if (state.name === '') return exitWithError(io, 'dig: no name given', 1);
    if (state.type === 'PTR') query(io, state.name);
    else io.lookUp('name', state.name, true);
    return state;
  },
  resolved(io, state, _token, reply) {
    const result = replyTo(state.name, reply);
    const noServer = !result.ok && result.reason === 'no answer';
    if (noServer) {
      io.write('stdout', ';; communications error: timed out\n;; no servers could be reached\n');
      return io.exit(9);
    }
    const answers = answersOf(state, result);
    if (state.short) io.write('stdout', answers.map((value) => `${value}\n`).join(''));
    else io.write('stdout', message(io, state, result.ok ? 'NOERROR' : failureCode(result), answers));
    io.exit(0);
  },
};

function answersOf({ type }: DigState, result: LookUpResult): string[] {
  if (!result.ok) return [];
  if (type === 'PTR') return result.pointer === null ? [] : [`${result.pointer}.`];
  return type === 'A' || type === 'ANY' ? [...result.addresses] : [];
}

function message(
  io: ClientIo,
  { args, name, type, startedMs }: DigState,
  status: string,
  answers: readonly string[],
): string {
  const asked = `${type === 'PTR' && isIpv4(name) ? reverseName(name) : name.replace(/\.$/, '')}.`;
  // The query id only has to look random, so it is a hash of the name.
  const id = [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 65_536, 7);
  return [
    '',
    `; <<>> DiG 9.18.24 <<>> ${args.join(' ')}`,
    ';; global options: +cmd',
    ';; Got answer:',
    `;; ->>HEADER<<- opcode: QUERY, status: ${status}, id: ${id}`,
    `;; flags: qr rd ra; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: 0, ADDITIONAL: 0`,
    '',
    ';; QUESTION SECTION:',
    `;${asked}\t\t\t\tIN\t${type}`,
    '',
    ...(answers.length > 0
      ? [';; ANSWER SECTION:', ...answers.map((value) => `${asked}\t\t\t${TTL}\tIN\t${type}\t${value}`), '']
      : []),
    `;; Query time: ${Math.round(io.nowMs - startedMs)} msec`,
    `;; SERVER: ${io.facts.nameserver}#53(${io.facts.nameserver}) (UDP)`,
    '',
    '',
  ].join('\n');
}
