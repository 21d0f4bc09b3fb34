/** Describes a container to the guest. */
import { DEFAULT_PATH } from '../../engine/runtime/copied-command.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { homeOf, identityOf } from '../../lib/accounts.ts';
import { originOf } from '../catalogue/metadata.ts';
import type { Start } from './bridge.ts';
import type { NodeCommand } from './command-line.ts';

const NEWEST_VERSION = '26';

/** Simplified: every version of Node.js behaves alike, and the parts of its number that the tag omits are 0. */
export function startEvent(context: ProgramContext, { env, modules: _, ...command }: NodeCommand, pid: number): Start {
  const { config, hostname, image } = context;
  const { user, group } = identityOf(config.user);
  const [tagged] = (image && originOf(image).repository === 'node' && /^\d+(\.\d+)*/.exec(originOf(image).tag)) || [
    NEWEST_VERSION,
  ];
  const version = `${tagged}.0.0`.split('.', 3).join('.');
  const usual = { PATH: DEFAULT_PATH, HOSTNAME: hostname, HOME: homeOf(config.user), NODE_VERSION: version };
  const given = [...config.env, ...env].filter((entry) => entry.includes('=')).map((entry) => entry.split(/=(.*)/s, 2));
  return {
    kind: 'start',
    ...command,
    env: { ...usual, ...Object.fromEntries(given) },
    cwd: config.workingDir || '/',
    hostname,
    pid,
    user: { name: user.name, uid: Number(user.number), gid: Number(group.number) },
    version: `v${version}`,
    arch: context.architecture === 'aarch64' ? 'arm64' : 'x64',
    isTty: context.tty,
  };
}
