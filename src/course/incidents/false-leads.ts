/**
 * The distractions in harder incidents: a stack that works, and a false lead, which is a harmless anomaly that looks
 * like a cause. Each kind of incident lists the false leads that leave its symptom and its findings unchanged.
 */
import { t } from '@lingui/core/macro';
import type { Goal } from '../format/lesson.ts';
import type { CauseId } from './causes.ts';
import type { Evidence } from './kind.ts';

/** The stack that works. It runs beside the broken one, and the learner must leave it running. */
export const INTRANET_FILES = {
  'intranet.yaml': `services:
  api:
    image: traefik/whoami
    deploy:
      replicas: 2
  cache:
    image: redis:7
`,
};

export const DEPLOY_INTRANET = 'node1: docker stack deploy -d -c intranet.yaml intranet';

export const intranetRunsGoal: Goal = {
  say: t`\`intranet_api\` and \`intranet_cache\` still run`,
  check: {
    all: [
      { service: 'intranet_api', running: { min: 1 } },
      { service: 'intranet_cache', running: { min: 1 } },
    ],
  },
};

export interface FalseLead {
  /** The cause that it suggests. */
  cause: CauseId;
  /** The steps that create it: `HOST: COMMAND`, `wait SECONDS`, or `!FAULT …` to inject a fault. */
  setup: readonly string[];
  /** A sentence for the colleague's report, if the first commands of a diagnosis would not show the anomaly. */
  remark?: string;
  /** The host and command that reveal it, and the part of the output that shows it. */
  finding: Evidence;
  /** Names the anomaly, and says why it does no harm. */
  explanation: string;
  /**
   * A regular expression for the learner's changes that remove it, which the review then calls unneeded. The review
   * names each change by a key such as `service importer replicas`.
   */
  removal: string;
}

/** Builds each false lead, by its id. Those that alter a host are given one that is running in the incident. */
export const falseLeads = {
  'idle-service': () => ({
    cause: 'no-replicas',
    setup: ['node1: docker service create -d --name importer --replicas 0 -l note=runs-once-a-year redis:7'],
    finding: ['node1', 'docker service ls', 'importer replicated 0/0'],
    explanation: t`\`importer\` was scaled to zero on purpose, as its label says. No other service uses it.`,
    removal: 'service importer (replicas|removed)',
  }),
  'gpu-monitor': () => ({
    cause: 'constraint',
    setup: [
      'node1: docker service create -d --name gpu-monitor --mode global --constraint node.labels.gpu==true prom/node-exporter',
    ],
    finding: ['node1', 'docker service ls', 'gpu-monitor global 0/0'],
    explanation: t`\`gpu-monitor\` had no tasks, because it is a global service for nodes with a GPU, and there are none. Its constraint affects no other service.`,
    removal: 'service gpu-monitor (constraint|removed)',
  }),
  'old-rollback': () => ({
    cause: 'no-image',
    setup: [
      'node1: docker service update -d --image traefik/whoami:typo intranet_api',
      'wait 8',
      'node1: docker service rollback -d intranet_api',
      'wait 12',
    ],
    remark: t`I also saw “No such image” in \`docker service ps intranet_api\`.`,
    finding: ['node1', 'docker service ps --no-trunc intranet_api', 'No such image'],
    explanation: t`The rejected tasks of \`intranet_api\` were history: an update with a mistyped tag had been rolled back, and the service ran again.`,
    removal: 'service intranet_api (image|forced|updated)',
  }),
  'old-kill': () => ({
    cause: 'memory-limit',
    setup: [
      'node1: docker service update -d --limit-memory 256M --constraint-add node.hostname==node1 intranet_cache',
      'wait 12',
      '!container-crash node1 intranet_cache 137',
      'wait 8',
    ],
    remark: t`I also saw that a task of \`intranet_cache\` has failed with exit code 137.`,
    finding: ['node1', 'docker service ps --no-trunc intranet_cache', 'non-zero exit (137)'],
    explanation: t`One task of \`intranet_cache\` had been killed by hand, which also gives exit code 137. Its replacement stayed up, well within the limit of 256 MiB.`,
    removal: 'service intranet_cache limit-memory',
  }),
  'drained-manager': () => ({
    cause: 'drained',
    setup: ['node1: docker node update --availability drain node3', 'wait 8'],
    finding: ['node1', 'docker node ls', 'node3 Ready Drain'],
    explanation: t`node3 was drained, as managers often are, to keep tasks off it. The other four nodes took tasks as usual.`,
    removal: 'node node3 availability',
  }),
  'telnet-rule': (host) => ({
    cause: 'firewall',
    setup: [`${host}: sudo iptables -A INPUT -p tcp --dport 23 -j DROP`],
    remark: t`Someone also added a firewall rule on ${host} recently.`,
    finding: [host, 'sudo iptables -S INPUT', '--dport 23 -j DROP'],
    explanation: t`The firewall rule on ${host} dropped only port 23/tcp, which is Telnet. Swarm needs 2377/tcp, 7946 and 4789/udp.`,
    removal: `host ${host} iptables`,
  }),
  'second-address': (host) => ({
    cause: 'advertise-address',
    setup: [`${host}: sudo ip addr add 172.30.0.9/24 dev eth0`],
    remark: t`Someone also gave ${host} a second IP address recently.`,
    finding: [host, 'ip addr show eth0', '172.30.0.9/24'],
    explanation: t`${host} had the second address 172.30.0.9, but it advertised its first one, which the other nodes can reach.`,
    removal: `host ${host} address`,
  }),
} satisfies Record<string, (host: string) => FalseLead>;

export type FalseLeadId = keyof typeof falseLeads;
