/**
 * The hosts of a real Docker Swarm on this machine, by the tool that `SWARMSCOPE_REAL_SWARM` names: a daemon each, in a network of their own. The tool knows
 * `up N`, `form M`, `docker I ...`, `kill I`, `start I`, `down`, and keeps the sockets of the daemons below `REAL_SWARM`.
 */
import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const tool = process.env.SWARMSCOPE_REAL_SWARM;

/** Can there be a real swarm here? */
export const hasRealHosts = tool !== undefined;

/** Runs the tool to its end; throws when it fails, with what it said as `stderr`. */
function run(...args: string[]): string {
  if (tool === undefined) throw new Error('SWARMSCOPE_REAL_SWARM names no tool that raises a real swarm');
  return execFileSync(tool, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}

/** Fresh hosts `node1` ... in one swarm, of which the first are managers. */
export function raiseSwarm({ hosts, managers }: { hosts: number; managers: number }): void {
  run('up', String(hosts));
  run('form', String(managers));
}

export const endSwarm = (): void => void run('down');

/** What the docker command prints on a host. */
export const docker = (host: number, ...args: string[]): string => run('docker', String(host), ...args);

/** Everything on the host ends at once, and nothing reaches it any more. */
export const powerOff = (host: number): void => void run('kill', String(host));

/** A daemon that was killed may need more than one try to come up. */
export function powerOn(host: number): void {
  for (let attempt = 1; ; attempt++) {
    try {
      run('start', String(host));
      return;
    } catch (error) {
      if (attempt === 3) throw error;
    }
  }
}

/** Where the daemon of a host listens. */
export const socketOf = (host: number): string =>
  join(process.env.REAL_SWARM ?? join(tmpdir(), 'real-swarm'), `n${host}`, 'docker.sock');
