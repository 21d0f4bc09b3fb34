/**
 * `iptables`, for rules that drop packets to a port of this host, or from or to another machine. The page's fault
 * buttons share this state, so their effects are listed too. The output follows iptables 1.8.
 * Simplified: a rule that drops nothing is accepted and ignored, and `REJECT` acts like `DROP`.
 */
import type { Fault } from '../../protocol/faults.ts';
import type { Machine, Process, Program } from '../../shell/process.ts';
import { localMachine, machineAt } from '../../shell/tools/local-machine.ts';
import { fail } from '../../shell/tools/tool-input.ts';

type Chain = 'INPUT' | 'OUTPUT';

/** A rule as it is typed. */
interface Rule {
  chain: string;
  protocol: 'tcp' | 'udp' | null;
  ports: number[];
  source: string | null;
  destination: string | null;
  target: string;
}

export const iptables: Program = async (process) => {
  const machine = localMachine(process, 'iptables');
  if (!machine) return 4;
  const [command = '', ...rest] = process.args.filter(
    (word, i, all) => word !== '-t' && all[i - 1] !== '-t' && word !== '-w',
  );
  if (/^-[nv]*L[nv]*$|^--list$|^-[nv]+$/.test(command)) return list(process, machine);
  if (command === '-S' || command === '--list-rules') return listRules(process, machine);
  if (command === '-F' || command === '--flush') return inject(process, machine, flushed(machine, rest[0]));
  const isNew = /^(-A|--append|-I|--insert)$/.test(command);
  if (!isNew && !/^(-D|--delete)$/.test(command))
    return fail(process, 'iptables', 'only -A, -I, -D, -F, -L and -S are modelled here', 2);
  const rule = readRule(rest);
  if (typeof rule === 'string') return fail(process, 'iptables v1.8.9 (nf_tables)', rule, 2);
  if (rule.target !== 'DROP' && rule.target !== 'REJECT') return 0;
  const faults = effectOf(process, machine, rule, isNew);
  if (faults) return inject(process, machine, faults);
  return fail(process, 'iptables', 'only rules for a port of this host, or for another machine, are modelled here', 2);
};

function inject(process: Process, machine: Machine, faults: readonly Fault[]): number {
  for (const fault of faults) {
    const why = machine.inject(fault);
    if (why !== null) return fail(process, 'iptables', why);
  }
  return 0;
}

/** Parses a rule. A string result is the error. */
function readRule([chain = '', ...words]: readonly string[]): Rule | string {
  const rule: Rule = { chain, protocol: null, ports: [], source: null, destination: null, target: '' };
  if (chain === '' || chain.startsWith('-')) return 'option "-A" requires an argument';
  for (let i = /^\d+$/.test(words[0] ?? '') ? 1 : 0; i < words.length; i += 2) {
    const [option = '', value = ''] = words.slice(i, i + 2);
    if (option === '-p' || option === '--protocol') {
      if (value !== 'tcp' && value !== 'udp') return `unknown protocol "${value}" specified`;
      rule.protocol = value;
    } else if (/^--d(estination-)?ports?$/.test(option)) {
      if (!rule.protocol) return `unknown option "${option}"`;
      const ports = portsOf(value);
      if (!ports) return `invalid port/service \`${value}' specified`;
      rule.ports = ports;
    } else if (/^(-s|--source|--src)$/.test(option)) rule.source = value;
    else if (/^(-d|--destination|--dst)$/.test(option)) rule.destination = value;
    else if (/^(-j|--jump)$/.test(option)) rule.target = value;
    else if (!/^(-m|--match|-i|--in-interface|-o|--out-interface|--comment|--reject-with)$/.test(option))
      return `unknown option "${option}"`;
  }
  return rule;
}

/** `2377`, `7946,4789`, `7000:7002`; null: no port. */
function portsOf(text: string): number[] | null {
  const ports: number[] = [];
  for (const part of text.split(',')) {
    const match = /^(\d{1,5})(?::(\d{1,5}))?$/.exec(part);
    const [first, last] = [Number(match?.[1]), Number(match?.[2] ?? match?.[1])];
    if (!match || first < 1 || last > 65_535 || last - first > 100) return null;
    for (let port = first; port <= last; port++) ports.push(port);
  }
  return ports;
}

function effectOf(process: Process, { name }: Machine, rule: Rule, isNew: boolean): Fault[] | null {
  const { chain, protocol, ports, source, destination } = rule;
  if (chain === 'INPUT' && protocol && ports.length > 0 && source === null)
    return ports.map((port) => ({ kind: isNew ? 'port-close' : 'port-open', machine: name, port, protocol }));
  const other = machineAt(process, (chain === 'OUTPUT' ? destination : source) ?? '');
  if (!other || other.name === name || protocol || (chain !== 'INPUT' && chain !== 'OUTPUT')) return null;
  const [from, to] = chain === 'INPUT' ? [other.name, name] : [name, other.name];
  return [{ kind: isNew ? 'link-cut' : 'link-mend', from, to }];
}

function flushed(machine: Machine, chain?: string): Fault[] {
  const { closedPorts, cutFrom, cutTo } = machine.network();
  const own = machine.name;
  const isOf = (one: Chain): boolean => chain === undefined || chain === one;
  return [
    ...(isOf('INPUT') ? closedPorts : []).map((port): Fault => ({ kind: 'port-open', machine: own, ...port })),
    ...(isOf('INPUT') ? cutFrom : []).map(({ name }): Fault => ({ kind: 'link-mend', from: name, to: own })),
    ...(isOf('OUTPUT') ? cutTo : []).map(({ name }): Fault => ({ kind: 'link-mend', from: own, to: name })),
  ];
}

function listRules({ stdout }: Process, machine: Machine): number {
  const { closedPorts, cutFrom, cutTo } = machine.network();
  const lines = [
    ...['-P INPUT ACCEPT', '-P FORWARD ACCEPT', '-P OUTPUT ACCEPT'],
    ...closedPorts.map(({ port, protocol }) => `-A INPUT -p ${protocol} -m ${protocol} --dport ${port} -j DROP`),
    ...cutFrom.map(({ address }) => `-A INPUT -s ${address}/32 -j DROP`),
    ...cutTo.map(({ address }) => `-A OUTPUT -d ${address}/32 -j DROP`),
  ];
  stdout.write(`${lines.join('\n')}\n`);
  return 0;
}

const ANYWHERE = '0.0.0.0/0';

function list({ stdout }: Process, machine: Machine): number {
  const { closedPorts, cutFrom, cutTo } = machine.network();
  const row = (protocol: string, from: string, to: string, rest = ''): string =>
    `DROP       ${protocol.padEnd(4)} --  ${from.padEnd(20)} ${to.padEnd(20)} ${rest}`.trimEnd();
  const chain = (name: string, rows: readonly string[]): string =>
    [`Chain ${name} (policy ACCEPT)`, 'target     prot opt source               destination', ...rows, ''].join('\n');
  const input = [
    ...closedPorts.map(({ port, protocol }) => row(protocol, ANYWHERE, ANYWHERE, `${protocol} dpt:${port}`)),
    ...cutFrom.map(({ address }) => row('all', address, ANYWHERE)),
  ];
  const output = cutTo.map(({ address }) => row('all', ANYWHERE, address));
  stdout.write([chain('INPUT', input), chain('FORWARD', []), chain('OUTPUT', output)].join('\n'));
  return 0;
}
