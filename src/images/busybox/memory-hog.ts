/**
 * The commands that people use to try a memory limit. They ask for their memory and are killed if it is too much.
 * Sources: `stress(1)`, `stress-ng(1)`, GNU `tail` (it keeps an unfinished line in memory).
 *
 * Simplified: the memory is taken in one step, and an interpreter's one-liner is recognised by its pattern, not run.
 */

import { seconds } from '../../engine/kernel/time.ts';
import type { Program } from '../../engine/runtime/program.ts';
import { memoryBytesOrNull } from '../../lib/memory-bytes.ts';
import type { Micros } from '../../protocol/events.ts';
import { NODE } from '../servers/stand-in.ts';

export interface MemoryDemand {
  bytes: number;
  /** How long the command runs if it gets its memory. Null means for ever. */
  holds: Micros | null;
  /** `stress` outlives its killed worker and reports it. `stress-ng` starts another one. */
  parent?: 'stress' | 'stress-ng';
}

const ENDLESS: MemoryDemand = { bytes: Number.POSITIVE_INFINITY, holds: null };
const GROWTH_TIME: Micros = seconds(0.7);

/** Returns what a command allocates, or null if it is not one of these commands. */
export function memoryDemandOf([path = '', ...args]: readonly string[]): MemoryDemand | null {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (name === 'tail') return args.includes('/dev/zero') && !args.includes('-c') ? ENDLESS : null;
  if (name === 'stress' || name === 'stress-ng') return stressDemand(name, args);
  const isOneLiner = /^(python[\d.]*|node|perl|ruby|php)$/.test(name) && /^-[cer]$/.test(args[0] ?? '');
  return isOneLiner ? oneLinerDemand(args[1] ?? '') : null;
}

function stressDemand(parent: 'stress' | 'stress-ng', args: readonly string[]): MemoryDemand {
  const words = args.flatMap((word) => word.split('='));
  const value = (...flags: string[]): string | undefined => words.find((_, i) => flags.includes(words[i - 1] ?? ''));
  const workers = Number(value('--vm', '-m') ?? 0) || 0;
  const size = memoryBytesOrNull(value('--vm-bytes') ?? '256m') ?? 0;
  const [, time, unit = ''] = /^(\d+)([smh]?)$/.exec(value('--timeout', '-t') ?? '') ?? [];
  const holds = time === undefined ? null : seconds(Number(time) * (unit === 'h' ? 3600 : unit === 'm' ? 60 : 1));
  // stress-ng divides the size among its workers.
  return { bytes: size * (parent === 'stress' ? workers : Math.min(workers, 1)), holds, parent };
}

/** Recognises an endless loop that appends, and one large block such as `bytearray(500 * 1024 * 1024)`. */
function oneLinerDemand(code: string): MemoryDemand | null {
  if (/while\s*\(?\s*(true|1)\b|for\s*\(;;\)/i.test(code) && /\.(append|push|extend)\(|[+.]= *['"b]/.test(code))
    return ENDLESS;
  const [, product] = /(?:bytearray\(|Buffer\.alloc\(|['"] *[*x])([\d *()]+)/.exec(code) ?? [];
  const factors = product?.replace(/[ ()]/g, '').match(/\d+(\*\*\d+)?/g) ?? [];
  const powers = factors.map((factor) => factor.split('**').map(Number));
  const bytes = powers.reduce((total, [base = 1, exponent = 1]) => total * base ** exponent, 1);
  return bytes < 2 ** 20 ? null : { bytes, holds: seconds(Number(/sleep\(? *(\d+)/.exec(code)?.[1] ?? 0)) };
}

/** The output of `stress` when its worker is killed. */
export const STRESS_FAILURE =
  'stress: FAIL: [1] (415) <-- worker 7 got signal 9\nstress: FAIL: [1] (451) failed run completed in 1s\n';

/** Runs such a command as a process of its own. */
export const memoryHog: Program<MemoryDemand> = {
  name: 'memory-hog',
  yieldsTo: [NODE],
  start(context, argv) {
    const demand = memoryDemandOf(argv) ?? ENDLESS;
    if (demand.parent) context.log('stdout', `${demand.parent}: info: [1] dispatching hogs`);
    context.schedule(GROWTH_TIME, 'grown');
    return demand;
  },
  timer(context, { bytes, holds, parent }, kind) {
    if (kind === 'done') {
      if (parent) context.log('stdout', `${parent}: info: [1] successful run completed`);
      context.exit(0);
    } else if (context.allocate(bytes) || parent === 'stress-ng') {
      if (holds !== null) context.schedule(holds, 'done');
    } else {
      if (parent) context.write('stderr', STRESS_FAILURE);
      context.exit(parent ? 1 : 137);
    }
  },
  signal: () => false,
};

/** The zeros in a shell's pipe. They are counted, because there may be gigabytes of them. */
export interface ZeroStream {
  zeros?: number;
}

/**
 * Follows a stream from `/dev/zero` through a pipeline such as `head -c 500m /dev/zero | tail`. Returns what the command
 * allocates, or null if it has nothing to do with such a stream.
 */
export function pipedDemandOf(
  stream: ZeroStream,
  [name, ...args]: readonly string[],
  isPiped: boolean,
): MemoryDemand | null {
  const isSource = isPiped && (name === 'cat' || name === 'head') && args.includes('/dev/zero');
  const bytes = isSource ? Number.POSITIVE_INFINITY : stream.zeros;
  if (bytes === undefined) return null;
  delete stream.zeros;
  if (name === 'tail' || name === 'sort' || name === 'grep') return { bytes, holds: 0 };
  if (!isPiped || !['cat', 'head', 'tr'].includes(name ?? '')) return null;
  stream.zeros = Math.min(bytes, memoryBytesOrNull(/(?:-c ?|--bytes[= ])(\S+)/.exec(args.join(' '))?.[1]) ?? bytes);
  return { bytes: 0, holds: 0 };
}
