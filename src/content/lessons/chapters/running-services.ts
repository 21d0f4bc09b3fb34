/** Lessons on scaling, self-healing, placement, draining and promotion. */
import { t } from '@lingui/core/macro';
import { lessonScenario, web } from '../../scenarios/lesson-scenario.ts';
import type { Chapter } from '../lesson.ts';

export const runningServices: Chapter = {
  id: 'services',
  title: t`Running services`,
  lessons: [
    {
      id: 'create-and-scale',
      title: t`Create and scale a service`,
      about: t`You set the number of replicas, and the scheduler picks the nodes`,
      start: lessonScenario(t`An empty swarm`, { managers: 3, workers: 2 }),
      steps: [
        {
          title: t`Create a service`,
          text: [
            t`In a swarm you do not start containers yourself. You declare what should run.`,
            '[node1: docker service create --name web --replicas 3 nginx:1.26]',
            t`The command returns once the tasks have been running for five seconds.`,
          ],
          goals: [{ say: t`Three web tasks are running`, check: { service: 'web', running: 3, desired: 3 } }],
          hints: [
            {
              when: { all: [{ service: 'web' }, { not: { service: 'web', desired: 3 } }] },
              say: t`The web service has a different number of replicas. Run docker service scale web=3.`,
            },
          ],
        },
        {
          title: t`Scale up`,
          text: [
            '[node1: docker service scale web=5]',
            t`The scheduler prefers the node with the fewest tasks of this service, then the one with the fewest tasks in total. The Scheduler view shows each decision.`,
          ],
          predict: {
            question: t`There are five tasks and five nodes. Where will the tasks run?`,
            answers: [
              t`All on the workers`,
              t`One on each node, including the managers`,
              t`On the nodes with the most free memory`,
            ],
            right: 1,
            because: t`Managers run tasks unless you drain them. Nodes are ranked by their number of tasks, not by free memory.`,
          },
          goals: [
            { say: t`Five tasks are running`, check: { service: 'web', running: 5 } },
            { say: t`They are on five different nodes`, check: { spread: 'web', machines: 5 } },
          ],
        },
        {
          title: t`Scale down`,
          text: ['[node1: docker service scale web=2]'],
          goals: [{ say: t`web has 2 of 2 replicas running`, check: { service: 'web', desired: 2, running: 2 } }],
        },
        {
          title: t`Remove the service`,
          text: [
            '[node1: docker service rm web]',
            t`The service is removed at once. Its containers get ten seconds to stop.`,
          ],
          goals: [{ say: t`The web service is gone`, check: { service: 'web', desired: 0 } }],
        },
      ],
    },
    {
      id: 'self-healing',
      title: t`Self-healing`,
      about: t`When a container or a node fails, the swarm restores the replica count`,
      start: lessonScenario(t`A running swarm`, { managers: 3, workers: 2, services: [web(5)] }),
      steps: [
        {
          title: t`A container fails`,
          text: [
            t`Kill the container on node4 directly, without telling the managers:`,
            '[node4: docker kill $(docker ps -q)]',
            t`Its task fails. A new task takes over the slot after the restart delay of 5 seconds.`,
          ],
          goals: [
            {
              say: t`A container has exited with code 137`,
              check: { happened: 'container.exited', where: { exitCode: 137 } },
            },
            {
              say: t`Five tasks are running`,
              check: { all: [{ service: 'web', running: 5 }, { happened: 'container.started' }] },
            },
          ],
        },
        {
          title: t`Task history`,
          text: [
            '[node1: docker service ps web]',
            t`Failed tasks stay in the list. By default, Swarm keeps five tasks per slot, including the running one.`,
          ],
          goals: [{ say: t`You have listed the tasks`, check: { typed: 'docker (service|node|stack) ps' } }],
        },
        {
          title: t`A node fails`,
          text: ['[!power-off node4]', t`This takes longer, because a node that does not respond may only be slow.`],
          predict: {
            question: t`After how many seconds is node4 marked Down?`,
            answers: [t`About 1`, t`About 15`, t`About 60`],
            right: 1,
            because: t`Nodes send a heartbeat about every 5 seconds. After three missed heartbeats, a node is marked Down.`,
          },
          goals: [
            { say: t`node4 is marked Down`, check: { node: 'node4', state: 'down' } },
            {
              say: t`Five tasks are running on other nodes`,
              check: {
                all: [
                  { service: 'web', running: 5 },
                  { tasks: 'web', on: 'node4', count: 0 },
                ],
              },
            },
          ],
        },
      ],
    },
    {
      id: 'no-rebalancing',
      title: t`No automatic rebalancing`,
      about: t`A node that returns stays empty until you force an update`,
      start: lessonScenario(t`After a node failure`, { managers: 3, workers: 2, services: [web(6)] }),
      setup: ['!power-off node5', 'wait 45'],
      steps: [
        {
          title: t`The node returns`,
          text: [
            t`node5 is powered off, and its tasks were rescheduled to other nodes. Start it again:`,
            '[!power-on node5]',
            t`Wait and see whether any tasks return.`,
            '[wait 25]',
          ],
          predict: {
            question: t`Will tasks move back to node5?`,
            answers: [t`Yes, to spread the load`, t`No, running tasks stay where they are`],
            right: 1,
            because: t`Moving a task means stopping it. Swarm never does that just to balance the load.`,
          },
          goals: [
            { say: t`node5 is Ready`, check: { node: 'node5', state: 'ready' } },
            {
              say: t`node5 has had no tasks for 20 seconds`,
              check: {
                held: {
                  all: [
                    { node: 'node5', state: 'ready' },
                    { tasks: 'web', on: 'node5', count: 0 },
                  ],
                },
                seconds: 20,
              },
            },
          ],
        },
        {
          title: t`Force an update`,
          text: [
            t`A forced update replaces every task without changing the service. The new tasks go to the nodes with the fewest:`,
            '[node1: docker service update --force web]',
          ],
          goals: [
            { say: t`node5 runs a web task again`, check: { tasks: 'web', on: 'node5', count: { min: 1 } } },
            { say: t`The update has completed`, check: { service: 'web', update: 'completed', running: 6 } },
          ],
        },
      ],
    },
    {
      id: 'global-and-labels',
      title: t`Control task placement`,
      about: t`Global services, node labels and placement constraints`,
      start: lessonScenario(t`An empty swarm`, { managers: 3, workers: 2 }),
      steps: [
        {
          title: t`A global service`,
          text: [
            t`A log or metrics collector should run once on every node. That is a global service:`,
            '[node1: docker service create --name metrics --mode global prom/node-exporter]',
          ],
          goals: [
            {
              say: t`metrics is running on all five nodes`,
              check: {
                all: [
                  { service: 'metrics', mode: 'global' },
                  { spread: 'metrics', machines: 5 },
                ],
              },
            },
          ],
          hints: [
            {
              when: { service: 'metrics', mode: 'replicated' },
              say: t`This service is replicated, and its mode cannot be changed. Remove it and create it again with --mode global.`,
            },
          ],
        },
        {
          title: t`Node labels`,
          text: [
            t`Two nodes have fast disks. Mark them with a label:`,
            '[node1: docker node update --label-add disk=ssd node4]',
            '[node1: docker node update --label-add disk=ssd node5]',
          ],
          goals: [
            {
              say: t`node4 and node5 are labelled disk=ssd`,
              check: {
                all: [
                  { node: 'node4', label: ['disk', 'ssd'] },
                  { node: 'node5', label: ['disk', 'ssd'] },
                ],
              },
            },
          ],
        },
        {
          title: t`A placement constraint`,
          text: ['[node1: docker service create --name db --replicas 4 --constraint node.labels.disk==ssd redis:7]'],
          goals: [
            { say: t`Four db tasks are running`, check: { service: 'db', running: 4 } },
            {
              say: t`All of them are on the two labelled nodes`,
              check: {
                all: [
                  { spread: 'db', machines: 2 },
                  { tasks: 'db', on: 'node4', count: 2 },
                ],
              },
            },
          ],
          hints: [
            {
              when: { tasks: 'db', err: 'scheduling constraints not satisfied', count: { min: 1 } },
              say: t`No node satisfies the constraint, so the tasks stay Pending. The key and the value must match the label.`,
            },
          ],
        },
        {
          title: t`No suitable node`,
          text: [
            t`Require a label that no node has:`,
            '[node1: docker service create -d --name gpu --constraint node.labels.gpu==yes redis:7]',
            '[node1: docker service ps --no-trunc gpu]',
            t`The service is accepted, but its task stays Pending and reports why. Add the label to a node, and the task is scheduled at once:`,
            '[node1: docker node update --label-add gpu=yes node4]',
          ],
          goals: [
            {
              say: t`The task was Pending`,
              check: { ever: { tasks: 'gpu', err: 'no suitable node', count: 1 } },
            },
            { say: t`The task is running`, check: { service: 'gpu', running: 1 } },
          ],
          solution: [
            'node1: docker service create -d --name gpu --constraint node.labels.gpu==yes redis:7',
            'wait 3',
            'node1: docker service ps --no-trunc gpu',
            'node1: docker node update --label-add gpu=yes node4',
          ],
        },
      ],
    },
    {
      id: 'drain',
      title: t`Node maintenance`,
      about: t`Drain a node, work on it and make it active again`,
      start: lessonScenario(t`A running swarm`, { managers: 3, workers: 2, services: [web(5)] }),
      steps: [
        {
          title: t`Drain the node`,
          text: [
            t`node4 needs a new disk. Before you power it off, move its tasks elsewhere:`,
            '[node1: docker node update --availability drain node4]',
            t`Each task is removed from the load balancers and then stopped. Its replacement starts once it has exited.`,
          ],
          goals: [
            { say: t`node4 is drained`, check: { node: 'node4', availability: 'drain' } },
            {
              say: t`Five web tasks are running, none on node4`,
              check: {
                all: [
                  { tasks: 'web', on: 'node4', count: 0 },
                  { service: 'web', running: 5 },
                ],
              },
            },
          ],
        },
        {
          title: t`Do the maintenance`,
          text: [
            t`Now you can power it off without affecting the service:`,
            '[!power-off node4]',
            '[wait 20]',
            '[!power-on node4]',
          ],
          goals: [
            {
              say: t`node4 was powered off and is Ready again`,
              check: {
                all: [
                  { happened: 'machine.power-off', on: 'node4' },
                  { happened: 'machine.power-on', on: 'node4' },
                  { node: 'node4', state: 'ready' },
                ],
              },
            },
            { say: t`At least five tasks were running throughout`, check: { available: 'web', atLeast: 5 } },
          ],
        },
        {
          title: t`Make it active again`,
          text: [
            '[node1: docker node update --availability active node4]',
            t`The scheduler can use node4 again. Existing tasks do not move, but new ones can go there.`,
            '[node1: docker service scale web=6]',
          ],
          goals: [
            { say: t`node4 is active`, check: { node: 'node4', availability: 'active' } },
            {
              say: t`A new web task is running on node4`,
              check: { tasks: 'web', on: 'node4', state: 'running', count: { min: 1 } },
            },
          ],
        },
      ],
    },
    {
      id: 'promote-demote',
      title: t`Promote and demote nodes`,
      about: t`Change node roles while services keep running`,
      start: lessonScenario(t`Three managers, two workers`, { managers: 3, workers: 2, services: [web(4)] }),
      steps: [
        {
          title: t`Promote two workers`,
          text: [
            '[node1: docker node promote node4 node5]',
            t`Each node gets a manager certificate, starts its manager and joins the Raft group.`,
          ],
          goals: [
            { say: t`The swarm has five managers`, check: { managers: 5 } },
            { say: t`All four web tasks kept running`, check: { available: 'web', atLeast: 4 } },
          ],
        },
        {
          title: t`Demote the leader`,
          text: [
            t`You can even demote the leader:`,
            '[node2: docker node demote node1]',
            t`A leader cannot remove itself from the Raft group. It transfers leadership first, and the new leader removes it.`,
          ],
          goals: [
            { say: t`node1 is a worker`, check: { node: 'node1', role: 'worker' } },
            {
              say: t`Another manager is the leader`,
              check: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] },
            },
            { say: t`The swarm has four managers`, check: { managers: 4 } },
          ],
        },
        {
          title: t`Back to an odd number`,
          text: [
            t`Four managers tolerate no more failures than three. Demote one more:`,
            '[node2: docker node demote node5]',
          ],
          goals: [
            {
              say: t`The swarm has three managers and a leader`,
              check: { all: [{ managers: 3 }, { leader: 'somebody' }] },
            },
          ],
        },
      ],
    },
  ],
};
