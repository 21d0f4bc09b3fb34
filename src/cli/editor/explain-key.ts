/** Finds the key at a place in a stack file, and the help of the flag that does the same. */
import { SERVICE_FLAGS } from '../../docker/stack-keys.ts';
import type { StackKey, WordHelp } from '../../protocol/word-help.ts';
import { keyAt } from '../compose/complete-text.ts';
import { isIgnoredProperty } from '../compose/property-notes.ts';
import type { Command } from '../docker/command.ts';
import { flagHelp } from '../docker/describe-word.ts';
import { networkCreate } from '../docker/network/create.ts';
import { createCommand } from '../docker/service/create.ts';

/** The flags of `docker network create`, by their key in a network. */
const NETWORK_FLAGS = new Map(
  Object.entries({
    attachable: 'attachable',
    driver: 'driver',
    driver_opts: 'opt',
    internal: 'internal',
    'ipam.config.-.subnet': 'subnet',
    'ipam.driver': 'ipam-driver',
    labels: 'label',
  }),
);

/** Returns null unless the offset is in a key that a stack file allows there. */
export function explainKey(text: string, at: number): StackKey | null {
  const key = keyAt(text, at);
  if (!key) return null;
  const [section, , ...inner] = key.path;
  const isService = section === 'services';
  const help = isService
    ? helpOf(createCommand, 'docker service create', SERVICE_FLAGS.get(inner.join('.')))
    : section === 'networks'
      ? helpOf(networkCreate, 'docker network create', NETWORK_FLAGS.get(inner.join('.')))
      : null;
  return { ...key, path: key.path.join('.'), help, isIgnored: isService && isIgnoredProperty(inner[0] ?? '') };
}

function helpOf({ flags }: Command, path: string, name: string | undefined): WordHelp | null {
  const flag = flags.find((one) => one.name === name);
  return flag ? flagHelp(flag, path) : null;
}
