/** The commands of the profile `programs`, whose services run JavaScript, as a user's own application does. */
import type { Random } from '../../../engine/kernel/random.ts';
import { createService, type Draw, pick, SERVICE_DRAWS } from './random-command.ts';

const SECOND = 1_000_000_000;

const serving = (handler: string): string => `const server = require('http').createServer(${handler}).listen(80);`;
const ANSWERS = serving("(_, res) => res.end(require('os').hostname())");

/** Most serve for ever. Some answer late, ignore `SIGTERM`, call another service, crash, or never start. */
function drawSource(rng: Random): string {
  return pick(rng, [
    ANSWERS,
    `${ANSWERS} process.on('SIGTERM', () => server.close());`,
    serving(`(_, res) => setTimeout(() => res.end(String(Math.random())), ${rng.between(1, 300)})`),
    `${ANSWERS} setInterval(() => fetch('http://web/').then((r) => r.text(), console.log), ${rng.between(2, 9)}000);`,
    `${ANSWERS} setTimeout(() => process.exit(${rng.int(3)}), ${rng.between(1, 20)}000);`,
    `${ANSWERS} setTimeout(() => missing(), ${rng.between(1, 20)}000);`,
    "require('./missing');",
  ]);
}

const createProgram: Draw = (context) => {
  const { rng } = context;
  const command = createService(context);
  if (command?.op !== 'service create') return command;
  const { wish } = command;
  // A job has to end.
  if (/Job/.test(JSON.stringify(wish.spec.Mode))) return command;
  const check = "fetch('http://127.0.0.1/').then(({ ok }) => process.exit(ok ? 0 : 1))";
  const ContainerSpec = {
    Image: 'node:26-alpine',
    Command: ['node', '-e', drawSource(rng)],
    ...(rng.chance(0.3) && {
      Healthcheck: { Test: ['CMD', 'node', '-e', check], Interval: 5 * SECOND, Timeout: 2 * SECOND, Retries: 2 },
    }),
  };
  const TaskTemplate = { ...(wish.spec.TaskTemplate as object), ContainerSpec };
  return { ...command, wish: { ...wish, spec: { ...wish.spec, TaskTemplate } } };
};

export const PROGRAM_DRAWS: typeof SERVICE_DRAWS = SERVICE_DRAWS.map(([weight, draw]) => [
  weight,
  draw === createService ? createProgram : draw,
]);
