/** Lessons on overlay networks, DNS, virtual IPs, the routing mesh and isolation. */
import { t } from '@lingui/core/macro';
import { lessonScenario, web } from '../../scenarios/lesson-scenario.ts';
import type { Chapter } from '../lesson.ts';

const client = 'docker exec $(docker ps -q -f name=client)';

export const networking: Chapter = {
  id: 'networking',
  title: t`Networking`,
  lessons: [
    {
      id: 'drupal-and-postgres',
      title: t`Two services, one network`,
      about: t`Drupal finds Postgres by name, on another node`,
      start: lessonScenario(t`An empty swarm`, { managers: 1, workers: 2 }),
      steps: [
        {
          title: t`Create an overlay network`,
          text: [
            t`A website must reach its database, wherever the two are running. An overlay network spans multiple nodes:`,
            '[node1: docker network create -d overlay site]',
          ],
          goals: [
            {
              say: t`An overlay network named site exists`,
              check: { happened: 'network.created', where: { name: 'site', driver: 'overlay' } },
            },
          ],
          hints: [
            {
              when: { happened: 'network.created', where: { name: 'site', driver: 'bridge' } },
              say: t`That is a bridge network, which is limited to one host. Remove it and create it again with -d overlay.`,
            },
          ],
        },
        {
          title: t`The database`,
          text: ['[node1: docker service create --name psql --network site -e POSTGRES_PASSWORD=mypass postgres:15]'],
          goals: [{ say: t`psql is running`, check: { service: 'psql', running: 1 } }],
          hints: [
            {
              when: { happened: 'container.exited', where: { exitCode: 1 } },
              say: t`The container exits immediately. docker service logs psql shows why: Postgres requires a password.`,
            },
          ],
        },
        {
          title: t`The website`,
          text: [
            '[node1: docker service create --name drupal --network site -p 80:80 drupal:9]',
            t`Both services are attached to \`site\`. The network exists only on the nodes that run one of their tasks.`,
          ],
          goals: [
            { say: t`drupal is running and published on port 80`, check: { service: 'drupal', running: 1, port: 80 } },
            { say: t`The network exists on two nodes`, check: { overlay: 'site', machines: 2 } },
          ],
        },
        {
          title: t`Service discovery`,
          text: [
            t`Open \`http://node1/\` in the Browser tab and install the site: driver pgsql, host \`psql\`, database and user \`postgres\`, password \`mypass\`. Or submit the form from the terminal:`,
            '[node1: curl -s -o /dev/null -w "%{http_code}\\n" -d "driver=pgsql&host=psql&database=postgres&username=postgres&password=mypass&site=Books" localhost/core/install.php]',
            t`Drupal needs no IP address. Docker's embedded DNS server, at 127.0.0.11 in every container, resolves the name of each service on the same network.`,
          ],
          goals: [{ say: t`drupal has connected to psql`, check: { happened: 'packet.answered', on: 'node1' } }],
          solution: [
            'node1: curl -s -o /dev/null -w "%{http_code}\\n" -d "driver=pgsql&host=psql&database=postgres&username=postgres&password=mypass&site=Books" localhost/core/install.php',
          ],
        },
      ],
    },
    {
      id: 'names-and-vips',
      title: t`Service names and virtual IPs`,
      about: t`One name and one address in front of many tasks`,
      start: lessonScenario(t`A network with two services`, { managers: 1, workers: 2 }),
      setup: [
        'node1: docker network create -d overlay inside',
        'node1: docker service create -d --name client --network inside --constraint node.hostname==node1 alpine:3 sleep 100000',
        'node1: docker service create -d --name api --network inside --replicas 3 httpd:2.4',
        'wait 10',
      ],
      steps: [
        {
          title: t`Resolve the service name`,
          text: [
            t`Three \`api\` tasks and one \`client\` task share a network. Look up the name from inside the client:`,
            `[node1: ${client} nslookup api]`,
          ],
          predict: {
            question: t`How many addresses does api resolve to?`,
            answers: [t`One`, t`Three, one per task`],
            right: 0,
            because: t`The name resolves to a virtual IP (VIP). It belongs to the service and stays the same as tasks come and go.`,
          },
          goals: [
            {
              say: t`You have looked up api from the client`,
              check: { typed: 'exec .*(nslookup|dig|getent|ping|curl|wget).* api' },
            },
          ],
        },
        {
          title: t`Resolve the tasks`,
          text: [
            t`Each task has its own IP address. A special name lists them all:`,
            `[node1: ${client} nslookup tasks.api]`,
          ],
          goals: [{ say: t`You have looked up tasks.api`, check: { typed: 'tasks\\.api' } }],
        },
        {
          title: t`Load balancing`,
          text: [
            t`Connect to the VIP six times:`,
            `[node1: for i in 1 2 3 4 5 6; do ${client} wget -q -O - http://api/ | grep -i container; done]`,
            t`IPVS, in the kernel of the client's node, sends each new connection to the next task (round robin). It ignores load and has no sticky sessions.`,
          ],
          goals: [{ say: t`All three tasks have responded`, check: { answerers: 3 } }],
        },
        {
          title: t`The VIP does not change`,
          text: [
            t`Scale the service and look it up again:`,
            '[node1: docker service scale api=5]',
            `[node1: ${client} nslookup api]`,
          ],
          goals: [
            { say: t`api has five tasks`, check: { service: 'api', running: 5 } },
            { say: t`You have checked its address again`, check: { typed: 'exec .*(nslookup|dig|getent) api' } },
          ],
        },
      ],
    },
    {
      id: 'routing-mesh',
      title: t`The routing mesh`,
      about: t`Reach Elasticsearch through the same port on every node`,
      start: lessonScenario(t`An empty swarm`, { managers: 3, workers: 2 }),
      lens: 'network',
      steps: [
        {
          title: t`Publish a port`,
          text: [
            '[node1: docker service create --name search --replicas 2 -p 9200:9200 elasticsearch:2]',
            t`A published port is open on every node of the swarm.`,
          ],
          goals: [
            {
              say: t`Two search tasks are running behind port 9200`,
              check: { service: 'search', running: 2, port: 9200 },
            },
          ],
        },
        {
          title: t`Try every node`,
          text: [
            t`Two nodes run a task and three do not. Send a request to each:`,
            '[node1: for i in 1 2 3 4 5; do curl -s 192.168.99.10$i:9200 | grep \'"name"\'; done]',
          ],
          predict: {
            question: t`How many of the five nodes respond?`,
            answers: [t`Only the two with a task`, t`All five`],
            right: 1,
            because: t`Every node is part of the ingress network. It balances connections to the port across all tasks, wherever they run.`,
          },
          goals: [{ say: t`Five requests have succeeded`, check: { happened: 'packet.answered', times: { min: 5 } } }],
        },
        {
          title: t`More tasks behind the same port`,
          text: [
            '[node1: docker service scale search=4]',
            '[node1: for i in 1 2 3 4 5 6 7 8; do curl -s localhost:9200 | grep \'"name"\'; done]',
            t`Each Elasticsearch instance picks a random name, so you can see which task responded.`,
          ],
          goals: [{ say: t`Four different tasks have responded`, check: { answerers: { min: 4 } } }],
        },
        {
          title: t`Limits of the routing mesh`,
          text: [
            t`The mesh hides the client's IP address. A task sees the address of the node that forwarded the request.`,
            t`It has no sticky sessions. Two requests from one visitor may reach different tasks, so do not keep session data in a container's memory.`,
            t`If you need the client's address, publish with \`mode=host\`. The port is then open only on nodes with a task, and each node can run just one.`,
          ],
        },
      ],
    },
    {
      id: 'dns-round-robin',
      title: t`DNS round robin`,
      about: t`With endpoint mode dnsrr, the service name resolves directly to its tasks`,
      start: lessonScenario(t`A client on a network`, { managers: 1, workers: 2 }),
      setup: [
        'node1: docker network create -d overlay inside',
        'node1: docker service create -d --name client --network inside --constraint node.hostname==node1 alpine:3 sleep 100000',
        'wait 8',
      ],
      steps: [
        {
          title: 'dnsrr',
          text: [
            '[node1: docker service create --name api --network inside --endpoint-mode dnsrr --replicas 3 httpd:2.4]',
            `[node1: ${client} nslookup api]`,
          ],
          goals: [
            { say: t`Three api tasks are running`, check: { service: 'api', running: 3 } },
            { say: t`You have looked up the name`, check: { typed: 'exec .*(nslookup|dig|getent) api' } },
          ],
        },
        {
          title: t`Stale addresses`,
          text: [
            t`The DNS response lists all task IPs, in a different order each time. A client that caches one may connect to a task that is gone. A VIP never goes stale.`,
            '[node1: docker service scale api=1]',
            `[node1: ${client} nslookup api]`,
          ],
          goals: [
            { say: t`One task is left`, check: { service: 'api', running: 1, desired: 1 } },
            { say: t`You have looked up the name again`, check: { typed: 'exec .*(nslookup|dig|getent) api' } },
          ],
        },
        {
          title: t`No routing mesh with dnsrr`,
          text: [
            t`Try to publish a port for the service:`,
            '[node1: docker service update --publish-add 8080:80 api]',
            t`The update is rejected, because the routing mesh needs a VIP. Switch back to VIP mode:`,
            '[node1: docker service update --endpoint-mode vip --publish-add 8080:80 api]',
          ],
          goals: [{ say: t`api is published on port 8080`, check: { service: 'api', port: 8080, running: 1 } }],
          hints: [
            {
              when: { typed: 'publish-add' },
              say: t`Change the endpoint mode in the same command: add --endpoint-mode vip.`,
            },
          ],
        },
      ],
    },
    {
      id: 'one-port-one-service',
      title: t`One port, one service`,
      about: t`What happens when two services publish port 80`,
      start: lessonScenario(t`web on port 80`, { managers: 3, workers: 0, services: [web(2)] }),
      steps: [
        {
          title: t`A port conflict`,
          text: [
            t`\`web\` is published on port 80. Try to publish another service on the same port:`,
            '[node1: docker service create --name shop -p 80:80 httpd:2.4]',
          ],
          predict: {
            question: t`What will the swarm do?`,
            answers: [
              t`Share the port between the two`,
              t`Reject the second service`,
              t`Run the second service on other nodes`,
            ],
            right: 1,
            because: t`The routing mesh reserves the port on every node for one service. It routes by port alone.`,
          },
          goals: [{ say: t`You have tried to create the service`, check: { asked: 'POST /services/create' } }],
        },
        {
          title: t`Use another port`,
          text: [
            '[node1: docker service create --name shop -p 8080:80 --replicas 2 httpd:2.4]',
            '[node3: curl -s -o /dev/null -w "%{http_code}\\n" localhost:8080]',
            t`To serve both on port 80, publish a reverse proxy there that routes by host name.`,
          ],
          goals: [
            {
              say: t`shop is published on another port`,
              check: { all: [{ service: 'shop', running: 2 }, { not: { service: 'shop', port: 80 } }] },
            },
            { say: t`shop has responded`, check: { answerers: { min: 1 } } },
          ],
        },
      ],
    },
    {
      id: 'front-and-back',
      title: t`Frontend and backend`,
      about: t`Services that share no network cannot reach each other`,
      start: lessonScenario(t`An empty swarm`, { managers: 1, workers: 2 }),
      steps: [
        {
          title: t`Two networks`,
          text: [
            '[node1: docker network create -d overlay frontend]',
            '[node1: docker network create -d overlay backend]',
          ],
          goals: [
            {
              say: t`The networks frontend and backend exist`,
              check: {
                all: [
                  { happened: 'network.created', where: { name: 'frontend' } },
                  { happened: 'network.created', where: { name: 'backend' } },
                ],
              },
            },
          ],
        },
        {
          title: t`Three services`,
          text: [
            t`The proxy is public and the database is private. The application sits between them, on both networks:`,
            '[node1: docker service create --name proxy --network frontend -p 80:80 --constraint node.hostname==node1 nginx:1.26]',
            '[node1: docker service create --name app --network frontend --network backend httpd:2.4]',
            '[node1: docker service create --name db --network backend -e POSTGRES_PASSWORD=secret postgres:15]',
          ],
          goals: [
            {
              say: t`proxy, app and db are running`,
              check: {
                all: [
                  { service: 'proxy', running: 1 },
                  { service: 'app', running: 1 },
                  { service: 'db', running: 1 },
                ],
              },
            },
          ],
        },
        {
          title: t`Network isolation`,
          text: [
            t`Look up both names from inside the proxy:`,
            '[node1: docker exec $(docker ps -q -f name=proxy) nslookup app]',
            '[node1: docker exec $(docker ps -q -f name=proxy) nslookup db]',
          ],
          predict: {
            question: t`Which names can the proxy resolve?`,
            answers: [t`app and db`, t`Only app`, t`Neither`],
            right: 1,
            because: t`Names resolve only within a shared network. Even the IP address would not help, because the proxy has no route to it.`,
          },
          goals: [
            { say: t`You have looked up app`, check: { typed: 'exec .* app' } },
            { say: t`You have looked up db`, check: { typed: 'exec .* db' } },
          ],
        },
      ],
    },
  ],
};
