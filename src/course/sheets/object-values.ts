/** Finds the simulated node, container, service, task or network that replaces an id or placeholder in a lab sheet. */
import { t } from '@lingui/core/macro';
import { hostNamedIn, type Replacement, simulatedHostName, type WordInContext } from './swarm-values.ts';

const KINDS = ['container', 'task', 'node', 'service', 'network', 'stack'] as const;
type ObjectKind = (typeof KINDS)[number] | 'any';

interface Candidate {
  value: string;
  label: string;
  /** Its possible names in a printed row, the most exact first. */
  names: string[];
}

/** Captures the kind of object, the verb, and the words that follow it. */
const COMMAND_ON_OBJECT =
  /.*\bdocker (?:(node|service|container|network|stack) )?(inspect|update|promote|demote|rm|ps|logs|scale|services|rollback|exec|kill|stop|start|restart|top|attach|pause|commit|cp|diff) ([^|;]* )?$/;
/** Matches the flags that do not take the next word as their value. */
const SWITCHES = /^(-[a-z]{2,}|-[fdqit]|--(force|pretty|detach|follow|no-trunc|rollback)|.*=.*)$/;

/** Returns the kind of existing object that a command expects next, such as `node` after `docker node rm `, or null. */
export function objectKindAfter(before: string, written: string): ObjectKind | null {
  if (/node\.(id|hostname) ?[!=]= ?$/.test(before)) return 'node';
  const [, group, verb, rest = ''] = COMMAND_ON_OBJECT.exec(before) ?? [];
  const words = rest.split(' ').filter(Boolean);
  const last = words.at(-1) ?? '';
  if (!verb || (last.startsWith('-') && !SWITCHES.test(last))) return null;
  if (verb === 'exec' && words.some((word) => !word.startsWith('-'))) return null;
  if (verb === 'cp' && !/container|^[\da-f]+$/i.test(written)) return null;
  if (group) return group as ObjectKind;
  return verb === 'inspect' ? (KINDS.find((kind) => written.toLowerCase().includes(kind)) ?? 'any') : 'container';
}

/** Returns the replacement for an object's id or placeholder. `row` is what the sheet prints beside the author's id. */
export function objectValue(context: WordInContext, kind: ObjectKind, row: readonly string[]): Replacement {
  const candidates = candidatesOf(kind, context);
  // A candidate matches if the row or the word has its name: the task (`web.1`), else the service, else the image.
  const clues = [...row, context.written].flatMap((word) => [simulatedHostName(word, context), ...taskNames(word)]);
  if (kind === 'node') clues.push(hostNamedIn(context) ?? '');
  const bestMatch = [0, 1, 2].map((rank) => candidates.find(({ names }) => clues.includes(names[rank]!))).find(Boolean);
  const namesService = /^[\w-]+\.\w+\.[a-z\d]{25}$/.test(context.written);
  const onlyCandidate = candidates.length === 1 && row.length === 0 && !namesService ? candidates[0] : undefined;
  // If the container does not run on this host, the user is told where tasks do run.
  const otherHosts = [
    ...new Set(
      context.snapshot.tasks
        .filter(({ state, serviceName }) => state === 'running' && (row.length === 0 || clues.includes(serviceName)))
        .map(({ machine }) => machine),
    ),
  ].filter((host) => host !== null);
  const hosts = otherHosts.join(', ');
  const isElsewhere = kind === 'container' && hosts !== '' && (row.length > 0 ? !bestMatch : candidates.length === 0);
  return {
    ...(isElsewhere && {
      why: t`No such container runs on this host. Choose one of these hosts: ${hosts}.`,
      hosts: otherHosts,
    }),
    // Containers come and go, so the same placeholder means another one in another command.
    ...(kind === 'container' && { key: `${context.daemon} ${context.before}${context.written}` }),
    value: candidates.some(({ value }) => value === context.written)
      ? context.written
      : ((bestMatch ?? onlyCandidate)?.value ?? null),
    choices: candidates.map(({ value, label }) => ({ value, label })),
  };
}

/** `web.1.ID` gives `web.1` and `web`. */
const taskNames = (name: string): string[] => [2, 1].map((count) => name.split('.', count).join('.'));

export function candidatesOf(kind: ObjectKind, context: WordInContext): Candidate[] {
  const { nodes, services, tasks, machines, networks = [] } = context.snapshot;
  const named = (name: string, value = name): Candidate => ({ value, label: name, names: [name] });
  switch (kind) {
    case 'node':
      return nodes.map(({ id, machine }) => named(machine, /node\.id\W+$/.test(context.before) ? id : machine));
    case 'service':
      return services.map(({ name }) => named(name));
    case 'stack':
      return [...new Set(services.flatMap(({ stack }) => stack ?? []))].map((name) => named(name));
    case 'network':
      // Nothing can be attached to the ingress network.
      return networks
        .filter(({ ingress }) => !ingress || !context.before.includes('--net'))
        .map(({ name }) => named(name));
    case 'task':
      return tasks
        .filter(({ desiredState }) => desiredState === 'running')
        .map(({ id, serviceName, slot }) => named(`${serviceName}.${slot}`, id));
    case 'container':
      return (machines.find(({ name }) => name === context.daemon)?.containers ?? [])
        .filter(({ state }) => state === 'running' || / (rm|start) $/.test(context.before))
        .filter(({ taskId }) => taskId !== null || !context.command.includes('/run/secrets'))
        .map(({ id, name, image }) => ({
          value: id.slice(0, 12),
          label: taskNames(name)[0]!,
          names: [...taskNames(name), image.replace(/:latest.*|@.*/, '')],
        }));
    case 'any':
      return KINDS.slice(0, -1).flatMap((one) => candidatesOf(one, context));
  }
}
