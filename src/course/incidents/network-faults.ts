/** Troubleshooting exercises (see `kind.ts`) in which packets do not arrive. */
import { t } from '@lingui/core/macro';
import { web } from '../../content/scenarios/lesson-scenario.ts';
import { subnetsOverlap } from '../../lib/subnets.ts';
import { answersGoal, runsGoal, specHas, staysUpGoal } from './goals.ts';
import { FIVE_NODES, type IncidentKind, SERVICE_NAMES } from './kind.ts';

export const networkFaults: readonly IncidentKind[] = [
  {
    id: 'advertise-address',
    level: 2,
    generate(rng) {
      const address = `10.${8 + rng.below(4)}.0.1`;
      return {
        cluster: { blank: 2 },
        setup: [
          `node1: sudo ip addr add ${address}/24 dev eth0`,
          `node1: docker swarm init --advertise-addr ${address}`,
          'wait 3',
        ],
        symptom: t`We created a swarm on node1 and pasted its join command on node2. It only times out.`,
        causes: ['advertise-address'],
        clue: t`Read the join command closely, and test each part of it from node2.`,
        findings: [
          ['node1', 'docker swarm join-token worker', `${address}:2377`],
          ['node2', `ping -c 1 ${address}`, '100% packet loss'],
          ['node2', 'ping -c 1 node1', '192.168.99.101'],
        ],
        remedy: t`Leave the swarm, create it again with another \`--advertise-addr\`, and join node2.`,
        goals: [
          {
            say: t`node1 and node2 are Ready in one swarm`,
            check: { all: ['node1', 'node2'].map((node) => ({ node, state: 'ready' })) },
          },
        ],
        solution: [
          'node1: docker swarm leave --force',
          'node1: docker swarm init --advertise-addr 192.168.99.101',
          'node2: docker swarm join --token $(ssh node1 docker swarm join-token -q worker) 192.168.99.101:2377',
        ],
        wrong: [
          ['node1: docker swarm leave --force', 'node1: docker swarm init --advertise-addr 192.168.99.101'],
          ['node2: docker swarm init --advertise-addr 192.168.99.102'],
          ['node2: docker swarm join --token {{worker-token}} 192.168.99.101:2377'],
        ],
        assess({ values, hasChange }) {
          const isMoved = values('swarm', 'advertise-addr').every((one) => !one.startsWith(`${address}:`));
          return {
            remains: !isMoved && t`node1 still advertises ${address}, so every new node needs a route to it.`,
            rules: [
              { on: 'host node[12] (init|force-new-cluster)', is: 'fix' },
              { on: 'host node2 address', is: 'workaround' },
              { on: 'host node[12] left|node node[12] (re)?created', is: 'step' },
              {
                on: '(service|network) \\S+ recreated|network ingress \\S+',
                is: 'step',
                when: () => hasChange('host node[12] init'),
              },
            ],
          };
        },
        // A false lead inside the swarm would vanish with it, and the review would blame the learner.
        falseLeads: ['telnet-rule'],
        createsSwarm: true,
        debrief: [
          t`node1 has two addresses and advertised ${address}, to which node2 has no route. Other nodes use the advertised address to reach a manager, and it is fixed when the swarm is created.`,
        ],
      };
    },
  },
  {
    id: 'data-port-closed',
    level: 3,
    generate(rng) {
      const node = rng.pick(['node3', 'node4', 'node5']);
      return {
        cluster: { ...FIVE_NODES, services: [web(5)] },
        setup: ['wait 4', `!port-close ${node} 4789/udp`, 'wait 5'],
        symptom: t`One in five requests to port 80 on node1 hangs. All tasks are running and all nodes are Ready.`,
        causes: ['firewall'],
        clue: t`Send several requests to each node with \`curl -m 2\`. One node behaves differently.`,
        findings: [
          ['node1', `for i in 1 2 3; do curl -sSI -m 2 ${node}; done`, 'timed out'],
          [node, 'sudo iptables -S INPUT', '--dport 4789 -j DROP'],
        ],
        remedy: t`Delete the rule on ${node} with \`sudo iptables -D\`, or unblock the port in the node's menu.`,
        goals: [
          runsGoal('web', 5, 'nginx'),
          {
            say: t`Ten requests in a row succeed on node1, and ten on ${node}`,
            check: { all: ['node1', node].map((host) => ({ request: `http://${host}/`, by: 'web', times: 10 })) },
          },
        ],
        solution: [`${node}: sudo iptables -D INPUT -p udp --dport 4789 -j DROP`],
        wrong: [
          [`node1: docker node update --availability drain ${node}`],
          [`!power-off ${node}`],
          [`node1: docker service update -d --constraint-add node.hostname==${node} web`],
          [`${node}: sudo iptables -I INPUT -p tcp --dport 4789 -j ACCEPT`],
        ],
        assess: ({ values }) => ({
          remains: values(`host ${node}`, 'blocked').includes('4789/udp') && t`${node} still blocks port 4789/udp.`,
          rules: [
            { on: `host ${node} blocked`, is: 'fix', when: ({ added }) => added.length === 0 },
            { on: 'service web publish', is: 'workaround' },
          ],
        }),
        falseLeads: ['second-address', 'old-kill', 'old-rollback'],
        falseLeadHost: 'node2',
        debrief: [
          t`A firewall on ${node} dropped port 4789/udp, which carries all overlay traffic as VXLAN. Heartbeats and gossip use other ports, so the node stayed Ready and its task kept its share of the requests.`,
        ],
      };
    },
  },
  {
    id: 'mtu-mismatch',
    level: 3,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      const node = rng.pick(['node2', 'node3']);
      return {
        cluster: { managers: 1, workers: 2 },
        setup: [
          `node1: docker service create -d --name ${name} -p 80:80 --constraint node.hostname==${node} nginx:1.26`,
          'wait 10',
          `!mtu ${node} 1400`,
        ],
        symptom: t`The pages of \`${name}\` load from port 80 on node1, but every upload hangs.`,
        causes: ['mtu'],
        clue: t`An upload differs from a page request in its size. \`ping -s\` sends packets of any size.`,
        findings: [
          ['node1', `ping -c 1 -s 1450 ${node}`, '100% packet loss'],
          [node, 'ip link show eth0', 'mtu 1400'],
        ],
        remedy: t`The other hosts use 1500. Set that on ${node} with \`sudo ip link set\`.`,
        goals: [
          { say: t`${node} accepts packets of 1500 bytes`, check: { machine: node, mtu: { min: 1500 } } },
          runsGoal(name, 1, 'nginx'),
          answersGoal(name, 80),
        ],
        solution: [`${node}: sudo ip link set eth0 mtu 1500`],
        wrong: [
          [
            `node1: docker service update -d --constraint-rm node.hostname==${node} --constraint-add node.hostname==node1 ${name}`,
          ],
          ['node1: sudo ip link set eth0 mtu 9000'],
          [`node1: docker service rm ${name}`, `${node}: sudo ip link set eth0 mtu 1500`],
        ],
        assess: ({ values }) => ({
          remains: Number(values(`host ${node}`, 'mtu')[0]) < 1500 && t`The MTU of ${node} is still below 1500.`,
          rules: [
            { on: `host ${node} mtu`, is: 'fix' },
            {
              on: 'host \\S+ mtu',
              is: 'harmful',
              when: ({ added }) => Number(added[0]) < 1500,
              why: t`Full overlay packets do not fit through it.`,
            },
          ],
        }),
        falseLeads: ['telnet-rule', 'second-address'],
        falseLeadHost: node,
        debrief: [
          t`The MTU, the size of the largest packet, was 1400 on ${node}. Overlay networks assume 1500, so full packets were lost while small ones, such as heartbeats, arrived.`,
          t`Where the MTU cannot be raised, create the overlay networks with a lower \`com.docker.network.driver.mtu\`.`,
        ],
      };
    },
  },
  {
    id: 'idle-timeout',
    level: 3,
    generate(rng) {
      const name = rng.pick(['reports', 'billing', 'backup']);
      return {
        cluster: { managers: 1 },
        setup: [
          'node1: docker network create -d overlay back',
          'node1: docker service create -q --name db --network back redis:7',
          `node1: docker service create -d --name ${name} --network back --restart-condition none redis:7 redis-cli -h db -r 100 -i 960 ping`,
          'wait 980',
        ],
        symptom: t`\`${name}\` queries \`db\` a few times an hour. The first query always works, and the second one crashes it.`,
        causes: ['idle-timeout'],
        clue: t`Read the error, and work out how much time passes between two queries.`,
        findings: [
          ['node1', `docker service logs ${name}`, 'Connection reset by peer'],
          ['node1', `docker service inspect --pretty ${name}`, '-i 960'],
        ],
        remedy: t`Keep the connection busy: give \`${name}\` a \`net.ipv4.tcp_keepalive_time\` below 900 with \`--sysctl-add\`. Then let time pass.`,
        buttons: ['wait 1020'],
        hints: [
          {
            when: { tasks: name, err: 'non-zero exit', count: { min: 2 } },
            say: t`It has crashed again. A restart does not keep the next connection from timing out.`,
          },
        ],
        goals: [
          {
            say: t`\`${name}\` still queries \`db\` every 960 seconds`,
            check: {
              all: [
                { service: 'db', running: 1 },
                ...['redis-cli', 'db', '960', 'ping'].map((word) => specHas(name, 'ContainerSpec.Args', word)),
                { not: { inspect: `/services/${name}`, field: 'Spec.TaskTemplate.ContainerSpec.Command' } },
              ],
            },
          },
          staysUpGoal(name, 'redis', 1000),
        ],
        solution: [`node1: docker service update --sysctl-add net.ipv4.tcp_keepalive_time=600 ${name}`, 'wait 1020'],
        wrong: [
          [`node1: docker service update -d --args "sleep infinity" ${name}`, 'wait 1020'],
          [`node1: docker service update -d --restart-condition any --force ${name}`, 'wait 1020'],
        ],
        assess({ values }) {
          const keepalive = values(`service ${name}`, 'sysctl').find((one) => one.includes('tcp_keepalive_time='));
          const isKeptAlive = Number(keepalive?.split('=')[1]) < 900;
          const hasNoVip = values('service db', 'endpoint-mode').includes('dnsrr');
          const asksTasks = values(`service ${name}`, 'args').some((args) => args.includes('tasks.db'));
          return {
            remains:
              !(isKeptAlive || hasNoVip || asksTasks) &&
              t`\`${name}\` still uses the VIP, and sends no keepalives in time.`,
            rules: [
              { on: `service ${name} sysctl`, is: 'fix', when: () => isKeptAlive },
              { on: 'service db endpoint-mode', is: 'fix', when: () => hasNoVip },
              { on: `service ${name} args`, is: 'fix', when: () => asksTasks },
              // The crashed client does not start again by itself.
              { on: `service ${name} (forced|restart-condition|recreated)`, is: 'step', when: () => hasNoVip },
            ],
          };
        },
        falseLeads: ['old-kill', 'telnet-rule'],
        debrief: [
          t`The connection went through the VIP of \`db\` and was silent for 960 seconds. IPVS, the load balancer behind a VIP, forgets a connection after 900, and resets it at the next packet.`,
          t`TCP keepalives prevent that. So does bypassing the VIP, with \`tasks.db\` or \`--endpoint-mode dnsrr\`.`,
        ],
      };
    },
  },
  {
    id: 'subnet-overlap',
    level: 3,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      return {
        cluster: { managers: 1, workers: 1, blank: 1 },
        setup: [
          'node3: docker run -d --name legacy -p 80:80 nginx:1.26',
          'node1: docker network create -d overlay --subnet 192.168.99.0/24 back',
          `node1: docker service create -d --name ${name} --network back alpine sh -c 'while wget -q -T 3 -O /dev/null 192.168.99.103; do sleep 5; done; exit 1'`,
          'wait 25',
        ],
        symptom: t`\`${name}\` exits because it cannot reach our old server at 192.168.99.103. From the nodes themselves, \`curl\` reaches it.`,
        causes: ['subnet-overlap'],
        clue: t`A container has its own routes. Look at the networks that it is attached to.`,
        findings: [
          ['node1', 'docker network inspect back', '192.168.99.0/24'],
          ['node1', 'ip route', '192.168.99.0/24 dev eth0'],
        ],
        remedy: t`A subnet cannot be changed. Create another overlay network, and attach the service to it instead, with \`--network-add\` and \`--network-rm\`.`,
        goals: [
          staysUpGoal(name, 'alpine', 15),
          {
            say: t`\`${name}\` still runs its loop, which exits if 192.168.99.103 does not answer`,
            check: {
              all: [
                specHas(name, 'ContainerSpec.Args', '192.168.99.103'),
                specHas(name, 'ContainerSpec.Args', 'done; exit 1'),
                { not: { inspect: `/services/${name}`, field: 'Spec.TaskTemplate.ContainerSpec.Command' } },
              ],
            },
          },
        ],
        solution: [
          'node1: docker network create -d overlay --subnet 10.20.0.0/24 back2',
          `node1: docker service update -d --network-rm back --network-add back2 ${name}`,
          'wait 15',
          'node1: docker network rm back',
        ],
        wrong: [
          [`node1: docker service update -d --args "sleep infinity" ${name}`],
          [`node1: docker service update -d --entrypoint "sh -c 'sleep infinity'" ${name}`],
          [
            'node1: docker network create -d overlay back2',
            `node1: docker service update -d --network-add back2 ${name}`,
          ],
        ],
        assess({ values }) {
          const overlaps = (network: string): boolean =>
            values(`network ${network}`, 'subnet').some((subnet) => subnetsOverlap(subnet, '192.168.99.0/24'));
          const isDetached = !values(`service ${name}`, 'network').some(overlaps);
          return {
            remains:
              overlaps('back') &&
              t`\`back\` still has the subnet of the LAN, so any service on it has the same problem.`,
            rules: [
              { on: `service ${name} network`, is: 'fix', when: () => isDetached },
              { on: 'network back (removed|subnet)', is: 'fix' },
              { on: `network \\S+ (re)?created|service ${name} (updated|recreated)`, is: 'step' },
            ],
          };
        },
        falseLeads: ['telnet-rule', 'second-address'],
        debrief: [
          t`The overlay network \`back\` had the same subnet as the LAN. The container therefore looked for 192.168.99.103 on the overlay, and its packets never left it. Choose subnets, or a \`--default-addr-pool\`, that your site does not use.`,
        ],
      };
    },
  },
];
