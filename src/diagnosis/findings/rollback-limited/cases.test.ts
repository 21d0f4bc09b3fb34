// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const BROKEN = [docker('service update -d --image nginx:1.27-missing web'), 'wait 10'];
const SCALE = [docker('service scale -d web=7'), 'wait 10'];
const ROLLBACK = [docker('service rollback -d web'), 'wait 15'];

testSentences([
  {
    name: 'a rollback undoes only the scaling that followed a broken update',
    moves: [...BROKEN, ...SCALE, ...ROLLBACK],
    says: /^The rollback of web is paused\. Swarm keeps one previous spec, .* only its latest change: replicas 7 to 6\./,
    offers: /docker service inspect/,
  },
  {
    name: 'the remedy goes back to the image before the broken update',
    moves: [...BROKEN, ...SCALE, ...ROLLBACK],
    says: /docker service update --image nginx:1\.26 web/,
  },
  {
    name: 'that remedy works',
    moves: [...BROKEN, ...SCALE, ...ROLLBACK, docker('service update --image nginx:1.26 web'), 'wait 10'],
    says: /^web was updated/,
  },
  {
    name: 'a rollback undoes only the variable that followed a broken update',
    moves: [...BROKEN, docker('service update -d --env-add A=b web'), 'wait 10', ...ROLLBACK],
    says: /^.* only its latest change: environment \(A removed\)\./,
  },
  {
    name: 'a second rollback brings the broken version back',
    moves: [...BROKEN, ...ROLLBACK, ...ROLLBACK],
    says: /^The rollback of web is paused\. .* undid the previous rollback: image 1\.26 to 1\.27-missing\./,
  },
  {
    name: 'a second rollback brings a working version back',
    moves: [...SCALE, ...ROLLBACK, ...ROLLBACK],
    says: /^web was rolled back.* undid the previous rollback: replicas 6 to 7\./,
  },
  {
    name: 'a rollback of the broken update itself is no surprise',
    moves: [...BROKEN, ...ROLLBACK],
    says: /^web was rolled back to nginx:1\.26/,
    neverShows: { code: 'rollback-limited' },
  },
]);
