/** Lessons on elections, quorum, partitions and disaster recovery. */
import { t } from '@lingui/core/macro';
import { lessonScenario, web } from '../../scenarios/lesson-scenario.ts';
import type { Chapter } from '../lesson.ts';

export const consensus: Chapter = {
  id: 'consensus',
  title: t`Raft consensus`,
  lessons: [
    {
      id: 'leader-dies',
      title: t`Leader election`,
      about: t`How terms, randomised timeouts and votes produce a new leader`,
      start: lessonScenario(t`Three managers`, { managers: 3, workers: 2, services: [web(4)] }),
      lens: 'raft',
      steps: [
        {
          title: t`Heartbeats`,
          text: [
            t`The Raft view shows the three managers in a ring. The leader sends the others a heartbeat every second.`,
            t`The ring around each follower is its election timer, and every heartbeat resets it. In Swarm, each manager picks a random timeout of 10 to 19 seconds.`,
            t`The term is a counter that increases with every election.`,
          ],
        },
        {
          title: t`The leader fails`,
          text: [
            t`Kill the leader:`,
            '[!power-off node1]',
            t`The heartbeats stop. The first follower to time out becomes a candidate: it increments the term, votes for itself and requests votes from the others.`,
          ],
          predict: {
            question: t`How long will the swarm have no leader?`,
            answers: [t`Less than a second`, t`10 to 19 seconds`, t`Until node1 is repaired`],
            right: 1,
            because: t`The shorter of the two timeouts decides. They are randomised so that two managers rarely time out together and split the vote.`,
          },
          goals: [
            { say: t`An election has started`, check: { happened: 'raft.election.started' } },
            {
              say: t`Another manager is the leader`,
              check: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] },
            },
          ],
        },
        {
          title: t`The old leader returns`,
          text: [
            t`Start node1 again.`,
            '[!power-on node1]',
            t`Its disk still holds the old term. The first message from the new leader carries a higher one.`,
          ],
          predict: {
            question: t`Which manager leads once node1 is back?`,
            answers: [t`node1, because it led first`, t`The new leader`],
            right: 1,
            because: t`The higher term always wins, so there is no new election. node1 becomes a follower and catches up on the log.`,
          },
          goals: [
            { say: t`node1 is reachable again`, check: { node: 'node1', reachability: 'reachable', state: 'ready' } },
            {
              say: t`node1 has stayed a follower for 5 seconds`,
              check: {
                held: {
                  all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }, { machine: 'node1', power: true }],
                },
                seconds: 5,
              },
            },
          ],
        },
      ],
    },
    {
      id: 'votes-and-timers',
      title: t`Election timeouts`,
      about: t`The same election with the Raft paper's timeouts of 150 to 300 ms`,
      start: lessonScenario(t`Five managers with short timeouts`, {
        managers: 5,
        workers: 0,
        profile: 'paper',
        seed: 5,
      }),
      lens: 'raft',
      steps: [
        {
          title: t`Short timeouts`,
          text: [
            t`The Raft paper suggests election timeouts of 150 to 300 milliseconds. These five managers use them; everything else is unchanged.`,
            t`The simulation slows down during the election so that you can follow the votes.`,
            '[!power-off node1]',
          ],
          goals: [
            { say: t`A vote has been granted`, check: { happened: 'raft.vote', where: { granted: true } } },
            {
              say: t`Another manager is the leader`,
              check: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] },
            },
          ],
        },
        {
          title: t`One vote per term`,
          text: [
            t`A manager votes once per term, for the first candidate whose log is at least as up to date as its own. It writes the vote to disk before it replies.`,
            t`A candidate needs a majority of all managers: three of five. So a term can never have two leaders.`,
            t`Kill a second manager. The remaining three are just enough.`,
            '[!power-off node2]',
          ],
          goals: [
            {
              say: t`node1 and node2 are powered off`,
              check: {
                all: [
                  { machine: 'node1', power: false },
                  { machine: 'node2', power: false },
                ],
              },
            },
            {
              say: t`The swarm has had a leader for 3 seconds`,
              check: { held: { all: [{ leader: 'somebody' }, { not: { leader: 'node2' } }] }, seconds: 3 },
            },
          ],
        },
        {
          title: t`Why Swarm waits longer`,
          text: [
            t`Short timeouts recover quickly, but they mistake a slow disk or a busy network for a failed leader. Every needless election blocks changes for a moment.`,
            t`Swarm sends a heartbeat every second and waits at least ten. Running containers are not affected, because they do not need a leader.`,
          ],
        },
      ],
    },
    {
      id: 'odd-numbers',
      title: t`Why use an odd number of managers`,
      about: t`Four managers tolerate no more failures than three`,
      start: lessonScenario(t`Four managers`, { managers: 4, workers: 1, seed: 12 }),
      lens: 'raft',
      steps: [
        {
          title: t`Quorum and fault tolerance`,
          text: [
            t`Every change needs a quorum: more than half of all managers. The rest may fail.`,
            t`1 or 2 managers tolerate no failure (quorum 1 or 2).`,
            t`3 or 4 managers tolerate one failure (quorum 2 or 3).`,
            t`5 or 6 managers tolerate two failures (quorum 3 or 4).`,
            t`7 managers tolerate three failures (quorum 4).`,
            t`An even number costs one more node than the odd number below it, and adds no fault tolerance.`,
          ],
        },
        {
          title: t`Kill two of four`,
          text: [
            '[!power-off node3]',
            '[!power-off node4]',
            t`Two of the four managers remain. The line above the ring counts those in contact with the leader.`,
          ],
          predict: {
            question: t`Can the remaining two still make changes?`,
            answers: [t`Yes, half is enough`, t`No, it takes more than half`],
            right: 1,
            because: t`The quorum is three of four. A leader that has no contact with a majority for about 10 seconds steps down.`,
          },
          goals: [
            {
              say: t`Two managers are powered off`,
              check: {
                all: [
                  { machine: 'node3', power: false },
                  { machine: 'node4', power: false },
                ],
              },
            },
            { say: t`The swarm has no leader`, check: { leader: 'nobody' } },
          ],
        },
        {
          title: t`Restore the quorum`,
          text: ['[!power-on node3]', t`Three of four managers are a majority again.`],
          goals: [{ say: t`The swarm has a leader`, check: { leader: 'somebody' } }],
        },
      ],
    },
    {
      id: 'split-brain',
      title: t`No split brain`,
      about: t`Partition the leader from the others: only the majority can make changes`,
      start: lessonScenario(t`Three managers`, { managers: 3, workers: 2, services: [web(4)] }),
      lens: 'raft',
      steps: [
        {
          title: t`Isolate the leader`,
          text: [
            t`node1 is the leader. Disconnect it from the network. It keeps running, but cannot reach the others.`,
            '[!cable-cut node1]',
            t`For a while, each side may have a leader. Only one of them can commit changes.`,
          ],
          predict: {
            question: t`Can a command sent to node1 take effect now?`,
            answers: [t`Yes, node1 is the leader`, t`No, it cannot reach a majority`],
            right: 1,
            because: t`A change is committed once a majority has written it to disk. On its own, node1 has no majority and steps down.`,
          },
          goals: [
            {
              say: t`The other two managers have elected a leader`,
              check: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] },
            },
          ],
        },
        {
          title: t`The majority keeps working`,
          text: [t`Make a change on the majority side:`, '[node2: docker service scale -d web=6]'],
          goals: [{ say: t`web is scaled to six replicas`, check: { service: 'web', desired: 6 } }],
          hints: [
            {
              when: { asked: 'POST /services', on: 'node1' },
              say: t`node1 is disconnected and cannot change anything. Use node2 or node3.`,
            },
          ],
        },
        {
          title: t`Heal the partition`,
          text: [
            '[!cable-mend node1]',
            t`node1 sees the higher term, becomes a follower and receives the entries it missed.`,
          ],
          goals: [
            {
              say: t`node1 is reachable and is not the leader`,
              check: { all: [{ node: 'node1', reachability: 'reachable' }, { not: { leader: 'node1' } }] },
            },
            { say: t`Six web tasks are running`, check: { service: 'web', running: 6 } },
          ],
        },
      ],
    },
    {
      id: 'quorum-lost',
      title: t`Recover from losing the quorum`,
      about: t`Two of three managers are gone for good: use --force-new-cluster`,
      start: lessonScenario(t`Three managers`, { managers: 3, workers: 2, services: [web(4)] }),
      steps: [
        {
          title: t`Two managers fail`,
          text: ['[!power-off node2]', '[!power-off node3]', t`One of three managers is not a majority.`],
          predict: {
            question: t`What happens to the web server?`,
            answers: [t`It stops, because there is no leader`, t`It keeps running, but nothing can be changed`],
            right: 1,
            because: t`Containers keep running without a leader. But a task that fails now is not replaced.`,
          },
          goals: [
            { say: t`The swarm has no leader`, check: { leader: 'nobody' } },
            {
              say: t`node2 and node3 are powered off`,
              check: {
                all: [
                  { machine: 'node2', power: false },
                  { machine: 'node3', power: false },
                ],
              },
            },
          ],
        },
        {
          title: t`What still works`,
          text: [
            t`Send a request to the web server, then query the swarm:`,
            '[node4: curl -s -o /dev/null -w "%{http_code}\\n" localhost]',
            '[node1: docker node ls]',
            t`Without a leader, a manager even refuses reads, because its state could be out of date.`,
          ],
          goals: [
            { say: t`web has responded`, check: { happened: 'packet.answered' } },
            { say: t`You have tried to list the nodes`, check: { typed: 'docker node ls' } },
          ],
        },
        {
          title: t`Force a new cluster`,
          text: [
            t`If the other two will never return, the remaining manager can start a new cluster from its own state. This removes all other managers from the Raft group:`,
            '[node1: docker swarm init --force-new-cluster --advertise-addr 192.168.99.101]',
            t`Services, tasks, networks and secrets are kept.`,
          ],
          goals: [
            {
              say: t`node1 is the leader and the only manager`,
              check: { all: [{ leader: 'node1' }, { managers: 1 }] },
            },
            { say: t`Four web tasks are running`, check: { service: 'web', running: 4 } },
          ],
          hints: [
            {
              when: { all: [{ leader: 'somebody' }, { managers: { min: 2 } }] },
              say: t`A manager came back, which also restores the quorum. Kill it again to practise the forced recovery.`,
            },
          ],
        },
        {
          title: t`Restore fault tolerance`,
          text: [
            t`A single manager tolerates no failure. Promote the two workers:`,
            '[node1: docker node promote node4 node5]',
          ],
          goals: [{ say: t`The swarm has three managers`, check: { managers: 3 } }],
        },
      ],
    },
  ],
};
