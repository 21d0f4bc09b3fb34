/**
 * `SMALL_COMMANDS` maps names to the commands of a container that finish at once. This file also implements the small
 * ones and those that inspect the container (`env`, `id`, `ps`, `ip`). Output follows busybox.
 *
 * Simplified: every image has all of them, even if the real one has no shell.
 */

import { KERNEL_VERSION } from '../../docker/docker-version.ts';
import { carriedList } from '../../engine/runtime/container.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { Account } from '../../lib/accounts.ts';
import { accountOf, homeOf, identityOf } from '../../lib/accounts.ts';
import { htpasswd } from '../../lib/htpasswd.ts';
import { saysAbsent } from '../../lib/says-absent.ts';
import { formatAddress, parseSubnet } from '../../lib/subnets.ts';
import { formatDate, ISO_FORMATS } from '../../lib/text/date-format.ts';
import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { pathOfTool } from '../catalogue/find-program.ts';
import { serverTraces } from '../catalogue/server-traces.ts';
import { unixMs } from '../servers/http-server.ts';
import { bad, type Command, declared, good, type Output, privileged, skipped } from './command.ts';
import { FILE_COMMANDS } from './file-commands.ts';
import { find } from './find-command.ts';
import { df, mount } from './mount-table.ts';
import { SHARED_TOOLS } from './shared-tools.ts';
import { test } from './test-command.ts';
import { awk, base64, seq, sha256sum } from './text-commands.ts';

/** With an argument, it replaces only the variables that the argument names. */
function envsubst(context: ProgramContext, { operands: [only] }: ParsedOptions, stdin: string): Output {
  const variables = variablesOf(context);
  const names: readonly string[] | undefined = only?.match(/\w+/g) ?? undefined;
  const text = stdin.replace(/\$\{([a-z_]\w*)\}|\$([a-z_]\w*)/gi, (whole, braced?: string, bare?: string) =>
    names && !names.includes(braced ?? bare!) ? whole : (variables.get(braced ?? bare!) ?? ''),
  );
  return { ...good(text), readInput: true };
}

/** Prints a line for each answer, and fails if one is missing. */
function answers(found: readonly (string | null | undefined)[]): Output {
  const lines = found.filter((line) => typeof line === 'string');
  return { ...good(lines.map((line) => `${line}\n`).join('')), code: lines.length < found.length ? 1 : 0 };
}

export const SMALL_COMMANDS: Readonly<Record<string, Command>> = {
  ...SHARED_TOOLS,
  ...FILE_COMMANDS,
  ...{ awk, base64, df, find, mount, seq, sha256sum, test, '[': test, '[[': test },
  ':': () => good(),
  true: () => good(),
  sync: () => good(),
  false: () => ({ ...good(), code: 1 }),
  envsubst: declared('', envsubst),
  basename: declared({ short: 'as:', operands: 1, stopAtOperand: true }, (_, { has, value, operands }) => {
    const isList = has('a') || has('s');
    const suffix = (isList ? value('s') : operands[1]) ?? '';
    const names = (isList ? operands : operands.slice(0, 1)).map((path) => path.split('/').findLast(Boolean) ?? path);
    return answers(names.map((name) => (name.endsWith(suffix) && name.slice(0, -suffix.length)) || name));
  }),
  dirname: declared({ short: '', operands: 1 }, (_, { operands }) =>
    answers(operands.map((path) => path.replace(/\/*[^/]+\/*$/, '') || (path.startsWith('/') ? '/' : '.'))),
  ),
  hostname: declared({ short: 'iIsf', long: { 'ip-address': 'i', fqdn: 'f', short: 's' } }, hostname),
  env: declared('', (context) => good(environment(context))),
  printenv: declared('', (context, { operands }) =>
    operands.length === 0
      ? good(environment(context))
      : answers(operands.map((name) => variablesOf(context).get(name))),
  ),
  whoami: declared('', ({ config }) => {
    const { number, name } = identityOf(config.user).user;
    return name === '' ? bad(`whoami: unknown uid ${number}`) : good(`${name}\n`);
  }),
  id: declared('ugGnr', id),
  pwd: declared('LP', ({ files }, { has }) => good(`${has('P') ? files.realPath('.') : files.resolve('.')}\n`)),
  uname: declared('asnrmo', ({ hostname, architecture }, { has }) => {
    const facts = { s: 'Linux', n: hostname, r: KERNEL_VERSION, m: architecture, o: 'GNU/Linux' };
    const shown = Object.entries(facts).flatMap(([letter, text]) => (has('a') || has(letter) ? text : []));
    return good(`${shown.join(' ') || 'Linux'}\n`);
  }),
  arch: declared('', (context) => good(`${context.architecture}\n`)),
  date: declared({ short: 'uRI::d:s:r:', long: { utc: 'u', date: 'd', 'iso-8601': 'I' } }, date),
  htpasswd: ({ files }, args, stdin) =>
    htpasswd(args, stdin, { read: (path) => files.read(path), write: (path, text) => files.write(path, text).ok }),
  which: declared({ short: '', operands: 1 }, (context, { operands }) =>
    answers(operands.map((name) => pathOfTool(context, name))),
  ),
  // Simplified: `ps` and `top` show only the main process, and `ps` one worker of a web server.
  ps: declared({ short: 'Aaefuwx', unsimulated: '-o= -p= -C=' }, (context) => {
    const [main, server = []] = [mainCommand(context), serverTraces(context).processes];
    const titles = server.length === 0 || /\bsh -\w*c /.test(main) ? [main, ...server] : server;
    const lines = titles.map((title, i) => `    ${i + 1} ${userName(context)}  0:00 ${title}\n`);
    return good(`PID   USER     TIME  COMMAND\n${lines.join('')}`);
  }),
  top: declared('bn:d:', (context) =>
    good(
      `Mem: used by this container alone\nCPU:   0% usr   0% sys 100% idle\n  PID  PPID USER     STAT COMMAND\n    1     0 ${userName(context)} S    ${mainCommand(context)}\n`,
    ),
  ),
  ip: ipCommand,
  ifconfig: declared('a', (context, { operands: [name, ...change] }) => {
    if (change.length > 0)
      return privileged(context, 'ifconfig with a change', bad(`ifconfig: ioctl: ${NOT_PERMITTED}`));
    const shown = context.network.interfaces.filter((one) => name === undefined || one.name === name);
    const text = shown.map(ifconfigText).join('') + (name === undefined || name === 'lo' ? IFCONFIG_LOOPBACK : '');
    return text === '' ? bad(`ifconfig: ${name}: error fetching interface information: Device not found`) : good(text);
  }),
  route: declared('n', (context, { has, operands }) =>
    operands.length > 0
      ? privileged(context, `route ${operands[0]}`, bad(`route: ioctl: ${NOT_PERMITTED}`))
      : good(routeTable(context, has('n'))),
  ),
};

const NOT_PERMITTED = 'Operation not permitted';

function hostname(context: ProgramContext, { has, operands }: ParsedOptions): Output {
  if (operands.length > 0) return privileged(context, 'hostname NAME', bad(`hostname: sethostname: ${NOT_PERMITTED}`));
  const addresses = context.network.interfaces.map(({ address }) => address.split('/')[0]);
  if (has('i')) return good(`${addresses[0] ?? '127.0.0.1'}\n`);
  return good(
    `${has('I') ? `${addresses.join(' ')} ` : has('s') ? context.hostname.split('.')[0] : context.hostname}\n`,
  );
}

function date(context: ProgramContext, { has, value, operands: [operand] }: ParsedOptions): Output {
  if (has('s') || (operand !== undefined && !operand.startsWith('+')))
    return privileged(context, 'setting the date', bad(`date: can't set date: ${NOT_PERMITTED}`));
  const given = value('d');
  if (has('r') || (given !== null && !/^@\d{1,11}$/.test(given)))
    return skipped(`date ${has('r') ? '-r' : `-d '${given}'`}`);
  const iso = Object.entries(ISO_FORMATS).find(([name]) => has('I') && name.startsWith(value('I')!))?.[1];
  const format = operand?.slice(1) ?? iso ?? (has('R') ? '%a, %d %b %Y %T %z' : '%a %b %e %T UTC %Y');
  const output = good(`${formatDate(given === null ? unixMs(context.now) : Number(given.slice(1)) * 1000, format)}\n`);
  const isUtc = has('u') || /^(|(Etc\/)?UTC0?)$/.test(variablesOf(context).get('TZ') ?? '');
  return isUtc ? output : { ...output, notes: 'swarmscope: TZ is not simulated, and is ignored.\n' };
}

function userName({ config }: ProgramContext): string {
  const { name, number } = identityOf(config.user).user;
  return (name || number).padEnd(8);
}

/** Returns a process's environment: Docker's defaults, overridden by the given variables. The last duplicate wins. */
export function variablesOf({ hostname, config }: ProgramContext): Map<string, string> {
  const variables = new Map([
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    ['HOSTNAME', hostname],
  ]);
  for (const entry of config.env) {
    const at = entry.indexOf('=');
    if (at >= 0) variables.set(entry.slice(0, at), entry.slice(at + 1));
  }
  if (!variables.has('HOME')) variables.set('HOME', homeOf(config.user));
  return variables;
}

/** `id [-u|-g|-G] [-n] [USER]` */
function id({ config }: ProgramContext, { has, operands: [other] }: ParsedOptions): Output {
  if (other !== undefined && saysAbsent(other)) return bad(`id: unknown user ${other}`);
  const { user, group } = identityOf(other ?? config.user);
  const groups = [group, ...(other === undefined ? carriedList(config, 'GroupAdd').map(accountOf) : [])];
  const chosen = has('u') ? [user] : has('g') ? [group] : has('G') ? groups : null;
  if (chosen)
    return good(`${[...new Set(chosen.map(({ number, name }) => (has('n') && name) || number))].join(' ')}\n`);
  const shown = ({ number, name }: Account): string => (name === '' ? number : `${number}(${name})`);
  return good(`uid=${shown(user)} gid=${shown(group)} groups=${[...new Set(groups.map(shown))].join(',')}\n`);
}

function environment(context: ProgramContext): string {
  return Array.from(variablesOf(context), ([name, value]) => `${name}=${value}\n`).join('');
}

function mainCommand({ config, image }: ProgramContext): string {
  const entrypoint = config.entrypoint.length > 0 ? config.entrypoint : (image?.entrypoint ?? []);
  const command = config.command.length > 0 || config.entrypoint.length > 0 ? config.command : (image?.command ?? []);
  return [...entrypoint, ...command].join(' ');
}

// ---- ip

type Interface = ProgramContext['network']['interfaces'][number];

function ipCommand(context: ProgramContext, args: readonly string[]): Output {
  const [object = '', ...rest] = args.filter((word) => !word.startsWith('-'));
  const { interfaces } = context.network;
  const line = `ip ${args.join(' ')}`;
  if (/^(add|del|delete|set|flush|replace|change)$/.test(rest[0] ?? ''))
    return privileged(context, line, bad(`ip: RTNETLINK answers: ${NOT_PERMITTED}`, 2));
  const kind = ['address', 'route', 'link'].find((one) => object !== '' && one.startsWith(object));
  const [name, ...more] = rest.filter((word) => !['show', 'list', 'ls', 'dev', 's', 'l', 'sh'].includes(word));
  const hasOtherOption = args.some((word) => /^-(?!4$|o(neline)?$)/.test(word));
  if (!kind || hasOtherOption || more.length > 0 || name === 'up' || (kind === 'route' && name)) return skipped(line);
  if (kind === 'route') return good(routes(context));
  const shown = interfaces.filter((one) => name === undefined || one.name === name);
  if (name !== undefined && name !== 'lo' && shown.length === 0) return bad(`ip: can't find device '${name}'`);
  const texts = [
    ...(name === undefined || name === 'lo' ? [LOOPBACK] : []),
    ...shown.map((one) => addressText(one, interfaces.indexOf(one))),
  ];
  const isOneLine = args.some((word) => word.startsWith('-o'));
  if (kind === 'link')
    return good(texts.map((text) => `${text.split('\n', 2).join(isOneLine ? '\\' : '\n')}\n`).join(''));
  if (isOneLine) return good(texts.map(onOneLine).join(''));
  // `-4` hides the line with the MAC address. `/$^/` matches nothing in these texts.
  const hidden = args.includes('-4') ? /^ +link\/.*\n/m : /$^/;
  return good(texts.map((text) => text.replace(hidden, '')).join(''));
}

/** `2: eth0    inet ...\       valid_lft ...` */
function onOneLine(text: string): string {
  const [head = '', , address = '', lifetimes = ''] = text.split('\n');
  const [index = '', name = ''] = head.split(/:? /);
  return `${index}: ${name.replace(/@.*/, '')}${address}\\${lifetimes}\n`;
}

const LOOPBACK =
  '1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN qlen 1000\n    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n    inet 127.0.0.1/8 scope host lo\n       valid_lft forever preferred_lft forever\n';

/** The kernel assigns the indexes of a veth pair. Here they are derived from the interface's position. */
function addressText({ name, address, mac, mtu, network }: Interface, position: number): string {
  const index = 10 + position * 2;
  return [
    network === 'host'
      ? `${position + 2}: ${name}: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu ${mtu} state UP `
      : `${index}: ${name}@if${index + 1}: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu ${mtu} qdisc noqueue state UP `,
    `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff`,
    `    inet ${address} brd ${broadcast(address)} scope global ${name}`,
    '       valid_lft forever preferred_lft forever',
    '',
  ].join('\n');
}

function routes({ network }: ProgramContext): string {
  const out = network.interfaces.find(({ gateway }) => gateway !== null);
  const lines = out ? [`default via ${out.gateway} dev ${out.name} `] : [];
  for (const { name, address } of network.interfaces)
    lines.push(`${subnetOf(address)} dev ${name} scope link  src ${address.split('/')[0]} `);
  return lines.map((line) => `${line}\n`).join('');
}

function routeTable({ network }: ProgramContext, isNumeric: boolean): string {
  const [anywhere, direct] = (isNumeric ? ['0.0.0.0', '0.0.0.0'] : ['default', '*']).map((word) => word.padEnd(15));
  const lines = [
    'Kernel IP routing table',
    'Destination     Gateway         Genmask         Flags Metric Ref    Use Iface',
  ];
  for (const { name, gateway } of network.interfaces)
    if (gateway) lines.push(`${anywhere} ${gateway.padEnd(15)} 0.0.0.0         UG    0      0        0 ${name}`);
  for (const { name, address } of network.interfaces)
    lines.push(
      `${subnetOf(address).split('/')[0]!.padEnd(15)} ${direct} ${maskOf(address).padEnd(15)} U     0      0        0 ${name}`,
    );
  return `${lines.join('\n')}\n`;
}

const IFCONFIG_LOOPBACK =
  'lo        Link encap:Local Loopback\n          inet addr:127.0.0.1  Mask:255.0.0.0\n          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n\n';

function maskOf(cidr: string): string {
  return subnetOf(cidr.replace(/^[^/]*/, '255.255.255.255')).split('/')[0]!;
}

function ifconfigText({ name, address, mac, mtu }: Interface): string {
  return `${name.padEnd(10)}Link encap:Ethernet  HWaddr ${mac.toUpperCase()}\n          inet addr:${address.split('/')[0]}  Bcast:${broadcast(address)}  Mask:${maskOf(address)}\n          UP BROADCAST RUNNING MULTICAST  MTU:${mtu}  Metric:1\n\n`;
}

function subnetOf(cidr: string): string {
  const { base, bits } = parseSubnet(cidr);
  return `${formatAddress(base)}/${bits}`;
}

function broadcast(cidr: string): string {
  const { base, bits } = parseSubnet(cidr);
  return formatAddress(base + 2 ** (32 - bits) - 1);
}
