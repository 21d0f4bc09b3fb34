/**
 * `npm run watch`: shows a real swarm in the page, by reading a manager's Engine API. It is read-only unless writing is
 * enabled.
 */
import { randomBytes } from 'node:crypto';
import { homedir } from 'node:os';
import { isLoopbackName } from '../serve/access-control.ts';
import { builtPage } from '../serve/built-page.ts';
import { closeOnSignal, runCommand } from '../serve/command.ts';
import { hostInUrl, pageLink } from '../serve/page-link.ts';
import { readArguments, sendsLogs, USAGE, type WatchArguments } from './arguments.ts';
import { watchSwarm } from './watch-swarm.ts';

async function main(): Promise<void> {
  const surroundings = { env: process.env, home: homedir(), platform: process.platform };
  const read = readArguments(process.argv.slice(2), () => randomBytes(12).toString('base64url'), surroundings);
  if (!read.ok) {
    console.error(`watch: ${read.message}`);
    process.exitCode = 2;
    return;
  }
  const running = await watchSwarm(read.options, builtPage());
  const { nodes, services, tasks, stale } = running.swarm.snapshot();
  print(read.options);
  if (stale) console.log(`  ${stale.reason}; the page shows the swarm as soon as the daemon answers.\n`);
  else {
    const counts = [counted(nodes, 'node'), counted(services, 'service'), counted(tasks, 'task')];
    console.log(`  ${counts.join(', ')}. Stop it with Ctrl-C.\n`);
  }
  closeOnSignal(running);
}

const counted = ({ length }: readonly unknown[], what: string): string => `${length} ${what}${length === 1 ? '' : 's'}`;

function print(options: WatchArguments): void {
  const { managers, host, port, origins, basePath, allowWrite, https } = options;
  const address = managers.map((manager) => manager.address).join(', ');
  console.log(
    `\n  Watching the swarm behind ${address}${allowWrite ? '; commands in the page may change it' : ', read-only'}`,
  );
  for (const { address, endpoint } of managers)
    if (endpoint.kind === 'tcp' && endpoint.tls?.verify === false)
      console.log(`  warning: the certificate of ${address} is not verified`);
  if (!sendsLogs(options)) console.log('  pages get no logs; --allow-logs sends them');
  if (!https && !isLoopbackName(host))
    console.log(
      `  warning: port ${port} takes the token over plain HTTP; give --https-cert, or let only a proxy reach it`,
    );
  for (const origin of [...origins, `${https ? 'https' : 'http'}://${hostInUrl(host)}:${port}`])
    console.log(`  the page: ${pageLink(`${origin}${basePath}/`, options)}`);
}

await runCommand({ name: 'watch', usage: USAGE, portOption: '--port' }, main);
