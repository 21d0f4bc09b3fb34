// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: "a variable's name ends with a space",
    moves: [docker("service create -d --name db -e 'POSTGRES_PASSWORD = apple' postgres:17"), 'wait 30'],
    says: /asks for .?POSTGRES_PASSWORD.*space/,
  },
  {
    name: "a variable's name is misspelled",
    moves: [docker('service create -d --name db -e POSTGRES_PASWORD=apple postgres:17'), 'wait 30'],
    says: /asks for .?POSTGRES_PASSWORD.*sets .?POSTGRES_PASWORD/,
  },
  {
    name: 'a program looks for a secret under another name',
    moves: [
      'node1: echo apple | docker secret create lab_pw -',
      docker(
        'service create -d --name db --secret source=lab_pw,target=pw -e POSTGRES_PASSWORD_FILE=/run/secrets/db-pass postgres:17',
      ),
      'wait 30',
    ],
    says: /looks for .?\/run\/secrets\/db-pass.*has only .?\/run\/secrets\/pw/,
  },
  {
    name: 'a program looks for a secret that its service was not given',
    moves: [docker('service create -d --name db -e POSTGRES_PASSWORD_FILE=/run/secrets/pw postgres:17'), 'wait 30'],
    says: /looks for .?\/run\/secrets\/pw.*has no secret/,
  },
  {
    name: 'a program exits because it cannot reach another',
    moves: [
      docker('network create -d overlay back'),
      docker('service create -d --name db --network back --replicas 0 nginx'),
      docker('service create -d --name app --network back alpine wget -q db'),
      'wait 30',
    ],
    says: /app\.1 keeps exiting.*request to db had just failed/,
  },
  {
    name: 'a program lacks one service, and has reached another again',
    start: 'voting-app',
    moves: [docker('service scale -d db=0'), '!cable-cut node4', 'wait 40'],
    says: /Its request to db had just failed/,
    never: /can reach redis/,
  },
  {
    name: 'a job goes on after its attempts are used up',
    moves: [
      docker(
        "service create -d --name j --mode replicated-job --replicas 3 --restart-max-attempts 1 alpine sh -c 'sleep 5; false'",
      ),
      'wait 40',
    ],
    says: /job j/,
    never: /\d{2}\.\d {2}A swarm of 5 nodes/,
  },
  {
    name: 'a crash loop outlasts the quorum',
    moves: [
      docker('service create -d --name x postgres'),
      'wait 20',
      '!power-off node2',
      '!power-off node3',
      'wait 40',
    ],
    says: /keeps exiting.*Restore the quorum first/,
  },
  {
    name: 'a worker exits with each restart of its database',
    start: 'voting-app',
    moves: [docker('service update -d --force db'), 'wait 20', docker('service update -d --force db'), 'wait 20'],
    says: /can reach db/,
  },
  {
    name: 'two services that a crashing one uses end together',
    start: 'voting-app',
    moves: [
      docker('node update --availability drain node3'),
      'wait 20',
      docker('node update --availability drain node4'),
      'wait 15',
    ],
    says: /can reach db and redis/,
  },
  {
    name: 'the service that a crashing one needs is back',
    start: 'voting-app',
    moves: [docker('service scale -d redis=0'), 'wait 50', docker('service scale -d redis=1'), 'wait 11'],
    says: /can reach redis/,
  },
  {
    name: 'a crash loop was scaled to 0 for a while',
    moves: [
      docker('service create -d --name c alpine false'),
      'wait 30',
      docker('service scale -d c=0'),
      'wait 100',
      docker('service scale -d c=1'),
      'wait 15',
    ],
    says: /c\.1 keeps exiting/,
    age: ['crash-loop', 14],
  },
  {
    name: 'a task exits with one service while it misses another',
    start: 'voting-app',
    moves: [
      docker('service update -d --network-rm backend worker'),
      'wait 30',
      docker('service scale -d redis=0'),
      'wait 20',
    ],
    says: /JedisConnectionException/,
    never: /JedisConnectionException.*Its request to db/,
  },
  {
    name: 'tasks exit after they were rejected for long',
    moves: [
      docker(
        'service create -d --name p --constraint node.hostname==node4 --mount type=bind,src=/data/pg,dst=/b postgres',
      ),
      'wait 100',
      'node4: sudo mkdir -p /data/pg',
      'wait 20',
    ],
    says: /p\.1 keeps exiting/,
    age: ['crash-loop', 14],
  },
  {
    name: 'a crash loop follows an unrelated exit',
    start: 'voting-app',
    moves: [docker('service update -d --force redis'), 'wait 60', docker('service rm db'), 'wait 60'],
    says: /worker\.1 keeps exiting/,
    age: ['crash-loop', 56],
  },
  {
    name: 'a worker exits while one of the services that it uses has no task',
    start: 'voting-app',
    moves: [docker('service scale -d db=0'), 'wait 60', docker('node update --availability drain node4'), 'wait 30'],
    says: /worker\.1 keeps exiting/,
  },
  {
    name: 'one of two dependencies is back',
    start: 'voting-app',
    moves: [
      docker('service update -d --network-rm backend worker'),
      'wait 70',
      docker('service scale -d redis=0'),
      'wait 30',
      docker('service scale -d redis=1'),
      'wait 10',
    ],
    says: /keeps exiting.*can reach db/,
  },
  {
    name: 'a task that exited with two dependencies in turn has reached them again',
    start: 'voting-app',
    moves: [docker('service update -d --force db'), 'wait 12', docker('service update -d --force redis'), 'wait 10'],
    finding: { code: 'crash-loop' },
    says: /^(?![\s\S]*keeps exiting)[\s\S]*worker\.1 kept exiting, but is staying up so far/,
  },
  {
    name: 'a task outlives those that exited before it',
    moves: [
      docker(
        "service create -d --name c --constraint node.hostname==node4 --mount type=bind,src=/tmp,dst=/t alpine sh -c 'cat /t/f && sleep 999'",
      ),
      'wait 20',
      'node4: touch /tmp/f',
      'wait 9',
    ],
    finding: { code: 'crash-loop' },
    says: /c\.1 kept exiting, but is staying up so far/,
  },
  {
    name: 'each task of a loop runs for a while',
    moves: [docker("service create -d --name c alpine sh -c 'sleep 8; false'"), 'wait 60'],
    says: /c\.1 keeps exiting/,
    neverShows: { code: 'crash-loop', figures: { isRecovering: true } },
  },
  {
    name: 'a proxy exits for an unknown name',
    moves: [
      `node1: echo 'server { location / { proxy_pass http://api; } }' | docker config create ng -`,
      docker('service create -d --name proxy --config src=ng,target=/etc/nginx/conf.d/default.conf nginx'),
      'wait 20',
    ],
    says: /host not found in upstream.*both are on the same overlay network/,
  },
]);
