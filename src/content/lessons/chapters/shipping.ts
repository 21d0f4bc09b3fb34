/** Lessons on stacks, rolling updates, rollbacks, health checks, secrets, volumes and registries. */
import { t } from '@lingui/core/macro';
import { lessonScenario, web } from '../../scenarios/lesson-scenario.ts';
import type { Chapter } from '../lesson.ts';

const blog = `services:
  front:
    image: nginx:1.26
    ports:
      - "80:80"
    networks:
      - pages
    deploy:
      replicas: 3
  cache:
    image: redis:7
    networks:
      - pages
networks:
  pages:
`;

const fromCompose = `services:
  web:
    build: .
    image: registry.example.com/team/web:1.0
    container_name: web
    depends_on:
      - db
    ports:
      - "8080:80"
  db:
    image: postgres:15
    environment:
      POSTGRES_PASSWORD: secret
`;

export const shipping: Chapter = {
  id: 'shipping',
  title: t`Deploying applications`,
  lessons: [
    {
      id: 'stack',
      title: t`Deploy a stack`,
      about: t`Describe all services in one file, deploy it, change it and redeploy`,
      start: lessonScenario(t`A Compose file on node1`, { managers: 3, workers: 2, files: { 'blog.yml': blog } }),
      steps: [
        {
          title: t`Read the file`,
          text: [
            t`One file describes the whole application:`,
            '[node1: cat blog.yml]',
            t`It is a Compose file. The settings for Swarm are under \`deploy\`.`,
          ],
          goals: [{ say: t`You have read the file`, check: { typed: 'blog\\.yml' } }],
        },
        {
          title: t`Deploy the stack`,
          text: [
            '[node1: docker stack deploy -c blog.yml blog]',
            t`Every name is prefixed with the name of the stack: \`blog_front\`, \`blog_cache\`, \`blog_pages\`.`,
          ],
          goals: [
            { say: t`Three blog_front tasks are running`, check: { service: 'blog_front', running: 3 } },
            { say: t`blog_cache is running`, check: { service: 'blog_cache', running: 1 } },
          ],
        },
        {
          title: t`Change the file`,
          text: [
            t`The file is the source of truth, so make changes there. Go from three replicas to five:`,
            '[node1: sed -i "s/replicas: 3/replicas: 5/" blog.yml]',
            '[node1: docker stack deploy -c blog.yml blog]',
            t`Redeploying updates only the services that changed.`,
          ],
          goals: [
            { say: t`Five blog_front tasks are running`, check: { service: 'blog_front', running: 5 } },
            { say: t`The cache kept running throughout`, check: { available: 'blog_cache', atLeast: 1 } },
          ],
        },
        {
          title: t`Remove the stack`,
          text: ['[node1: docker stack rm blog]'],
          goals: [
            {
              say: t`No services are left`,
              check: {
                all: [
                  { service: 'blog_front', desired: 0 },
                  { service: 'blog_cache', desired: 0 },
                ],
              },
            },
          ],
        },
      ],
    },
    {
      id: 'compose-to-stack',
      title: t`From Compose to a stack`,
      about: t`What Swarm ignores: build, depends_on and container_name`,
      start: lessonScenario(t`A file for Docker Compose`, {
        managers: 1,
        workers: 2,
        files: { 'app.yml': fromCompose },
      }),
      steps: [
        {
          title: t`Deploy it unchanged`,
          text: [
            t`This file was written for a single host:`,
            '[node1: cat app.yml]',
            '[node1: docker stack deploy -c app.yml app]',
            t`Read the warnings at the top of the output: some options are ignored.`,
          ],
          goals: [{ say: t`The stack is deployed`, check: { service: 'app_web', running: 1 } }],
        },
        {
          title: t`Three ignored options`,
          text: [
            t`\`build\`: Swarm does not build images. Nodes pull them from a registry, so push the image first.`,
            t`\`container_name\`: a service can have many containers, and each gets a generated name.`,
            t`\`depends_on\`: all services start at once, and any of them may restart at any time. A service that needs a database must retry its connection, or start with a script such as \`wait-for-it\`.`,
            t`Remove the three options and redeploy:`,
            '[node1: sed -i "/build:/d; /container_name:/d; /depends_on:/d; /- db/d" app.yml]',
            '[node1: docker stack deploy -c app.yml app]',
          ],
          goals: [
            {
              say: t`You have edited and redeployed the file`,
              check: { all: [{ typed: 'app\\.yml' }, { typed: 'docker stack (deploy|up)' }] },
            },
            {
              say: t`Both services are running`,
              check: {
                all: [
                  { service: 'app_web', running: 1 },
                  { service: 'app_db', running: 1 },
                ],
              },
            },
          ],
        },
      ],
    },
    {
      id: 'rolling-update',
      title: t`Zero-downtime rolling updates`,
      about: t`Update order, parallelism and delay`,
      start: lessonScenario(t`A running swarm`, { managers: 3, workers: 2, services: [web(6)] }),
      steps: [
        {
          title: t`The default: stop first`,
          text: [
            t`By default, tasks are replaced one at a time, and each old task stops before its replacement starts:`,
            '[node1: docker service update --image nginx:1.27 web]',
          ],
          predict: {
            question: t`How many tasks are running during the update?`,
            answers: [t`Always six`, t`Five or six`, t`None, for a moment`],
            right: 1,
            because: t`With stop-first, one replica is missing while it is being replaced.`,
          },
          goals: [
            { say: t`web runs nginx:1.27`, check: { service: 'web', image: 'nginx:1.27', update: 'completed' } },
            { say: t`At least five tasks were running throughout`, check: { available: 'web', atLeast: 5 } },
          ],
        },
        {
          title: t`Start first`,
          text: [
            t`If there is capacity for an extra task, start the new one first:`,
            '[node1: docker service update --image nginx:1.28 --update-order start-first web]',
          ],
          goals: [
            { say: t`web runs nginx:1.28`, check: { service: 'web', image: 'nginx:1.28', update: 'completed' } },
            { say: t`Six tasks were running throughout`, check: { available: 'web', atLeast: 6 } },
          ],
          hints: [
            {
              when: { not: { available: 'web', atLeast: 6 } },
              say: t`A task stopped before its replacement was running. Restart the step and use --update-order start-first.`,
            },
          ],
        },
        {
          title: t`Parallelism and delay`,
          text: [
            t`Update three tasks at a time, with ten seconds between batches:`,
            '[node1: docker service update --image nginx:1.29 --update-parallelism 3 --update-delay 10s web]',
          ],
          goals: [
            {
              say: t`web runs nginx:1.29`,
              check: { service: 'web', image: 'nginx:1.29', update: 'completed', running: 6 },
            },
          ],
        },
      ],
    },
    {
      id: 'update-paused',
      title: t`Why did my update pause?`,
      about: t`A bad image, the failure action and rollbacks`,
      start: lessonScenario(t`A running swarm`, { managers: 3, workers: 2, services: [web(4)] }),
      steps: [
        {
          title: t`A bad image`,
          text: [
            t`This image name has a typo, so no registry has it:`,
            '[node1: docker service update -d --image nginx-missing:2 web]',
            '[wait 20]',
            '[node1: docker service ps web]',
          ],
          predict: {
            question: t`Which web tasks will still be running?`,
            answers: [t`None, because all four are replaced`, t`Three tasks of the old version`],
            right: 1,
            because: t`The first new task fails. The default failure action is pause, so the other three tasks are not touched.`,
          },
          goals: [
            { say: t`The update has paused`, check: { service: 'web', update: 'paused' } },
            { say: t`Three tasks kept running throughout`, check: { available: 'web', atLeast: 3 } },
          ],
        },
        {
          title: t`Roll back`,
          text: [t`Swarm keeps the previous spec of the service:`, '[node1: docker service rollback web]'],
          goals: [
            {
              say: t`Four tasks are running nginx:1.26`,
              check: {
                all: [
                  { service: 'web', image: 'nginx:1.26', running: 4 },
                  { tasks: 'web', state: 'running', image: 'nginx:1.26', count: 4 },
                ],
              },
            },
            { say: t`The rollback has completed`, check: { service: 'web', update: 'rollback_completed' } },
          ],
        },
        {
          title: t`Automatic rollback`,
          text: [
            t`Tell Swarm to roll back automatically when an update fails:`,
            '[node1: docker service update -d --update-failure-action rollback --image nginx-missing:3 web]',
            '[wait 30]',
            '[node1: docker service inspect --pretty web]',
          ],
          goals: [
            {
              say: t`The update was rolled back automatically`,
              check: {
                all: [
                  { service: 'web', update: 'rollback_completed', image: 'nginx:1.26' },
                  { typed: 'failure-action' },
                ],
              },
            },
            { say: t`Four tasks are running`, check: { service: 'web', running: 4 } },
          ],
        },
      ],
    },
    {
      id: 'health',
      title: t`Health checks`,
      about: t`When a task starts to receive traffic, and when it is replaced`,
      start: lessonScenario(t`An empty swarm`, { managers: 1, workers: 2 }),
      steps: [
        {
          title: t`Add a health check`,
          text: [
            t`A process can be running and still not serve requests. A health check tests it from inside the container:`,
            '[node1: docker service create --name web --replicas 2 -p 80:80 --health-cmd "curl -f http://localhost/" --health-interval 5s --health-retries 2 nginx:1.26]',
            t`A task becomes Running only after its first successful check. Until then, it receives no traffic.`,
          ],
          goals: [
            {
              say: t`Two web tasks are running and healthy`,
              check: { all: [{ service: 'web', running: 2 }, { typed: 'health-cmd' }] },
            },
          ],
        },
        {
          title: t`A failing health check`,
          text: [
            t`Change the check to request a page that does not exist:`,
            '[node1: docker service update -d --health-cmd "curl -f http://localhost/nothing-here" web]',
            t`The new task never becomes healthy. After two failed checks, its container is stopped and the update pauses.`,
            '[wait 40]',
            '[node1: docker service ps web]',
          ],
          goals: [
            {
              say: t`An unhealthy task has been stopped`,
              check: {
                any: ['failed', 'complete'].map((state) => ({
                  happened: 'task.state',
                  where: { service: 'web', state },
                })),
              },
            },
            { say: t`The update has paused`, check: { service: 'web', update: 'paused' } },
            { say: t`One healthy task kept running throughout`, check: { available: 'web', atLeast: 1 } },
          ],
        },
        {
          title: t`Fix the service`,
          text: ['[node1: docker service rollback web]'],
          goals: [
            {
              say: t`Two tasks are running`,
              check: { all: [{ service: 'web', running: 2, update: 'rollback_completed' }] },
            },
          ],
        },
      ],
    },
    {
      id: 'secrets-and-configs',
      title: t`Secrets and configs`,
      about: t`Keep passwords out of images and environment variables`,
      start: lessonScenario(t`An empty swarm`, { managers: 1, workers: 2 }),
      steps: [
        {
          title: t`Create a secret`,
          text: [
            '[node1: printf mypass | docker secret create db_password -]',
            t`The secret is stored in the managers' encrypted Raft log. The API never returns its value, not even to you.`,
          ],
          goals: [
            {
              say: t`The secret db_password exists`,
              check: { happened: 'secret.created', where: { name: 'db_password' } },
            },
          ],
        },
        {
          title: t`Give a service access`,
          text: [
            '[node1: docker service create --name db --secret db_password -e POSTGRES_PASSWORD_FILE=/run/secrets/db_password --constraint node.hostname==node2 postgres:15]',
            t`The secret is sent only to nodes with a task that needs it. The container sees it as an in-memory file:`,
            '[node2: docker exec $(docker ps -q -f name=db) cat /run/secrets/db_password]',
          ],
          goals: [
            { say: t`db is running`, check: { service: 'db', running: 1 } },
            {
              say: t`The secret has been delivered to a node`,
              check: { happened: 'secret.delivered', where: { name: 'db_password' } },
            },
          ],
          hints: [
            {
              when: { happened: 'container.exited', where: { exitCode: 1 } },
              say: t`Postgres exits immediately because it has no password. POSTGRES_PASSWORD_FILE must point to the secret's file.`,
            },
          ],
        },
        {
          title: t`Create a config`,
          text: [
            t`Use a config for files that are not sensitive but do not belong in the image:`,
            '[node1: echo "hello from a config" | docker config create greeting -]',
            '[node1: docker service create --name web --config source=greeting,target=/usr/share/nginx/html/index.html -p 80:80 nginx:1.26]',
          ],
          goals: [
            {
              say: t`web is running with a config`,
              check: { all: [{ service: 'web', running: 1 }, { typed: 'config' }] },
            },
          ],
        },
        {
          title: t`Rotate the secret`,
          text: [
            t`Secrets are immutable. Create a new one and swap it in. The file in the container keeps its name:`,
            '[node1: printf better | docker secret create db_password_2 -]',
            '[node1: docker service update --secret-rm db_password --secret-add source=db_password_2,target=db_password db]',
          ],
          goals: [
            {
              say: t`The new secret has been delivered to the node`,
              check: { happened: 'secret.delivered', where: { name: 'db_password_2' } },
            },
            { say: t`db is running`, check: { service: 'db', running: 1, update: 'completed' } },
          ],
        },
      ],
    },
    {
      id: 'volumes',
      title: t`Volumes and stateful services`,
      about: t`Why a database gets one replica on a fixed node`,
      start: lessonScenario(t`A database`, { managers: 1, workers: 2 }),
      setup: [
        'node1: docker service create -d --name db -e POSTGRES_PASSWORD=x --mount type=volume,source=data,target=/var/lib/postgresql/data --constraint node.role==worker postgres:15',
        'wait 10',
      ],
      steps: [
        {
          title: t`A volume is local to one node`,
          text: [
            t`The database stores its files in a volume named \`data\`, which outlives its containers. Find it:`,
            '[node1: docker service ps db]',
            '[node2: docker volume ls]',
            '[node3: docker volume ls]',
          ],
          goals: [{ say: t`You have listed the volumes`, check: { typed: 'docker volume (ls|inspect)' } }],
        },
        {
          title: t`The task moves`,
          text: [
            t`Drain the node that runs the task, either node2 or node3:`,
            '[node1: docker node update --availability drain $(docker service ps -f desired-state=running --format "{{.Node}}" db)]',
          ],
          predict: {
            question: t`Where is the data now?`,
            answers: [t`It moved with the task`, t`It stayed behind, and the new task has an empty volume`],
            right: 1,
            because: t`A local volume is a directory on one node. A volume of the same name on another node is a different volume.`,
          },
          goals: [
            {
              say: t`db is running on the other worker`,
              check: {
                all: [
                  { service: 'db', running: 1 },
                  { volume: 'data', on: 'node2' },
                  { volume: 'data', on: 'node3' },
                ],
              },
            },
          ],
        },
        {
          title: t`Pin the database to a node`,
          text: [
            t`Make both workers active, then pin the database to one of them with a label and a constraint:`,
            '[node1: docker node update --availability active node2]',
            '[node1: docker node update --availability active node3]',
            '[node1: docker node update --label-add database=yes node2]',
            '[node1: docker service update --constraint-add node.labels.database==yes db]',
            t`The trade-off: while that node is down, so is the database. Keep to one replica, because two servers writing the same files would corrupt them.`,
          ],
          goals: [
            {
              say: t`db is running on node2`,
              check: {
                all: [
                  { node: 'node2', label: ['database', 'yes'] },
                  { tasks: 'db', on: 'node2', state: 'running', count: 1 },
                ],
              },
            },
            { say: t`You have added a constraint`, check: { typed: 'constraint-add' } },
          ],
        },
      ],
    },
    {
      id: 'images',
      title: t`Your own images`,
      about: t`Build and push, and what happens when a node cannot pull`,
      start: lessonScenario(t`An empty swarm`, { managers: 1, workers: 2 }),
      steps: [
        {
          title: t`Build, tag, push`,
          text: [
            t`You build images outside the swarm: \`docker build -t registry.example.com/team/shop:1.0 .\`, then \`docker push registry.example.com/team/shop:1.0\`.`,
            t`The registry is part of the image name. Each node pulls the image from there.`,
          ],
        },
        {
          title: t`Use a private registry`,
          text: [
            t`A private registry requires credentials. Run \`docker login\` on the manager, and pass them to the nodes with the service:`,
            '[node1: docker service create --name shop --with-registry-auth --replicas 3 registry.example.com/team/shop:1.0]',
          ],
          goals: [
            {
              say: t`Three shop tasks are running`,
              check: { service: 'shop', running: 3, image: 'registry.example.com/team/shop:1.0' },
            },
          ],
        },
        {
          title: t`A missing image`,
          text: [
            t`What if the image was never pushed?`,
            '[node1: docker service create -d --name shop2 registry.example.com/team/missing:1.0]',
            '[wait 8]',
            '[node1: docker service ps --no-trunc shop2]',
          ],
          predict: {
            question: t`What state will the tasks be in?`,
            answers: [t`Pending, waiting for the image`, t`Rejected, again and again`, t`Failed, once`],
            right: 1,
            because: t`A task whose image cannot be pulled is rejected. Swarm tries a new task 5 seconds later.`,
          },
          goals: [
            {
              say: t`shop2 tasks have been rejected`,
              check: { happened: 'task.state', where: { service: 'shop2', state: 'rejected' }, times: { min: 2 } },
            },
          ],
        },
        {
          title: t`Fix the service`,
          text: ['[node1: docker service update --image registry.example.com/team/shop:1.0 shop2]'],
          goals: [{ say: t`shop2 is running`, check: { service: 'shop2', running: 1 } }],
        },
      ],
    },
  ],
};
