/** Goals that try things on a copy of the cluster. */
import { expect } from '@playwright/test';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';

const LESSON = `---
title: Keep it up
images: []
cluster: { managers: 1, workers: 2 }
---

## Challenge

\`\`\`step
kind: challenge
\`\`\`

Publish nginx as **web** on port 80, so that it survives the loss of the host.

\`\`\`goals
- say: web answers
  check: { all: [{ service: web, image: nginx }, { request: "http://node1/" }] }
- say: web survives the loss of its node
  check: { after: ["!power-off {{host:web}}", "wait 40"], then: { request: "http://node1/" } }
\`\`\`
`;

test('an unmet goal says what it saw, and a pass offers the failure that proves it', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(LESSON);
  await expect(lesson.goals).not.toContainText('There is no service');

  await swarm.run('node1', 'docker service create -d --name web -p 80:80 --constraint node.hostname==node2 redis:7');
  await expect(lesson.goals).toContainText('The image of web is redis:7, not nginx.');

  await swarm.run('node1', 'docker service update --image nginx:1.26 web');
  const saw = 'Tried on a copy: Power off node2. A request to http://node1/ fails';
  await lesson.advanceUntil(async () => (await lesson.goals.innerText()).includes(saw));
  await expect(lesson.next).toBeDisabled();
  const hostsOff = async () => (await swarm.snapshot()).machines.filter(({ power }) => !power).length;
  expect(await hostsOff()).toBe(0);

  await swarm.run(
    'node1',
    'docker service update --constraint-rm node.hostname==node2 --constraint-add node.role==worker web',
  );
  await lesson.advanceUntilDone();
  await lesson.button('Watch it').click();
  await expect.poll(hostsOff).toBe(1);
});
