/**
 * `iptables`, for rules that drop packets to a port of this host, or from or to another machine. The page's fault
 * buttons share this state, so their effects are listed too. The output follows iptables 1.8.
 * Simplified: a rule that drops nothing is accepted and ignored, and `REJECT` acts like `DROP`.
 */

import type { Fault } from '../../protocol/faults.ts';
import type { Machine, Process, Program } from '../../shell/process.ts';
import { localMachine, machineAt } from '../../shell/tools/local-machine.ts';
import { fail } from '../../shell/tools/tool-input.ts';
import { appendLines, chainListing, specificationLines } from './firewall-listing.ts';
import { type FirewallChain, firewallTable } from './firewall-tables.ts';

type Chain = 'INPUT' | 'OUTPUT';

/** A rule as it is typed. */
interface Rule {
  chain: string;
  protocol: 'tcp' | 'udp' | null;
  ports: number[];
  source: string | null;
  destination: string | null;
  target: string;
  /** True if the rule matches only packets that arrive without IPsec. */
  exceptIpsec?: true;
}

const VERSION = 'iptables v1.8.9 (nf_tables)';
const NO_CHAIN = 'No chain/target/match by that name.';
const LONG_OPTIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '--table': '-t',
    '--list': '-L',
    '--list-rules': '-S',
    '--flush': '-F',
    '--append': '-A',
    '--insert': '-I',
    '--delete': '-D',
    '--numeric': '-n',
    '--verbose': '-v',
    '--exact': '-x',
    '--wait': '-w',
    '--version': '-V',
  }),
);

/** Spells each option in its short form, and splits groups such as `-nvL` and `-tnat`. */
function shortOptions(args: readonly string[]): string[] {
  return args.flatMap((word) => {
    if (/^-[nvxwLS]+$/.test(word)) return [...word.slice(1)].map((letter) => `-${letter}`);
    const table = /^(?:-t|--table=)(\w+)$/.exec(word)?.[1];
    return table ? ['-t', table] : [LONG_OPTIONS.get(word) ?? word];
  });
}

function tableOf({ host }: Process, machine: Machine, name: string): FirewallChain[] | null {
  return firewallTable(name, machine.network(), host.network.facts());
}

export const iptables: Program = async (process) => {
  const machine = localMachine(process, 'iptables');
  if (!machine) return 4;
  const words = shortOptions(process.args);
  if (words.includes('-V')) return print(process, [VERSION]);
  const tableName = words.find((_, i) => words[i - 1] === '-t') ?? 'filter';
  const table = tableOf(process, machine, tableName);
  if (!table) return fail(process, VERSION, `table '${tableName}' does not exist`, 3);
  const isModifier = (word: string): boolean => /^(-[tnvxw]|--line(-numbers?)?)$/.test(word);
  const [command = '', ...rest] = words.filter((word, i) => !isModifier(word) && words[i - 1] !== '-t');
  if (!/^-[LSFAID]$/.test(command))
    return fail(process, 'iptables', 'only -A, -I, -D, -F, -L and -S are modelled here', 2);
  const chains = table.filter(({ name }) => rest[0] === undefined || name === rest[0]);
  if (/^-[LSF]$/.test(command) && chains.length === 0) return fail(process, 'iptables', NO_CHAIN);
  if (command === '-S') return print(process, specificationLines(chains));
  if (command === '-L') {
    const lineNumbers = words.some((word) => word.startsWith('--line'));
    const style = { numeric: words.includes('-n'), verbose: words.includes('-v'), lineNumbers };
    process.stdout.write(chains.map((chain) => chainListing(chain, table, style)).join('\n'));
    return 0;
  }
  if (tableName !== 'filter') return fail(process, 'iptables', `the ${tableName} table can only be listed here`, 2);
  if (command === '-F') return inject(process, machine, flushed(machine, rest[0]));
  if (command !== '-D' || rest.length !== 2 || !/^\d+$/.test(rest[1]!))
    return change(process, machine, rest, command !== '-D');
  const numbered = chains[0]?.rules[Number(rest[1]) - 1];
  if (!numbered) return fail(process, 'iptables', 'Index of deletion too big.');
  if (!chains[0]?.policy || rest[0] === 'FORWARD')
    return fail(process, 'iptables', "Docker's rules cannot be changed here", 2);
  return change(process, machine, [rest[0]!, ...numbered.split(' ')], false);
};

export const iptablesSave: Program = async (process) => {
  const machine = localMachine(process, 'iptables-save');
  if (!machine) return 4;
  const words = shortOptions(process.args);
  const only = words.find((_, i) => words[i - 1] === '-t');
  for (const name of only ? [only] : ['filter', 'nat']) {
    const table = tableOf(process, machine, name);
    if (!table) return fail(process, 'iptables-save', `Table \`${name}' does not exist`);
    const chains = table.map((chain) => `:${chain.name} ${chain.policy ?? '-'} [0:0]`);
    print(process, [`*${name}`, ...chains, ...appendLines(table), 'COMMIT']);
  }
  return 0;
};

function print({ stdout }: Process, lines: readonly string[]): number {
  stdout.write(`${lines.join('\n')}\n`);
  return 0;
}

/** Adds or deletes a rule. */
function change(process: Process, machine: Machine, words: readonly string[], isNew: boolean): number {
  const rule = readRule(words);
  if (typeof rule === 'string') return fail(process, VERSION, rule, 2);
  if (rule.target !== 'DROP' && rule.target !== 'REJECT') return 0;
  const faults = effectOf(process, machine, rule, isNew);
  if (faults) return inject(process, machine, faults);
  return fail(process, 'iptables', 'only rules for a port of this host, or for another machine, are modelled here', 2);
}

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
    } else if (/^(-m|--match)$/.test(option) && (value === 'tcp' || value === 'udp')) {
      rule.protocol ??= value;
    } else if (option === '--dir' || option === '--pol') {
      if (value !== (option === '--dir' ? 'in' : 'none'))
        return 'only the policy match "--dir in --pol none" is modelled here';
      if (option === '--pol') rule.exceptIpsec = true;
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
  const { chain, protocol, ports, source, destination, exceptIpsec } = rule;
  if (chain === 'INPUT' && protocol && ports.length > 0 && source === null)
    return ports.map((port) =>
      isNew
        ? { kind: 'port-close', machine: name, port, protocol, ...(exceptIpsec && { exceptIpsec }) }
        : { kind: 'port-open', machine: name, port, protocol },
    );
  const other = machineAt(process, (chain === 'OUTPUT' ? destination : source) ?? '');
  if (!other || other.name === name || protocol || exceptIpsec || (chain !== 'INPUT' && chain !== 'OUTPUT'))
    return null;
  const [from, to] = chain === 'INPUT' ? [other.name, name] : [name, other.name];
  return [{ kind: isNew ? 'link-cut' : 'link-mend', from, to }];
}

function flushed(machine: Machine, chain?: string): Fault[] {
  const { closedPorts, cutFrom, cutTo } = machine.network();
  const own = machine.name;
  const isOf = (one: Chain): boolean => chain === undefined || chain === one;
  return [
    ...(isOf('INPUT') ? closedPorts : []).map(
      ({ port, protocol }): Fault => ({ kind: 'port-open', machine: own, port, protocol }),
    ),
    ...(isOf('INPUT') ? cutFrom : []).map(({ name }): Fault => ({ kind: 'link-mend', from: name, to: own })),
    ...(isOf('OUTPUT') ? cutTo : []).map(({ name }): Fault => ({ kind: 'link-mend', from: own, to: name })),
  ];
}
