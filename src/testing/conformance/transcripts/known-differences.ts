/** The steps in which the simulator is known to differ from a recording, with the reason, by recording and step index. */

const RANDOM_ROOT = "the cluster's root certificate is random";
const NO_IPVS = 'the first overlay took the recorded host 10 s, because its kernel has no IPVS';
const SILENT_NGINX = 'the recorded nginx is a stand-in that logs nothing';
const SHARED_LAYER = 'the recorded images share a layer';
const NEVER_ENDS = 'the command never ends in either swarm, and the recorder interrupted it';

function steps(indexes: readonly number[], reason: string): Record<number, string> {
  return Object.fromEntries(indexes.map((index) => [index, reason]));
}

export const knownDifferences: Readonly<Record<string, Record<number, string>>> = {
  '01-init-join': steps([25, 26], RANDOM_ROOT),
  '07-worker-failure': { 10: 'two equal tasks are placed on two equal nodes in another order' },
  '27-ports-and-networks': { 96: 'the recorded daemon named the IPv6 binding of the port, and IPv6 is not modelled' },
  '40-bad-day': {
    33: 'the election that the return of node2 causes happens at another time',
    40: 'the update has placed another number of tasks on the machine that loses power',
    49: 'tasks on nodes that are down count as running, and their number differs',
  },
  '54-networks-shared': {
    33: 'the recorded host still had the container 5 s after its service was removed',
  },
  '57-global-follows': { 1: NEVER_ENDS },
  '58-filters': { 71: 'images cannot be listed by age' },
  '59-clean-stops': { 29: NO_IPVS },
  '60-leaders-step-down': {
    13: 'the update takes another slot first',
    17: 'the recorded hosts took longer to start tasks',
    ...steps([40, 41], 'the recorded manager answered as soon as it was reachable; ours takes half a second longer'),
  },
  '61-settings-at-work': steps([18, 20, 25], 'the recorded machine was busy and took 4 s for each task of an update'),
  '64-networks-refused': { 28: SHARED_LAYER },
  '67-inside-containers': {
    5: 'the recorded machine was busy during the pull',
    22: 'Docker 28 exits with 127 when exec finds no such program, as m10 records',
  },
  '68-forced-with-settings': {
    9: 'simplified: the address pool after --force-new-cluster',
    ...steps([20, 21], 'simplified: our manager reports the lock at once, the recorded one only after its restart'),
  },
  '71-removed-and-alive': { 47: SILENT_NGINX },
  '74-rollbacks-in-corners': {
    14: 'the recorded client polled before the rollback, which had nothing to do, completed',
  },
  '77-what-a-task-finds-inside': {
    ...steps([3, 6], 'the recorded image is a stand-in without this command'),
    8: 'simplified: sysctls are stored but not applied',
    9: 'simplified: process limits are stored but not applied',
    10: 'the real client fell back to untyped JSON, whose keys it sorts',
    25: SILENT_NGINX,
    ...steps([28, 29], 'simplified: the agent still finds a renamed container'),
  },
  '81-jobs-in-corners': {
    ...steps([7, 9], 'a job keeps failing, and the recorded hosts took twice as long for each attempt'),
    33: NEVER_ENDS,
  },
  '82-cut-off-managers': steps(
    [35, 39, 40],
    'the recorded node was Ready at once, then Down until it had a session as a worker; ours is Ready with that session',
  ),
  '84-what-leaving-leaves': steps(
    [24, 27, 43],
    'simplified: the recorded agent removed running containers and their volumes before its daemon did',
  ),
  '87-addresses-run-out': { 26: NO_IPVS },
  '88-displays-under-trouble': {
    10: 'two new tasks are drawn in another order',
    ...steps([20, 29], NEVER_ENDS),
  },
  'm04-everyday-errors': { 23: SHARED_LAYER },
  'm06-inside-a-task': {
    9: 'the recorded nginx is a stand-in that has ip, which the real image lacks',
  },
  'm10-objects-and-subnets': {
    11: "the Raft index, the stand-in's platforms and the order in which a stack's services get addresses",
    ...steps([19, 22], 'the Raft index'),
  },
  'p01-first-day-client-29': {
    ...steps([0, 1, 2], 'the versions and the storage driver of the recorded hosts'),
    ...steps([3, 5, 7], 'client 29 lists images in other columns'),
    4: 'the recorded nginx is a stand-in with one layer',
    8: 'the recorded hosts have no internet',
    ...steps([17, 48, 56], 'client 29 words the error differently'),
    35: "client 29 prints the network's id instead of its name",
    38: 'the recorded node got another task',
  },
};
