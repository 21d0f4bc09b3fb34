/**
 * Host status tools: `ps`, `free`, `df`, `id`, `uptime`. `ps` lists the daemon's containers plus a fixed set of system
 * processes.
 * Simplified: memory and disk usage are not modelled, so the figures are those of an idle host.
 */

import { formatDate } from '../../lib/text/date-format.ts';
import { resolvePath } from '../os/paths.ts';
import { hostProcesses } from './host-processes.ts';
import { humanSize } from './ls.ts';
import { type HostTool, type HostToolProcess, note } from './tool-input.ts';

interface Row {
  pid: number;
  user: string;
  terminal: string;
  command: string;
}

/** Simplified: uptime counts from when the host's name was written to its disk, and the load is always low. */
export const uptime: HostTool = async ({ args, host, stdout }) => {
  const now = host.clock.now();
  const startedAt = host.files.modifiedAt?.('/etc/hostname') ?? now;
  if (args.includes('-s') || args.includes('--since')) {
    stdout.write(`${formatDate(startedAt, '%F %T')}\n`);
    return 0;
  }
  const minutes = Math.max(0, Math.floor((now - startedAt) / 60_000));
  const [days, hours, rest] = [Math.floor(minutes / 1440), Math.floor(minutes / 60) % 24, minutes % 60];
  if (args.includes('-p') || args.includes('--pretty')) {
    const counted = (count: number, unit: string): string => `${count} ${unit}${count === 1 ? '' : 's'}`;
    const parts = [...(days > 0 ? [counted(days, 'day')] : []), ...(hours > 0 ? [counted(hours, 'hour')] : [])];
    stdout.write(`up ${[...parts, counted(rest, 'minute')].join(', ')}\n`);
    return 0;
  }
  const time = hours > 0 ? `${String(hours).padStart(2)}:${String(rest).padStart(2, '0')}` : `${rest} min`;
  const since = `${days > 0 ? `${days} day${days === 1 ? '' : 's'}, ` : ''}${time}`;
  stdout.write(` ${formatDate(now, '%T')} up ${since},  1 user,  load average: 0.08, 0.03, 0.01\n`);
  return 0;
};

const SHELL_PID = 1042;

export const ps: HostTool = async (process) => {
  const letters = process.args.join('').replaceAll('-', '');
  if (!/^[aAefuwx]*$/.test(letters)) return note(process, 'only ps, ps aux and ps -ef are simulated.', 1);
  const listsAll = /[aAex]/.test(letters);
  const shellRows: Row[] = [
    { pid: SHELL_PID, user: 'docker', terminal: 'pts/0', command: 'bash' },
    { pid: SHELL_PID + 1, user: 'docker', terminal: 'pts/0', command: ['ps', ...process.args].join(' ') },
  ];
  if (!listsAll) {
    const rows = shellRows.map(
      ({ pid, terminal, command }) =>
        `${String(pid).padStart(7)} ${terminal.padEnd(8)} 00:00:00 ${command.split(' ')[0]}\n`,
    );
    process.stdout.write(`    PID TTY          TIME CMD\n${rows.join('')}`);
    return 0;
  }
  const others = await hostProcesses(process.host);
  const rows = [...others.map((one): Row => ({ ...one, user: 'root', terminal: '?' })), ...shellRows];
  const head = letters.includes('f')
    ? 'UID          PID    PPID  C STIME TTY          TIME CMD'
    : 'USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND';
  const lines = rows.map(({ pid, user, terminal, command }) =>
    letters.includes('f')
      ? `${user.padEnd(8)} ${String(pid).padStart(7)} ${'1'.padStart(7)}  0 00:00 ${terminal.padEnd(8)} 00:00:00 ${command}`
      : `${user.padEnd(8)} ${String(pid).padStart(7)}  0.0  0.1      0     0 ${terminal.padEnd(8)} S    00:00   0:00 ${command}`,
  );
  process.stdout.write(`${[head, ...lines].join('\n')}\n`);
  return 0;
};

const KIB = 1024;
const MIB = 1024 * KIB;
const GIB = 1024 * MIB;

export const free: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'bkmgh',
    long: { human: 'h', mebi: 'm', gibi: 'g', bytes: 'b' },
  });
  const total = (await systemInfo(process))?.MemTotal ?? 2 * GIB;
  const used = Math.round(total * 0.12);
  const cache = Math.round(total * 0.2);
  const unit = options.has('b') ? 1 : options.has('m') ? MIB : options.has('g') ? GIB : KIB;
  const cell = (bytes: number): string =>
    (options.has('h') ? humanSize(bytes) + (bytes < KIB ? 'B' : 'i') : String(Math.floor(bytes / unit))).padStart(12);
  const row = (label: string, cells: number[]): string => `${label.padEnd(8)}${cells.map(cell).join('')}\n`;
  const head = `${' '.repeat(8)}${['total', 'used', 'free', 'shared', 'buff/cache', 'available'].map((word) => word.padStart(12)).join('')}\n`;
  process.stdout.write(
    head + row('Mem:', [total, used, total - used - cache, MIB, cache, total - used]) + row('Swap:', [0, 0, 0]),
  );
  return note(process, 'memory usage is not simulated. Only the total is real.');
};

/** Asks the daemon about the hardware. If it does not answer, a note says that the figures are guessed. */
export async function systemInfo(process: HostToolProcess): Promise<{ MemTotal: number; NCPU: number } | null> {
  const answer = await process.host.api.request({ method: 'GET', path: '/info' }).catch(() => null);
  if (!answer) note(process, 'the size of a host is known only while its daemon runs, so this is a guess.');
  return (answer?.body as { MemTotal: number; NCPU: number } | undefined) ?? null;
}

const DISK = 20 * GIB;

export const df: HostTool = async (process) => {
  const options = process.parseOptions({ short: 'hkmaP', long: { 'human-readable': 'h' } });
  const { files } = process.host;
  const missing = options.operands.find((name) => files.modifiedAt?.(resolvePath(process.cwd, name)) === null);
  if (missing !== undefined) return process.complain(`${missing}: No such file or directory`);
  const used = await layersBytes(process);
  const cell = (bytes: number): string =>
    options.has('h') ? humanSize(bytes) : String(Math.ceil(bytes / (options.has('m') ? MIB : KIB)));
  const disks: [string, number, number, string][] = [['/dev/sda1', DISK, used, '/']];
  if (options.operands.length === 0) disks.push(['tmpfs', 64 * MIB, 0, '/run']);
  const rows = disks.map(([name, size, taken, mount]) => [
    name,
    cell(size),
    cell(taken),
    cell(size - taken),
    `${Math.ceil((taken / size) * 100)}%`,
    mount,
  ]);
  const head = [
    'Filesystem',
    options.has('h') ? 'Size' : options.has('m') ? '1M-blocks' : '1K-blocks',
    'Used',
    options.has('h') ? 'Avail' : 'Available',
    'Use%',
    'Mounted on',
  ];
  const widths = head.map((word, i) =>
    Math.max(word.length, ...rows.map((row) => row[i]!.length), i === 0 ? 14 : i < 4 ? 5 : 0),
  );
  const line = (cells: string[]): string =>
    `${cells.map((text, i) => (i === 0 ? text.padEnd(widths[i]!) : i === 5 ? text : text.padStart(widths[i]!))).join(' ')}\n`;
  process.stdout.write([head, ...rows].map(line).join(''));
  return note(process, 'disk usage is not simulated. Only images count here, even on a full disk.');
};

/** Image sizes are known. The rest of the used space is attributed to the operating system. */
async function layersBytes({ host }: HostToolProcess): Promise<number> {
  const answer = await host.api.request({ method: 'GET', path: '/system/df' }).catch(() => null);
  return 2 * GIB + ((answer?.body as { LayersSize?: number } | null)?.LayersSize ?? 0);
}

export const id: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'ugGnr',
    long: { user: 'u', group: 'g', groups: 'G', name: 'n' },
  });
  const name = options.operands[0] ?? process.env.get('USER') ?? 'docker';
  if (name !== 'docker' && name !== 'root') return note(process, 'only the users docker and root are simulated.', 1);
  const number = name === 'root' ? 0 : 1000;
  const all = ['uid', 'gid', 'groups'].map((label) => `${label}=${number}(${name})`).join(' ');
  process.stdout.write(`${['u', 'g', 'G'].some(options.has) ? (options.has('n') ? name : number) : all}\n`);
  return 0;
};
