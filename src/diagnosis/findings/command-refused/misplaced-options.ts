/** Maps options of `docker run` to their `docker service` counterparts, to explain an "unknown flag" error. */

/** The spellings of an option of `docker run`, and its counterparts for a new service and for an update. */
const COUNTERPARTS: readonly (readonly [given: string, create: string, update?: string])[] = [
  ['-v --volume', '--mount source=VOLUME,target=PATH', '--mount-add'],
  ['-p -P --port --expose', '--publish', '--publish-add'],
  ['-e', '--env', '--env-add'],
  ['--link --net', '--network', '--network-add'],
  ['--add-host', '--host', '--host-add'],
  ['--restart', '--restart-condition any'],
  ['-m --memory', '--limit-memory'],
  ['--cpus', '--limit-cpu'],
];

/** Returns the option that does the same for this command, or the command that has the option. */
export function counterpartOf(command: string, option: string): { option?: string; command?: string } | null {
  if (/^docker (container )?(run|create)$/.test(command))
    return /^--(replicas|constraint|mode|secret)$/.test(option) ? { command: 'docker service create' } : null;
  const isUpdate = command === 'docker service update';
  if (!isUpdate && command !== 'docker service create') return null;
  if (/^(-i|--interactive|--rm|--privileged|--device)$/.test(option)) return { command: 'docker run' };
  const [, create, update] = COUNTERPARTS.find(([given]) => given.split(' ').includes(option)) ?? [];
  return create ? { option: (isUpdate && update) || create } : null;
}
