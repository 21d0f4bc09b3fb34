/** Goals that try things on a copy of the cluster. */
import { expect } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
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

Any of the three nodes may run it.

\`\`\`goals
- say: web answers
  check: { all: [{ service: web, image: nginx }, { request: "http://node1/" }] }
- say: web survives the loss of its node
  check: { after: ["!power-off {{host:web}}", "wait 40"], then: { request: "http://node1/" } }
\`\`\`
`;

test('an unmet goal says what it saw, and a pass offers the failure that proves it @long', async ({ swarm }) => {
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

test("on a phone, the goals' notes leave the challenge's text in sight @long", async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await swarm.page.setViewportSize(phoneSize);
  await lesson.openOwn(LESSON);
  await swarm.run('node1', 'docker service create -d --name web -p 80:80 redis:7');
  await lesson.advanceUntil(async () => (await lesson.region.innerText()).includes('Tried on a copy'));
  await expect(lesson.region.getByText('Any of the three nodes may run it.')).toBeInViewport({ ratio: 1 });
});

const COMMANDS = `---
title: Commands
cluster: { managers: 1, workers: 1 }
---

## Run them

\`\`\`do
node2: sudo reboot
node1: sleep 1000
node1: docker node ls
\`\`\`

\`\`\`goals
- { say: List the nodes, check: { printed: MANAGER STATUS } }
\`\`\`
`;

test('a button does not stay busy when its command never reaches the next prompt @long', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(COMMANDS);
  const [reboot, sleep, list] = ['node2: sudo reboot', 'node1: sleep 1000', 'node1: docker node ls'].map((move) =>
    lesson.button(`Run on ${move}`),
  );
  await reboot.click();
  await lesson.advanceUntil(async () => !(await swarm.machine('node2')).power);
  await expect(reboot).toHaveAttribute('aria-busy', 'false');
  await expect(reboot).toHaveText('node2$ sudo reboot');

  await sleep.click();
  await list.click();
  await (await swarm.openTerminal('node1')).press('Control+c');
  await expect(list).toHaveAttribute('aria-busy', 'false');

  await sleep.click();
  await expect(sleep).toHaveAttribute('aria-busy', 'true');
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await expect(sleep).toContainText('Ended because the host went off');
});

test('text that is typed or echoed does not count as output @long', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(COMMANDS);
  const terminal = await swarm.openTerminal('node1');
  await terminal.type('MANAGER STATUS');
  await terminal.press('Control+c');
  await terminal.type('echo MANAGER STA$(echo T)US');
  await terminal.press('Enter');
  await expect(lesson.goals).toContainText('does not count');
  await expect(lesson.next).toBeDisabled();
  await terminal.type('docker node list');
  await terminal.press('Enter');
  await lesson.advanceUntilDone();
});

const PASSING_STATE = `---
title: In order
cluster: { managers: 1, workers: 2, services: [{ name: web, image: nginx, replicas: 1 }] }
---

## Challenge

Scale web, and then power off node2.

\`\`\`goals
- say: web was scaled while node2 was on
  check: { ever: { all: [{ machine: node2, power: true }, { service: web, desired: 2 }] } }
- say: node2 is off
  check: { machine: node2, power: false }
\`\`\`

\`\`\`solution
node1: docker service scale -d web=2
!power-off node2
\`\`\`
`;

test('on a slow page, a goal sees the state between two actions of Show me @long', async ({ swarm, page }) => {
  // The worker sends the next snapshot only when it hears that the last one is drawn.
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (message.type === 'drawn') setTimeout(() => postMessage.call(this, message), 2000);
      else postMessage.call(this, message);
    };
  });
  const column = new LessonColumn(swarm);
  await column.openOwn(PASSING_STATE);
  await swarm.terminal('node1').waitForPrompt();
  await column.button('Show me').click();
  await expect(swarm.card('node2')).toContainText('Powered off');
  await expect(column.next).toBeEnabled();
});
