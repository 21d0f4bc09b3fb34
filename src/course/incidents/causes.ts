/**
 * The causes that a learner chooses from in a troubleshooting exercise. All are always offered, to give nothing away.
 */
import { t } from '@lingui/core/macro';

export interface Cause {
  label: string;
  /** The symptom that this cause would have. It is the feedback for a wrong guess. */
  sign: string;
}

const nodes = {
  'host-down': { label: t`A host is off or disconnected`, sign: t`That host would not answer \`ping\`.` },
  'daemon-stopped': {
    label: t`A Docker daemon is stopped`,
    sign: t`\`systemctl status docker\` on that host would say inactive.`,
  },
  'quorum-lost': {
    label: t`The managers have no quorum`,
    sign: t`\`docker node ls\` on a running manager would report that there is no leader, or time out.`,
  },
  'state-lost': {
    label: t`A manager lost its swarm data`,
    sign: t`\`docker info\` on that manager would say that it is in no swarm.`,
  },
  drained: { label: t`Nodes are drained`, sign: t`\`docker node ls\` would show Drain under AVAILABILITY.` },
};

const scheduling = {
  'no-replicas': { label: t`A service is scaled to zero`, sign: t`\`docker service ls\` would show 0/0 replicas.` },
  constraint: {
    label: t`No node has a required label`,
    sign: t`\`docker service inspect\` would show a constraint on a label that no node has.`,
  },
  reservation: {
    label: t`A reservation is too large`,
    sign: t`\`docker service ps --no-trunc\` would report insufficient resources.`,
  },
  'host-port': {
    label: t`A host-mode port is taken`,
    sign: t`\`docker service ps --no-trunc\` would report a host-mode port that is already in use.`,
  },
  'no-rebalancing': {
    label: t`Swarm does not rebalance tasks`,
    sign: t`Every task would be running, and a Ready, Active node would have none.`,
  },
};

const images = {
  'no-image': {
    label: t`An image does not exist`,
    sign: t`Tasks would be Rejected, and \`docker pull\` would fail on every node.`,
  },
  platform: {
    label: t`An image is for another CPU`,
    sign: t`\`docker service ps --no-trunc\` would report an unsupported platform.`,
  },
  'registry-login': {
    label: t`Nodes lack the registry login`,
    sign: t`\`docker pull\` would work only on the node where someone has logged in.`,
  },
};

const containers = {
  'missing-setting': {
    label: t`A program lacks a required setting`,
    sign: t`The program would name the setting in \`docker service logs\` before it exits.`,
  },
  'health-check': {
    label: t`A health check is wrong`,
    sign: t`Tasks would stay in Starting and then be replaced, again and again.`,
  },
  'memory-limit': {
    label: t`A memory limit is too low`,
    sign: t`Tasks would fail with exit code 137, and the service would have a memory limit.`,
  },
};

const storage = {
  'bind-source': {
    label: t`A bind mount has no source`,
    sign: t`\`docker service ps --no-trunc\` would report that a bind source path does not exist.`,
  },
  'local-volume': {
    label: t`A volume stayed on another node`,
    sign: t`The task would have been replaced on another node, and \`docker volume ls\` would list its volume on both nodes.`,
  },
  'immutable-config': {
    label: t`A config cannot be changed`,
    sign: t`\`docker stack deploy\` would fail to update the config.`,
  },
};

const network = {
  firewall: {
    label: t`A firewall blocks overlay traffic`,
    sign: t`\`sudo iptables -S\` on one node would show a rule that drops port 4789/udp.`,
  },
  'advertise-address': {
    label: t`A node advertises the wrong address`,
    sign: t`\`docker info\` would show a node address that other hosts cannot reach.`,
  },
  mtu: {
    label: t`The MTUs do not match`,
    sign: t`Only large packets would be lost, and \`ip link\` would show a smaller MTU on one node.`,
  },
  'idle-timeout': {
    label: t`Idle connections time out`,
    sign: t`Connections to a VIP would be reset only after 15 minutes of silence.`,
  },
  'subnet-overlap': {
    label: t`An overlay subnet overlaps the LAN`,
    sign: t`\`docker network inspect\` would show a subnet that contains the addresses of the hosts.`,
  },
};

export const causes = { ...nodes, ...scheduling, ...images, ...containers, ...storage, ...network } satisfies Record<
  string,
  Cause
>;

export type CauseId = keyof typeof causes;

const group = (title: string, members: object) => ({ title, ids: Object.keys(members) as CauseId[] });

export const causeGroups: readonly { title: string; ids: readonly CauseId[] }[] = [
  group(t`Nodes`, nodes),
  group(t`Scheduling`, scheduling),
  group(t`Network`, network),
  group(t`Images`, images),
  group(t`Containers`, containers),
  group(t`Storage`, storage),
];
