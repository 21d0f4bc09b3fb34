/** Runs the example in docs/images.md, and checks what the snapshot says about simulated images. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SETTINGS } from '../../../docker/behaviour/settings.ts';
import { createSwarm } from '../../../node/library/index.ts';
import { playCase } from '../../conformance/cases/terminal-case.ts';

const manual = readFileSync(new URL('../../../../docs/images.md', import.meta.url), 'utf8');
const section = manual.split("## Define an image's behaviour")[1]!.split('\n## ')[0]!;

it('documents every setting', () => {
  expect([...section.matchAll(/^`(\w+)` \|/gm)].map(([, name]) => name).sort()).toEqual(Object.keys(SETTINGS).sort());
});

it("the manual's example behaves as the manual says", async () => {
  const on = 'node1';
  const problem = await playCase({
    id: 'library',
    basis: 'docs/images.md',
    start: '1+1',
    files: { 'library.yml': /```yaml\n(.*?)```/s.exec(section)![1]! },
    steps: [
      { on, run: 'docker stack deploy -c library.yml library', exit: 0 },
      { wait: 30 },
      { on, run: 'curl -s localhost:8080', expect: '^Library on \\w{12}\\. api:9000/books: 3 books on loan' },
      { on, run: 'docker service logs library_reminders', expect: 'called api:9000/overdue' },
      { on, run: 'docker service scale -d library_db=0', exit: 0 },
      { wait: 100 },
      { on, run: 'docker service logs library_api', expect: 'exiting, because it needs db:6379' },
      { on, run: 'curl -si localhost:8080', expect: '502.*call to api:9000/books failed' },
      { on, run: 'docker service ps library_reminders', expect: 'non-zero exit \\(1\\)' },
    ],
  });
  expect(problem).toBeNull();
});

it('the snapshot tells stand-ins and defined images from modelled ones', async () => {
  const swarm = await createSwarm({ start: '1+0' });
  await swarm.run('node1', 'docker run -d --name modelled nginx; docker run -d --name unknown acme/till');
  await swarm.run('node1', 'docker run -d --name slow -l swarmscope.startup=1s acme/till');
  await swarm.run('node1', 'docker run -d --name defined -l swarmscope.ports=81 acme/till');
  await swarm.run('node1', "docker run -d --name shell acme/till sh -c 'till --serve'");
  await swarm.time.advance(3);
  const { containers } = (await swarm.snapshot()).machines[0]!;
  expect(Object.fromEntries(containers.map(({ name, standIn, behaviour }) => [name, { standIn, behaviour }]))).toEqual({
    modelled: {},
    shell: { standIn: true },
    unknown: { standIn: true },
    slow: { standIn: true, behaviour: ['startup: 1s'] },
    defined: { behaviour: ['ports: 81'] },
  });
});
