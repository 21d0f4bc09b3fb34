import { Terminal } from '@xterm/headless';
import { describe, expect, test } from 'vitest';
import { lastOutput } from './last-commands.ts';
import { shownRows } from './shown-rows.ts';

const PROMPT = 'docker@node1:~$ ';
const numbered = (count, line) => Array.from({ length: count }, (_, index) => line(index + 1));
const TABLE = ['ID   NAME', ...numbered(9, (slot) => `x${slot}   web.${slot}`)];
const PROGRESS = ['overall progress: 4 out of 9 tasks', ...numbered(9, (slot) => `${slot}/9: running`)];

async function screen(lines, { known = [], count = 1, widenedTo = 40 } = {}) {
  const terminal = new Terminal({ cols: 40, rows: 30, convertEol: true, allowProposedApi: true });
  await new Promise((resolve) => terminal.write(lines.join('\n'), resolve));
  terminal.resize(widenedTo, 30);
  const { active } = terminal.buffer;
  const output = lastOutput(active, count, known);
  const shown = (limits) => {
    const { first, count, earlier, more } = shownRows(output, {
      most: 20,
      isLowered: false,
      isScripted: false,
      ...limits,
    });
    const rows = numbered(count, (row) => active.getLine(active.baseY + first + row - 1).translateToString(true));
    return [earlier, ...rows, more].filter((row) => row !== 0);
  };
  return { ...output, shown };
}

describe('the latest command', () => {
  test('is not an empty line, an abandoned one, or the one that is being typed', async () => {
    const lines = [`${PROMPT}docker node ls`, 'ID', PROMPT, `${PROMPT}dock^C`, `${PROMPT}docker ps`];
    expect(await screen(lines)).toMatchObject({ command: { host: 'node1', text: 'docker node ls' }, hasInput: true });
  });

  test('includes the lines that continue it', async () => {
    const { command, shown } = await screen([`${PROMPT}docker run \\`, '> -d nginx', 'f00', PROMPT]);
    expect([command.text, shown()]).toEqual(['docker run -d nginx', ['f00', PROMPT]]);
  });

  test.each([40, 60])('is whole if the line editor has broken it, at %i columns', async (widenedTo) => {
    const text = 'docker service create --name web nginx';
    const lines = [PROMPT + text.slice(0, 24), text.slice(24), 'f00', PROMPT];
    const { command, shown } = await screen(lines, { known: [text], widenedTo });
    expect([command.text, shown()]).toEqual([text, ['f00', PROMPT]]);
  });

  test('stays while a long line is typed', async () => {
    const lines = [`${PROMPT}pwd`, '/', `${PROMPT}docker service create --`, 'name'];
    expect(await screen(lines)).toMatchObject({ command: { text: 'pwd' }, hasInput: true });
  });

  test('is unknown behind very long output, and absent on a cleared screen', async () => {
    expect((await screen([`${PROMPT}seq 400`, ...numbered(400, String), PROMPT])).command).toBeUndefined();
    expect((await screen([PROMPT])).command).toBeNull();
  });
});

describe('a projector shows', () => {
  test('a listing whole if it can, else its top, and its end once the next command is typed', async () => {
    const { shown } = await screen([`${PROMPT}docker service ps web`, ...TABLE, PROMPT]);
    expect(shown()).toEqual([...TABLE, PROMPT]);
    expect(shown({ most: 5 })).toEqual([...TABLE.slice(0, 4), 6]);
    expect(shown({ isLowered: true })).toEqual([8, ...TABLE.slice(-2), PROMPT]);
    const typing = await screen([`${PROMPT}docker service ps web`, ...TABLE, `${PROMPT}d`]);
    expect(typing.shown({ most: 5 })).toEqual([...TABLE.slice(-4), `${PROMPT}d`]);
  });

  test('the top of a progress display while it runs, and then its end', async () => {
    const running = await screen([`${PROMPT}docker service scale`, 'web scaled to 9', ...PROGRESS, '']);
    expect(running.shown()).toEqual([...PROGRESS.slice(0, 3), 7]);
    const done = await screen([`${PROMPT}docker service scale`, ...PROGRESS, 'converged', PROMPT]);
    expect(done.shown()).toEqual([...PROGRESS.slice(-2), 'converged', PROMPT]);
  });

  test('the top of a document, even if that has scrolled out, and the end of a log', async () => {
    const lines = numbered(50, (row) => `line ${row}`);
    const shownOf = async (command) => (await screen([PROMPT + command, ...lines, PROMPT])).shown({ most: 6 });
    expect(await shownOf('docker inspect web')).toEqual([...lines.slice(0, 5), 45]);
    expect(await shownOf('docker logs web')).toEqual([46, ...lines.slice(-4), PROMPT]);
    expect(await shownOf('docker build .')).toEqual([48, ...lines.slice(-2), PROMPT]);
  });

  test('what a container has printed, without the pull before it', async () => {
    const pull = ['latest: Pulling from hello', ...numbered(4, (layer) => `${layer}: Pull complete`)];
    const rest = ['Status: Downloaded newer image', ...numbered(5, (row) => `Hello ${row}`), PROMPT];
    expect((await screen([`${PROMPT}docker run hello`, ...pull, ...rest])).shown()).toEqual(rest);
  });

  test("all commands of a scene's step, without a prompt", async () => {
    const { command, shown } = await screen([`${PROMPT}a`, `${PROMPT}b`, `${PROMPT}c`, 'C', PROMPT], { count: 2 });
    expect([command.text, shown({ isScripted: true })]).toEqual(['b', [`${PROMPT}c`, 'C']]);
  });
});
