// @module-tag slow
/** The caption names the value of the user's that is wrong, in the terms in which it was written. */
import { docker, testSentences } from '../../testing/fixtures/ui/sentence-cases.ts';

const deploy = (services) => [
  `node1: echo '${JSON.stringify({ services })}' > s.yml`,
  docker('stack deploy -d -c s.yml s'),
];
const checked = (test) => ({ image: 'nginx', ports: ['8085:80'], healthcheck: { test, interval: '2s' } });
const blog = (host) => [
  ...deploy({
    db: { image: 'mysql:8', environment: { MYSQL_ROOT_PASSWORD: 'x' } },
    cache: { image: 'redis' },
    site: {
      image: 'wordpress',
      ports: ['8090:80'],
      environment: { SITE_URL: 'http://localhost', WORDPRESS_DB_HOST: host },
    },
  }),
  'wait 50',
  'node1: curl -s node1:8090',
];

testSentences([
  {
    name: 'a health check calls the published port',
    moves: [...deploy({ app: checked('curl -f http://localhost:8085') }), 'wait 40'],
    says: /^.*calls port 8085, but.* listens on 80\.[\s\S]*not the published one/,
  },
  {
    name: 'a silent health check calls a port on which nothing listens',
    moves: [
      docker("service create -d --name x --health-cmd 'curl -sf 127.0.0.1:81' --health-interval 2s nginx"),
      'wait 30',
    ],
    says: /^.*calls port 81, but.* listens on 80\./,
  },
  {
    name: 'a health check with the right port fails',
    moves: [...deploy({ app: checked('curl -f http://localhost/none') }), 'wait 30'],
    says: /404[\s\S]*healthcheck\.test.*healthcheck\.start_period.*stack file/,
    never: /listens on/,
  },
  {
    name: 'a service of a stack needs more memory',
    moves: [
      ...deploy({
        db: {
          image: 'mysql:8',
          environment: ['MYSQL_ROOT_PASSWORD=x'],
          deploy: { resources: { limits: { memory: '16M' } } },
        },
      }),
      'wait 40',
    ],
    says: /deploy\.resources\.limits\.memory/,
    never: /--limit-memory/,
  },
  {
    name: 'an image has only a shell',
    moves: [
      docker('service create -d --name u ubuntu'),
      docker('service create -d --name v ubuntu sleep infinity'),
      'wait 40',
    ],
    says: /^u\.1 keeps exiting.*sleep infinity/,
    never: /v\.1 .*exit/,
  },
  ...[
    ['postgres', /^.*POSTGRES_PASSWORD/],
    ['mysql:8', /^.*MYSQL_ROOT_PASSWORD/],
  ].map(([image, says]) => ({
    name: `${image} lacks a password`,
    moves: [docker(`service create -d --name db ${image}`), 'wait 40'],
    says,
  })),
  {
    name: 'a variable names localhost',
    moves: blog('localhost'),
    says: /container itself, so write db in WORDPRESS_DB_HOST/,
    never: /needs a service or container of its own/,
  },
  { name: 'a variable names an image', moves: blog('mysql:3306'), says: /write db in WORDPRESS_DB_HOST/ },
  { name: 'a variable names nothing', moves: blog('storage'), says: /name in WORDPRESS_DB_HOST is unknown/ },
  {
    name: 'a stack file is given with the letter of docker compose',
    moves: [docker('stack deploy -f a.yml app')],
    says: /no option -f\. Did you mean -c FILE/,
  },
  {
    name: 'the form of a command shows the values of its options',
    moves: [docker('stack deploy --nonsense app')],
    says: /\[--compose-file FILE\]/,
  },
]);
