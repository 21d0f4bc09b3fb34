// @module-tag slow
/** The ZIP file of the scenario `my-app`, on the real client and on real Node.js and PostgreSQL. */
import { execFileSync } from 'node:child_process';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { zipProject } from '../../../ui/actions/project-zip.ts';
import { onRealNode } from '../../conformance/node/on-real-node.ts';
import { canRunDatabases, startDatabases } from '../../conformance/node/real-databases.ts';
import { freePorts } from '../../free-ports.ts';
import { hasProgram, skipUnless } from '../../requirements.ts';
import { projectUser } from './project-user.ts';

const { project } = await (await projectUser('my-app', '/notes')).exported();
const files = Object.fromEntries(
  Object.entries(unzipSync(zipProject(project))).map(([path, bytes]) => [path.replace('notes/', ''), strFromU8(bytes)]),
);

test('the real client accepts the stack file', (context) => {
  skipUnless(context, hasProgram('docker'), 'docker is not installed');
  const printed = execFileSync('docker', ['stack', 'config', '-c', '-'], {
    input: files['stack.yml'],
    encoding: 'utf8',
  });
  expect(printed).toContain('image: 127.0.0.1:5000/notes:v1');
});

test('the program keeps notes, and ends on SIGTERM', async (context) => {
  skipUnless(context, canRunDatabases(), 'PostgreSQL is not installed');
  const { variables, stop } = await startDatabases();
  context.onTestFinished(stop);
  const steps = ['curl -s $APP/health', "curl -sL -d 'text=<tea>' $APP", 'SIGTERM'];
  const sample = { name: 'notes', files, packages: JSON.parse(files['package.json']).dependencies, steps };
  const addresses = { DB_HOST: variables.PG_HOST, DB_PORT: variables.PG_PORT, PORT: String(await freePorts(1)) };
  expect(await onRealNode(sample, addresses, /^Listening/m)).toMatchObject({
    answers: [expect.stringMatching(/ok$/), expect.stringContaining('<li>&lt;tea&gt;</li>')],
    errors: [],
    exitCode: 0,
  });
});
