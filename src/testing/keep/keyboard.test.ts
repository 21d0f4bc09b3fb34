// @module-tag slow
/** A kept line plays as it did at the teacher's terminal, with what was typed at its prompts. */
import { expect, test, vi } from 'vitest';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 60_000 });

const outputsOf = ({ replay }: Kept): string[] =>
  replay.chapters.flatMap(({ commands }) => commands.map(({ output }) => output.join('\n').trim()));

async function answer(teacher: Teacher, line: string, ...keys: string[]): Promise<void> {
  await teacher.press(`${line}\r`, 5);
  for (const typed of keys) await teacher.press(typed, 5);
}

test('a command that asks for a terminal has one in the replay', async () => {
  const teacher = await Teacher.at('1+0');
  await teacher.type('docker run -d --name web nginx:1.26', 15);
  await teacher.type('docker exec -it web ls /etc/nginx');
  await teacher.type('docker run -it --rm alpine echo hi', 15);
  await answer(teacher, 'cd /tmp && docker exec --tty -i web sh', 'echo one\r', 'exit\r');
  await answer(teacher, 'docker exec -ti $(docker ps -q | head -1) sh', 'echo two\r', '\x04');
  await answer(teacher, 'docker run --rm -it alpine sh', '\x04');
  await answer(teacher, `docker run --rm -it nginx:1.26 sh -c "nginx -g 'daemon off;'"`, '\x03');
  const kept = await teacher.keep(undefined, true);
  expect(outputsOf(kept).slice(1)).toEqual([
    expect.stringContaining('nginx.conf'),
    expect.stringMatching(/hi$/),
    'one',
    'two',
    '',
    expect.stringContaining('start worker processes'),
  ]);
  expect(kept.replay.difference).toBeNull();
  expect(kept.replay.chapters.at(-1)!.ended.at).toBeLessThan(90e6);
  // A student who skips the step gets the same.
  const skipped = { call: 'run', host: 'node1', command: 'docker exec -it web echo hi' } as const;
  expect((await teacher.call({ ...skipped, isTyped: true })).result).toMatchObject({ exit: 0, screen: 'hi' });
  expect((await teacher.call(skipped)).result.screen).toBe('the input device is not a TTY');
});

test('what `read` has read stays in its variable, and is private if it was not shown', async () => {
  const teacher = await Teacher.at('1+0');
  await answer(teacher, 'read -s -p "Password: " RP', 'hedgehog\r');
  await answer(teacher, 'read NAME; read -rs OTHER # twice', 'cache\r', 'otter\r');
  await teacher.type('docker service create --name $NAME redis:7 redis-server --requirepass $RP', 20);
  await answer(teacher, 'docker login && echo done', 'me\r', 'heron\r');
  await teacher.type('echo badger | docker secrte create pw -');
  const kept = await teacher.keep();
  expect(kept.replay.difference).toBeNull();
  expect(kept.source).toMatch(/read -s -p "Password: " RP <<< placeholder\d+$/m);
  expect(kept.source).toMatch(/echo placeholder\d+ \| docker login -u placeholder\d+ --password-stdin && echo done$/m);
  expect(JSON.stringify([kept.source, kept.replay]).match(/hedgehog|otter|heron|badger/g)).toBeNull();
  const shown = JSON.stringify(teacher.received.filter(({ type }) => type !== 'result'));
  expect([shown.includes('Password: '), shown.match(/hedgehog|otter|heron/g)]).toEqual([true, null]);
});

test('a loop that Ctrl-C has ended keeps the variables and functions of its shell', async () => {
  const teacher = await Teacher.at('1+0');
  await teacher.type('WORD="two words"; n=5; greet() { echo "hello $WORD"; }', 1);
  await answer(teacher, 'while true; do greet; echo $((n + 1)); sleep 9; done', '\x03');
  await answer(teacher, 'OWN=mine; for i in 1 2; do echo $OWN$i; sleep 9; done', '\x03');
  await teacher.type('echo $OWN', 1);
  await answer(teacher, 'cd /tmp && while :; do pwd; sleep 9; done', '\x03');
  await teacher.type('pwd', 1);
  const kept = await teacher.keep(undefined, true);
  expect(outputsOf(kept)).toEqual(['', 'hello two words\n6', 'mine1', 'mine', '/tmp', '/tmp']);
  expect(kept.replay.difference).toBeNull();
});

test('a command that prints nothing, although it did in class, is a difference', async () => {
  const teacher = await Teacher.at('1+0');
  await answer(teacher, 'while true; do LAST=seen; sleep 9; done', '\x03');
  await teacher.type('echo $LAST', 1);
  expect((await teacher.keep(undefined, true)).replay.difference).toMatchObject({
    is: 'prints',
    move: 'node1: echo $LAST',
    inClass: 'text',
    inReplay: 'nothing',
  });
});

test('a question has its whole command', async () => {
  const teacher = await Teacher.at('first-swarm');
  await teacher.type('docker service updat --update-order start-first \\\n  --update-delay 10s web', 1);
  const long = 'docker swarm update --task-history-limit 2 --dispatcher-heartbeat 10s';
  await teacher.type(long, 3);
  const { draft } = await teacher.keep(undefined, true);
  expect(draft.chapters.map(({ prediction }) => prediction.question).slice(-2)).toEqual([
    'What happens after `docker service updat --update-order start-first --update-delay 10s web`?',
    `What happens after \`${long}\`?`,
  ]);
});
