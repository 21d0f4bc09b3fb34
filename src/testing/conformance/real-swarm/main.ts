/**
 * `npm run test:real "--" [--outage | --proxies | --against-simulator]` compares the watcher, or the simulator, with a real Docker Swarm
 * that it starts on this machine. `--outage` and `--proxies` run only those steps of the watcher. Exits with 1 if they differ, and
 * with 2 if the comparison could not run.
 */
import { checkOutages } from './outage-suite.ts';
import { checkProxies } from './proxy-suite.ts';
import { checkPrerequisites, startSwarm } from './real-hosts.ts';
import { compareWithSimulator } from './simulator-suite.ts';
import { compareWithWatcher } from './watcher-suite.ts';

const OPTIONS = ['--outage', '--proxies', '--against-simulator'];
const [option, ...more] = process.argv.slice(2);
if ((option !== undefined && !OPTIONS.includes(option)) || more.length > 0) {
  console.error(`usage: npm run test:real "--" [${OPTIONS.join(' | ')}]`);
  process.exit(2);
}
// Without a handler, a signal would skip the exit hook that stops the swarm.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(2));

async function checkWatcher(): Promise<number> {
  startSwarm(option === '--proxies' ? { hosts: 1, managers: 1 } : { hosts: 5, managers: 3 });
  if (option === '--proxies') return checkProxies();
  if (option === '--outage') return checkOutages();
  return (await compareWithWatcher()) + (await checkProxies()) + (await checkOutages());
}

try {
  checkPrerequisites();
  const differing = await (option === '--against-simulator' ? compareWithSimulator() : checkWatcher());
  console.log(differing === 0 ? 'test:real: all steps agree' : `test:real: ${differing} steps differ`);
  process.exit(differing === 0 ? 0 : 1);
} catch (error) {
  const { stderr, stack } = error as Error & { stderr?: string };
  console.error(`test:real could not run: ${stderr?.trim() || stack}`);
  process.exit(2);
}
