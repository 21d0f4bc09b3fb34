// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const CLAIMS =
  /was (scaled|updated|changed|deployed|promoted|demoted|rolled back)|is being|is drained|has (created|removed)/;

const CHANGES = [
  ['service scale -d web=9', 'Scaling web to 9 replicas'],
  ['service update -d --image nginx:1.27 web', 'Updating web'],
  ['service create -d --name api nginx', 'Creating the service api'],
  ['service create -d --name j --mode replicated-job alpine true', 'Creating the service j'],
  ['service rm web', 'Removing the service web'],
  ['node update --availability drain node4', 'Draining node4'],
  ['node update --label-add a=b node4', 'Updating node4'],
  ['node promote node4', 'Promoting node4'],
  ['network create -d overlay back', 'Creating the network back'],
  ['swarm update --task-history-limit 2', 'Updating the swarm'],
];

const SCALE = docker('service scale -d web=9 &');
const WITHOUT_QUORUM = ['!power-off node2', '!power-off node3', SCALE];

testSentences([
  ...CHANGES.map(([command, change]) => ({
    name: `a cut-off leader is asked for \`${command}\``,
    moves: ['!cable-cut node1', docker(`${command} &`), 'wait 4'],
    says: new RegExp(`^${change} is requested, but not committed\\. node1 .* majority`),
    never: CLAIMS,
  })),
  {
    name: 'a rollback is requested',
    moves: [
      docker('service scale -d web=7'),
      'wait 9',
      '!cable-cut node1',
      docker('service rollback -d web &'),
      'wait 4',
    ],
    says: /^Rolling back web is requested, but not committed/,
    never: /was rolled back|is rolling back/,
  },
  {
    name: 'the new leader lacks the change',
    moves: ['!cable-cut node1', SCALE, 'wait 22'],
    says: /^Scaling web to 9 replicas has failed\. .*new leader, node2/,
    never: CLAIMS,
  },
  {
    name: 'the story of the lost leader goes on after the failure',
    moves: ['!cable-cut node1', SCALE, 'wait 46'],
    says: /^node1 is marked Down|^The scheduler places/,
  },
  {
    name: 'a deposed leader that does not know it yet is asked',
    moves: ['!cable-cut node1', 'wait 10.5', '!raft-timeout node2', 'wait 0.2', SCALE, 'wait 1'],
    says: /^Scaling web to 9 replicas has failed\. .*new leader, node2/,
    never: CLAIMS,
  },
  {
    name: 'without a quorum the change stays undecided',
    moves: [...WITHOUT_QUORUM, 'wait 40'],
    finding: { code: 'change-uncommitted', figures: { state: 'undecided' } },
    says: /next leader commits it only if/,
    never: CLAIMS,
  },
  {
    name: 'a command that has failed takes effect when the quorum returns',
    moves: [...WITHOUT_QUORUM, 'wait 40', '!power-on node2', 'wait 12'],
    says: /^.*Scaling web to 9 replicas is committed after all/,
  },
  {
    name: 'slow disks hold up a change',
    moves: ['!disk-slow node2 4000', '!disk-slow node3 4000', SCALE, 'wait 2'],
    says: /^Scaling web to 9 replicas is requested, but not committed\. node1 waits until a majority/,
    never: /was scaled/,
  },
  {
    name: 'a change that is committed at once is no finding',
    moves: [docker('service scale -d web=9'), 'wait 8'],
    says: /^web was scaled/,
    neverShows: { code: 'change-uncommitted' },
  },
]);
