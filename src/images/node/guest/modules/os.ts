import { call, started } from '../core/host.ts';
import { SIGNALS } from './signals.ts';

function addressOf(cidr: string, mac: string, internal: boolean): object {
  const [address, length] = cidr.split('/');
  const bytes = [0, 8, 16, 24].map((start) => 256 - 2 ** (8 - Math.max(0, Math.min(8, Number(length) - start))));
  return { address, netmask: bytes.join('.'), family: 'IPv4', mac, internal, cidr };
}

const homedir = (): string => process.env.HOME ?? (started.user.uid === 0 ? '/root' : `/home/${started.user.name}`);

function cpus(): object[] {
  const cpu = (): object => ({ model: 'Virtual CPU', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } });
  return Array.from({ length: call('system').cpus }, cpu);
}

export default {
  EOL: '\n',
  devNull: '/dev/null',
  constants: { signals: SIGNALS },
  hostname: (): string => started.hostname,
  platform: (): string => 'linux',
  type: (): string => 'Linux',
  arch: (): string => started.arch,
  machine: (): string => (started.arch === 'arm64' ? 'aarch64' : 'x86_64'),
  endianness: (): string => 'LE',
  release: (): string => call('system').release,
  uptime: (): number => call('system').uptimeSeconds,
  loadavg: (): number[] => Array(3).fill(call('system').load),
  cpus,
  availableParallelism: (): number => call('system').cpus,
  totalmem: (): number => call('system').totalBytes,
  freemem: (): number => call('system').freeBytes,
  tmpdir: (): string => process.env.TMPDIR ?? '/tmp',
  homedir,
  userInfo(): object {
    const { name, uid, gid } = started.user;
    return { uid, gid, username: name, homedir: homedir(), shell: '/bin/sh' };
  },
  networkInterfaces: (): object => ({
    lo: [addressOf('127.0.0.1/8', '00:00:00:00:00:00', true)],
    ...Object.fromEntries(call('interfaces').map(({ name, address, mac }) => [name, [addressOf(address, mac, false)]])),
  }),
};
