/** Repeats the experiment of the Raft paper's Figure 16: five servers, a broadcast time of 15 ms, and a leader that crashes. */
import { swarmOf } from '../../content/scenarios/ready-questions.ts';
import { sampleOf } from '../../diagnosis/what-if/differences.ts';
import { openLocalSession } from '../../node/library/local-session.ts';
import type { TimingProfile } from '../../protocol/start.ts';
import type { Measurement, Section } from './measurement.ts';

const RUNS = 100;
const HOSTS = ['node1', 'node2', 'node3', 'node4', 'node5'];
const SLOW_LINKS = HOSTS.flatMap((from, index) =>
  HOSTS.slice(index + 1).map((to) => `!link-quality ${from} ${to} delayMs=7 jitterMs=1`),
);

async function rowsOf(
  profile: TimingProfile,
  links: readonly string[],
  spreads: readonly number[],
): Promise<Measurement[]> {
  const { call } = await openLocalSession({ ...swarmOf(HOSTS.length, 0), profile });
  // The nodes' heartbeat has no part in an election, and a short one shortens the wait before each run.
  const setup = ['docker swarm update --dispatcher-heartbeat 1s', ...links];
  const { answer } = await call({
    call: 'what-if',
    question: {
      subject: { is: 'scenario', setup, action: ['!power-off node1'], only: 'election' },
      changes: spreads.map((spread) => ({ name: `spread ${spread}`, lines: [`!election-spread ${spread}`] })),
      runs: RUNS,
    },
  });
  return answer!.variants.map(({ name, runs }) => {
    const ended = sampleOf(runs, 'leaderless').filter(Number.isFinite);
    return {
      what: `${profile}, ${name}: the ${ended.length} of ${runs.length} runs that elect a leader`,
      unit: 'ms',
      values: ended.map((seconds) => 1000 * seconds),
      better: 'none',
    };
  });
}

export const elections: Section = {
  name: 'elections',
  title: 'Virtual time without a leader, by the spread of the election timeouts',
  run: async () => [...(await rowsOf('paper', SLOW_LINKS, [1, 2, 4])), ...(await rowsOf('docker', [], [1]))],
};
