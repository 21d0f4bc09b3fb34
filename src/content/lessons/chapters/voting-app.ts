/** Lessons on the voting app, built by hand and then deployed as a stack. */
import { t } from '@lingui/core/macro';
import { lessonScenario } from '../../scenarios/lesson-scenario.ts';
import type { Chapter } from '../lesson.ts';

const stack = `services:
  vote:
    image: bretfisher/examplevotingapp_vote
    ports:
      - "80:80"
    networks:
      - frontend
    deploy:
      replicas: 2
  redis:
    image: redis:3.2
    networks:
      - frontend
  worker:
    image: bretfisher/examplevotingapp_worker:java
    networks:
      - frontend
      - backend
  db:
    image: postgres:9.4
    environment:
      POSTGRES_HOST_AUTH_METHOD: trust
    volumes:
      - db-data:/var/lib/postgresql/data
    networks:
      - backend
  result:
    image: bretfisher/examplevotingapp_result
    ports:
      - "5001:80"
    networks:
      - backend
networks:
  frontend:
  backend:
volumes:
  db-data:
`;

export const votingApp: Chapter = {
  id: 'voting',
  title: t`The voting app`,
  lessons: [
    {
      id: 'voting-by-hand',
      title: t`Build the voting app by hand`,
      about: t`Create two networks, a volume and five services, one at a time`,
      start: lessonScenario(t`An empty swarm`, { managers: 3, workers: 0 }),
      steps: [
        {
          title: t`The architecture`,
          text: [
            t`\`vote\` accepts votes and queues them in \`redis\`. \`worker\` moves them into \`db\`. \`result\` reads \`db\` and shows the totals.`,
            t`So \`vote\`, \`redis\` and \`worker\` need one network, and \`worker\`, \`db\` and \`result\` need another. Only \`worker\` is on both.`,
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
          title: t`The frontend`,
          text: [
            t`The service names matter, because the programs connect to \`redis\` and \`db\` by name.`,
            '[node1: docker service create --name vote -p 80:80 --network frontend --replicas 2 bretfisher/examplevotingapp_vote]',
            '[node1: docker service create --name redis --network frontend redis:3.2]',
          ],
          goals: [
            { say: t`Two vote tasks are running behind port 80`, check: { service: 'vote', running: 2, port: 80 } },
            { say: t`redis is running`, check: { service: 'redis', running: 1 } },
          ],
        },
        {
          title: t`The backend`,
          text: [
            '[node1: docker service create --name db --network backend -e POSTGRES_HOST_AUTH_METHOD=trust --mount type=volume,source=db-data,target=/var/lib/postgresql/data postgres:9.4]',
            '[node1: docker service create --name worker --network frontend --network backend bretfisher/examplevotingapp_worker:java]',
            '[node1: docker service create --name result --network backend -p 5001:80 bretfisher/examplevotingapp_result]',
          ],
          goals: [
            {
              say: t`db is running with a volume`,
              check: { all: [{ service: 'db', running: 1 }, { volume: 'db-data' }] },
            },
            {
              say: t`worker and result are running`,
              check: {
                all: [
                  { service: 'worker', running: 1 },
                  { service: 'result', running: 1, port: 5001 },
                ],
              },
            },
          ],
          hints: [
            {
              when: { happened: 'container.exited', where: { exitCode: 1 } },
              say: t`A container keeps exiting. Check docker service logs: if a name does not resolve, the service is missing a network.`,
            },
          ],
        },
        {
          title: t`Cast a vote`,
          text: [
            t`Open \`http://node1/\` in the Browser tab and vote, then open \`http://node1:5001/\`. Or use the terminal:`,
            '[node1: curl -s -o /dev/null -w "%{http_code}\\n" -d vote=a localhost]',
            '[node1: curl -s -o /dev/null -w "%{http_code}\\n" localhost:5001]',
            t`A vote takes four hops across two networks before it is counted. Follow it in the Application view.`,
          ],
          goals: [{ say: t`vote and result have both responded`, check: { answerers: { min: 2 } } }],
        },
      ],
    },
    {
      id: 'voting-stack',
      title: t`The voting app as a stack`,
      about: t`Deploy it from a file, scale it up, then kill a node`,
      start: lessonScenario(t`The voting app's Compose file`, {
        managers: 3,
        workers: 2,
        files: { 'voting.yml': stack },
      }),
      steps: [
        {
          title: t`Deploy the stack`,
          text: [
            '[node1: docker stack deploy -c voting.yml app]',
            '[node1: docker stack services app]',
            t`On the stack's networks, each service also has its short name as an alias, so \`redis\` still resolves to \`app_redis\`.`,
          ],
          goals: [
            {
              say: t`All five services are running`,
              check: {
                all: [
                  { service: 'app_vote', running: 2 },
                  { service: 'app_redis', running: 1 },
                  { service: 'app_worker', running: 1 },
                  { service: 'app_db', running: 1 },
                  { service: 'app_result', running: 1 },
                ],
              },
            },
          ],
        },
        {
          title: t`Scale up`,
          text: ['[node1: docker service scale app_vote=5]'],
          goals: [
            {
              say: t`app_vote is running on five nodes`,
              check: {
                all: [
                  { service: 'app_vote', running: 5 },
                  { spread: 'app_vote', machines: 5 },
                ],
              },
            },
          ],
        },
        {
          title: t`A node fails`,
          text: ['[!power-off node5]'],
          predict: {
            question: t`Which of the tasks on node5 are replaced automatically?`,
            answers: [t`Only those of services with several replicas`, t`All of them, but volumes stay on node5`],
            right: 1,
            because: t`The tasks are rescheduled to other nodes. Data in a local volume is unavailable until its node returns.`,
          },
          goals: [
            { say: t`node5 is marked Down`, check: { node: 'node5', state: 'down' } },
            {
              say: t`All five services have all their replicas`,
              check: {
                all: [
                  { service: 'app_vote', running: 5 },
                  { service: 'app_redis', running: 1 },
                  { service: 'app_worker', running: 1 },
                  { service: 'app_db', running: 1 },
                  { service: 'app_result', running: 1 },
                ],
              },
            },
          ],
        },
      ],
    },
  ],
};
