import { expect, test } from 'vitest';
import { playsAsSaved } from './marked-start.ts';

const saved = (engine, body) => ({ start: {}, outcome: { engine }, inputs: [{ kind: 'request', request: { body } }] });

test('an older recording with a flag after the image is not held to its event hash, so it does not count as changed', () => {
  const service = { TaskTemplate: { ContainerSpec: { Image: 'nginx', Args: ['--replicas', '3'] } } };
  expect(playsAsSaved(saved(7, service))).toBe(false);
  expect(playsAsSaved(saved(7, { Image: 'nginx', Cmd: ['-p', '80:80'] }))).toBe(false);
  expect(playsAsSaved(saved(7, { Image: 'nginx', Cmd: ['sh', '-c', 'true'] }))).toBe(true);
  expect(playsAsSaved(saved(7, { Mounts: [{ Target: '/data/' }] }))).toBe(false);
  expect(playsAsSaved(saved(8, service))).toBe(true);
});
