/** `docker container` and `docker ps`, `kill`, ... against recordings of the real client. */
import { expect, it } from 'vitest';
import { comparable, play, type Recording } from '../../../testing/fixtures/cli/recorded-commands.ts';
import type { CommandGroup } from '../command.ts';
import { containerGroup, containerShortcuts } from './container-group.ts';
import recorded from './testdata/container.json';

const commands = [containerGroup, ...containerShortcuts];
const docker: CommandGroup = { kind: 'group', name: 'docker', description: '', commands };

// The type of a JSON module is inferred from its literals, which do not share optional fields.
const recording = recorded as unknown as Recording;

it.each(recording.runs.map((run) => [run.args.join(' '), run] as const))('%s', async (_line, run) => {
  const outcome = await play(docker, recording, run);
  expect({ ...outcome, requests: comparable(outcome.requests) }).toEqual({
    stdout: run.stdout,
    stderr: run.stderr,
    exit: run.exit,
    requests: comparable(run.requests),
  });
});
