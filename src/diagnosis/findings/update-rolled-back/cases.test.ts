// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'an update is rolled back while a node fails',
    moves: [
      docker('service update -d --image nginx:nope --update-failure-action rollback web'),
      '!power-off node5',
      'wait 60',
    ],
    says: /An update of web failed, and Swarm has rolled it back\. A new task failed: “No such image/,
  },
  {
    name: 'a rollback undoes only a later scale',
    moves: [
      docker(
        "service update -d --health-cmd 'curl -f localhost:81' --health-interval 3s --update-failure-action rollback --update-parallelism 3 web",
      ),
      'wait 4',
      docker('service scale -d web=8'),
      'wait 70',
    ],
    says: /An update of web failed, and is still in effect\..*only the latest command/,
    never: /has rolled it back/,
  },
  {
    name: 'a rollback undoes only the command that resumed an update',
    moves: [
      docker("service update -d --health-cmd 'curl -f localhost:81' --health-interval 3s --update-parallelism 3 web"),
      'wait 20',
      docker('service update -d --update-failure-action rollback web'),
      'wait 70',
    ],
    says: /An update of web failed, and is still in effect/,
    never: /has rolled it back/,
  },
]);
