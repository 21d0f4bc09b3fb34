/**
 * `npm run test:real -- [--against-simulator]` compares the watcher, or the simulator, with a real Docker Swarm that it starts on this
 * machine. Exits with 1 if they differ, and with 2 if the comparison could not run.
 */
import { checkPrerequisites } from './real-hosts.ts';
import { compareWithSimulator } from './simulator-suite.ts';
import { compareWithWatcher } from './watcher-suite.ts';

const [option, ...more] = process.argv.slice(2);
if ((option !== undefined && option !== '--against-simulator') || more.length > 0) {
  console.error('usage: npm run test:real -- [--against-simulator]');
  process.exit(2);
}
// Without a handler, a signal would skip the exit hook that stops the swarm.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(2));

try {
  checkPrerequisites();
  const differing = await (option === undefined ? compareWithWatcher() : compareWithSimulator());
  console.log(differing === 0 ? 'test:real: all steps agree' : `test:real: ${differing} steps differ`);
  process.exit(differing === 0 ? 0 : 1);
} catch (error) {
  const { stderr, stack } = error as Error & { stderr?: string };
  console.error(`test:real could not run: ${stderr?.trim() || stack}`);
  process.exit(2);
}
