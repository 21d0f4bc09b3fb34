// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const CACHE = [
  docker('network create -d overlay net'),
  docker('service create -q --name cache --network net redis --requirepass apple'),
];
const client = (options: string): string[] => [
  docker(`service create -d --name app --network net ${options}`),
  'wait 20',
];
const LOOP = `-e PASSWORD=pear redis sh -c 'while true; do redis-cli -h cache -a $PASSWORD ping; sleep 1; done'`;

testSentences([
  {
    name: 'a program keeps trying a wrong password',
    start: '1+0',
    moves: [...CACHE, ...client(LOOP)],
    says: /^cache refuses the login of app\. The password from PASSWORD in app differs from that of requirepass in cache/,
  },
  {
    name: 'the password is corrected',
    start: '1+0',
    moves: [...CACHE, ...client(LOOP), docker('service update -q --env-add PASSWORD=apple app')],
    says: /^app was updated(?!.*refuses)/s,
  },
  {
    name: 'a health check passes without a login',
    start: '1+0',
    moves: [...CACHE, ...client(`--health-cmd 'redis-cli -h cache ping; true' --health-interval 2s redis`)],
    says: /^(?!.*refuses)/s,
  },
]);
