import { describe, expect, it } from 'vitest';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { swarmOf } from '../../testing/fixtures/cli-user.ts';
import { findingTextOf } from '../findings/finding-words.ts';
import { findingsAbout } from './inspected.ts';
import { questionsOf } from './questions/questions.ts';

async function whyAfter(...commands) {
  const swarm = swarmOf(1, 0);
  for (const command of commands) await swarm.run('node1', command);
  await swarm.wait(12);
  const state = swarm.world.snapshot();
  const snapshot = { ...state, findings: diagnose(swarm.world, state).findings };
  const events = [...swarm.world.events()];
  const answers = (inspected, ref) => {
    const own = events.filter(({ objects }) => objects.includes(ref));
    return questionsOf(inspected, { snapshot, events, own }).map(({ question, facts, remedy }) =>
      [question, ...facts, remedy].join(' '),
    );
  };
  return { snapshot, events, answers };
}

describe('Why', () => {
  it.each([
    ['--mount type=bind,src=/srv/books,dst=/b nginx', /node1 had no \/srv\/books.*Provide it on every node/],
    ['--limit-memory 16M -e MYSQL_ROOT_PASSWORD=x mysql', /limit is 16 MiB.*--limit-memory/],
    ['--limit-memory 16M debian tail /dev/zero', /more and more memory.*only delays/],
    ['arm64v8/nginx', /stays Pending.*another platform.*image or tag for their platform/],
    ['--no-resolve-image arm64v8/nginx', /linux\/arm64.*x86_64.*node.platform.arch/],
    ['acme/private-shop', /requires a login.*--with-registry-auth/],
  ])('gives the cause and remedy for a service with %s', async (rest, answer) => {
    const { snapshot, answers } = await whyAfter(`docker service create -d --name s ${rest}`);
    const [service] = snapshot.services;
    const [first] = findingsAbout({ kind: 'service', service }, snapshot.findings);
    const { symptom, cause, remedy } = findingTextOf(first, snapshot.findings);
    expect([symptom, cause, remedy].join(' ')).toMatch(answer);
    expect(answers({ kind: 'service', service }, `service:${service.id}`)[0]).toMatch(
      /latest failure of s|still Pending/,
    );
  });

  it('keeps the remedy for a task apart from the facts, so that a challenge can hide it', async () => {
    const { snapshot, events } = await whyAfter('docker service create -d --name s acme/private-shop');
    const task = snapshot.tasks.find(({ state }) => state === 'rejected');
    const [{ facts, remedy }] = questionsOf({ kind: 'task', task }, { snapshot, events, own: [] });
    expect(facts).toEqual([expect.stringContaining('requires a login')]);
    expect(remedy).toContain('--with-registry-auth');
  });

  it('explains a refused config and a deleted swarm directory on the node', async () => {
    const { snapshot, answers } = await whyAfter(
      "printf 'services:\\n  w:\\n    image: nginx\\n    configs: [c]\\nconfigs:\\n  c:\\n    file: c\\n' > s.yml",
      'for text in a b; do echo $text > c; docker stack deploy -d -c s.yml s; done',
      'rm -rf /var/lib/docker/swarm; systemctl restart docker',
    );
    const all = answers({ kind: 'machine', machine: snapshot.machines[0] }, 'machine:node1');
    expect(all[0]).toMatch(/no longer in the swarm.*restore a backup/);
    expect(all.join('\n')).toMatch(/not be changed.*new name/);
  });
});
