/**
 * The entry point of `npm run serve`. It runs a simulated cluster in Node.js, and serves the page and an Engine API for
 * each host, so that a real client works on it: `docker -H tcp://127.0.0.1:23751 node ls`.
 */
import { randomBytes } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { TOKEN_HEADER } from './access-control.ts';
import { readArguments, type ServeOptions, USAGE } from './arguments.ts';
import { builtPage } from './built-page.ts';
import { closeOnSignal, runCommand } from './command.ts';
import { hostInUrl, pageLink } from './page-link.ts';
import { serveCluster } from './serve-cluster.ts';

async function main(): Promise<void> {
  const read = readArguments(process.argv.slice(2), () => randomBytes(12).toString('base64url'));
  if (!read.ok) {
    console.error(`serve: ${read.message}`);
    process.exitCode = 2;
    return;
  }
  const running = await serveCluster(read.options, builtPage());
  // A host's port that is taken is reported a moment later; no address is printed before that.
  await Promise.race([running.failed, setImmediate()]);
  print(read.options);
  closeOnSignal(running);
  await running.failed;
}

function print(options: ServeOptions): void {
  const { start, basePort, host, token, isTokenGenerated, speed } = options;
  const name = hostInUrl(host);
  const link = pageLink(`http://${name}:${basePort}/`, options);
  console.log(`\n  ${start.title} (seed ${start.seed}, ${speed} virtual seconds per second)`);
  console.log(`  the page: ${link}`);
  start.hosts.forEach((each, i) => {
    console.log(`  ${each.name}: docker -H tcp://${name}:${basePort + 1 + i} node ls`);
  });
  const header = `"${TOKEN_HEADER}": "${isTokenGenerated ? token : 'YOUR-TOKEN'}"`;
  if (token !== null) console.log(`  docker needs the token in its config.json: {"HttpHeaders": {${header}}}`);
  console.log('  Stop it with Ctrl-C.\n');
}

await runCommand({ name: 'serve', usage: USAGE, portOption: '--base-port' }, main);
