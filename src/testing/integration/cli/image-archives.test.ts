/** Tests container and image archives in shell files and pipes: cp, export, commit, save, load, import and search. */
import { beforeAll, expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

let world: ShellWorld;
beforeAll(async () => {
  world = new ShellWorld({ machines: 2, managers: 1 });
  world.file('notes.txt', 'hello\n');
  await world.all(
    'node1',
    'docker run -d --name web nginx',
    'docker cp notes.txt web:/srv/',
    'docker volume create store',
  );
});

/** Command lines on node1, in order, with their output. */
const rows: [command: string, screen: string | RegExp][] = [
  ['docker cp web:/srv/notes.txt - | tar t', 'notes.txt'],
  ['docker cp web:/srv - | tar xO srv/notes.txt', 'hello'],
  ['mkdir in; echo a > in/a; echo b > in/b; tar c in | docker cp - web:/tmp; docker exec web cat /tmp/in/b', 'b'],
  ['tar c in | docker cp - web:/srv/notes.txt', 'destination "web:/srv/notes.txt" must be a directory\nexit 1'],
  ['echo nothing | docker cp - web:/tmp', 'Error response from daemon: unexpected EOF\nexit 1'],

  ['docker export web | tar t | grep notes', 'srv/notes.txt'],
  ['docker export -o web.tar web; tar tf web.tar | grep -c .', /^\d+$/],
  ['docker export web', 'cowardly refusing to save to a terminal. Use the -o flag or redirect\nexit 1'],
  [
    'docker export -o no/such/x.tar web',
    'failed to export container: invalid output path: directory "no/such" does not exist\nexit 1',
  ],
  ['docker export nosuch > x.tar', 'Error response from daemon: No such container: nosuch\nexit 1'],

  ['docker commit -m "with notes" -c "ENV COLOR=red" web me/site:1', /^sha256:[0-9a-f]{64}$/],
  ["docker images --format '{{.Repository}}:{{.Tag}}' me/site", 'me/site:1'],
  ['docker run --rm me/site:1 cat /srv/notes.txt', 'hello'],
  ["docker inspect --format '{{json .Config.Env}}' me/site:1 | grep -o COLOR=red", 'COLOR=red'],
  ['docker commit nosuch x', 'Error response from daemon: No such container: nosuch\nexit 1'],
  ['docker commit web UPPER', /^invalid reference format: repository name \(?.*must be lowercase\nexit 1$/],

  ['docker save -o site.tar me/site:1 nginx; tar tf site.tar | grep -v blobs', 'manifest.json\noci-layout'],
  ['docker save nosuch > x.tar', 'Error response from daemon: reference does not exist: nosuch:latest\nexit 1'],
  ['docker save nginx', 'cowardly refusing to save to a terminal. Use the -o flag or redirect\nexit 1'],
  ['docker rmi me/site:1 > out; docker load -i site.tar', 'Loaded image: me/site:1\nLoaded image: nginx:latest'],
  ['docker run --rm me/site:1 cat /srv/notes.txt', 'hello'],
  ['docker save me/site:1 | docker load', 'Loaded image: me/site:1'],
  ['docker load -i nosuch.tar', 'open nosuch.tar: no such file or directory\nexit 1'],

  ['docker import -c "CMD cat /in/a" web.tar me/flat', /^sha256:[0-9a-f]{64}$/],
  ["docker images --format '{{.Repository}}:{{.Tag}}' me/flat", 'me/flat:latest'],
  ['tar c in | docker import - me/in:2', /^sha256:[0-9a-f]{64}$/],
  ['docker run --rm me/in:2 cat /in/a', 'a'],
  ['docker import nosuch.tar', 'open nosuch.tar: no such file or directory\nexit 1'],

  ["docker search --format '{{.Name}} {{.IsOfficial}}' sql", 'mysql [OK]'],
  ['docker search --limit 1 a | head -1', /^NAME +DESCRIPTION +STARS +OFFICIAL$/],
  ["docker search --filter is-official=true --format '{{.Name}}' votingapp", ''],
];

test('archives go through files and pipes', async () => {
  const seen: string[] = [];
  for (const [command, wanted] of rows) {
    const screen = (await world.run('node1', command)).replace(/ +$/gm, '').trimEnd();
    if (typeof wanted === 'string' ? screen !== wanted : !wanted.test(screen)) seen.push(`${command}: ${screen}`);
  }
  expect(seen).toEqual([]);
});
