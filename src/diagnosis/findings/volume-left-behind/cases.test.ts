// @module-tag slow
import { DATABASE, docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the data is the second line after a loss',
    moves: [
      docker(`${DATABASE} --constraint node.role==worker postgres`),
      'wait 30',
      '!power-off {{host:db}}',
      'wait 75',
    ],
    says: /^The swarm carries on without node\d\. db\.1 now runs on node\d, but its data stayed/,
  },
  {
    name: 'a constraint has moved a task away from its volume',
    moves: [
      docker('service create -d --name v --mount src=dat,dst=/data --constraint node.hostname==node4 redis'),
      'wait 20',
      docker('exec $(docker ps -qf name=v.1) touch /data/f', 4),
      docker('service update -d --constraint-rm node.hostname==node4 --constraint-add node.hostname==node5 v'),
      'wait 20',
    ],
    says: /node4 is Ready and Active, and that no constraint rules it out/,
  },
  {
    name: 'a task moves twice',
    moves: [
      docker('service create -d --name db --mount src=data,dst=/data redis'),
      'wait 10',
      ...[1, 2].flatMap(() => [docker('node update --availability drain {{host:db}}'), 'wait 20']),
    ],
    says: /its data stayed on node\d and node\d.*only what was written there/,
  },
  {
    name: 'a task moves to a node that has its own volume',
    moves: [
      docker('service create -d --name w --mount src=dd,dst=/data --constraint node.hostname==node4 nginx'),
      'wait 8',
      docker('exec $(docker ps -qf name=w.1) touch /data/f', 4),
      docker('run --rm -v dd:/data alpine touch /data/g', 2),
      docker('service update -d --constraint-rm node.hostname==node4 --constraint-add node.hostname==node2 w'),
      'wait 20',
    ],
    says: /node2 has a separate one named dd/,
    never: /its data on \S+ is gone|a new volume named/,
  },
  {
    name: 'a database of several replicas leaves a volume behind',
    start: 'voting-app',
    moves: [docker('service scale -d db=3'), 'wait 20', docker('node update --availability drain node3'), 'wait 20'],
    says: /its data stayed on node3/,
    never: /--constraint-add/,
  },
  {
    name: 'a database moves during many failed attempts',
    start: 'voting-app',
    moves: [
      docker('service update -d --image postgres:typo db'),
      'wait 30',
      docker('service rollback -d db'),
      'wait 60',
    ],
    says: /db\.1 now runs on node\d, but its data stayed on node3/,
  },
  {
    name: 'a database moves away from its oldest data for the second time',
    start: 'voting-app',
    moves: [
      docker('node update --availability drain node3'),
      'wait 30',
      docker('node update --availability active node3'),
      docker('service update -d --constraint-add node.hostname==node3 db'),
      'wait 30',
      docker('service update -d --constraint-rm node.hostname==node3 db'),
      '!power-off node3',
      'wait 60',
    ],
    says: /node3 has the oldest data/,
  },
  {
    name: 'a database has left its data because the new image cannot read it',
    moves: [
      docker(
        'service create -d --name db -e POSTGRES_PASSWORD=x --mount src=data,dst=/var/lib/postgresql/data postgres:16',
      ),
      'wait 15',
      docker('service update -d --image postgres:17 db'),
      'wait 30',
    ],
    says: /first make sure that it can read the old data/,
  },
  {
    name: 'one exit long after a crash loop',
    start: 'voting-app',
    moves: [
      docker('service scale -d redis=0'),
      'wait 40',
      docker('service scale -d redis=1'),
      'wait 100',
      docker('service update -d --force db'),
      'wait 40',
    ],
    says: /^(?![\s\S]*keeps exiting)[\s\S]*db/,
  },
  {
    name: 'exits that follow restarts of a database',
    start: 'voting-app',
    moves: [1, 2, 3].flatMap(() => [docker('service update -d --force db'), 'wait 45']),
    says: /^(?![\s\S]*keeps exiting)[\s\S]*db/,
  },
  ...['machine-remove {{host:v}}', 'disk-lost {{host:v}} everything'].map((fault) => ({
    name: `a volume is destroyed by ${fault}`,
    moves: [
      docker('service create -d --name v --mount src=dat,dst=/data --constraint node.role==worker redis'),
      'wait 20',
      `!${fault}`,
      'wait 40',
    ],
    says: /its data on node\d is gone/,
    neverShows: { code: 'node-left', figures: { role: 'manager' } },
    never: /docker node demote/,
  })),
]);
