/**
 * `npm run test:real -- [--against-simulator]`: the watcher, or the simulator, beside a real Docker Swarm. Without a tool that raises one (named by
 * `SWARMSCOPE_REAL_SWARM`) this says that it was not run.
 */
import { hasRealHosts } from './real-hosts.ts';
import { compareWithSimulator } from './simulator-suite.ts';
import { compareWithWatcher } from './watcher-suite.ts';

const [option, ...more] = process.argv.slice(2);
if ((option !== undefined && option !== '--against-simulator') || more.length > 0) {
  console.error('usage: npm run test:real -- [--against-simulator]');
  process.exit(2);
}
if (!hasRealHosts) {
  console.log('test:real was not run: SWARMSCOPE_REAL_SWARM names no tool that raises a real swarm on this machine');
  process.exit(0);
}
const differing = await (option === undefined ? compareWithWatcher() : compareWithSimulator());
console.log(differing === 0 ? 'test:real: all agreed' : `test:real: ${differing} steps differ`);
process.exit(differing === 0 ? 0 : 1);
