/**
 * `systemctl` and `service`. Starting docker reads `/etc/docker/daemon.json`. An invalid file leaves the daemon stopped,
 * as on a real host.
 * Simplified: docker is the only unit, and it is always enabled. A change to another unit succeeds with a note.
 */

import { installedPackages } from '../os/missing-commands.ts';
import type { Machine } from '../process.ts';
import { DAEMON_JSON, readDaemonJson, unsimulatedKeys } from './daemon-json.ts';
import { recordFailedStart, UNIT } from './daemon-log.ts';
import { NO_RELOAD } from './daemon-signals.ts';
import { actOnNfsUnit, NFS_UNIT, NFS_VERB } from './exportfs.ts';
import { localMachine } from './local-machine.ts';
import { onHost } from './on-host.ts';
import { fail, type HostTool, type HostToolProcess, note } from './tool-input.ts';

const POLL_MS = 100;
const NOT_RUNNING = 3;
/** For each state of the daemon: systemd's state, its sub-state, and the exit status of `status` and `is-active`. */
const UNIT_STATES = {
  running: ['active', 'running', 0],
  starting: ['activating', 'start', NOT_RUNNING],
  stopped: ['inactive', 'dead', NOT_RUNNING],
} as const;
const NO_UNIT = 5;
/** Exists while the host is in a swarm. */
const SWARM_STATE = '/var/lib/docker/swarm/docker-state.json';

const CHANGES = ['start', 'stop', 'restart', 'try-restart', 'reload', 'enable', 'disable', 'unmask'];
const QUERIES = ['status', 'is-active', 'is-enabled'];
const OTHER_VERBS =
  /^(|(list|is|set|get|show|reload|try|force|add)-.*|cat|show|edit|kill|mask|reenable|preset|revert|link|isolate|clean|freeze|thaw|help|suspend|hibernate|rescue)$/;
const SYSTEM_UNITS =
  /^(containerd|sshd?|cron|r?syslog|networking|NetworkManager|systemd-.*|ufw|firewalld|iptables|nftables|apparmor|chronyd?|ntpd?|rpcbind|nfs.*)$/;

/** `systemctl restart docker` */
export const systemctl: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'ql',
    long: { quiet: 'q', now: 'N', full: 'l', 'no-pager': 'l' },
  });
  const [verb = '', ...names] = options.operands;
  if (/^(reboot|poweroff|halt)$/.test(verb) && process.run) {
    const { stdin, stdout, stderr, signal } = process;
    return process.run(verb, { stdin, stdout, stderr, signal });
  }
  if (/^(daemon-reload|daemon-reexec|reset-failed)$/.test(verb))
    return note(process, `systemctl ${verb} has no effect: unit files are not simulated.`);
  if (![...CHANGES, ...QUERIES].includes(verb))
    return OTHER_VERBS.test(verb)
      ? note(process, `systemctl ${verb || 'list-units'} is not simulated.`, 1)
      : process.complain(`Unknown command verb ${verb}.`);
  if (names.length === 0) return note(process, `name a unit, as in: systemctl ${verb} docker`, 1);
  // `enable --now` also starts the unit, and `disable --now` also stops it.
  const nowVerb = options.has('N') ? { enable: 'start', disable: 'stop' }[verb] : undefined;
  let status = 0;
  for (const unit of new Set(names.map((name) => name.replace(/\.(service|socket)$/, '')))) {
    if (unit !== 'docker') status = otherUnit(process, nowVerb ?? verb, unit) || status;
    else
      for (const step of nowVerb ? [verb, nowVerb] : [verb])
        status = (await docker(process, step, options.has('q'))) || status;
  }
  return status;
};

/** `service docker restart` */
export const service: HostTool = (process) =>
  systemctl(onHost('systemctl', { ...process, args: process.args.toReversed() }));

function otherUnit(process: HostToolProcess, verb: string, unit: string): number {
  if (NFS_UNIT.test(unit) && NFS_VERB.test(verb)) return actOnNfsUnit(process, verb);
  const { files } = process.host;
  const mayExist =
    SYSTEM_UNITS.test(unit) ||
    installedPackages(files).length > 0 ||
    [unit, `${unit}.service`].some((name) => files.read(`/etc/systemd/system/${name}`) !== null);
  if (!mayExist) return fail(process, `Failed to ${verb} ${unit}.service`, `Unit ${unit}.service not found.`, NO_UNIT);
  return CHANGES.includes(verb)
    ? note(process, `${verb} has no effect on ${unit}: only docker and the NFS server are simulated.`)
    : note(process, `${unit} has no state: only docker and the NFS server are simulated.`, 1);
}

async function docker(process: HostToolProcess, verb: string, isQuiet: boolean): Promise<number> {
  const machine = localMachine(process, 'systemctl');
  if (!machine) return 1;
  const { daemon } = machine.state();
  const isUp = daemon !== 'stopped';
  const [state, detail, code] = UNIT_STATES[daemon];
  const answer = (text: string, status: number): number => {
    if (!isQuiet) process.stdout.write(`${text}\n`);
    return status;
  };
  switch (verb) {
    case 'status':
      return answer(
        `${isUp ? '●' : '○'} ${UNIT}\n     Loaded: loaded (/lib/systemd/system/docker.service; enabled)\n     Active: ${state} (${detail})`,
        code,
      );
    case 'is-active':
      return answer(state, code);
    case 'is-enabled':
      return answer('enabled', 0);
    case 'enable':
    case 'disable':
    case 'unmask':
      return note(process, `${verb} has no effect: docker always starts with its host.`);
    case 'reload':
      return note(process, NO_RELOAD, 1);
    case 'stop':
      return reportResult(process, isUp ? machine.act('daemon-stop') : null);
    default:
      // `start` of a running daemon and `try-restart` of a stopped one change nothing.
      return verb === (isUp ? 'start' : 'try-restart') ? untilStarted(process, machine) : start(process, machine);
  }
}

async function start(process: HostToolProcess, machine: Machine): Promise<number> {
  const { host } = process;
  const text = host.files.read(DAEMON_JSON);
  const settings = readDaemonJson(text, host.files.read(SWARM_STATE) !== null);
  if (!settings.ok) {
    if (machine.state().daemon !== 'stopped') machine.act('daemon-stop');
    recordFailedStart(host, settings.message);
    process.stderr.write(
      'Job for docker.service failed because the control process exited with error code.\n' +
        'See "systemctl status docker.service" and "journalctl -xeu docker.service" for details.\n',
    );
    return fail(process, 'dockerd', settings.message);
  }
  const ignored = unsimulatedKeys(text);
  if (ignored.length > 0)
    note(process, `these keys of ${DAEMON_JSON} are not checked and have no effect: ${ignored.join(', ')}`);
  if (settings.value.liveRestore)
    note(process, 'live-restore only rules out swarm mode here. Containers still stop with the daemon.');
  const why = machine.startDaemon(settings.value);
  return why === null ? untilStarted(process, machine) : reportResult(process, why);
}

async function untilStarted({ host, signal }: HostToolProcess, machine: Machine): Promise<number> {
  while (machine.state().daemon === 'starting' && !signal.aborted) await host.clock.sleep(POLL_MS, signal);
  return 0;
}

const reportResult = (process: HostToolProcess, why: string | null): number =>
  why === null ? 0 : process.complain(why);
