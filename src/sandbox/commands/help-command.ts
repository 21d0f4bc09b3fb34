/** `help`: a short guide to the commands that the terminal takes. It fits the terminal at its working height. */
import { t } from '@lingui/core/macro';
import type { Program } from '../../shell/process.ts';

export const help: Program = async ({ args, stdin, stdout, stderr, run, signal }) => {
  const topic = args.filter((word) => /^[\w-]+$/.test(word)).join(' ');
  if (topic !== '' && run) return run(`man ${topic}`, { stdin, stdout, stderr, signal });
  const examples: [command: string, purpose: string][] = [
    ['docker node ls', t`List the nodes and see which one leads`],
    ['docker service ps web', t`List the tasks of a service`],
    ['docker service scale web=10', t`Change the number of replicas`],
    ['docker service update --image nginx:1.27 web', t`Start a rolling update`],
    ['docker stack deploy -c FILE NAME', t`Deploy a Compose file (write it with nano or vi)`],
    ['docker-machine kill node2', t`Power a node off (start powers it on)`],
    ['curl localhost', t`Send a request through the routing mesh`],
  ];
  const width = Math.max(...examples.map(([command]) => command.length)) + 2;
  const isWide = (stdout.terminal?.columns ?? Number.POSITIVE_INFINITY) >= width + 50;
  const lines = examples.map(([command, purpose]) =>
    isWide ? command.padEnd(width) + purpose : `${command}\n  ${purpose}`,
  );
  const footer = t`Tab completes, F1 explains, Alt+P previews, Shift+Esc leaves. More: docker --help, help COMMAND.`;
  stdout.write(`${[...lines, footer].join('\n')}\n`);
  return 0;
};

/** `undo` and `redo`: no shell has them, so they lead to the page's buttons. */
export const undo: Program = async ({ stderr }) => {
  const advice = t`A real swarm has no undo. Here, Undo and Redo are buttons in the top bar; Ctrl+Z and Ctrl+Shift+Z work outside the terminal.`;
  stderr.write(`swarmscope: ${advice}\n`);
  return 1;
};
