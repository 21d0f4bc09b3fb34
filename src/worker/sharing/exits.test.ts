// @module-tag slow
import { expect, test, vi } from 'vitest';
import { draftOf, planOf } from '../../course/keep/draft.ts';
import { sha256 } from '../../lib/sha256.ts';
import { mask } from '../../node/watch/mask-objects.ts';
import type { MaskedAs } from '../../protocol/own-text.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { create, leaks, open, share } from '../../testing/fixtures/leaks.ts';

vi.setConfig({ testTimeout: 600_000 });

/** `§` is a value of any shape, in single quotes. `¤` stands where the syntax takes only one word. */
const PLACES = [
  "printf '§' | docker secret create s$N -",
  "echo '§' > note$N; docker secret create s$N note$N; rm note$N",
  "echo '§' | base64 | docker secret create s$N -",
  "echo '§' | docker login -u me --password-stdin; docker pull nginx",
  `docker login -u you -p '§'; ${create('--with-registry-auth')}`,
  create("-e 'A=§' --env='DB_PASSWORD=§' -e 'C=host=db password=§' -e 'G=postgres://me:§@db/x'"),
  create('', "sh -c 'echo ¤; sleep 9999' --token '§'"),
  create("--health-cmd 'true ¤' --label 'a=§' --container-label 'traefik.b=§'"),
  create("--log-driver json-file --log-opt 'tag=§' --sysctl kernel.domainname=¤"),
  create('--mount \'type=volume,dst=/d,volume-opt=type=cifs,"volume-opt=o=username=me,password=§",volume-label=a=¤\''),
  `${create("--name old$N -e 'TOKEN=§'")}; docker service update -d --env-add 'TOKEN=§' old$N`,
  "docker volume create --opt 'o=§' --label 'a=§' v$N; docker network create --label 'a=§' --opt 'b=§' n$N",
  "docker run -d --name c$N -e 'A=§' alpine sleep 9999; docker exec -e 'B=§' c$N echo '§'",
  "docker run -d --name c$N alpine sleep 9999; echo '§' | docker exec -i c$N cat; echo '§' > f$N; docker cp f$N c$N:/; rm f$N",
  "printf 'user: me\\npassword: §\\nnote: §\\n' | docker config create c$N -",
  "mkdir b$N; printf 'FROM alpine\\nARG A\\nENV B=¤\\n' > b$N/Dockerfile; docker build --build-arg 'A=§' --label 'a=§' -t b$N b$N; rm -r b$N",
  "printf 'A=§\\n# it was §\\nAPI_TOKEN=§\\n' > $N.env",
  "cat > s$N.yml <<'END'\nx-note: '§'\nservices:\n  a:\n    image: nginx # ¤\n    environment: ['A=§', 'B=${B:-¤}']\n    labels:\n      b: '§'\nEND\ndocker stack deploy -c s$N.yml s$N",
  "curl -m 1 -u 'me:§' -H 'X-Api-Key: §' -d 'a=§' -d 'b=§' 'node1:81/¤?b=¤'",
  'docker service create --replicas x¤ nginx',
  'docker service create -d -e MYSQL_ROOT_PASSWORD= x¤ mysql',
  'docker run -d -e MYSQL_ROOT_PASSWORD X¤ mysql',
  `echo "INSERT INTO users VALUES ('bob', '§');" > init$N.sql`,
  "export 'A=§' DB_PASSWORD='§'",
  `PW='§'; ${create('-e "A=$PW" -e "B=¤ $PW"')}`,
  "htpasswd -bc users$N bob '§' && docker secret create s$N users$N",
  `ssh node1 "${create("-e 'A=§'")}"`,
  "echo '§' | grep -c '§'",
  "echo '§' | docker secrte create pw -",
  'x¤',
  'docker node ls # §',
  "echo '§' && docker node ls | grep -v '§'",
  `for p in '§' ¤; do echo "¤ $p"; docker node ls -q; done`,
  "docker login -u 'x¤@example.com' -p '§'",
  'docker service inspect x¤',
  'docker service create -d --network x¤ nginx',
  "curl -m 1 -H 'Host: x¤' node1:81; curl -m 1 x¤.example",
];

/** The Keep screen shows these, and compares the lesson with them. They are in no lesson. */
const TEACHERS_OWN = ['end'];

/** Seeded values: plain words, numbers, brackets, spaces and separators. Each has a part that must not be seen. */
function valueSource(seed: number): (isWord: boolean) => { value: string; parts: string[] } {
  let count = 0;
  return (isWord) => {
    const hex = sha256(`${seed} ${count++}`);
    const letters = hex.replace(/./g, (digit) => 'bcdfghjkmnpqvwxz'[Number.parseInt(digit, 16)]!);
    const [one, two] = [0, 4].map((at) => [...letters.slice(at, at + 4)].join('o')) as [string, string];
    const number = `91${Number.parseInt(hex.slice(0, 6), 16)}7`;
    const words = [[one], [number], [one, '-', two]];
    const shapes = [
      ...words,
      [one, '(12)'],
      ['[', one, ']{', two, '}'],
      [one, ' ', two],
      [one, '@2023;', two],
      [one, ':/', two, '='],
    ];
    const choices = isWord ? words : shapes;
    const pieces = choices[Number.parseInt(hex.slice(-2), 16) % choices.length]!;
    return { value: pieces.join(''), parts: pieces.filter((piece) => [one, two, number].includes(piece)) };
  };
}

for (const seed of [1, 2])
  test(`no planted value leaves by any exit (seed ${seed})`, async () => {
    const { port, swarm } = await open();
    const next = valueSource(seed);
    const [values, commands]: [string[], string[]] = [[], []];
    const plant = (isWord: boolean): string => {
      const { value, parts } = next(isWord);
      values.push(...parts);
      return value;
    };
    for (const [index, place] of PLACES.entries()) {
      const command = place.replaceAll('$N', `${index}`).replace(/[§¤]/g, (mark) => plant(mark === '¤'));
      commands.push(command);
      await swarm.run('node1', command);
    }
    const ContainerSpec = { Image: 'nginx', Unknown: plant(false), More: { Name: [plant(false)] } };
    const body = {
      Name: 'raw',
      TaskTemplate: { ContainerSpec },
      Mode: { Replicated: { Replicas: 1 } },
      Note: plant(false),
      key: plant(false),
    };
    await port.call({ call: 'request', host: 'node1', request: { method: 'POST', path: '/services/create', body } });
    await port.call({ call: 'advance', seconds: 5 });
    const objects = [];
    for (const path of ['/services', '/tasks', '/nodes', '/networks', '/configs'])
      objects.push(
        (await port.call<'request'>({ call: 'request', host: 'node1', request: { method: 'GET', path } })).response
          .body,
      );
    const { events } = await port.call<'events'>({ call: 'events', limit: 50_000 });
    const masked = async (value: unknown, as: MaskedAs) => (await port.call<'mask'>({ call: 'mask', value, as })).value;
    const marks = [{ at: 0, name: `before ${commands[0]!.split("'")[1]}` }];
    const { link, file } = await port.call<'share'>({ ...share, marks });
    const everything = (await port.call<'share'>({ ...share, privateValues: true })).file;
    expect(leaks(everything, values).length).toBeGreaterThan(values.length - 8);
    const { lecture } = await port.call<'read-lecture'>({ call: 'read-lecture', run: '' });
    const draft = draftOf(lecture!, '');
    const { replay } = await port.call<'replay-lecture'>({
      call: 'replay-lecture',
      run: '',
      plan: planOf(lecture!, draft),
    });
    expect(JSON.stringify(lecture!.chapters)).toMatch(/placeholder\d+'? \| docker secret create/);
    const exits = {
      kept: [
        JSON.stringify(lecture, (key, part) => (TEACHERS_OWN.includes(key) ? null : part)),
        replay!.chapters,
        await decodeLink(replay!.link),
      ],
      file,
      link: await decodeLink(link),
      crash: await masked(null, 'recording'),
      events: await masked(events, 'export'),
      report: await masked(events, 'report'),
      watch: objects.map((list) => mask([list, ContainerSpec])),
    };
    for (const [name, exit] of Object.entries(exits)) expect.soft(leaks(exit, values), name).toEqual([]);
    const script = (await masked(objects, 'work')) as unknown[];
    expect.soft(leaks(script, values), 'script').toEqual([]);
  });
