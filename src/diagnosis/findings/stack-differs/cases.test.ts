// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const deploy = (services: string, options = ''): string[] => [
  `node1: echo 'services: { ${services} }' | docker stack deploy ${options} -c - s`,
  'wait 15',
];
const APP = 'app: { image: nginx }';

testSentences([
  {
    name: 'keys are ignored',
    moves: deploy('app: { image: nginx, restart: always, container_name: x }'),
    says: /^s_app was deployed\. Swarm ignores the file's restart and container_name/,
  },
  {
    name: 'nothing has built the image of a service with build',
    moves: deploy('app: { image: nginx, build: . }'),
    says: /Swarm ignores the file's build/,
  },
  {
    name: 'the image of a service with build has been built and pushed',
    moves: [
      'node1: echo FROM nginx > Dockerfile && echo x | docker login -u me --password-stdin',
      'node1: docker build -t me/app . && docker push me/app',
      ...deploy('app: { image: me/app, build: ., restart: always }'),
    ],
    says: /Swarm ignores the file's restart\./,
  },
  {
    name: 'an unset variable makes a task exit',
    moves: [...deploy('db: { image: postgres, environment: ["POSTGRES_PASSWORD=$PW"] }'), 'wait 25'],
    says: /^s_db.1 keeps exiting.*The variable PW was unset/,
  },
  {
    name: 'a dropped service is pruned',
    moves: [...deploy(`${APP}, old: { image: redis }`), ...deploy(APP, '--prune')],
    says: /s_/,
    never: /no longer has/,
  },
]);
