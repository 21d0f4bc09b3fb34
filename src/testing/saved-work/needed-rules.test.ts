// @module-tag slow
/** Steering cannot replace these earlier rules: without each, old work has another cluster or score. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { prepareChallenge } from '../../course/challenges/prepare-challenge.ts';
import { StepWatch } from '../../course/goals/step-watch.ts';
import { localPlatform } from '../../node/library/local-session.ts';
import { ENGINE_VERSION, rulesOfVersion } from '../../protocol/earlier-rules.ts';
import { readSessionFile } from '../../sandbox/saved/session-file.ts';
import { restoreWorld } from '../../sandbox/simulation/world.ts';
import { connect } from './page-calls.ts';

const REPLICAS = "docker service ls --format '{{.Name}} {{.Replicas}}'";
const EXITS = "docker ps -aq | xargs docker inspect -f '{{.Name}} {{.State.Status}} {{.State.ExitCode}}'";

test.each([
  ['copiesOnlyIdle', 'prebuilt-mixed', "docker service ps web --format '{{.Name}} {{.Node}}'"],
  ['lenientJoins', 'lenient-joins', REPLICAS],
  ['endlessJoins', 'endless-joins', "docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'"],
  ['briefConnections', 'brief-connections', 'docker logs slow 2>&1 | grep -c GET'],
  ['lenientScripts', 'lenient-programs', REPLICAS],
  ['lenientPrograms', 'lenient-programs', REPLICAS],
  ['lenientUrls', 'odd-commands', EXITS],
  ['lenientDirectories', 'missing-directory', 'docker exec web ls /tmp'],
  ['lenientBuilds', 'lenient-builds', "docker images --format '{{.Repository}}'"],
  ['noInterrupts', 'lenient-builds', EXITS],
  ['lastingRegistries', 'lasting-registry', REPLICAS],
  ['lenientConnections', 'lenient-connections', EXITS],
  ['lenientDefaults', 'lenient-defaults', EXITS],
  ['noTools', 'no-tools', EXITS],
])('without %s, the sample %s opens to another cluster', async (rule, name, command) => {
  const saved = readSessionFile(readFileSync(new URL(`../testdata/saved-v2/${name}.json`, import.meta.url), 'utf8'));
  const shownUnder = async (earlier) => {
    const call = connect();
    // With today's version, no rule is added again.
    const file = JSON.stringify({ ...saved, earlier, outcome: { ...saved.outcome, engine: ENGINE_VERSION } });
    expect(await call({ call: 'open', moment: { file } })).toMatchObject({ failure: null });
    return (await call({ call: 'run', host: 'node1', command })).result.screen;
  };
  const whole = await shownUnder(saved.earlier);
  expect(await shownUnder(saved.earlier)).toBe(whole);
  expect(await shownUnder(saved.earlier.filter((one) => one !== rule))).not.toBe(whole);
});

/** The cluster of an exercise as engine 7 prepared it, and as steering does without the rule. */
async function exerciseWithAndWithout(rule: string, scenario: string, setup: string[]) {
  const challenge = { start: scenarioNamed(scenario), setup, earlier: [], step: { title: '', text: [] }, hints: 0 };
  const prepared = async (recorded) =>
    restoreWorld((await prepareChallenge(challenge, localPlatform, () => {}, recorded)).checkpoint);
  const earlier = rulesOfVersion(7);
  const whole = await prepared({ earlier });
  return [whole, await prepared({ earlier: earlier.filter((one) => one !== rule), decisions: whole.decisions() })];
}

test('without instantClients, an exercise begins with a change that was refused for the student', async () => {
  const line = 'node1: docker service create -d --name web -p 80:80 nginx && docker service scale -d web=3';
  const worlds = await exerciseWithAndWithout('instantClients', '3+0', [line, 'wait 30']);
  expect(worlds.map((world) => world.snapshot().services[0].running)).toEqual([1, 3]);
});

test.each(['impatientClients', 'countsOnFailure'])('without %s, a goal that was met is never met', async (rule) => {
  const worlds = await exerciseWithAndWithout(rule, defaultScenario, ['clients 10', 'wait 5']);
  const step = { title: '', text: [], goals: [{ say: '', check: { failedRequests: 0 } }] };
  const isMet = worlds.map((world) => {
    const watch = new StepWatch(step, world.snapshot(), undefined, world.earlier);
    world.fault({ kind: 'power-off', machine: 'node5' });
    return [0.9, 30].some((seconds) => {
      world.advance(world.now + seconds * 1e6);
      return watch.observe(world.snapshot(), []).done;
    });
  });
  expect(isMet).toEqual([true, false]);
});
