/** Troubleshooting exercises (see `kind.ts`) whose cause is the state of a node or of the managers. */
import { t } from '@lingui/core/macro';
import { web } from '../../content/scenarios/lesson-scenario.ts';
import { shortList } from '../../diagnosis/words/wording.ts';
import { runsGoal, specHas } from './goals.ts';
import { type Evidence, FIVE_NODES, type IncidentKind, SERVICE_NAMES } from './kind.ts';
import { isSwitchedOn, isUp } from './review.ts';

export const nodeFaults: readonly IncidentKind[] = [
  {
    id: 'machine-off',
    level: 1,
    generate(rng) {
      const node = rng.pick(['node4', 'node5']);
      const [fault, repair, happened] = rng.pick([
        ['power-off', 'power-on', t`${node} was powered off.`],
        ['daemon-stop', 'daemon-start', t`The Docker daemon on ${node} was stopped.`],
        ['cable-cut', 'cable-mend', t`${node} was disconnected from the network.`],
      ] as const);
      const isDaemon = fault === 'daemon-stop';
      const ping: Evidence = ['node1', `ping -c 1 ${node}`, '100% packet loss'];
      const daemon: Evidence = [node, 'systemctl status docker', 'inactive'];
      return {
        cluster: { ...FIVE_NODES, services: [web(4)] },
        setup: [`!${fault} ${node}`, 'wait 30'],
        symptom: t`The site works, but our monitoring counts only four of the five nodes.`,
        // A simulated host answers no ping while its daemon is stopped, so that guess counts too.
        causes: isDaemon ? ['daemon-stopped', 'host-down'] : ['host-down'],
        clue: t`A manager knows which node is silent, but not why. Test the host first, then Docker on it.`,
        findings: [['node1', 'docker node ls', 'Down'], isDaemon ? daemon : ping],
        remedy: t`Select ${node} in the picture. Its buttons control the power, the cable and the daemon.`,
        goals: [
          {
            say: t`All five nodes are Ready, including ${node}`,
            check: {
              all: [
                { node, state: 'ready' },
                { nodes: { min: 5 }, state: 'ready' },
              ],
            },
          },
          runsGoal('web', 4, 'nginx'),
        ],
        solution: [`!${repair} ${node}`],
        wrong: [
          [`node1: docker node rm --force ${node}`],
          [`node1: docker node update --availability active ${node}`],
          [
            '!machine-create node6 192.168.99.106',
            'wait 10',
            'node6: docker swarm join --token {{worker-token}} 192.168.99.101:2377',
          ],
        ],
        assess: (outcome) => ({
          remains: !isUp(outcome, node) && t`${node} is still down.`,
          rules: [
            { on: `host ${node} (power|daemon|cable)`, is: 'fix' },
            // A host starts its daemon when it boots.
            { on: `host ${node} (rebooted|restarted)`, is: 'step', when: () => isDaemon },
          ],
        }),
        debrief: [
          happened,
          t`Its heartbeats stopped, so the leader marked it Down and replaced its tasks on other nodes. Down means only that a node is silent: the reason has to be found on the host.`,
        ],
      };
    },
  },
  {
    id: 'drained',
    level: 2,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      return {
        cluster: FIVE_NODES,
        setup: [
          'node1: docker node update --availability drain node4',
          'node1: docker node update --availability drain node5',
          `node1: docker service create -d --name ${name} --replicas 3 --constraint node.role==worker nginx:1.26`,
          'wait 5',
        ],
        symptom: t`Maintenance is over. \`${name}\` should run on the workers, but it is not running at all.`,
        causes: ['drained'],
        clue: t`The scheduler gives two reasons. One is intended, so follow up the other.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, '2 nodes not available for new tasks'],
          ['node1', 'docker node ls', 'Drain'],
        ],
        remedy: t`\`docker node update --availability\` lets a node accept tasks again.`,
        goals: [
          runsGoal(name, 3, 'nginx'),
          {
            say: t`\`${name}\` is still kept off the managers`,
            check: {
              any: ['node.role==worker', 'node.role!=manager'].map((rule) =>
                specHas(name, 'Placement.Constraints', rule),
              ),
            },
          },
        ],
        solution: [
          'node1: docker node update --availability active node4',
          'node1: docker node update --availability active node5',
        ],
        wrong: [
          [`node1: docker service update -d --constraint-rm node.role==worker ${name}`],
          [`node1: docker service scale -d ${name}=0`],
          ['node4: sudo systemctl restart docker'],
        ],
        assess({ values }) {
          const drained = ['node4', 'node5'].filter((node) => values(`node ${node}`, 'availability')[0] !== 'active');
          const nodes = shortList(drained);
          return {
            remains: drained.length > 0 && t`The swarm still cannot use ${nodes} for new tasks.`,
            rules: [
              { on: 'node node[45] availability', is: 'fix', when: ({ added }) => added[0] === 'active' },
              {
                on: 'node node[123] role',
                is: 'workaround',
                why: t`With fewer than three managers, the swarm tolerates no manager failure.`,
              },
              { on: 'node \\S+ created', is: 'workaround' },
            ],
          };
        },
        falseLeads: ['gpu-monitor', 'old-rollback'],
        debrief: [
          t`Both workers were still drained, and the constraint excludes the managers, so no node was eligible. A node stays drained until someone activates it, even across a reboot.`,
        ],
      };
    },
  },
  {
    id: 'quorum-lost',
    level: 3,
    generate(rng) {
      const [one, two, survivor] = rng.pick([
        ['node1', 'node2', 'node3'],
        ['node2', 'node3', 'node1'],
        ['node1', 'node3', 'node2'],
      ] as const);
      const [fault, repair, cause] = rng.pick([
        ['power-off', 'power-on', 'host-down'],
        ['daemon-stop', 'daemon-start', 'daemon-stopped'],
      ] as const);
      return {
        cluster: { ...FIVE_NODES, services: [web(4)], seed: 12 },
        setup: [`!${fault} ${one}`, `!${fault} ${two}`, 'wait 30'],
        host: 'node4',
        symptom: t`We cannot deploy anything. Every swarm command fails, whichever node we try.`,
        causes: ['quorum-lost', cause],
        clue: t`Try each manager in turn. Their errors differ.`,
        findings: [[survivor, 'docker node ls', 'The swarm does not have a leader']],
        remedy: t`Two of the three managers must run. Select one that does not, and start it.`,
        goals: [
          {
            say: t`The swarm has a leader, and still three managers`,
            check: { all: [{ leader: 'somebody' }, { managers: 3 }] },
          },
          runsGoal('web', 4, 'nginx'),
        ],
        hints: [
          {
            when: { all: [{ leader: 'somebody' }, { managers: { max: 2 } }] },
            say: t`This swarm has lost managers that could have returned, and tolerates no failure now. Restart the step, and bring one of them back.`,
          },
        ],
        solution: [`!${repair} ${one}`, `!${repair} ${two}`],
        wrong: [
          [`${survivor}: docker swarm init --force-new-cluster`],
          [`${survivor}: docker swarm leave --force`, `${survivor}: docker swarm init`],
          [`${survivor}: sudo systemctl restart docker`],
        ],
        assess(outcome) {
          const nodes = shortList([one, two].filter((node) => !isUp(outcome, node)));
          return {
            remains: nodes !== '' && t`With ${nodes} still down, the swarm tolerates no further manager failure.`,
            rules: [
              { on: `host (${one}|${two}) (power|daemon)`, is: 'fix', when: isSwitchedOn },
              { on: `host (${one}|${two}) (rebooted|restarted)`, is: 'step' },
            ],
          };
        },
        falseLeads: ['telnet-rule', 'second-address'],
        debrief: [
          t`${one} and ${two} were down, and one manager of three is no majority. Without a leader, running tasks continue, but nothing can be changed or rescheduled.`,
          t`Bringing one back is enough. Use \`docker swarm init --force-new-cluster\` only if neither can return.`,
        ],
      };
    },
  },
  {
    id: 'backup-restore',
    level: 3,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      return {
        cluster: { managers: 1, workers: 2 },
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 --constraint node.role==worker nginx:1.26`,
          'wait 10',
          'node1: sudo systemctl stop docker',
          'node1: sudo tar -C /var/lib/docker -cf nightly.tar swarm',
          'node1: sudo rm -rf /var/lib/docker/swarm',
          'node1: sudo systemctl start docker',
          'wait 10',
        ],
        symptom: t`Someone freed disk space on node1, our only manager. Now we cannot list or update \`${name}\`. The nightly backup is still there.`,
        causes: ['state-lost'],
        clue: t`Ask node1 and a worker which swarm they belong to.`,
        findings: [
          ['node1', 'docker info', 'Swarm: inactive'],
          ['node2', 'docker info', 'Swarm: active'],
        ],
        reminder: t`The nightly backup is \`nightly.tar\`, in the home directory of node1.`,
        remedy: t`Stop Docker, unpack the backup in \`/var/lib/docker\`, and start Docker again.`,
        commands: t`On node1, run \`sudo systemctl stop docker\`, then \`sudo tar -C /var/lib/docker -xf nightly.tar\`, then \`sudo systemctl start docker\`.`,
        goals: [
          { say: t`All three nodes are Ready`, check: { all: [{ leader: 'somebody' }, { nodes: 3, state: 'ready' }] } },
          runsGoal(name, 2, 'nginx'),
        ],
        solution: [
          'node1: sudo systemctl stop docker',
          'node1: sudo rm -rf /var/lib/docker/swarm',
          'node1: sudo tar -C /var/lib/docker -xf nightly.tar',
          'node1: sudo systemctl start docker',
        ],
        wrong: [
          ['node1: docker swarm init', `node1: docker service create -d --name ${name} --replicas 2 nginx:1.26`],
          ['node1: sudo systemctl stop docker', 'node1: tar -xf nightly.tar', 'node1: sudo systemctl start docker'],
        ],
        assess: ({ isOriginal, hasChange }) => ({
          remains:
            !isOriginal('swarm') &&
            t`The data of the old swarm is still lost. Only what was created again by hand exists.`,
          rules: [
            { on: 'host node1 restored', is: 'fix' },
            { on: 'host \\S+ init', is: 'workaround' },
            { on: 'host node1 restarted', is: 'step' },
            { on: 'host node1 left', is: 'step', when: () => hasChange('host node1 init') },
          ],
        }),
        falseLeads: ['telnet-rule', 'second-address'],
        falseLeadHost: 'node2',
        debrief: [
          t`\`/var/lib/docker/swarm\` was deleted on the only manager. It holds the Raft log and the keys, so node1 forgot the swarm, while the workers kept their containers running.`,
          t`Back up that directory while Docker is stopped. A backup from a swarm with several managers also needs \`docker swarm init --force-new-cluster\`.`,
        ],
      };
    },
  },
];
