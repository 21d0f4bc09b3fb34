/** Words a health check for an image whose program does not run here, with a tool that the catalogue lists for it. */
import { t } from '@lingui/core/macro';
import { familiarRepository, parseImageReference } from '../../../docker/image-reference.ts';
import { toolsOf } from '../../../images/catalogue/image-tools.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Baseline } from '../baseline.ts';
import { portOf } from '../remedies/health-checks.ts';
import { writtenImage } from '../subjects.ts';

const urlOf = (port: number): string => `http://127.0.0.1:${port}/`;

const TESTS: Readonly<Record<string, (port: number) => string[]>> = {
  curl: (port) => ['-fs', urlOf(port)],
  wget: (port) => ['-qO-', urlOf(port)],
  node: (port) => ['-e', `require('http').get('${urlOf(port)}', (r) => process.exit(r.statusCode < 500 ? 0 : 1))`],
  python3: (port) => ['-c', `import socket; socket.create_connection(('127.0.0.1', ${port}))`],
  bash: (port) => ['-c', `</dev/tcp/127.0.0.1/${port}`],
};

/** Returns an empty text unless a stand-in lacks a health check, or the tool that its check calls. */
export function checkExample({ service: name, problem, cause }: Failure, baseline: Baseline): string {
  const subject = [...baseline.subjects.values()].find(({ service }) => service.name === name);
  if (!subject || subject.store || subject.isOwnCode) return '';
  const container = subject.live[0]?.container;
  const lacksCheck = problem === 'update-loses-requests' && container?.standIn && container.health === undefined;
  const [, ...check] = subject.spec.TaskTemplate.ContainerSpec?.Healthcheck?.Test ?? [];
  const called = /\w+/.exec(check.join(' '))?.[0];
  const lacksTool = called !== undefined && cause.includes(called) && /not found/.test(cause);
  const port = portOf({ ...subject, baseline }) ?? subject.service.ports[0]?.target;
  if (!(lacksCheck || lacksTool) || port === undefined) return '';
  const image = parseImageReference(writtenImage(subject));
  const tools = image && toolsOf({ origin: `${familiarRepository(image)}:${image.tag ?? 'latest'}` });
  const tool = tools ? Object.keys(TESTS).find((one) => tools.includes(one)) : 'wget';
  if (!tool) return '';
  const test = ['CMD', tool, ...TESTS[tool]!(port)].map((word) => JSON.stringify(word)).join(', ');
  const example = `healthcheck: { test: [${test}], interval: 10s, retries: 6 }`;
  return tools ? t`This image has ${tool}: \`${example}\`` : t`If the image has ${tool}: \`${example}\``;
}
