/** Sets a run of `whatIf` against the same run scripted through the library, in processor time. */
import { createSwarm } from '../../node/library/index.ts';
import { processorMs, type Section } from './measurement.ts';

const ROUNDS = 3;
const SCRIPTED_RUNS = 6;
const RUNS = 50;
const CHANGE = 'docker swarm update --dispatcher-heartbeat 1s';

/** Every other run has the change, as in `whatIf`. */
async function scripted(): Promise<void> {
  for (let seed = 0; seed < SCRIPTED_RUNS; seed++) {
    const swarm = await createSwarm({ seed });
    await swarm.visitors(true);
    if (seed % 2 === 1) await swarm.run('node1', CHANGE);
    await swarm.time.advance(10 + seed);
    await swarm.fault('power-off', 'node5');
    await swarm.waitFor('node node5 down');
    await swarm.waitFor('converged');
  }
}

export const whatIf: Section = {
  name: 'what-if',
  title: 'What if, for the loss of a worker of the default cluster',
  async run() {
    const swarm = await createSwarm();
    await swarm.visitors(true);
    await swarm.fault('power-off', 'node5');
    const rounds: { byHand: number; asked: number }[] = [];
    // The first round warms up.
    for (let round = 0; round <= ROUNDS; round++) {
      const byHand = (await processorMs(scripted)) / SCRIPTED_RUNS;
      const asked = (await processorMs(() => swarm.whatIf({ changes: { quick: [CHANGE] }, runs: RUNS }))) / (2 * RUNS);
      if (round > 0) rounds.push({ byHand, asked });
    }
    return [
      {
        what: 'a run that is scripted by hand',
        unit: 'ms',
        values: rounds.map(({ byHand }) => byHand),
        better: 'less',
      },
      { what: 'a run of whatIf', unit: 'ms', values: rounds.map(({ asked }) => asked), better: 'less' },
      {
        what: 'their ratio',
        unit: '',
        values: rounds.map(({ asked, byHand }) => asked / byHand),
        better: 'less',
        aim: 0.2,
      },
    ];
  },
};
