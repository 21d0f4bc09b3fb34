/** The settings that a question can change, each with its values and their commands. Those that mattered come first. */

import { plural, t } from '@lingui/core/macro';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import { commandToSet, durationValue, SETTINGS, type Setting } from '../../../protocol/settings.ts';
import { type Circumstances, MAX_MANAGERS, type ServiceSettings } from '../../../protocol/what-if.ts';
import { exportCommand } from '../../../stacks/recreate/export-command.ts';

export interface Choice {
  value: string;
  label: string;
  lines: readonly string[];
}

export interface Offer {
  /** The setting's name, and that of its service. */
  id: string;
  /** Completes "What if … had been". */
  label: string;
  /** The value that it has. */
  now: string;
  /** Names a number where it stands alone, as above a column. */
  counted?(count: number): string;
  /** The first is the one to begin with. */
  choices: readonly Choice[];
  /** A sentence on what the setting does. */
  about: string;
  /** What a choice costs in other situations. It continues a sentence. */
  catchOf?(value: string): string | undefined;
  /** It has had a say in what happened. */
  hasMattered: boolean;
  isSimulatorOnly?: true;
  /** Another situation, in which the setting has a cost. `when` completes the question. */
  price?: { when: string; about: string; lines: readonly string[] };
}

/** A menu with the settings of more services would be too long to read. */
const MAX_SERVICES = 3;

/** `asked` is the id of a setting to offer even if the action leaves its service alone. */
export function offersFor(circumstances: Circumstances, asked?: string): Offer[] {
  const { run, services } = circumstances;
  const involved = services.filter(({ name }) => run.disturbed.includes(name) || run.hit.includes(name));
  const storesFirst = involved.toSorted((a, b) => b.volumes.length - a.volumes.length);
  const chosen = (involved.length > 0 ? storesFirst : services).slice(0, MAX_SERVICES);
  const named = services.filter(({ name }) => name === asked?.split(' ')[1]);
  const ofServices = [...new Set([...chosen, ...named])].flatMap((service) => serviceOffers(service, circumstances));
  const ofSwarm = [heartbeatOffer(circumstances), managersOffer(circumstances), spreadOffer(circumstances)];
  const known = [...ofSwarm, ...ofServices];
  const further = run.settings.flatMap((setting) =>
    known.some(({ id }) => id === idOf(setting)) ? [] : plainOffer(setting),
  );
  const first = likeliest(circumstances);
  const rank = ({ id, hasMattered }: Offer): number => (id.split(' ')[0] === first ? 0 : hasMattered ? 1 : 2);
  return [...known, ...further].filter(({ choices }) => choices.length > 0).sort((a, b) => rank(a) - rank(b));
}

/** Returns the name of the setting that most people would ask about first. */
function likeliest({ run: { figures, data, failedNodes, update, settings } }: Circumstances): string {
  if (data.some(({ is }) => is !== 'split')) return 'volume';
  if ('leaderless' in figures) return 'managers';
  if (update) return update === 'completed' ? 'update-order' : 'update-failure-action';
  if (figures.recovered === null && settings.some(({ name }) => name === 'constraint')) return 'constraint';
  return failedNodes.length > 0 || figures.falseAlarms ? 'heartbeat' : 'restart-delay';
}

const idOf = ({ name, object }: Setting): string =>
  name === 'dispatcher-heartbeat' ? 'heartbeat' : `${name} ${object}`.trim();

const secondsText = (seconds: number): string =>
  seconds < 60 ? `${seconds} s` : spanText(seconds * 1e6).replace(/ 0 s$/, '');

/** Lists values in seconds, the first one first, without the one that the setting has. */
function durations(values: readonly number[], now: number, command: (value: string) => string): Choice[] {
  return values
    .filter((value) => value !== now)
    .map((value) => ({
      value: String(value),
      label: secondsText(value),
      lines: [command(durationValue(value * 1e6))],
    }));
}

function words(
  values: readonly (string | number)[],
  now: string | number,
  command: (value: string) => string,
): Choice[] {
  return [...new Set(values)]
    .filter((value) => value !== now)
    .map((value) => ({ value: String(value), label: String(value), lines: [command(String(value))] }));
}

function heartbeatOffer({ heartbeat, nodes, run }: Circumstances): Offer {
  const managers = nodes.filter(({ role }) => role === 'manager');
  const worker = nodes.findLast(({ role, isUp }) => role === 'worker' && isUp)?.name;
  return {
    id: 'heartbeat',
    label: t`the heartbeat period`,
    now: secondsText(heartbeat),
    choices: durations([1, 2, 5, 10, 30], heartbeat, (value) => `docker swarm update --dispatcher-heartbeat ${value}`),
    about: t`The leader gives up on a node after three missed heartbeats.`,
    catchOf: (value) =>
      Number(value) < heartbeat ? t`on a slow link, a working node is sooner marked Down by mistake.` : undefined,
    hasMattered: run.failedNodes.length > 0 || run.settings.some(({ name }) => name === 'dispatcher-heartbeat'),
    ...(worker && {
      price: {
        when: t`the link to ${worker} became slow`,
        about: t`Each message now takes 0.8 to 1.6 s. A late heartbeat looks like a missing one.`,
        lines: managers.map(({ name }) => `!link-quality ${worker} ${name} delayMs=800 jitterMs=800`),
      },
    }),
  };
}

function managersOffer(circumstances: Circumstances): Offer {
  const { nodes, run } = circumstances;
  const now = nodes.filter(({ role }) => role === 'manager').length;
  const nextOdd = now + 1 + (now % 2);
  const counts = Array.from({ length: MAX_MANAGERS }, (_, index) => index + 1).filter((count) => count !== now);
  return {
    id: 'managers',
    label: t`the number of managers`,
    now: String(now),
    counted: (count) => plural(count, { one: '# manager', other: '# managers' }),
    choices: counts
      .sort((a, b) => Number(b === nextOdd) - Number(a === nextOdd))
      .map((count) => ({
        value: String(count),
        label: String(count),
        lines: managerLines(count - now, circumstances),
      })),
    about:
      typeof run.figures.leaderless === 'number'
        ? t`The first manager to time out starts the election. It needs the votes of a majority, the dead ones counted.`
        : t`A leader needs the votes of a majority of all managers, the dead ones included.`,
    hasMattered: 'leaderless' in run.figures,
  };
}

/** The nodes that the action hits keep their role where they can, so that it stays the same action. */
function managerLines(more: number, { nodes, hosts, targets, leader }: Circumstances): string[] {
  const isTarget = (name: string): number => Number(targets.includes(name));
  const withRole = (wanted: string): string[] => nodes.filter(({ role }) => role === wanted).map(({ name }) => name);
  if (more < 0) {
    const followers = withRole('manager').filter((name) => name !== leader);
    const demoted = followers.reverse().sort((a, b) => isTarget(a) - isTarget(b));
    return [`docker node demote ${demoted.slice(0, -more).join(' ')}`];
  }
  const isUp = (name: string): boolean => nodes.some((node) => node.name === name && node.isUp);
  const promoted = withRole('worker')
    .filter((name) => isUp(name) && !isTarget(name))
    .slice(0, more);
  const names = Array.from({ length: hosts.length + more }, (_, index) => `node${hosts.length + index + 1}`);
  const address = (nodes.find(({ name }) => name === leader) ?? nodes[0])?.address;
  const join = `docker swarm join --token $(docker swarm join-token -q manager) ${address}:2377`;
  return [
    ...(promoted.length > 0 ? [`docker node promote ${promoted.join(' ')}`] : []),
    ...names
      .filter((name) => !hosts.includes(name))
      .slice(0, more - promoted.length)
      .flatMap((name) => [`docker-machine create ${name}`, `docker-machine ssh ${name} ${join}`]),
  ];
}

/** The shortest election timeout, in ticks. */
const ELECTION_TICKS = 10;

function spreadOffer({ tick, electionSpread, run }: Circumstances): Offer {
  const [unit, perTick] = tick < 1 ? ['ms', Math.round(tick * 1000)] : ['s', tick];
  const range = (values: number): string => {
    const [from, to] = [ELECTION_TICKS * perTick, (ELECTION_TICKS + values - 1) * perTick];
    return values === 1 ? t`always ${from} ${unit}` : t`${from} to ${to} ${unit}`;
  };
  return {
    id: 'election-spread',
    label: t`the election timeouts`,
    now: range(electionSpread),
    choices: [1, 2, 5, 10, 30]
      .filter((values) => values !== electionSpread)
      .map((values) => ({ value: String(values), label: range(values), lines: [`!election-spread ${values}`] })),
    about: t`Followers that time out together split the vote, and must wait for another timeout.`,
    hasMattered: typeof run.figures.leaderless === 'number',
    isSimulatorOnly: true,
  };
}

function serviceOffers(service: ServiceSettings, { run, nodes, targets }: Circumstances): Offer[] {
  const { name, replicas, restartDelay, restartCondition, update, hasHealthCheck, ports, constraints, volumes } =
    service;
  const set = (flags: string): string => `docker service update ${flags} ${name}`;
  const option = (flag: string) => (value: string) => set(`--${flag} ${value}`);
  const isUpdated = run.update !== undefined && run.disturbed.includes(name);
  const offer = (setting: string, rest: Omit<Offer, 'id' | 'hasMattered'>, hasMattered = false): Offer => {
    const id = `${setting} ${name}`;
    return { id, hasMattered: hasMattered || run.settings.some((one) => idOf(one) === id), ...rest };
  };
  const [port] = ports;
  const url = `localhost:${port?.target}`;
  const check = `--health-cmd 'curl -f ${url} || wget -q -O /dev/null ${url}' --health-interval 2s`;
  const removal = constraints.map((value) => commandToSet({ name: 'constraint', object: name, value }, ''));
  const server = nodes.findLast((node) => node.isUp && !targets.includes(node.name));
  const otherMode = port?.mode === 'host' ? 'ingress' : 'host';
  return [
    offer('restart-delay', {
      label: t`the restart delay of ${name}`,
      now: secondsText(restartDelay),
      choices: durations([0, 1, 5, 15, 60], restartDelay, option('restart-delay')),
      about: t`A replacement waits for the restart delay, which keeps a broken program from restarting in a tight loop.`,
      catchOf: (value) => (value === '0' ? t`a broken program restarts in a tight loop.` : undefined),
    }),
    offer(
      'replicas',
      {
        label: t`the replicas of ${name}`,
        now: String(replicas),
        counted: (count) => plural(count, { one: '# replica', other: '# replicas' }),
        choices:
          replicas === null
            ? []
            : words([2 * replicas || 1, 1, 2, 3, 5, 10], replicas, (count) => `docker service scale ${name}=${count}`),
        about: t`A service needs a second replica to serve while one is missing. More replicas do not speed up a replacement.`,
        catchOf: (value) => (value === '1' ? t`nothing serves while a single replica is replaced.` : undefined),
      },
      run.disturbed.includes(name),
    ),
    offer('restart-condition', {
      label: t`the restart condition of ${name}`,
      now: restartCondition,
      choices: words(['none', 'on-failure', 'any'], restartCondition, option('restart-condition')),
      about: t`The restart condition decides which tasks are replaced when they end.`,
    }),
    ...(isUpdated
      ? [
          offer(
            'update-order',
            {
              label: t`the update order of ${name}`,
              now: update.order,
              choices: words(['start-first', 'stop-first'], update.order, option('update-order')),
              about: t`stop-first stops the old tasks before the new ones run. start-first starts the new tasks first.`,
            },
            true,
          ),
          offer(
            'update-parallelism',
            {
              label: t`the update parallelism of ${name}`,
              now: String(update.parallelism),
              choices: words([replicas || 1, 1, 2, 3], update.parallelism, option('update-parallelism')),
              about: t`The parallelism is the number of tasks that an update replaces at a time.`,
            },
            true,
          ),
          offer(
            'update-delay',
            {
              label: t`the update delay of ${name}`,
              now: secondsText(update.delay),
              choices: durations([10, 0, 2, 30], update.delay, option('update-delay')),
              about: t`The update delay is the time that an update waits after each batch of tasks.`,
            },
            true,
          ),
          offer(
            'update-failure-action',
            {
              label: t`the failure action of ${name}`,
              now: update.failureAction,
              choices: words(['rollback', 'pause', 'continue'], update.failureAction, option('update-failure-action')),
              about: t`The failure action decides what an update does when a new task fails.`,
            },
            run.update !== 'completed',
          ),
        ]
      : []),
    offer(
      'health-check',
      {
        label: t`the health check of ${name}`,
        now: hasHealthCheck ? t`on` : t`off`,
        choices: hasHealthCheck
          ? [{ value: 'off', label: t`off`, lines: [set('--no-healthcheck')] }]
          : port
            ? [{ value: 'on', label: t`on`, lines: [set(check)] }]
            : [],
        about: t`A task with a health check gets requests, and lets an update go on, only once it has passed.`,
      },
      isUpdated,
    ),
    offer('constraint', {
      label: t`the placement of ${name}`,
      now: constraints.join(', ') || t`anywhere`,
      choices:
        constraints.length > 0
          ? [{ value: 'none', label: t`anywhere`, lines: removal }]
          : [
              ...targets.slice(0, 1).map((node) => ({
                value: `==${node}`,
                label: t`only on ${node}`,
                lines: [set(`--constraint-add node.hostname==${node}`)],
              })),
              { value: 'worker', label: t`only on workers`, lines: [set('--constraint-add node.role==worker')] },
              { value: 'manager', label: t`only on managers`, lines: [set('--constraint-add node.role==manager')] },
            ],
      about: t`A task is replaced only on a node that meets its constraints.`,
    }),
    offer(
      'volume',
      {
        label: t`the volume of ${name}`,
        now: t`local`,
        choices:
          server && volumes.length > 0
            ? [{ value: 'shared', label: t`shared by NFS`, lines: sharingLines(service, server) }]
            : [],
        about: t`A local volume stays on its node. A shared one follows the task, as long as its server runs.`,
      },
      run.data.some((harm) => harm.service === name),
    ),
    offer('publish-mode', {
      label: t`the publishing mode of ${name}`,
      now: port?.mode ?? '',
      choices: port
        ? [
            {
              value: otherMode,
              label: otherMode,
              // In one update, the old tasks would still hold the port that the first new one needs.
              lines: [
                set(`--publish-rm mode=${port.mode},target=${port.target}`),
                set(`--publish-add mode=${otherMode},published=${port.published},target=${port.target}`),
              ],
            },
          ]
        : [],
      about: t`With ingress, every node accepts the port. In host mode only nodes with a task do, and each node can run only one.`,
    }),
  ];
}

function sharingLines({ name, volumes }: ServiceSettings, server: Circumstances['nodes'][number]): string[] {
  const folders = volumes.map(({ source }) => `/srv/${source}`);
  const mounts = volumes.map(
    ({ source, target }) =>
      `--mount-add src=${source}-nfs,dst=${target},volume-opt=type=nfs,volume-opt=device=:/srv/${source},volume-opt=o=addr=${server.address}`,
  );
  return [exportCommand(server.name, folders), `docker service update ${mounts.join(' ')} ${name}`];
}

/** Any other setting that the engine has reported is offered under the name of its option. */
function plainOffer(setting: Setting): Offer | [] {
  const { name: option, object, value, instead } = setting;
  if (option === 'force' || option === 't' || option === 'task-history-limit' || !setting.command) return [];
  const choices = words([instead, ...SETTINGS[option].tries], value, (to) => commandToSet(setting, to));
  return {
    id: idOf(setting),
    label: t`--${option} of ${object}`,
    now: value || t`not set`,
    choices: choices.map((choice) => ({ ...choice, label: choice.label || t`not set` })),
    about: '',
    hasMattered: true,
  };
}
