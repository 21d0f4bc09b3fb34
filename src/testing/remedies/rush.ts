/**
 * Checks the page's advice on overload. Sends a seeded service more requests than its CPUs can handle, and applies the
 * fix that the caption's button offers (more nodes, a command or both) in a copy of the cluster.
 */
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Lesson } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { findingTextOf } from '../../diagnosis/findings/finding-words.ts';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { isBehind } from '../../protocol/finding.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { NarrationChecker } from '../invariants/narration/narration-checker.ts';
import { findingsOf } from './experiment.ts';
import { pick } from './mischief.ts';

/** Seconds for each remedy. They include a rolling update, and the queues that grow while new nodes join. */
const WORKS_WITHIN = 60;

export const cost = (service: string, ms: number): string =>
  `node1: docker service update -d --label-add swarmscope.cpu=${ms}ms ${service}`;

const join = (name: string): string => `${name}: docker swarm join --token {{worker-token}} node1:2377`;

/** The node has as many cores as one that the page's button adds. */
export const addNode = (name: string): string[] => [
  `node1: docker-machine create --virtualbox-cpu-count 2 ${name}`,
  join(name),
];

/**
 * Returns a scenario and moves that overload a service. Each request costs `ms` of CPU time, and the rate is `excess`
 * times what the usable cores can serve.
 */
function randomRush(random: Random): [scenario: string, ...moves: string[]] {
  const [ms, excess] = [pick(random, [400, 500, 800]), pick(random, [1.25, 1.4, 1.6])];
  const rate = (cores: number): number => Math.ceil((excess * cores * 1000) / ms);
  if (random.chance(0.25)) return ['voting-app', cost(pick(random, ['vote', 'worker']), ms), `visitors ${rate(7)}`];
  const [replicas, limit] = [random.between(1, 8), pick(random, [0.25, 0.5])];
  const [flags, cores] = pick<[string, number]>(random, [
    [`--replicas ${replicas}`, Math.min(6, replicas)],
    [`--replicas ${replicas} --limit-cpu ${limit}`, replicas * limit],
    [`--replicas ${replicas} --constraint node.role==worker`, Math.min(4, replicas)],
    [`--replicas 3 ${pick(random, ['--replicas-max-per-node 1', '--reserve-cpu 1.5'])}`, 3],
    ['--mode global', 3],
    [`--mode global --limit-cpu ${limit}`, 3 * limit],
  ]);
  const create = `node1: docker service create -d --name web -p 80:80 ${flags} nginx`;
  return ['1+2', create, 'wait 8', cost('web', ms), `clients ${rate(cores)}`];
}

/** Returns the moves, how many remedies were followed, and what is still said of load afterwards. */
export async function rush(seed: number): Promise<{ script: string[]; remedies: number; left: string[] }> {
  const [scenario, ...moves] = randomRush(new Random(seedStream(seed, 'rush')));
  const script = [`@${scenario}`];
  const play = async (player: LessonPlayer, ...texts: string[]): Promise<void> => {
    for (const text of texts) {
      script.push(text);
      const result = await player.play(parseMove(text));
      if (result?.exit) throw new Error(`${script.join('; ')}: ${result.screen.join(' ')}`);
    }
  };
  const original = await LessonPlayer.begin({ start: scenarioNamed(scenario) } as Lesson);
  await play(original, ...moves, 'wait 15');
  const copy = original.fork();
  const checker = new NarrationChecker(copy.world);
  const loadFindings = (): ReturnType<typeof findingTextOf>[] => {
    checker.observe();
    const findings = findingsOf(copy);
    return findings.filter(isBehind).map((finding) => findingTextOf(finding, findings));
  };
  const fix = loadFindings()[0]?.fix;
  let remedies = 0;
  if (fix?.nodes) {
    // The button skips the provisioning, during which the queues would grow.
    const names = Array.from({ length: fix.nodes }, (_, at) => `new${at}`);
    for (const name of names) copy.sandbox.runner.createMachine({ name });
    await play(copy, 'wait 10', ...names.map(join));
    remedies++;
  }
  if (fix?.command) {
    await play(copy, `node1: ${fix.command}`);
    remedies++;
  }
  for (let passed = 0; passed < remedies * WORKS_WITHIN && loadFindings().length > 0; passed += 5)
    await play(copy, 'wait 5');
  // Replacing a task ends its queue, whether or not the new one keeps up.
  await play(copy, 'wait 15');
  return { script, remedies, left: loadFindings().map(({ symptom, cause }) => `${symptom} ${cause}`) };
}
