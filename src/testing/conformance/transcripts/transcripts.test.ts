/** Replays the recordings of a real swarm that are claimed to be supported. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../../engine/cluster.ts';
import type { Transcript } from '../../../protocol/transcript.ts';
import type { Comparison } from './compare.ts';
import { replayAsRecorded } from './seed-search.ts';

/** Steps that are known to differ, with the reason. One that passes has to be taken off the list. */
const supported: Record<string, Record<number, string>> = {
  '01-init-join': {
    25: "the cluster's own root certificate, made of chance",
    26: "the cluster's own root certificate, made of chance",
  },
  '02-service-lifecycle': {},
  '03-service-errors': {},
  '04-overlay-network': {},
  '05-voting-app': {},
  '06-stack': {},
  '07-worker-failure': { 10: 'which of two equal tasks went to which of two equal nodes' },
  '08-leader-election': {},
  '09-rolling-update': {},
  '10-node-availability': {},
  '11-secrets-configs': {},
  '12-global-and-jobs': {},
  '13-crash-loop': {},
  '14-container-kill': {},
  '15-healthcheck': {},
  '16-swarm-settings': {},
  '17-views': {},
  '18-names-and-addresses': {},
  // Our own, recorded in the same way.
  '21-service-flags': {},
  '22-service-lists': {},
  '23-events': {},
  '24-containers': {},
  '25-worker-loss': {},
  '26-attachable-networks': {},
  '27-ports-and-networks': {},
  '28-placement': {},
  '29-jobs': {},
  '30-roles': {},
  '31-locks': {},
  '32-failing-updates': {},
  '33-start-first': {},
  '34-service-logs': {},
  '35-restarts-and-health': {},
  '36-templates-and-mounts': {},
  '37-secrets-rotated': {},
  '38-stack-keys': {},
  '39-networks-of-services': {},
  '40-bad-day': {
    33: 'when the election was that the return of node2 brought about',
    40: 'how many tasks the update had placed on the machine that lost its power',
    49: 'tasks on machines that are down count as running: how many there were',
  },
  '41-usage-errors': {},
  '42-one-replica-updates': {},
  '43-whole-objects': {},
  '44-update-outcomes': {},
  '45-quorum-lost': {},
  '46-managers-change': {},
  '47-where-tasks-go': {},
  '49-jobs-rerun': {},
  '50-keys-and-certificates': {},
  '51-events-told': {},
  '52-history-and-restarts': {},
  '53-logs-gathered': {},
  '54-networks-shared': {
    25: 'newer daemons tell of IPv4 as well',
    33: 'the recorded host had not removed the container yet, 5 s after its service',
  },
  '55-inspect-everything': {},
  '56-update-outlives-leader': {},
  '57-global-follows': { 1: 'it waits for ever, here and there: the recording has Ctrl-C after a minute' },
  '58-filters': {},
  '59-clean-stops': { 29: 'the first overlay on a recorded host took it 10 s: its kernel has no IPVS' },
  '60-leaders-step-down': {
    13: 'which slot the update takes first',
    17: 'the recorded hosts took longer to start tasks',
    40: 'the recorded manager answered as soon as the others could reach it, here it takes half a second more',
    41: 'the same',
  },
  '61-settings-at-work': {
    18: 'the recorded machine took 4 s for each task of an update, as busy as it was',
    20: 'the same',
    25: 'the same',
  },
  '62-joining-ways': {},
  '63-watched-for-a-while': {},
  '64-networks-refused': { 28: 'the images of the recording share a layer' },
  '65-images-of-ones-own': {},
  '66-history-as-a-tree': {},
  '67-inside-containers': { 5: 'the recorded machine was busy while it pulled' },
  '68-forced-with-settings': {
    9: 'simplified: the address pool of a cluster by force',
    20: 'simplified: it says that it is locked at once, the recorded one after its restart',
    21: 'the same',
  },
  '69-volumes-with-options': {},
  '70-tasks-that-cannot-start': {},
  '71-removed-and-alive': { 47: 'the recorded nginx is a stand-in, which logs nothing' },
  '72-secrets-in-corners': {},
  '73-health-and-stops-in-corners': {},
  '74-rollbacks-in-corners': {
    14: 'the recorded client looked before the rollback, which had nothing to do, was complete',
    69: 'by chance an id without a digit, which the comparison takes for a word',
  },
  '75-constraints-spelled-out': {},
  '76-two-lives-of-a-node': {},
  '77-what-a-task-finds-inside': {
    3: 'the recorded image is a stand-in without this command',
    6: 'the same',
    8: 'simplified: kernel settings are carried and not acted on',
    9: 'simplified: so are limits of processes',
    10: 'the real client fell back to untyped JSON, whose keys it sorts',
    25: 'the recorded nginx is a stand-in, which logs nothing',
    28: 'simplified: the agent finds a container that was renamed',
    29: 'the same',
  },
  '78-turns-to-nowhere': {},
  '79-restarts-remembered': {},
  '80-updates-without-room': {},
  '81-jobs-in-corners': {
    9: 'a job that fails for ever: the recorded hosts took twice as long for each attempt',
    33: 'it waits for ever, here and there: the recording ends it after 100 s',
  },
  '82-cut-off-managers': {
    35: 'the recorded node was Ready at once, then Down until its session as a worker; here it is Ready with that session',
    39: 'the same',
    40: 'the same',
  },
  '83-flags-taken-back': {},
  '84-what-leaving-leaves': {
    24: 'simplified: the recorded agent removed two running containers, and their volumes, before its daemon did',
    27: 'the same',
    43: 'the same, with one',
  },
  '85-one-manager-restarts': {},
  '86-enforced-and-reserved': {},
  '87-addresses-run-out': { 26: 'the first overlay on a recorded host took it 10 s: its kernel has no IPVS' },
  '88-displays-under-trouble': {
    10: 'which of two new tasks is drawn first',
    20: 'it waits for ever, here and there: the recording ends it after 100 s',
    29: 'the same',
  },
  '89-four-managers-and-locks': {},
  '90-info-in-every-state': {},
  '91-updates-meet-nodes': {},
  '92-tasks-as-objects': {},
  '93-roots-while-away': {},
  '94-what-nodes-refuse': {},
};

// What `docker stack` loads when it is used: here it is loaded in real time, and virtual time would not wait for it.
beforeAll(async () => {
  await import('../../../cli/docker/stack/deploy-stack.ts');
  await import('../../../cli/docker/stack/stack-files.ts');
});

describe.each(Object.entries(supported))('recording %s', (name, known) => {
  test('replays as it was recorded', async () => {
    const path = new URL(`../../testdata/transcripts/${name}.json`, import.meta.url);
    const recorded = JSON.parse(readFileSync(path, 'utf8')) as Transcript;
    const unexpectedIn = ({ failures }: Comparison) => failures.filter(({ step }) => !(step in known));
    const { comparison } = await replayAsRecorded(
      recorded,
      (start) => Cluster.create(start),
      (course) => unexpectedIn(course).length === 0,
    );
    const { failures } = comparison;
    const unexpected = unexpectedIn(comparison);
    const passing = Object.keys(known).filter((step) => !failures.some((failure) => failure.step === Number(step)));
    expect({ unexpected, passing }).toEqual({ unexpected: [], passing: [] });
    // Against hanging only: a job that fails for ever takes half a minute on a slow machine, and twice that on a busy one.
  }, 240_000);
});
