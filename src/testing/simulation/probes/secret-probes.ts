/**
 * Probes an empty swarm for T1, the expansion of templates in containers, and T2, the attachment of a standalone
 * container to an overlay network. `swarmkit: template/context.go, manager/resourceapi/allocator.go`
 */
import type { Machine } from '../../../engine/machine.ts';
import type { Task } from '../../../engine/store/objects.ts';
import type { ApiRequest } from '../../../protocol/api.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { containerOf, isRunning, machineOf, pass, tasksOf } from './lookups.ts';

const TEMPLATES = 'T1 templates are filled in';
const PLACES = 'T2 containers have places on overlays';

/** Throws `Violation`. The caller removes the service, secrets and configs that it leaves. */
export function probeTemplates(run: RunContext): void {
  const leader = run.leader();
  if (!leader || eligible(run.history).length === 0) return;
  const keys = ['Service.ID', 'Service.Name', 'Service.Labels.tier', 'Node.ID', 'Task.ID', 'Task.Name', 'Task.Slot'];
  const template = `${keys.map((key) => `{{.${key}}}`).join(' ')} {{secret "word"}} {{env "PLAIN"}}`;
  const Templating = { Name: 'golang' };
  post(run, leader, '/secrets/create', { Name: 'word', Data: btoa('{{.Task.Slot}}') });
  post(run, leader, '/configs/create', { Name: 'form', Data: btoa(template), Templating });
  const ContainerSpec = { Image: 'nginx:1.26', Env: ['PLAIN=a=b'] };
  const spec = {
    Name: 'filled',
    Labels: { tier: 'front' },
    TaskTemplate: { ContainerSpec },
    Mode: { Replicated: { Replicas: 2 } },
  };
  run.onManager({ op: 'service create', wish: { spec, secrets: ['word'], configs: ['form'] } });
  pass(run, 8);
  const tasks = tasksOf(run, 'filled').filter(isRunning);
  if (tasks.length !== 2) throw new Violation(TEMPLATES, `${tasks.length} of 2 tasks with a templated config run`);
  for (const { id, serviceId, nodeId, slot } of tasks) {
    const is = containerOf(run, id)?.config.files?.find(({ path }) => path === '/form')?.text;
    // A secret that is not a template is delivered unchanged.
    const wanted = `${serviceId} filled front ${nodeId} ${id} filled.${slot}.${id} ${slot} {{.Task.Slot}} a=b`;
    if (is !== wanted) throw new Violation(TEMPLATES, `a config says "${is}", not "${wanted}"`);
  }
}

/** Throws `Violation`. The caller removes the networks that it leaves. */
export function probeAttachments(run: RunContext): void {
  const node = eligible(run.history).at(-1);
  if (!node) return;
  const machine = machineOf(run, node.id);
  const places = (): Task[] => [...run.history.tables.task.values()].filter(({ serviceId }) => serviceId === '');
  for (const name of ['closed', 'open']) {
    run.onManager({ op: 'network create', name, options: { Attachable: name === 'open' } });
    pass(run, 1);
    post(run, machine, '/images/create', undefined, { fromImage: 'nginx', tag: '1.26' });
    post(run, machine, '/containers/create', { Image: 'nginx:1.26', HostConfig: { NetworkMode: name } }, { name });
    post(run, machine, `/containers/${name}/start`);
  }
  const running = [...machine.runtime.state.containers.values()].filter(
    ({ taskId, state }) => !taskId && state === 'running',
  );
  const [place, ...more] = places().filter(isRunning);
  if (running.map(({ config }) => config.name).join() !== 'open' || !place || more.length > 0)
    throw new Violation(
      PLACES,
      `${running.length} containers run, with ${places().length} places; one network is attachable`,
    );
  const { interfaces } = machine.network.state.sandboxes.get(running[0]!.id)!;
  const given = place.networks[0]?.addresses[0];
  if (!interfaces.some(({ address }) => given?.startsWith(`${address}/`)))
    throw new Violation(PLACES, `a container is given ${given}, and has ${interfaces.map(({ address }) => address)}`);
  // The checkers verify that this is refused.
  run.onManager({ op: 'network rm', name: 'open' });
  pass(run, 1);
  for (const name of ['closed', 'open'])
    ask(run, machine, { method: 'DELETE', path: `/containers/${name}`, query: { force: '1' } });
  if (places().length > 0) throw new Violation(PLACES, 'a container is gone, and keeps its place');
}

function post(
  run: RunContext,
  machine: Machine,
  path: string,
  body?: object,
  query: Record<string, string> = {},
): void {
  ask(run, machine, { method: 'POST', path, query, ...(body && { body }) });
}

/** Sends a request to a machine's daemon and lets time pass. */
function ask(run: RunContext, { name }: Machine, request: ApiRequest): void {
  run.driver.request(name, request);
  pass(run, 3);
}
