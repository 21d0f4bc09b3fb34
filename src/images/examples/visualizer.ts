/**
 * `dockersamples/visualizer`, which shows the nodes and their tasks. It needs the socket of a manager's daemon.
 * Simplified: the server writes them into the page. The Browser tab replaces the element marked `data-swarm` with a
 * live drawing.
 */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { TaskState } from '../../engine/store/objects.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { answering, html, page } from '../servers/http-server.ts';
import { errorLine } from './web-page.ts';

const SOCKET = '/var/run/docker.sock';

export const visualizer = answering(
  'visualizer',
  (context) => {
    context.log('stdout', 'Listening on 8080');
    context.sockets.listen(8080);
  },
  (context) => html(200, page('Visualizer', ['<h1>Docker Swarm Visualizer</h1>', ...swarmOf(context)])),
);

function swarmOf(context: ProgramContext): string[] {
  if (!context.config.mounts.some(({ target }) => target === SOCKET)) return [errorLine(`connect ENOENT ${SOCKET}`)];
  const store = context.swarmStore;
  if (!store) return [errorLine('This node is not a swarm manager. Add the constraint node.role==manager.')];
  const nodes = [...store.all('node')].map(({ id, description, role, status }) => {
    const tasks = store
      .tasksOfNode(id)
      .filter((task) => task.status.state === TaskState.running && task.desiredState === TaskState.running)
      .map((task) => `<li>${escapeHtml(`${task.serviceAnnotations.name}.${task.slot || id}`)}</li>`);
    const name = escapeHtml(description?.hostname ?? id);
    return `<section><h2>${name}</h2><p>${role}, ${status.state}</p><ul>${tasks.sort().join('')}</ul></section>`;
  });
  return ['<main data-swarm="cluster">', ...nodes.sort(), '</main>'];
}
