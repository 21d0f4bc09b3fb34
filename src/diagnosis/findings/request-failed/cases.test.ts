// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a page is missing',
    moves: ['node1: curl localhost/nope'],
    says: /^web\.\d answered with the error 404.*Your request reached web\.\d, which answered with HTTP 404.*logged: .*GET \/nope/s,
  },
  {
    name: 'the next request succeeds',
    moves: ['node1: curl web', 'node1: curl localhost'],
    says: /^web\.\d on node\d answered\.[^\n]*\n$/,
  },
  {
    name: 'it follows a refused command',
    moves: [docker('service rm wbe'), 'node1: curl web'],
    says: /^Your request to web:80 ended at the DNS lookup/,
  },
  {
    name: 'a refused command follows it',
    moves: ['node1: curl web', docker('servcie ls')],
    says: /^docker has no command/,
  },
  {
    name: 'the target port is wrong',
    moves: [docker('service create -q --name a -p 81:81 nginx'), 'node1: curl localhost:81'],
    says: /^Your request.*port 81 of a container whose program listens on 80/,
  },
  {
    name: 'the caller is on another network',
    moves: [docker('run --rm alpine wget -qO- web')],
    says: /^Your request.*shares no user-defined network with web/,
  },
  {
    name: 'a host dials an overlay address',
    moves: ['node1: curl -m 3 10.0.0.5'],
    says: /^Your request to 10.0.0.5:80 \(the load balancer on node4\) timed out\. Overlay addresses/,
  },
  {
    name: 'another service has a problem too',
    moves: [
      'clients 2',
      docker('service create -q --name api -p 8080 nginx'),
      'wait 15',
      docker('service create -d --name bad -p 82:80 ngnix'),
      'wait 15',
      'node1: curl localhost:82',
    ],
    says: /^.*\bbad\b/,
  },
  {
    name: 'the container that published the port has stopped',
    moves: [docker('run -d --name solo -p 90:80 nginx'), docker('stop solo'), 'node1: curl localhost:90'],
    says: /only while it runs/,
  },
]);
