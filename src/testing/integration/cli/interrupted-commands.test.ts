/**
 * Tests the output and exit status after Ctrl-C on a docker command, as observed on a real swarm with client 28.2.2.
 */
import { describe, expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

/** Returns the screen after Ctrl-C, from `^C` on. */
async function afterInterrupt(world: ShellWorld, line: string): Promise<string[]> {
  const terminal = world.terminal('node1');
  await terminal.type(`${line}\r`);
  await world.pass(3);
  await terminal.type('\x03');
  await world.pass(4);
  const lines = terminal.lines();
  const from = lines.findLastIndex((each) => each.startsWith('^C'));
  return lines.slice(from, -1).map((each) => each.replace(/[0-9a-z]{25}/, 'ID'));
}

const background = (service: string): string[] => [
  '^COperation continuing in background.',
  `Use \`docker service ps ${service}\` to check progress.`,
];

describe('Ctrl-C', () => {
  test('ends docker, and the rest of the line runs', async () => {
    const world = new ShellWorld({ machines: 2 });
    await world.all(
      'node1',
      "docker service create -q --name talk --constraint node.hostname==node1 busybox sh -c 'sleep 1000'",
      'docker service create -d -q --name stuck --constraint node.labels.x==1 nginx:1.26',
    );
    const cases: [string, string[]][] = [
      ['docker service create --constraint node.labels.x==1 nginx:1.26 && echo yes', [...background('ID'), 'yes']],
      ['docker service scale stuck=2; echo $?', [...background('stuck'), 'stuck: context canceled', '1']],
      ['docker service update --env-add A=1 stuck; echo $?', [...background('stuck'), '0']],
      ['docker service logs -f talk; echo $?', ['^C130']],
      ['if docker events; then echo yes; else echo no; fi', ['^Cno']],
      ['docker events | cat; echo $?', ['^C']],
      ['docker run --rm nginx:1.26 >/dev/null 2>&1; echo $?', ['^C0']],
      [`docker run --rm busybox sh -c 'trap "exit 7" INT; sleep 100 & wait'; echo $?`, ['^C7']],
      ['docker run --rm busybox sleep 100; echo $?', ['^C', 'got 3 SIGTERM/SIGINTs, forcefully exiting', '1']],
      ['docker exec $(docker ps -qf name=talk) sleep 20; echo $?', ['^C0']],
    ];
    const seen: [string, string[]][] = [];
    for (const [line] of cases) seen.push([line, await afterInterrupt(world, line)]);
    expect(seen).toEqual(cases);
  });

  test.each(['nginx:1.26', 'redis', 'acme/api'])('stops %s through its terminal', async (image) => {
    const world = new ShellWorld({ machines: 1 });
    await world.all('node1', `docker pull -q ${image}`);
    expect((await afterInterrupt(world, `docker run -it ${image}; echo status $?`)).at(-1)).toMatch(/status 0$/);
  });
});
