/** Compares the progress of a converging service with recordings of the real client, byte for byte. */
import { expect, it } from 'vitest';
import { comparable, play, type Recording } from '../../../testing/fixtures/cli/recorded-commands.ts';
import type { CommandGroup } from '../command.ts';
import { serviceGroup } from '../service/service-group.ts';
import recorded from './testdata/convergence.json';

const docker: CommandGroup = { kind: 'group', name: 'docker', description: '', commands: [serviceGroup] };

// The type of a JSON module is inferred from its literals, which do not share optional fields.
const recording = recorded as unknown as Recording;

it.each(recording.runs.map((run) => [run.about ?? run.args.join(' '), run] as const))('%s', async (_about, run) => {
  const { stdout, stderr, exit, requests } = await play(docker, recording, run);
  expect({ stdout, stderr, exit }).toEqual({ stdout: run.stdout, stderr: run.stderr, exit: run.exit });
  if (run.requests) expect(comparable(requests)).toEqual(comparable(run.requests));
});
