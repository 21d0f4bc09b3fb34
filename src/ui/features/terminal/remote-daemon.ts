/** Finds the machine to which `DOCKER_HOST` sends a docker command, as after `eval $(docker-machine env m1)`. */
import type { MachineView } from '../../../protocol/snapshot.ts';
import type { EnteredCommand } from './last-commands.ts';

/** Matches a line that begins with the docker client, unless a global flag may name another daemon. */
const DOCKER_COMMAND = /^docker(-compose)? +[a-z]/;

/** Returns undefined if the command stays on its own host, or if that is not certain. */
export function remoteDaemonOf(
  { host, text }: EnteredCommand,
  endpoint: string | undefined,
  machines: readonly Pick<MachineView, 'name' | 'address'>[],
): string | undefined {
  if (!endpoint || !DOCKER_COMMAND.test(text.trim())) return undefined;
  const named = endpoint.replace(/^(\w+:\/\/)?([^@]*@)?|:\d+$/g, '');
  return machines.find(({ name, address }) => name !== host && [name, address].includes(named))?.name;
}
