// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const label = (text: string): string => docker(`node update --label-add ${text} node2`);
const create = (constraint: string, options = ''): string =>
  docker(`service create -d --name web ${options} --constraint '${constraint}' nginx`);

const STACK =
  'services: {a: {image: nginx, deploy: {mode: global, placement: {constraints: [rack==large]}}}, b: {image: redis}}';

const MISSES: [label: string, constraint: string, says: RegExp][] = [
  [
    'node.labels.disk=ssd',
    'node.labels.disk==ssd',
    /that prefix belongs only.*--label-rm node.labels.disk --label-add disk=ssd node2/s,
  ],
  ['disk=ssd', 'engine.labels.disk==ssd', /as a node label.*--constraint-add node.labels.disk==ssd web/s],
  ['Disk=ssd', 'node.labels.disk == ssd', /has the label Disk=ssd.*case-sensitive/],
  ['dsik=ssd', 'node.labels.disk==ssd', /has the label dsik=ssd, but the constraint asks for the key disk/],
  ['disk:ssd', 'node.labels.disk==ssd', /has the label disk:ssd, but/],
  ['disk=sdd', 'node.labels.disk==ssd', /has the label disk=sdd, but the constraint asks for the value ssd/],
  ['gpu', 'node.labels.gpu==true', /has the label gpu, but the constraint asks for the value true/],
  ['disk=nvme', 'node.labels.disk==ssd', /no node suits it\. Required/],
  ['disk=ssd', 'node.label.disk==ssd', /the label on node2 is read as node.labels.disk/],
  ['zone=ssd', 'node.labels.disk==ssd', /^[^.]*\.1 stays Pending, because no node suits it\. Required/],
];

testSentences([
  ...MISSES.map(([given, constraint, says]) => ({
    name: `the label ${given} and the constraint ${constraint}`,
    start: '1+2',
    moves: [label(given), create(constraint), 'wait 3'],
    says,
  })),
  {
    name: 'an update adds the constraint',
    start: '1+2',
    moves: [
      label('Disk=ssd'),
      create('node.role==worker'),
      'wait 6',
      docker('service update -d --constraint-add node.labels.disk==ssd web'),
      'wait 5',
    ],
    says: /^web.1 stays Pending.* node2 has the label Disk=ssd/,
  },
  {
    name: 'a global service names the constraint that no node meets',
    start: '1+2',
    moves: [create('node.labels.a==b', '--mode global --constraint node.role==worker'), 'wait 5'],
    says: /^web runs nowhere\. No node meets its constraints: node.labels.a==b\./,
  },
  {
    name: 'a global service of a stack lacks the prefix',
    start: '1+2',
    moves: [label('rack=large'), `node1: printf '${STACK}' > s.yml`, docker('stack deploy -d -c s.yml s'), 'wait 10'],
    says: /^s_a runs nowhere\. rack==large matches no node.*to node.labels.rack==large in the stack file/s,
  },
]);
