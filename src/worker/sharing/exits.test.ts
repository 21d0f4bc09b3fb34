// @module-tag slow
import { expect, test, vi } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { parseMove } from '../../course/format/move.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import { draftOf, planOf } from '../../course/keep/draft.ts';
import { sha256 } from '../../lib/sha256.ts';
import { openLocalSession } from '../../node/library/local-session.ts';
import { mask } from '../../node/watch/mask-objects.ts';
import type { MaskedAs } from '../../protocol/import.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { withoutNotes } from '../../sandbox/saved/without-notes.ts';
import { createScripting } from '../../scripting/scripting.ts';
import { Student } from '../../testing/classroom/student.ts';

vi.setConfig({ testTimeout: 120_000 });

const share = { call: 'share', view: 'cluster' } as const;
const create = (flags: string, command = ''): string =>
  `docker service create -d ${flags} alpine ${command || 'sleep 9999'}`;

/** `§` is a value that a name or flag announces, so it may be a plain word or short. `¤` is any other value. */
const PLACES = [
  'printf § | docker secret create s$N -',
  'echo § > note$N; docker secret create s$N note$N; rm note$N',
  'echo § | docker login -u me --password-stdin; docker pull nginx',
  `docker login -u you -p §; ${create('--with-registry-auth')}`,
  create('-e A=¤ -e DB_PASSWORD=§'),
  create(
    "-e 'C=Server=db;User Id=sa;Password=§' -e 'D=jdbc:postgresql://db/app?password=§' -e E=jdbc:oracle:thin:me/§@db",
  ),
  create("-e 'F=--requirepass §' -e G=postgres://me:§@db/x -e H=https://hooks.example.com/¤"),
  create('', "sh -c 'echo ¤; sleep 9999' --token §"),
  create("--health-cmd 'true ¤ --password=§'"),
  create('--label a=¤ --container-label b=¤ --label api.key=§'),
  create('--log-driver json-file --log-opt tag=¤ --sysctl kernel.domainname=¤'),
  create('--mount \'type=volume,dst=/d,volume-opt=type=cifs,"volume-opt=o=username=me,password=§",volume-label=a=¤\''),
  `${create('--name old$N -e TOKEN=§')}; docker service update -d --env-add TOKEN=§ old$N`,
  'docker volume create --opt o=password=§ --label a=¤ v$N; docker network create --label a=¤ --opt b=¤ n$N',
  'docker node update --label-add a=¤ node1',
  'docker run -d --name c$N -e A=¤ --log-opt tag=¤ alpine sleep 9999; docker exec -e B=¤ c$N echo ¤',
  'docker run -d --name c$N alpine sleep 9999; echo ¤ | docker exec -i c$N cat; echo ¤ > f$N; docker cp f$N c$N:/; rm f$N',
  "printf 'user: me\\npassword: §\\nnote: ¤\\n' | docker config create c$N -",
  "mkdir b$N; printf 'FROM alpine\\nARG A\\nENV B=¤\\n' > b$N/Dockerfile; docker build --build-arg A=¤ --label a=¤ -t b$N b$N; rm -r b$N",
  "printf 'A=¤\\nAPI_TOKEN=§\\n' > $N.env",
  "cat > s$N.yml <<'END'\nservices:\n  a:\n    image: nginx # ¤\n    environment: [A=¤, PASSWORD=§]\nEND\ndocker stack deploy -c s$N.yml s$N",
  "curl -m 1 -u me:§ -H 'X-Api-Key: §' -d a=¤ 'node1:81/x?b=¤'",
  'docker service create --replicas ¤ nginx',
  `echo '<password>§</password><property name="password" value="§"/>' > a$N.xml; docker config create x$N a$N.xml`,
  'docker run --rm -e SMTP_CREDS=bob:§ -e PW2=§ -e ADMIN_LOGIN=admin:§ mysql mysqladmin -u root password §',
  'export A=¤ DB_PASSWORD=§',
  'echo ¤ | grep -c "¤"',
  `echo 'open("¤"); // ¤' > a$N.js`,
];

/** Seeded values: a mix of letters and digits, two joined words, a plain word, a short word, and a number. */
function valueSource(seed: number): (isAnnounced: boolean) => string {
  let count = 0;
  return (isAnnounced) => {
    const hex = sha256(`${seed} ${count++}`);
    const letters = hex.replace(/./g, (digit) => 'bcdfghjkmnpqvwxz'[Number.parseInt(digit, 16)]!);
    const mixed = `${letters[0]!.toUpperCase()}q7${letters.slice(1, 4)}${hex.slice(0, 4)}Z`;
    const forms = [
      mixed,
      `q${letters.slice(0, 7)}`,
      `Q${letters.slice(0, 2)}`,
      `91${Number.parseInt(hex.slice(0, 6), 16)}7`,
    ];
    const [one, two] = [0, 3].map((at) => [...letters.slice(at, at + 3)].join('o'));
    const unannounced = [mixed, `${one}-${two}`, `Q${one}X${two}`];
    const choices = isAnnounced ? forms : unannounced;
    return choices[Number.parseInt(hex.slice(-2), 16) % choices.length]!;
  };
}

/** Returns the values that a text has, also in base64. */
function leaks(exit: unknown, values: readonly string[]): string[] {
  const text = JSON.stringify(exit);
  const decoded = (text.match(/[\w+/-]{6,}={0,2}/g) ?? []).map((word) =>
    Buffer.from(word, 'base64').toString('latin1'),
  );
  const all = [text, ...decoded.filter((part) => /^[ -~\n]+$/.test(part))].join('\n');
  return values.flatMap(
    (value) => all.match(new RegExp(`.{0,50}${value.length > 3 ? value : `\\b${value}\\b`}`))?.[0] ?? [],
  );
}

async function open() {
  const port = await openLocalSession(scenarioNamed('1+0')!);
  return { port, swarm: createScripting(port) };
}

test.each([1, 2])('no planted value leaves by any exit (seed %i)', async (seed) => {
  const { port, swarm } = await open();
  const next = valueSource(seed);
  const [values, commands, screens]: [string[], string[], string[]] = [[], [], []];
  for (const [index, place] of PLACES.entries()) {
    const command = place
      .replaceAll('$N', `${index}`)
      .replace(/[§¤]/g, (mark) => values[values.push(next(mark === '§')) - 1]!);
    commands.push(command);
    screens.push(`$ ${command}\n`, (await swarm.run('node1', command)).screen);
  }
  await port.call({ call: 'advance', seconds: 5 });
  screens.push((await swarm.run('node1', 'docker service inspect $(docker service ls -q); cat *.env *.yml')).screen);
  const objects = [];
  for (const path of ['/services', '/tasks', '/nodes', '/networks', '/configs'])
    objects.push(
      (await port.call<'request'>({ call: 'request', host: 'node1', request: { method: 'GET', path } })).response.body,
    );
  const { events } = await port.call<'events'>({ call: 'events', limit: 50_000 });
  const masked = async (value: unknown, as: MaskedAs) => (await port.call<'mask'>({ call: 'mask', value, as })).value;
  const marks = [{ at: 0, name: `before ${values.at(-2)}` }];
  const { link, file, contents, needed } = await port.call<'share'>({ ...share, marks });
  const everything = (await port.call<'share'>({ ...share, privateValues: true })).file;
  expect(leaks(everything, values).length).toBeGreaterThan(values.length - 8);
  const { lecture } = await port.call<'read-lecture'>({ call: 'read-lecture', run: '' });
  const draft = draftOf(lecture!, '');
  const { replay } = await port.call<'replay-lecture'>({
    call: 'replay-lecture',
    run: '',
    plan: planOf(lecture!, draft),
  });
  expect(JSON.stringify(lecture!.chapters)).toMatch(/echo placeholder\d+ \| grep/);
  const exits = {
    kept: [lecture, replay!.chapters, await decodeLink(replay!.link)],
    file,
    link: await decodeLink(link),
    lists: [contents, needed],
    crash: await masked(null, 'recording'),
    events: await masked(events, 'export'),
    report: await masked(events, 'report'),
    terminal: await masked(screens, 'terminal'),
    lesson: await masked(
      commands.map((command) => ({ command })),
      'work',
    ),
    watch: objects.map((list) => mask(list)),
  };
  for (const [name, exit] of Object.entries(exits)) expect.soft(leaks(exit, values), name).toEqual([]);
  const script = (await masked(objects, 'export')) as unknown[];
  expect.soft(leaks(script, values), 'script').toEqual([]);
  expect(needed).toBeUndefined();
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
});

test('the typed commands of a What if question leave neither by its link nor by its picture', async () => {
  const { port } = await open();
  const values = ['Zq64abc1', 'qwxzbcdf', 'Vq7abc92'];
  const commands = `docker service update --env-add A=${values[0]} --env-add DB_PASSWORD=${values[1]} web`;
  const action = [create(`-e B=${values[2]}`)];
  const whatIf = { subject: { is: 'scenario', setup: [], action }, setting: 'commands', commands } as const;
  const { file } = await port.call<'share'>({ ...share, screen: { whatIf } });
  const echoes = ['Time without a leader', commands, ...action];
  const { value } = await port.call<'mask'>({ call: 'mask', value: { whatIf, echoes }, as: 'work' });
  expect(leaks([file, value], values)).toEqual([]);
  expect(JSON.parse(file).whatIf.commands).toMatch(/^docker service update --env-add A=\S+ .* web$/);
  expect(value).toMatchObject({ echoes: { 0: echoes[0] } });
});

test.each([
  ['docker service create -d --name y -e MYSQL_ROOT_PASSWORD= § mysql', 'panther77'],
  ['docker service create -d --name y -e MYSQL_ROOT_PASSWORD § mysql', 'Ocelot2024'],
  ['docker service create -d --name y -e MYSQL_ROOT_PASSWORD § mysql', 'panther'],
  ['docker run -d -e MYSQL_ROOT_PASSWORD= § --name y mysql', 'panther'],
  ['docker run -d -e MYSQL_ROOT_PASSWORD § mysql', 'Ocelot'],
  ['docker node update --label-add ilo=admin:§ node1', 'Raccoon_4'],
  ['docker node update --label-add ilo=§ node1', 'BlueRaccoon'],
])('%s does not share %s', async (command, value) => {
  const { port, swarm } = await open();
  await swarm.run('node1', command.replace('§', value));
  await port.call({ call: 'advance', seconds: 5 });
  const { file, contents, needed } = await port.call<'share'>(share);
  expect([leaks([file, contents], [value]), needed]).toEqual([[], undefined]);
});

test('ordinary work is shared as it is', async () => {
  const { port, swarm } = await open();
  await swarm.run(
    'node1',
    "docker service create -d --name my_web -e COLOR=blue --health-cmd 'curl -f localhost' nginx",
  );
  await swarm.run(
    'node1',
    create("-e API=http://my_web:80 --label 'traefik.http.routers.a.rule=Host(`a.example.com`)'"),
  );
  const { file, contents } = await port.call<'share'>(share);
  const everything = JSON.parse((await port.call<'share'>({ ...share, privateValues: true })).file);
  expect([JSON.parse(file), contents]).toEqual([withoutNotes(everything), undefined]);
});

/** The task ends unless the variable begins with `Vq7`. */
const DEPENDENT = create(
  '--name app -e OTHER=Zq64abc1 -e MODE=Vq7needed',
  "sh -c 'echo $MODE | grep -q ^V && sleep 9999'",
);

test('names a value without which the cluster behaves differently, and keeps it only if asked', async () => {
  const { port, swarm } = await open();
  await swarm.run('node1', DEPENDENT);
  const masked = await port.call<'share'>(share);
  expect([masked.needed, leaks(masked.file, ['Vq7needed', 'Zq64abc1'])]).toEqual([['MODE'], []]);
  const { file } = await port.call<'share'>({ ...share, privateValues: 'needed' });
  expect([file.includes('Vq7needed'), file.includes('Zq64abc1')]).toEqual([true, false]);
});

const challenge: Challenge = {
  start: scenarioNamed('1+0')!,
  earlier: [],
  step: {
    title: 'Run',
    text: ['Use `Kurs2031x`.'],
    goals: [{ say: 'Runs', check: { tasks: 'app', state: 'running', count: 1 } }],
  },
  hints: 0,
};

test('a result has no private value, and earns the same', async () => {
  const student = await new Student(challenge).begin(1);
  await student.play(
    [`node1: ${create('--name app -e A_PASSWORD=Zq64abc1 -e B_PASSWORD=Kurs2031x')}`, 'wait 10'].map(parseMove),
  );
  const recording = await student.record();
  const session = JSON.stringify(await decodeLink(recording.link));
  expect([session.includes('Zq64abc1'), session.includes('Kurs2031x')]).toEqual([false, true]);
  expect(await student.replay(recording)).toMatchObject({ isSolved: true, match: 'exact', hints: 0 });
});

test('a result keeps a value that its grade needs, once the student agrees', async () => {
  const student = await new Student(challenge).begin(1);
  await student.play([`node1: ${DEPENDENT}`, 'wait 10'].map(parseMove));
  const call = { call: 'record-challenge', hints: 0, challenge } as const;
  expect(await student.call(call)).toMatchObject({ recording: null, needed: ['MODE'] });
  const { recording } = await student.call({ ...call, keptNames: ['MODE'] });
  expect(JSON.stringify(await decodeLink(recording!.link))).not.toContain('Zq64abc1');
  expect(await student.replay(recording!)).toMatchObject({ isSolved: true, match: 'exact' });
});
