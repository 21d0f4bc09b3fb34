// @module-tag slow
/** While time plays, a story's caption is its first sentence, and that stays for long enough to be read. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { describePhase } from '../../../diagnosis/stories/story-words.ts';
import { Viewer } from '../../fixtures/worker/viewer.ts';

const MAX_WORDS_PER_MINUTE = 200;

const STORIES: Record<string, string> = {
  leader: 'docker-machine kill node1',
  worker: 'docker-machine kill node5',
  scale: 'docker service scale -d web=9',
  drain: 'docker node update --availability drain node5',
  update: 'docker service update -d --image nginx:1.27 web',
  container: 'docker kill $(docker ps -q | head -1)',
  quorum: 'docker-machine kill node2 node3',
};

test.each(Object.entries(STORIES))('each caption of the %s story can be read', async (_, command) => {
  const viewer = await Viewer.of(scenarioNamed('first-swarm')!);
  const captions: { text: string; ms: number }[] = [];
  viewer.onFrame = () => {
    const phase = viewer.story?.phase;
    if (!phase || phase.is === 'recap') return;
    const text = describePhase(phase).lead;
    if (captions.at(-1)?.text !== text) captions.push({ text, ms: 0 });
    captions.at(-1)!.ms += viewer.frameMs;
  };
  const typedAt = viewer.wallMs;
  viewer.type(command, command.includes('docker-machine') ? 'node4' : 'node1');
  await viewer.recap();
  expect(captions.length).toBeGreaterThan(1);
  expect(captions.filter(({ text, ms }) => text.split(' ').length / (ms / 60_000) > MAX_WORDS_PER_MINUTE)).toEqual([]);
  expect(viewer.wallMs - typedAt).toBeLessThan(45_000);
});
