import { expect, test } from 'vitest';
import { commandFormOf, fadedCommand, patternsIn, wrongGaps } from './fading.ts';

const lineOf = ({ words }) => words.map((word) => word.text ?? '_').join(' ');

test.each([
  ['docker node ls', 'docker _ _', 'List the nodes.'],
  ['docker service scale web=4', 'docker _ _ web=4', 'Set the replicas of `web` to 4.'],
  ['docker stack deploy -c ~/a.yml app', 'docker _ _ -c ~/a.yml app', 'Deploy `~/a.yml` as the stack `app`.'],
  ['docker network create -d overlay site', 'docker network _ -d _ site', 'Create the overlay network `site`.'],
  [
    'docker service update -d --image nginx:1.27 web',
    'docker service _ -d _ nginx:1.27 web',
    'Change the image of `web` to `nginx:1.27`. Use `-d`, so that the command does not wait.',
  ],
])('%s fades', (command, line, task) => {
  const faded = fadedCommand(command);
  expect([lineOf(faded), faded.instruction]).toEqual([line, task]);
});

test.each([
  'docker service ps --no-trunc web',
  'docker service ps -q',
  'docker service ls | grep web',
  'docker service scale web=2 api=3',
  'docker service create --name hello alpine echo',
  'docker node demote {{leader}}',
  'curl node1',
])('%s stays a button, because no task says all of it', (command) => expect(fadedCommand(command)).toBeNull());

test('a command fades with each lesson that had it', () => {
  const command = fadedCommand('docker service ps web');
  const [had, other] = ['do', 'solution'].map((block) =>
    patternsIn(`---\ntitle: T\n---\n## A\n\`\`\`${block}\nwait 1\nnode1: docker service ps db\n\`\`\`\n`),
  );
  const forms = [[other], [other, had], [had, other, had]].map((met) => commandFormOf(command, met));
  expect(forms).toEqual(['button', 'gaps', 'typed']);
});

test('a gap takes a synonym, and what the keyboard of a phone makes of it', () => {
  expect(wrongGaps(fadedCommand('docker node ls').words, { 1: 'Node ', 2: 'list' })).toEqual([]);
  const { words } = fadedCommand('docker service update --force web');
  expect(wrongGaps(words, { 2: 'update', 3: '—force' })).toEqual([]);
  expect(wrongGaps(words, { 2: 'rm' })).toEqual([2, 3]);
});
