import { describe, expect, it } from 'vitest';
import type { EditedText } from '../../shell/process.ts';
import { TerminalSession } from '../../shell/terminal-session.ts';
import { ShellFixture, settle } from '../../testing/fixtures/shell/shell-fixture.ts';

/** Creates a terminal whose page calls `use` for each opened file. */
function terminal(use: (text: EditedText) => number) {
  const fixture = new ShellFixture();
  const opened: EditedText[] = [];
  let screen = '';
  const session = new TerminalSession(fixture.shell, new Map(), (bytes) => (screen += bytes), 80, 24);
  session.openEditor = async (text) => {
    opened.push(text);
    return use(text);
  };
  const type = async (line: string) => {
    screen = '';
    session.input(`${line}\r`);
    await settle();
    return screen;
  };
  return { fixture, opened, type, files: fixture.host.files };
}

describe('nano, vi, vim, edit', () => {
  it('open a file and save it', async () => {
    const { opened, type, files } = terminal((text) => {
      expect(text.answer({ ask: 'save', text: 'hello\n' })).toEqual({
        ask: 'save',
        failure: null,
        path: expect.stringMatching(/^\/home\/docker\//),
      });
      return 0;
    });
    expect(await type('nano notes.txt; echo "exit $?"')).toContain('exit 0');
    expect(opened[0]).toMatchObject({ program: 'nano', name: 'notes.txt', text: '', isNew: true, line: 1 });
    expect(files.read('/home/docker/notes.txt')).toBe('hello\n');
    await type('vi +12 notes.txt');
    expect(opened[1]).toMatchObject({ program: 'vi', text: 'hello\n', isNew: false, line: 12, readOnly: false });
    await type('vim -R notes.txt');
    expect(opened[2]).toMatchObject({ program: 'vim', readOnly: true });
  });

  it("exit with the editor's status", async () => {
    const { type } = terminal(() => 1);
    expect(await type('vi a; echo "exit $?"')).toContain('exit 1');
  });

  it('open several files in turn, or a new buffer without arguments', async () => {
    const { opened, type } = terminal(() => 0);
    await type('edit a b');
    await type('nano');
    expect(opened.map(({ name }) => name)).toEqual(['a', 'b', '']);
  });

  it.each<[command: string, said: string]>([
    ['nano /tmp', 'nano: /tmp is a directory'],
    ['echo x | nano a', 'nano: Standard input is not a terminal'],
    ['vi a > b', 'vi: Standard input is not a terminal'],
  ])('%s: %s', async (command, said) => {
    const { opened, type } = terminal(() => 0);
    expect(await type(`${command}; echo "exit $?"`)).toMatch(new RegExp(`${said}\r\nexit 1`));
    expect(opened).toEqual([]);
  });

  it('report why a file cannot be saved', async () => {
    const said: unknown[] = [];
    const { type } = terminal((text) => {
      for (const name of [undefined, '/tmp', '/etc/hosts/x', 'no/such/x'])
        said.push(text.answer({ ask: 'save', text: '', ...(name !== undefined && { name }) }));
      return 0;
    });
    await type('nano');
    expect(said).toMatchObject([
      { ask: 'save', failure: 'A name is needed to write it to' },
      { ask: 'save', failure: 'Error writing /tmp: Is a directory' },
      { ask: 'save', failure: 'Error writing /etc/hosts/x: Not a directory' },
      { ask: 'save', failure: 'Error writing no/such/x: No such file or directory' },
    ]);
  });

  it("check a stack file with the shell's variables and files", async () => {
    const problems: string[] = [];
    const { type, files } = terminal((text) => {
      const source = 'services:\n  a:\n    image: $' + '{NAME:?who}\n    env_file: [a.env]\n';
      const answer = text.answer({ ask: 'check', text: source, name: text.name });
      if (answer.ask === 'check') problems.push(...answer.problems.map(({ line, message }) => `${line} ${message}`));
      return 0;
    });
    await type('nano stack.yml');
    files.write('/home/docker/a.env', 'A=1\n');
    await type('export NAME=nginx');
    await type('nano stack.yml');
    expect(problems).toEqual([expect.stringMatching(/^3 .*required variable NAME is missing a value: who/)]);
  });
});
