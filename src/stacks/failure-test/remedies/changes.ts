/** The changes to a stack file that may cure each problem, the best first. None repeats what the service has already. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { ProblemId } from '../../../protocol/stack-problems.ts';
import type { Edit } from '../../edit/edit-stack.ts';
import { hostFolderOf } from '../data-markers.ts';
import { newerTraefik } from '../failures/old-clients.ts';
import { versionAdvice } from '../failures/store-settings.ts';
import { isBehindTraefik } from '../routes.ts';
import { PIN, startsFirst } from '../subjects.ts';
import { at, type Change, literally, newVolumeName, type Option, type Patient, stopFirst, together } from './change.ts';
import { healthCheck, readinessCheck } from './health-checks.ts';

const NANOS = 1e9;

/** On one node, the old and the new task of a start-first update would meet in the same volume. */
function pin(one: Patient, node = one.home): Option {
  const { name, room } = one;
  const from = one.live[0]?.machine;
  if (!node || !from || room.every(({ machine }) => machine === from)) return false;
  return together(
    {
      label: t`Pin ${name} to ${node}`,
      summary: t`keeps the data, but does not survive ${node}`,
      words: t`Pin the service to the node that has its data. On your swarm, use that node's name.`,
      price: [
        t`${name} is down while ${node} is.`,
        ...(node === from ? [] : [t`The data of ${name} has to be copied from ${from} to ${node} first.`]),
      ],
      edits: [{ path: at(one, 'deploy.placement.constraints'), append: `node.hostname == ${node}` }],
    },
    stopFirst(one),
  );
}

/** A host folder may be shared storage on the user's nodes, where a pin would only cost the failover. */
function pinToVolume(one: Patient, node = one.home): Option {
  const own = one.baseline.markers.filter(({ serviceId }) => serviceId === one.id);
  const data = own.some(({ folder }) => folder) ? own.filter(({ folder, isLog }) => folder || isLog) : own;
  return data.some((marker) => !marker.isShared && !hostFolderOf(marker, one)) && pin(one, node);
}

function oneReplica(one: Patient): Option {
  const { live, cluster, store, service } = one;
  if (live.length < 2 || cluster || store?.isCopy || service.mode !== 'replicated') return false;
  return together(
    {
      words: t`Run one replica.`,
      price: [t`Only the data of one replica stays in use.`],
      edits: [{ path: at(one, 'deploy.replicas'), set: 1 }],
    },
    pinToVolume(one, live[0]!.machine) || stopFirst(one),
  );
}

const onePerNode = (one: Patient): Option =>
  one.live.length > 1 &&
  one.service.mode === 'replicated' &&
  one.spec.TaskTemplate.Placement?.MaxReplicas !== 1 && {
    words: t`Allow one task on each node, with \`max_replicas_per_node: 1\`.`,
    price: [t`A task that finds no free node waits.`],
    edits: [{ path: at(one, 'deploy.placement.max_replicas_per_node'), set: 1 }],
  };

function namedVolume(one: Patient): Option {
  if (versionAdvice(one, one.baseline)) return false;
  const { markers } = one.baseline;
  const fleeting = markers.filter(({ serviceId, kind }) => serviceId === one.id && /anonymous|container/.test(kind));
  const targets = [...new Set(fleeting.map(({ target }) => target))];
  const edits = targets.flatMap((target, index): Edit[] => {
    const volume = newVolumeName(one, `${at(one, '')[1]}-data${index || ''}`);
    return [
      { path: at(one, 'volumes'), removeItems: new RegExp(`^${literally(target)}/?$`) },
      { path: at(one, 'volumes'), append: `${volume}:${target}` },
      { path: ['volumes', volume], set: null },
    ];
  });
  return {
    words: t`Mount a named volume at the data folder.`,
    price: [t`The new volume starts empty, so back up the data first.`],
    edits,
  };
}

export const fixedHostname = (one: Patient): Option =>
  one.live.length === 1 &&
  !one.spec.TaskTemplate.ContainerSpec?.Hostname &&
  (one.store?.folder ?? '').includes(one.live[0]!.container.id.slice(0, 12)) && {
    words: t`Set a \`hostname\`, because the server names its data folder after it.`,
    price: [t`The server starts once more with an empty folder.`],
    edits: [{ path: at(one, 'hostname'), set: one.name.replace(/[_.]/g, '-') }],
  };

export function virtualIpForTraefik(one: Patient): Option {
  const keys = Object.keys(one.service.labels ?? {}).join(' ');
  // Traefik refuses a service that has labels of both providers.
  const label = /traefik\.([\w-]+\.)?frontend\./.test(keys)
    ? 'traefik.backend.loadbalancer.swarm'
    : `traefik.${keys.includes('traefik.swarm.') ? 'swarm' : 'docker'}.lbswarm`;
  return (
    isBehindTraefik(one, one.baseline) && {
      words: t`Let Traefik use the service's virtual IP, with the label \`${label}=true\`.`,
      price: [t`Swarm then balances the connections, so Traefik's sticky sessions no longer work.`],
      edits: [{ path: at(one, 'deploy.labels'), label: [label, 'true'] }],
    }
  );
}

export const oneAtATime = (one: Patient): Option =>
  one.live.length > 1 &&
  (one.spec.UpdateConfig?.Parallelism ?? 1) !== 1 && {
    words: t`Update one task at a time, with \`parallelism: 1\`.`,
    price: [t`An update takes longer.`],
    edits: [{ path: at(one, 'deploy.update_config.parallelism'), set: 1 }],
  };

export const rollBack = (one: Patient): Option =>
  one.spec.UpdateConfig?.FailureAction !== 'rollback' && {
    label: t`Roll back on failure`,
    summary: t`the old version returns unasked`,
    words: t`Let Swarm roll back by itself, with \`failure_action: rollback\`.`,
    price: [t`The old version returns unasked, so it must cope with whatever the new one has written.`],
    edits: [{ path: at(one, 'deploy.update_config.failure_action'), set: 'rollback' }],
  };

export const noFailureRatio = (one: Patient): Option =>
  Boolean(one.spec.UpdateConfig?.MaxFailureRatio) && {
    words: t`Remove \`max_failure_ratio\`.`,
    price: [t`A single failed task stops an update.`],
    edits: [{ path: at(one, 'deploy.update_config.max_failure_ratio'), remove: true }],
  };

const noAttemptLimit = (one: Patient): Option =>
  Boolean(one.spec.TaskTemplate.RestartPolicy?.MaxAttempts) && {
    words: t`Remove \`max_attempts\` from the \`restart_policy\`.`,
    price: [t`A program that cannot start is tried again for ever.`],
    edits: [{ path: at(one, 'deploy.restart_policy.max_attempts'), remove: true }],
  };

const alwaysRestart = (one: Patient): Option =>
  (one.spec.TaskTemplate.RestartPolicy?.Condition ?? 'any') !== 'any' && {
    words: t`Set the \`restart_policy\` to \`condition: any\`.`,
    price: [t`A program that ends on purpose is started again too.`],
    edits: [{ path: at(one, 'deploy.restart_policy.condition'), set: 'any' }],
  };

const shortDelay = (one: Patient): Option =>
  (one.spec.TaskTemplate.RestartPolicy?.Delay ?? 0) > 5 * NANOS && {
    words: t`Shorten the restart \`delay\`.`,
    price: [t`A program that keeps failing is restarted more often.`],
    edits: [{ path: at(one, 'deploy.restart_policy.delay'), set: '5s' }],
  };

const shortInterval = (one: Patient): Option =>
  (one.spec.TaskTemplate.ContainerSpec?.Healthcheck?.Interval ?? 0) > 30 * NANOS && {
    words: t`Shorten the health check's \`interval\`, because a task serves only after its first check.`,
    price: [t`The check runs more often, and gives up on a slow program sooner.`],
    edits: [{ path: at(one, 'healthcheck.interval'), set: '30s' }],
  };

export const unpin = (one: Patient): Option => ({
  words: t`Remove the constraint that names the node.`,
  price: [t`Every node has to be able to pull and run the image.`],
  edits: [{ path: at(one, 'deploy.placement.constraints'), removeItems: PIN }],
});

const onManagers = (one: Patient): Option => ({
  words: t`Keep the proxy on the managers, with the constraint \`node.role == manager\`.`,
  price: [t`Whoever breaks into the proxy controls the swarm, through a manager's socket.`],
  edits: [
    { path: at(one, 'deploy.placement.constraints'), removeItems: /node\.role/i },
    { path: at(one, 'deploy.placement.constraints'), append: 'node.role == manager' },
  ],
});

function virtualIps({ id, service, baseline: { services, routes } }: Patient): Option {
  const restart = `docker service update --force ${service.name}`;
  const called = services.filter(
    (other) =>
      other.id !== id &&
      other.spec.EndpointSpec?.Mode === 'dnsrr' &&
      routes.some(({ reaches }) => reaches.has(id) && reaches.has(other.id)),
  );
  return (
    called.length > 0 && {
      words: t`Give the called service a virtual IP, which outlives its tasks, with \`endpoint_mode: vip\`. After that update, restart the caller once: \`${restart}\`.`,
      price: [t`Its name no longer resolves to the addresses of its tasks.`],
      edits: called.map((other) => ({ path: at(other, 'deploy.endpoint_mode'), set: 'vip' })),
      afterwards: [...called.map(awaitUpdate), restart],
    }
  );
}

/** Many programs create their tables only at their start. */
export function restartCallers(one: Patient): Option {
  const { id, name, store } = one;
  const { services, routes } = one.baseline;
  const callers = services.filter(
    (other) => other.isOwnCode && routes.some(({ reaches }) => reaches.has(id) && reaches.has(other.id)),
  );
  const names = shortList(callers.map((caller) => caller.name));
  const restart: Option = store !== null &&
    callers.length > 0 && {
      words: t`Once ${name} runs on the new volume, restart ${names}, which sets up its data only at its start.`,
      price: [t`Requests fail until ${names} has been restarted.`],
      edits: [],
      afterwards: [awaitUpdate(one), ...callers.map(({ service }) => `docker service update --force ${service.name}`)],
    };
  return together(restart, readinessCheck(one));
}

/**
 * Waits until a service's update has ended, in whichever way. `docker service update` would wait too, but it replaces
 * the spec to roll back to, and `stack deploy --detach=false` never ends if another service waits for this one's cure.
 */
const awaitUpdate = ({ service }: Pick<Patient, 'service'>): string =>
  `until docker service inspect -f '{{json .UpdateStatus}}' ${service.name} | grep -qE 'completed|paused'; do sleep 2; done`;

function smoothUpdates(one: Patient): Option[] {
  const [vip, single] = [virtualIpForTraefik(one), oneAtATime(one)];
  const needsSingle =
    !startsFirst(one) && (one.spec.UpdateConfig?.Parallelism || Infinity) >= one.live.length && single;
  return [together(healthCheck(one), vip, needsSingle), together(vip, needsSingle), single];
}

function newerProxy(one: Patient): Option {
  const image = newerTraefik(one);
  return (
    image !== null && {
      words: t`Use \`${image}\`, which agrees on a version of the API with Docker.`,
      price: [t`Read Traefik's migration notes for the releases in between.`],
      edits: [{ path: at(one, 'image'), set: image }],
    }
  );
}

const CHANGES: { readonly [Id in ProblemId]?: (one: Patient) => Option[] } = {
  'needs-manager': (one) => [onManagers(one)],
  'two-writers': (one) => [oneReplica(one), stopFirst(one), together(onePerNode(one), stopFirst(one))],
  'separate-databases': (one) => [oneReplica(one)],
  'data-outside-mount': (one) => [
    one.live.length === 1 || one.service.mode === 'global'
      ? together(namedVolume(one), pin(one) || stopFirst(one), fixedHostname(one))
      : Boolean(one.store) && namedVolume(one) && together(oneReplica(one), namedVolume(one)),
  ],
  'data-left-behind': (one) => [together(pinToVolume(one), fixedHostname(one))],
  'data-folder-changes': (one) => [fixedHostname(one), together(fixedHostname(one), pinToVolume(one))],
  'not-restarted': (one) => [noAttemptLimit(one), together(alwaysRestart(one), noAttemptLimit(one))],
  'needless-pin': (one) => [unpin(one)],
  'stale-address': (one) => [virtualIps(one)],
  'long-outage': (one) => [shortDelay(one), together(shortInterval(one), shortDelay(one))],
  'update-stuck': (one) => [stopFirst(one), rollBack(one) && together(stopFirst(one), rollBack(one))],
  'update-loses-requests': smoothUpdates,
  'broken-release': (one) => [oneAtATime(one), together(rollBack(one), noFailureRatio(one)), noFailureRatio(one)],
  'old-docker-api': (one) => [newerProxy(one)],
  'slow-restart': (one) => [shortDelay(one)],
  'no-rollback': (one) => [together(rollBack(one), noFailureRatio(one))],
};

export const changesFor = (problem: ProblemId, patient: Patient): Change[] =>
  (CHANGES[problem]?.(patient) ?? []).filter((change) => change !== false);
