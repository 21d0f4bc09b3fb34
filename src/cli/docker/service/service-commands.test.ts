/** Compares `docker service` with recordings of the real client: output and requests. */
import { describe, expect, it } from 'vitest';
import { comparable, play, type Recording, withoutTimes } from '../../../testing/fixtures/cli/recorded-commands.ts';
import type { CommandGroup } from '../command.ts';
import { serviceGroup } from './service-group.ts';
import create from './testdata/create.json';
import inspect from './testdata/inspect.json';
import logs from './testdata/logs.json';
import ls from './testdata/ls.json';
import ps from './testdata/ps.json';
import update from './testdata/update.json';

const docker: CommandGroup = { kind: 'group', name: 'docker', description: '', commands: [serviceGroup] };

// The type of a JSON module is inferred from its literals, which do not share optional fields.
const recordings = [create, update, ls, ps, inspect, logs] as unknown as Recording[];

describe.each(recordings.map((recording) => [recording.about, recording] as const))('%s', (_about, recording) => {
  it.each(recording.runs.map((run) => [run.args.join(' '), run] as const))('%s', async (_line, run) => {
    const outcome = await play(docker, recording, run);
    expect({
      ...outcome,
      stdout: withoutTimes(outcome.stdout),
      requests: comparable(outcome.requests),
    }).toEqual({
      stdout: withoutTimes(run.stdout),
      stderr: run.stderr,
      exit: run.exit,
      requests: comparable(run.requests),
    });
  });
});
