/**
 * `ip addr`, `ip link` and `ip route`. `ip link set eth0 down` disconnects the host's cable. The output follows
 * iproute2.
 */
import type { InterfaceInfo } from '../../protocol/network-call.ts';
import type { Process, Program } from '../../shell/process.ts';
import { localMachine } from '../../shell/tools/local-machine.ts';

export const ip: Program = async (process) => {
  const brief = process.args.some((word) => word === '-br' || word === '-brief');
  const [object = '', ...rest] = process.args.filter((word) => !word.startsWith('-'));
  const info = process.host.network.facts();
  if (object !== '' && 'route'.startsWith(object)) return reportError(process, routes(info.interfaces));
  const isAddress = object !== '' && 'address'.startsWith(object);
  const isLink = object !== '' && 'link'.startsWith(object);
  if (!isAddress && !isLink) {
    process.stderr.write(
      object === ''
        ? 'Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }\n'
        : `Object "${object}" is unknown, try "ip help".\n`,
    );
    return object === '' ? 255 : 1;
  }
  if (isLink && rest[0] === 'set') return setLink(process, rest.slice(1));
  const name = rest.find((word) => !['show', 'list', 'ls', 'dev', 's', 'l', 'sh'].includes(word));
  const all = [LOOPBACK, ...info.interfaces];
  const shown = all.filter((one) => name === undefined || one.name === name);
  if (shown.length === 0) {
    process.stderr.write(`Device "${name}" does not exist.\n`);
    return 1;
  }
  const text = (one: InterfaceInfo): string =>
    brief ? briefText(one) : fullText(one, all.indexOf(one) + 1, isAddress);
  return reportError(process, shown.map(text).join(''));
};

function setLink(process: Process, words: readonly string[]): number {
  const [device = '', state = ''] = words.filter((word) => word !== 'dev');
  const reportError = (text: string): number => {
    process.stderr.write(`${text}\n`);
    return 1;
  };
  if (device !== 'eth0') return reportError(`Cannot find device "${device}"`);
  if (state !== 'up' && state !== 'down')
    return reportError(`Error: either "up" or "down" is modelled here, not "${state}".`);
  const machine = localMachine(process, 'RTNETLINK answers');
  if (!machine) return 2;
  if (machine.state().cable === (state === 'up')) return 0;
  const why = machine.inject({ kind: state === 'up' ? 'cable-mend' : 'cable-cut', machine: machine.name });
  return why === null ? 0 : reportError(`RTNETLINK answers: ${why}`);
}

const LOOPBACK: InterfaceInfo = {
  name: 'lo',
  address: '127.0.0.1/8',
  mac: '00:00:00:00:00:00',
  mtu: 65_536,
  gateway: null,
};

function reportError(process: Process, text: string): number {
  process.stdout.write(text);
  return 0;
}

function briefText({ name, address }: InterfaceInfo): string {
  return `${name.padEnd(16)} ${(name === 'lo' ? 'UNKNOWN' : 'UP').padEnd(14)} ${address} \n`;
}

function fullText({ name, address, mac, mtu }: InterfaceInfo, index: number, withAddress: boolean): string {
  const isLoopback = name === 'lo';
  const isBridge = !isLoopback && name !== 'eth0';
  const flags = isLoopback ? 'LOOPBACK,UP,LOWER_UP' : 'BROADCAST,MULTICAST,UP,LOWER_UP';
  const queue = isLoopback || isBridge ? 'noqueue' : 'fq_codel';
  const state = isLoopback ? 'UNKNOWN' : 'UP';
  const lines = [
    `${index}: ${name}: <${flags}> mtu ${mtu} qdisc ${queue} state ${state} group default${isBridge ? '' : ' qlen 1000'}`,
    `    link/${isLoopback ? 'loopback' : 'ether'} ${mac} brd ${isLoopback ? '00:00:00:00:00:00' : 'ff:ff:ff:ff:ff:ff'}`,
  ];
  if (withAddress && address !== '') {
    const scope = isLoopback ? 'scope host lo' : `brd ${broadcastOf(address)} scope global ${name}`;
    lines.push(`    inet ${address} ${scope}`, '       valid_lft forever preferred_lft forever');
  }
  return `${lines.join('\n')}\n`;
}

function routes(interfaces: readonly InterfaceInfo[]): string {
  const lines = interfaces
    .filter(({ gateway }) => gateway !== null)
    .map(({ gateway, name }) => `default via ${gateway} dev ${name} `);
  const linked = interfaces
    .filter(({ address }) => address !== '')
    .map(({ name, address }) => ({ subnet: subnetOf(address), name, own: address.split('/')[0] }))
    .sort((a, b) => toNumber(a.subnet) - toNumber(b.subnet));
  for (const { subnet, name, own } of linked) lines.push(`${subnet} dev ${name} proto kernel scope link src ${own} `);
  return lines.map((line) => `${line}\n`).join('');
}

function toNumber(cidr: string): number {
  return cidr
    .split('/')[0]!
    .split('.')
    .reduce((sum, byte) => sum * 256 + Number(byte), 0);
}

function toText(number: number): string {
  return [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join('.');
}

function blockOf(cidr: string): { first: number; size: number; bits: string } {
  const bits = cidr.split('/')[1] ?? '32';
  const size = 2 ** (32 - Number(bits));
  return { first: Math.floor(toNumber(cidr) / size) * size, size, bits };
}

function subnetOf(cidr: string): string {
  const { first, bits } = blockOf(cidr);
  return `${toText(first)}/${bits}`;
}

function broadcastOf(cidr: string): string {
  const { first, size } = blockOf(cidr);
  return toText(first + size - 1);
}
