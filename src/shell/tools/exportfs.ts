/**
 * `exportfs`, and the unit of a host's NFS server. Sources: `exportfs(8)` and `exports(5)` of nfs-utils.
 *
 * Simplified: the server is installed on every host, and runs from the first `exportfs` or `systemctl start`. A reboot
 * keeps its table instead of reading `/etc/exports` again. Of the options, only `rw` and `fsid=0` have an effect.
 */
import { readOptions } from '../../lib/text/getopt.ts';
import type { NfsExport } from '../../protocol/host-files.ts';
import { resolvePath } from '../os/paths.ts';
import type { Process, Program } from '../process.ts';
import { localMachine } from './local-machine.ts';
import { fail } from './tool-input.ts';

const EXPORTS = '/etc/exports';
const KEYWORD =
  /^(r[ow]|a?sync|(no_)?(root_squash|all_squash|subtree_check|wdelay|acl|auth_nlm|pnfs)|(in)?secure(_locks)?|(no)?(hide|crossmnt)|nordirplus|security_label|(fsid|anon[ug]id|sec|xprtsec|refer|replicas|reexport)=.+|(mp|mountpoint)(=.+)?)$/;
/** Everyone, a host, or a network with its prefix length. */
const CLIENT = /^(\*|[\w.-]+|[\d.]+\/\d+)$/;

export const NFS_UNIT = /^nfs(-kernel)?-server(\.service)?$/;
export const NFS_VERB = /^(start|stop|restart|reload|status|is-active)$/;

export const exportfs: Program = async (process) => {
  const read = readOptions(process.args, { short: 'afirsuvo:' });
  if (!read.ok) return fail(process, 'swarmscope', `exportfs ${read.error.option} is not simulated.`);
  const machine = localMachine(process, 'exportfs');
  if (!machine) return 1;
  const { has, value, operands } = read.options;
  const { running = true, exports: before = [] } = machine.nfsServer() ?? {};
  const isAll = has('a') || has('r');
  if (!isAll && operands.length === 0) {
    if (!has('f')) for (const one of before) process.stdout.write(listed(one, has('v') || has('s')));
    return 0;
  }
  const malformed = operands.find((word) => !word.includes(':/'));
  if (malformed !== undefined) return fail(process, 'exportfs', `Invalid exporting option: ${malformed}`);
  const lines = operands.map((word) =>
    word.replace(/^(.*?):(.*)$/, (_, to, path) => `${path} ${to}(${value('o') ?? ''})`),
  );
  const { exports, status } = checked(process, isAll ? configuredLines(process) : lines, has('u'));
  const isKept = (old: NfsExport): boolean =>
    !exports.some((one) => one.path === old.path && one.client === old.client);
  const kept = has('r') || (isAll && has('u')) ? [] : before.filter(isKept);
  if (has('v') && !has('u'))
    for (const { client, path } of exports) process.stdout.write(`exporting ${client}:${path}\n`);
  machine.setNfsServer({ running, exports: has('u') ? kept : [...kept, ...exports] });
  return status;
};

/** Runs a verb of `systemctl` on the server's unit. It exports what `/etc/exports` lists, and starts despite errors. */
export function actOnNfsUnit(process: Process, verb: string): number {
  const machine = localMachine(process, 'systemctl');
  if (!machine) return 1;
  const running = machine.nfsServer()?.running ?? false;
  if (verb === 'status' || verb === 'is-active') {
    process.stdout.write(`${running ? 'active' : 'inactive'}\n`);
    return running ? 0 : 3;
  }
  if (verb === 'stop') machine.setNfsServer({ running: false, exports: [] });
  else if (verb !== 'start' || !running)
    machine.setNfsServer({ running: true, exports: checked(process, configuredLines(process), false).exports });
  return 0;
}

function configuredLines({ host: { files } }: Process): string[] {
  const more = (files.list(`${EXPORTS}.d`) ?? []).filter((name) => name.endsWith('.exports'));
  return [EXPORTS, ...more.map((name) => `${EXPORTS}.d/${name}`)].flatMap((path) =>
    (files.read(path) ?? '').replaceAll('\\\n', ' ').split('\n'),
  );
}

/** Reads `PATH [-OPTIONS] CLIENT(OPTIONS)...`. Options after a space apply to everyone, not to the client before it. */
function entriesOf(line: string): NfsExport[] {
  const [path, ...words] = line.replace(/#.*/, '').match(/"[^"]*"|\S+/g) ?? [];
  if (path === undefined) return [];
  const defaults = words[0]?.startsWith('-') ? words.shift()!.slice(1) : '';
  return (words.length > 0 ? words : ['*']).map((word) => {
    const [, client, own = ''] = /^([^(]*)\((.*)\)$/.exec(word) ?? [word, word];
    const given = `${defaults},${own}`.split(',').filter(Boolean);
    const access = given.findLast((one) => /^r[ow]$/.test(one)) ?? 'ro';
    const options = [access, ...given.filter((one) => !/^r[ow]$/.test(one))];
    return { path: resolvePath('/', path.replaceAll('"', '')), client: client || '*', options };
  });
}

/** Returns the valid entries, and reports the others. */
function checked(
  process: Process,
  lines: readonly string[],
  isRemoval: boolean,
): { exports: NfsExport[]; status: number } {
  const entries = lines.flatMap(entriesOf);
  if (isRemoval) return { exports: entries, status: 0 };
  const exports = entries.filter((entry) => {
    const problem = problemOf(process, entry);
    if (problem !== null) process.stderr.write(`${problem}\n`);
    return problem === null;
  });
  if (exports.some(({ options }) => options[0] === 'rw' && !options.includes('no_root_squash')))
    process.stderr.write(
      'swarmscope: owners are not simulated, so root_squash denies no write, as it might on a real server.\n',
    );
  return { exports, status: exports.length < entries.length ? 1 : 0 };
}

function problemOf({ host }: Process, { path, client, options }: NfsExport): string | null {
  const unknown = options.find((option) => !KEYWORD.test(option));
  if (unknown !== undefined) return `exportfs: ${EXPORTS}: unknown keyword "${unknown}"`;
  if (!host.files.isDirectory(path)) return `exportfs: Failed to stat ${path}: No such file or directory`;
  if (path === '/') return 'swarmscope: an export of / is not simulated. Export a folder below it.';
  if (CLIENT.test(client)) return null;
  return `swarmscope: the client ${client} is not simulated. Use *, a host, or a network such as 192.168.99.0/24.`;
}

function listed({ path, client, options }: NfsExport, isVerbose: boolean): string {
  const place = path.length > 14 ? `${path}\n\t\t` : `${path.padEnd(14)}\t`;
  return `${place}${client === '*' ? '<world>' : client}${isVerbose ? `(${options.join(',')})` : ''}\n`;
}
