/**
 * `tc qdisc ... netem`: adds delay, loss, duplication and reordering to everything this host sends.
 * Simplified: it sets the links to the hosts that exist now, and leaves clients and the internet alone. Jitter only adds delay.
 */

import { defaultLink } from '../../protocol/snapshot.ts';
import type { Machine, Process, Program } from '../../shell/process.ts';
import { localMachine } from '../../shell/tools/local-machine.ts';
import { fail, note } from '../../shell/tools/tool-input.ts';
import { machinesOf } from '../machine/machine-call.ts';

interface Quality {
  delayMs: number;
  jitterMs: number;
  loss: number;
  duplication: number;
  reordering: number;
}

const { delayMs, jitterMs, loss } = defaultLink;
const USUAL: Quality = { delayMs, jitterMs, loss, duplication: 0, reordering: 0 };

export const tc: Program = async (process) => {
  const machine = localMachine(process, 'tc');
  if (!machine) return 2;
  const [object = '', verb = 'show', ...rest] = process.args;
  if (!'qdisc'.startsWith(object) || object === '')
    return note(process, 'only tc qdisc, without options, is simulated.', 1);
  const words = rest.filter((word) => word !== 'dev' && word !== 'root');
  const device = words.shift() ?? 'eth0';
  if (/^(lo|docker0|docker_gwbridge)$/.test(device)) return note(process, 'tc is simulated for eth0 only.', 1);
  if (device !== 'eth0') return fail(process, 'tc', `Cannot find device "${device}"`);
  if (verb === 'show' || verb === 'ls' || verb === 'list') return show(process, machine);
  if (verb === 'del' || verb === 'delete') return set(process, machine, USUAL);
  if (!['add', 'change', 'replace'].includes(verb))
    return fail(process, 'tc', `Command "${verb}" is unknown, try "tc qdisc help".`);
  if (words.shift() !== 'netem') return note(process, 'netem on the root is the only simulated qdisc.', 1);
  const quality = readQuality(words);
  return typeof quality === 'string' ? fail(process, 'tc', quality) : set(process, machine, quality);
};

/** Parses `delay 100ms 20ms loss 5%`. A string result is the error. */
function readQuality(words: readonly string[]): Quality | string {
  const quality = { ...USUAL };
  for (let i = 0; i < words.length;) {
    const name = words[i++]!;
    const value = words[i++] ?? '';
    if (name === 'delay' || name === 'latency') {
      const delay = milliseconds(value);
      if (delay === null) return 'Illegal "latency"';
      const jitter = milliseconds(words[i] ?? '');
      if (jitter !== null) i++;
      quality.delayMs = Math.max(USUAL.delayMs, delay);
      quality.jitterMs = jitter || USUAL.jitterMs;
      continue;
    }
    if (/^(corrupt|rate|limit|gap|distribution|ecn|slot|seed|[\d.]+%)$/.test(name))
      return `swarmscope: ${name} is not simulated in netem. Use delay, loss, duplicate or reorder, without a correlation.`;
    const percent = /^(\d+(?:\.\d+)?)%?$/.exec(value === 'random' ? (words[i++] ?? '') : value);
    const share = percent ? Number(percent[1]) / 100 : Number.NaN;
    if (!(share <= 1)) return `Illegal "${name}"`;
    if (name === 'loss' || name === 'drop') quality.loss = share;
    else if (name === 'duplicate') quality.duplication = share;
    else if (name === 'reorder') quality.reordering = share;
    else return `What is "${name}"?`;
  }
  return quality;
}

/** `100ms`, `0.1s`, `100`: microseconds without a unit, as tc has it. */
function milliseconds(text: string): number | null {
  const match = /^(\d+(?:\.\d+)?)(us|usecs?|ms|msecs?|s|secs?)?$/.exec(text);
  if (!match) return null;
  const [, number, unit = 'us'] = match;
  return Number(number) * (unit.startsWith('u') ? 0.001 : unit.startsWith('m') ? 1 : 1000);
}

function set(process: Process, machine: Machine, quality: Quality): number {
  for (const { name } of machinesOf(process)) {
    if (name === machine.name) continue;
    const why = machine.inject({ kind: 'link-quality', from: machine.name, to: name, ...quality, oneWay: true });
    if (why !== null) return fail(process, 'tc', why);
  }
  return 0;
}

function show({ stdout }: Process, machine: Machine): number {
  const { delayMs, loss } = machine.network().quality;
  const parts = [
    ...(delayMs > USUAL.delayMs ? [`delay ${Number(delayMs.toFixed(1))}ms`] : []),
    ...(loss > 0 ? [`loss ${Number((100 * loss).toFixed(1))}%`] : []),
  ];
  stdout.write(
    parts.length > 0
      ? `qdisc netem 8001: dev eth0 root refcnt 2 limit 1000 ${parts.join(' ')}\n`
      : 'qdisc fq_codel 0: dev eth0 root refcnt 2\n',
  );
  return 0;
}
