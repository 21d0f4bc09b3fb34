/** Lessons on the limits of one host, the roles in a swarm, creating one, and the ports that it needs. */
import { t } from '@lingui/core/macro';
import { lessonScenario, web } from '../../scenarios/lesson-scenario.ts';
import type { Chapter } from '../lesson.ts';

export const whyASwarm: Chapter = {
  id: 'why',
  title: t`Why use a swarm`,
  lessons: [
    {
      id: 'one-machine',
      title: t`One host is not enough`,
      about: t`Run a container on a single host and see how it can fail`,
      start: lessonScenario(t`Two standalone hosts`, { blank: 2 }),
      steps: [
        {
          title: t`A web server on one host`,
          text: [
            t`These two hosts run Docker, but they are not part of a swarm.`,
            t`Click a command to run it. Start a web server on node1:`,
            '[node1: docker run -d --name web -p 8080:80 nginx:1.26]',
            t`node2 can reach it by its IP address:`,
            '[node2: curl 192.168.99.101:8080]',
          ],
          goals: [
            { say: t`A container named web is running on node1`, check: { machine: 'node1', container: 'web' } },
            { say: t`node2 has received a response from it`, check: { happened: 'packet.answered', on: 'node2' } },
          ],
          hints: [
            {
              when: {
                all: [{ happened: 'input.connection', on: 'node2' }, { not: { machine: 'node1', container: 'web' } }],
              },
              say: t`Nothing is listening on node1 yet. Start the container first.`,
            },
          ],
        },
        {
          title: t`The container crashes`,
          text: [
            t`Programs crash. Kill this one:`,
            '[node1: docker kill web]',
            t`Wait a little, then check on it.`,
            '[wait 20]',
            '[node1: docker ps -a]',
          ],
          predict: {
            question: t`Will the web server be running again 20 seconds later?`,
            answers: [t`Yes, Docker restarts it`, t`No, it stays stopped`],
            right: 1,
            because: t`A plain \`docker run\` has the restart policy "no". Another policy would handle a crash, but not a failed host.`,
          },
          goals: [
            { say: t`The container has exited`, check: { happened: 'container.exited', on: 'node1' } },
            {
              say: t`Nothing has replaced it for 15 seconds`,
              check: { held: { not: { machine: 'node1', container: 'web' } }, seconds: 15 },
            },
          ],
        },
        {
          title: t`The host fails`,
          text: [
            t`Start the container again, then power off the whole host.`,
            '[node1: docker start web]',
            '[!power-off node1]',
            '[node2: curl -m 5 192.168.99.101:8080]',
          ],
          goals: [
            { say: t`node1 is powered off`, check: { machine: 'node1', power: false } },
            { say: t`A request from node2 has failed`, check: { happened: 'input.connection', on: 'node2' } },
          ],
        },
        {
          title: t`What is missing`,
          text: [
            t`Something has to notice that a container or a host has failed, and start a replacement elsewhere.`,
            t`Something has to track how many replicas there should be, and where they run.`,
            t`Clients should not have to know any of this.`,
            t`That is what a swarm does. It joins hosts into a cluster and keeps the actual state in line with the desired state.`,
          ],
        },
      ],
    },
    {
      id: 'who-is-who',
      title: t`Managers, workers, services, tasks`,
      about: t`Inspect a running swarm from the terminal, then kill a node`,
      start: lessonScenario(t`A running swarm`, { managers: 3, workers: 2, services: [web(6)] }),
      steps: [
        {
          title: t`Nodes`,
          text: [
            t`Each host in a swarm is a node. Managers make the decisions, and workers run the tasks assigned to them. By default, managers run tasks too.`,
            '[node1: docker node ls]',
            t`The \`MANAGER STATUS\` column is empty for workers. One manager is the \`Leader\`, which makes all orchestration decisions.`,
          ],
          goals: [{ say: t`You have listed the nodes`, check: { typed: 'docker node ls' } }],
          hints: [
            {
              when: {
                any: [
                  { typed: 'docker node ls', on: 'node4' },
                  { typed: 'docker node ls', on: 'node5' },
                ],
              },
              say: t`That node is a worker. Only managers can list the nodes of the swarm.`,
            },
          ],
        },
        {
          title: t`A service and its tasks`,
          text: [
            t`A service declares what should run: an image and a number of replicas. Each replica is a task, which is one container on one node.`,
            '[node1: docker service ls]',
            '[node1: docker service ps web]',
            t`The Overview shows each task inside its node, named after its service and slot, such as \`web.3\`. Click one to inspect it.`,
          ],
          goals: [
            { say: t`You have listed the services`, check: { typed: 'docker service ls' } },
            { say: t`You have listed the tasks of web`, check: { typed: 'docker (service|node|stack) ps' } },
          ],
        },
        {
          title: t`A node fails`,
          text: [
            t`The service asks for six replicas. Kill node5, here or with its Kill button, and watch what the swarm does.`,
            '[!power-off node5]',
            t`The leader marks a node \`Down\` after three missed heartbeats, about 15 seconds. Then it reschedules the node's tasks.`,
          ],
          predict: {
            question: t`How many web tasks will be running a minute from now?`,
            answers: [t`Fewer than six, because a node is gone`, t`Six, on the other four nodes`],
            right: 1,
            because: t`The desired state is six replicas. The orchestrator created replacement tasks, and the scheduler assigned them to nodes.`,
          },
          goals: [
            { say: t`node5 is marked Down`, check: { node: 'node5', state: 'down' } },
            {
              say: t`Six tasks are running, none of them on node5`,
              check: {
                all: [
                  { service: 'web', running: 6 },
                  { tasks: 'web', on: 'node5', count: 0 },
                ],
              },
            },
          ],
        },
      ],
    },
    {
      id: 'init-and-join',
      title: t`Create a swarm`,
      about: t`Use swarm init and the two join tokens to turn five hosts into a cluster`,
      start: lessonScenario(t`Standalone hosts`, { blank: 5 }),
      steps: [
        {
          title: t`The first manager`,
          text: [
            t`A swarm starts with one node. The other nodes will reach it at the advertised address.`,
            '[node1: docker swarm init --advertise-addr 192.168.99.101]',
          ],
          goals: [
            { say: t`node1 is the leader of a one-node swarm`, check: { all: [{ leader: 'node1' }, { managers: 1 }] } },
          ],
          hints: [
            {
              when: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] },
              say: t`You created the swarm on another host. Restart the step, or run docker swarm leave --force on that host.`,
            },
          ],
        },
        {
          title: t`Join tokens`,
          text: [
            t`A host needs a token to join. There is one for workers and one for managers.`,
            '[node1: docker swarm join-token worker]',
            '[node1: docker swarm join-token manager]',
            t`Both start with \`SWMTKN-1-\` and the digest of the swarm's root CA certificate, which lets a joining node verify the swarm. Only the secret at the end differs.`,
          ],
          goals: [{ say: t`You have printed a join token`, check: { typed: 'docker swarm join-token' } }],
        },
        {
          title: t`Add workers`,
          text: [
            t`Run the printed command on each host that should join.`,
            '[node4: docker swarm join --token {{worker-token}} 192.168.99.101:2377]',
            '[node5: docker swarm join --token {{worker-token}} 192.168.99.101:2377]',
          ],
          goals: [{ say: t`Two workers are Ready`, check: { nodes: 2, role: 'worker', state: 'ready' } }],
          hints: [
            {
              when: { managers: { min: 2 } },
              say: t`That was the manager token. Use docker node demote to make the node a worker.`,
            },
          ],
        },
        {
          title: t`Add managers`,
          text: [
            t`A single manager is a single point of failure. Three managers tolerate the failure of one.`,
            '[node2: docker swarm join --token {{manager-token}} 192.168.99.101:2377]',
            '[node3: docker swarm join --token {{manager-token}} 192.168.99.101:2377]',
            t`Each manager keeps an up-to-date copy of the cluster state.`,
          ],
          goals: [
            { say: t`The swarm has three managers`, check: { managers: 3 } },
            { say: t`Five nodes are Ready`, check: { nodes: 5, state: 'ready' } },
          ],
          hints: [
            {
              when: { all: [{ managers: 2 }, { nodes: { min: 5 } }] },
              say: t`One of them joined as a worker. Use docker node promote to make it a manager.`,
            },
          ],
        },
      ],
    },
    {
      id: 'ports',
      title: t`The three swarm ports`,
      about: t`2377, 7946 and 4789: what each is for, and what breaks when it is closed`,
      start: lessonScenario(t`Ports`, { managers: 1, workers: 1, blank: 1, services: [web(2)] }),
      setup: ['wait 12'],
      steps: [
        {
          title: t`4789/udp: overlay traffic`,
          text: [
            t`Traffic between containers on different nodes is encapsulated in VXLAN and sent to port 4789. node1 and node2 each run one web task.`,
            '[!port-close node2 4789/udp]',
            t`Send four requests to node1. Its load balancer alternates between the tasks:`,
            '[node1: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w "%{http_code}\\n" localhost; done]',
          ],
          predict: {
            question: t`What happens to the four requests?`,
            answers: [t`All four succeed`, t`Two succeed and two time out`, t`All four are refused`],
            right: 1,
            because: t`DNS, addresses and the load balancer all work. Only packets to the other node are dropped, so the failures look intermittent.`,
          },
          goals: [
            { say: t`The task on node1 has responded`, check: { happened: 'packet.answered', on: 'node1' } },
            {
              say: t`A packet to node2 has been dropped`,
              check: { happened: 'net.dropped', where: { message: 'packet.vxlan' } },
            },
          ],
        },
        {
          title: t`7946: gossip`,
          text: [
            t`Nodes tell each other where containers are by gossip, on port 7946 (TCP and UDP). Orchestration does not use it: a node without gossip is still \`Ready\`, and its tasks run.`,
            t`But the other nodes never learn about those tasks and send them no traffic. If \`docker node ls\` looks healthy but only some tasks get requests, check port 7946.`,
            t`Reopen port 4789 before you continue:`,
            '[!port-open node2 4789/udp]',
            '[node1: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w "%{http_code}\\n" localhost; done]',
          ],
          goals: [{ say: t`Two different tasks have responded`, check: { answerers: { min: 2 } } }],
        },
        {
          title: t`2377/tcp: cluster management`,
          text: [
            t`Nodes connect to the managers on port 2377 to join, receive tasks and send heartbeats. Close it, then try to join from a third host:`,
            '[!port-close node1 2377/tcp]',
            '[node3: docker swarm join --token {{worker-token}} 192.168.99.101:2377]',
            t`The command times out after 20 seconds.`,
          ],
          goals: [
            { say: t`node3 has tried to join`, check: { asked: 'POST /swarm/join', on: 'node3' } },
            {
              say: t`node3 is still not in the swarm after 20 seconds`,
              check: {
                held: {
                  all: [
                    { not: { machine: 'node3', swarm: 'active' } },
                    { ever: { machine: 'node3', swarm: 'pending' } },
                  ],
                },
                seconds: 20,
              },
            },
          ],
          solution: [
            '!port-close node1 2377/tcp',
            'node3: docker swarm join --token {{worker-token}} 192.168.99.101:2377',
            'wait 25',
          ],
        },
        {
          title: t`Reopen the port`,
          text: [
            t`The daemon on node3 keeps retrying in the background. Meanwhile node2 was marked Down and its task was rescheduled. When node2 reconnects, the old task is shut down.`,
            '[!port-open node1 2377/tcp]',
          ],
          goals: [{ say: t`Three nodes are Ready`, check: { nodes: 3, state: 'ready' } }],
        },
      ],
    },
  ],
};
