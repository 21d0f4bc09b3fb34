/** Consensus: how managers agree, elect, refuse, lose their majority and get it back. Raft, with swarm's timers. */
import { t } from '@lingui/core/macro';
import type { Chapter } from './lesson.ts';
import { lessonStart, web } from './lesson-start.ts';

export const consensus: Chapter = {
  id: 'consensus',
  title: t`Consensus`,
  lessons: [
    {
      id: 'leader-dies',
      title: t`The leader dies`,
      about: t`Terms, random timers and votes: how the others find a new leader`,
      start: lessonStart(t`Three managers`, { managers: 3, workers: 2, services: [web(4)] }),
      lens: 'raft',
      steps: [
        {
          title: t`Heartbeats`,
          text: [
            t`The Raft lens shows the three managers in a ring. Once a second the leader tells the others that it is there.`,
            t`Each follower has a timer, drawn as an arc. A heartbeat puts it back to the start. In swarm a timer runs 10 to 19 seconds; each manager draws its own at random.`,
            t`The term is a number that counts elections. It only ever grows.`,
          ],
        },
        {
          title: t`Silence`,
          text: [
            t`Take the leader away:`,
            '[!power-off node1]',
            t`No heartbeat comes any more. The timer that runs out first makes its manager a candidate: it raises the term, votes for itself, and asks the others.`,
          ],
          predict: {
            question: t`For how long will there be no leader?`,
            answers: [t`Less than a second`, t`10 to 19 seconds`, t`Until somebody repairs node1`],
            right: 1,
            because: t`The shorter of the two timers decides. They are random so that rarely both run out at once and split the votes.`,
          },
          goals: [
            { say: t`An election has begun`, check: { happened: 'raft.election.started' } },
            { say: t`Another manager leads`, check: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] } },
          ],
        },
        {
          title: t`The old leader returns`,
          text: [
            t`Give node1 its power back.`,
            '[!power-on node1]',
            t`It has on its disk that it was in an older term. The first message of the new leader carries a higher one.`,
          ],
          predict: {
            question: t`Who leads when node1 is back?`,
            answers: [t`node1 again: it was first`, t`The new leader stays`],
            right: 1,
            because: t`A higher term always wins, and nobody has a reason for another election. node1 takes what it has missed and follows.`,
          },
          goals: [
            { say: t`node1 is reachable again`, check: { node: 'node1', reachability: 'reachable', state: 'ready' } },
            {
              say: t`For 5 seconds it has not led`,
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
      title: t`Timers of the paper`,
      about: t`The same election with timers of 150 to 300 ms, as Raft was published`,
      start: lessonStart(t`Five managers, timers of the paper`, { managers: 5, workers: 0, profile: 'paper', seed: 5 }),
      lens: 'raft',
      steps: [
        {
          title: t`Fast timers`,
          text: [
            t`The Raft paper proposes timers of 150 to 300 milliseconds. These five managers use them; all the rest is the same code.`,
            t`Time slows down by itself while there is no leader, so that you can see the ballots.`,
            '[!power-off node1]',
          ],
          goals: [
            { say: t`Votes have been given`, check: { happened: 'raft.vote', where: { granted: true } } },
            { say: t`Another manager leads`, check: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] } },
          ],
        },
        {
          title: t`One vote per term`,
          text: [
            t`A manager votes once in a term, for the first candidate that asks and whose log is not behind its own. It writes that down before it answers.`,
            t`A majority of all members is needed: three of five. So no term can have two leaders.`,
            t`Lose a second one. Three are left, which is just enough.`,
            '[!power-off node2]',
          ],
          goals: [
            {
              say: t`node1 and node2 have no power`,
              check: {
                all: [
                  { machine: 'node1', power: false },
                  { machine: 'node2', power: false },
                ],
              },
            },
            {
              say: t`Somebody leads, and has for 3 seconds`,
              check: { held: { all: [{ leader: 'somebody' }, { not: { leader: 'node2' } }] }, seconds: 3 },
            },
          ],
        },
        {
          title: t`Why swarm is slower`,
          text: [
            t`Short timers repair quickly, but take a slow disk or a busy network for a dead leader. Each needless election is a moment without decisions.`,
            t`Swarm beats once a second and waits at least ten. Running containers do not notice: they need no leader to go on.`,
          ],
        },
      ],
    },
    {
      id: 'odd-numbers',
      title: t`Why odd numbers`,
      about: t`Four managers bear no more losses than three`,
      start: lessonStart(t`Four managers`, { managers: 4, workers: 1, seed: 12 }),
      lens: 'raft',
      steps: [
        {
          title: t`The table`,
          text: [
            t`A decision needs more than half of all managers, the quorum. What is beyond it may be lost.`,
            t`1 manager: quorum 1, bears the loss of 0.`,
            t`2 managers: quorum 2, bears 0. · 3: quorum 2, bears 1.`,
            t`4 managers: quorum 3, bears 1. · 5: quorum 3, bears 2.`,
            t`6 managers: quorum 4, bears 2. · 7: quorum 4, bears 3.`,
            t`An even number costs one machine more than the odd number below it, and bears no more.`,
          ],
        },
        {
          title: t`Lose two of four`,
          text: [
            '[!power-off node3]',
            '[!power-off node4]',
            t`Two are left of four. The leader counts who has answered it.`,
          ],
          predict: {
            question: t`Can the two that are left still decide?`,
            answers: [t`Yes, two of four are half`, t`No, more than half is needed`],
            right: 1,
            because: t`Three of four are needed. A leader that has not heard from a majority for about 10 seconds steps down by itself.`,
          },
          goals: [
            {
              say: t`Two managers have no power`,
              check: {
                all: [
                  { machine: 'node3', power: false },
                  { machine: 'node4', power: false },
                ],
              },
            },
            { say: t`Nobody leads`, check: { leader: 'nobody' } },
          ],
        },
        {
          title: t`One comes back`,
          text: ['[!power-on node3]', t`Three of four: a majority again.`],
          goals: [{ say: t`Somebody leads`, check: { leader: 'somebody' } }],
        },
      ],
    },
    {
      id: 'split-brain',
      title: t`No split brain`,
      about: t`The leader is cut off from the others: two halves, one truth`,
      start: lessonStart(t`Three managers`, { managers: 3, workers: 2, services: [web(4)] }),
      lens: 'raft',
      steps: [
        {
          title: t`Cut the leader off`,
          text: [
            t`node1 leads. Pull its cable: it runs on, but hears nobody.`,
            '[!cable-cut node1]',
            t`For a while both sides may have a leader. Only one of them can decide anything.`,
          ],
          predict: {
            question: t`A command given to node1 now: can it take effect?`,
            answers: [t`Yes, node1 is the leader`, t`No: it cannot get a majority`],
            right: 1,
            because: t`A change counts when a majority has it on disk. Alone, node1 gets no majority, and steps down.`,
          },
          goals: [
            {
              say: t`The other side has a leader`,
              check: { all: [{ leader: 'somebody' }, { not: { leader: 'node1' } }] },
            },
          ],
        },
        {
          title: t`The side with the majority goes on`,
          text: [t`Change something on that side:`, '[node2: docker service scale -d web=6]'],
          goals: [{ say: t`web is to have six tasks`, check: { service: 'web', desired: 6 } }],
          hints: [
            {
              when: { asked: 'POST /services', on: 'node1' },
              say: t`node1 is cut off and cannot change anything. Ask node2 or node3.`,
            },
          ],
        },
        {
          title: t`Whole again`,
          text: ['[!cable-mend node1]', t`node1 hears of a higher term, follows, and is sent what it has missed.`],
          goals: [
            {
              say: t`node1 is reachable and does not lead`,
              check: { all: [{ node: 'node1', reachability: 'reachable' }, { not: { leader: 'node1' } }] },
            },
            { say: t`Six tasks of web run`, check: { service: 'web', running: 6 } },
          ],
        },
      ],
    },
    {
      id: 'quorum-lost',
      title: t`Quorum lost, and repaired`,
      about: t`Two of three managers are gone for good: force-new-cluster`,
      start: lessonStart(t`Three managers`, { managers: 3, workers: 2, services: [web(4)] }),
      steps: [
        {
          title: t`Two managers are gone`,
          text: ['[!power-off node2]', '[!power-off node3]', t`One of three is no majority.`],
          predict: {
            question: t`What happens to the web server?`,
            answers: [t`It stops: nobody leads`, t`It goes on; only nothing can be changed`],
            right: 1,
            because: t`Containers belong to their machines, not to the leader. But nothing that breaks now is repaired.`,
          },
          goals: [
            { say: t`Nobody leads`, check: { leader: 'nobody' } },
            {
              say: t`node2 and node3 have no power`,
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
          title: t`What works and what does not`,
          text: [
            t`Ask the web server, and ask the swarm:`,
            '[node4: curl -s -o /dev/null -w "%{http_code}\\n" localhost]',
            '[node1: docker node ls]',
            t`Without a leader a manager does not even answer questions: it could be wrong.`,
          ],
          goals: [
            { say: t`web has answered`, check: { happened: 'packet.answered' } },
            { say: t`You have asked the swarm`, check: { typed: 'docker node ls' } },
          ],
        },
        {
          title: t`A new beginning`,
          text: [
            t`If the other two will never come back, the one that is left may go on alone with what it knows. That is said with force, because it forgets the others' votes:`,
            '[node1: docker swarm init --force-new-cluster --advertise-addr 192.168.99.101]',
            t`Services, tasks, networks and secrets stay.`,
          ],
          goals: [
            { say: t`node1 leads a swarm with one manager`, check: { all: [{ leader: 'node1' }, { managers: 1 }] } },
            { say: t`Four tasks of web run`, check: { service: 'web', running: 4 } },
          ],
          hints: [
            {
              when: { all: [{ leader: 'somebody' }, { managers: { min: 2 } }] },
              say: t`A manager came back and there is a majority: that repairs it, too. Cut its power again to practise the other way.`,
            },
          ],
        },
        {
          title: t`Never one again`,
          text: [
            t`One manager is where this began. Make managers of the two workers:`,
            '[node1: docker node promote node4 node5]',
          ],
          goals: [{ say: t`Three managers`, check: { managers: 3 } }],
        },
      ],
    },
  ],
};
