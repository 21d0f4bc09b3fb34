/**
 * Slips that somebody could make where places are given: the scheduler's filters and counts, addresses, ports and subnets, what the
 * dispatcher tells agents and believes of them, how agents go about their tasks. None has been seen anywhere yet.
 */
import type { PlantedBug } from './planted-bug.ts';

const SCHEDULER = 'src/engine/manager/scheduler/scheduler.ts';
const FILTER = 'src/engine/manager/scheduler/filter.ts';
const NODE_INFO = 'src/engine/manager/scheduler/node-info.ts';
const CONSTRAINT = 'src/engine/manager/constraint/constraint.ts';
const ALLOCATOR = 'src/engine/manager/allocator/allocator.ts';
const ADDRESSES = 'src/engine/manager/allocator/ipam.ts';
const PORTS = 'src/engine/manager/allocator/port-allocator.ts';
const DISPATCHER = 'src/engine/manager/dispatcher/dispatcher.ts';
const AGENT = 'src/engine/agent/agent.ts';
const MEMBERSHIP = 'src/engine/network/gossip/membership.ts';
const BALANCER = 'src/engine/network/balancer.ts';
const EXECUTOR = 'src/engine/runtime/task-executor.ts';

const bug = (
  name: string,
  file: string,
  find: string,
  replace: string,
  invariants: readonly string[],
  more: Partial<PlantedBug> = {},
): PlantedBug => ({ name, source: 'invented', file, find, replace, invariants, profile: 'services', ...more });

const FITS = ['S7 tasks fit their node'];
const CHOSEN = ['S8 the emptiest node is chosen', 'S8 spread'];

export const placeBugs: readonly PlantedBug[] = [
  // ---- the scheduler
  bug('memory is not looked at', FILTER, '      memoryBytes <= info.freeMemory &&\n', '', FITS),
  bug('cores are not looked at', FILTER, '      nanoCpus <= info.freeCpus &&\n', '', FITS, { profile: 'mixed' }),
  bug('host ports are given twice', FILTER, '!ports.some((port) => info.usesHostPort(port))', 'ports.length > 0', FITS),
  bug(
    'one task more than the maximum per node',
    FILTER,
    'info.activeOf(serviceId) < placement.maxReplicas',
    'info.activeOf(serviceId) <= placement.maxReplicas',
    FITS,
  ),
  bug(
    'constraints with != are read as ==',
    CONSTRAINT,
    "(value.toLowerCase() === actual.toLowerCase()) === (operator === '==')",
    "(value.toLowerCase() === actual.toLowerCase()) === (operator !== '' )",
    [...FITS, 'S13 nothing is forgotten', 'S9 healthy tasks go on'],
  ),
  bug(
    'only the first constraint counts',
    CONSTRAINT,
    'return constraints.every((constraint) => satisfies(constraint, node));',
    'return constraints.slice(0, 0).every((constraint) => satisfies(constraint, node));',
    [...FITS, 'S5 global services', 'S13 nothing is forgotten', 'S13 who waits is told why'],
  ),
  bug(
    'generic resources are not looked at',
    FILTER,
    '      memoryBytes <= info.freeMemory &&\n      generic.every((wanted) => hasEnough(info.freeGeneric, wanted));',
    '      memoryBytes <= info.freeMemory;',
    FITS,
  ),
  bug(
    'generic resources are given twice',
    NODE_INFO,
    '    if (generic.length > 0) this.freeGeneric = consume(this.freeGeneric, generic);\n',
    '',
    FITS,
  ),
  bug(
    'a host port of tcp is taken for udp, too',
    NODE_INFO,
    '`${port.protocol}/${port.publishedPort}`',
    '`tcp/${port.publishedPort}`',
    ['S13 nothing is forgotten'],
  ),
  bug(
    'tasks that are placed together go to one node',
    SCHEDULER,
    'if (at + 1 >= nodes.length || level(nodes[at + 1]!) < level(info)) at++;',
    'if (at + 1 >= nodes.length) at++;',
    CHOSEN,
  ),
  bug(
    'what a task had reserved is not given back',
    NODE_INFO,
    '    this.setNode(this.node);\n    return true;',
    '    return true;',
    ['S13 nothing is forgotten'],
  ),
  bug(
    'reservations are forgotten when a node changes',
    NODE_INFO,
    'for (const counted of this.tasks.values()) this.reserve(counted);',
    '',
    FITS,
  ),
  bug(
    'host ports of tasks that are gone stay taken',
    NODE_INFO,
    'for (const port of hostPorts(task)) count(this.hostPorts, port, -1);',
    '',
    ['S13 nothing is forgotten'],
  ),
  bug(
    'tasks that are to stop count as if they were to run',
    NODE_INFO,
    'const active = task.desiredState <= TaskState.complete;',
    'const active = task.desiredState >= TaskState.new;',
    [...CHOSEN, 'S13 nothing is forgotten'],
  ),
  bug(
    'nodes are compared by all their tasks, not by those of the service',
    SCHEDULER,
    'return (counted * LEVEL + info.activeOf(serviceId)) * LEVEL + info.activeTasks;',
    'return counted * LEVEL * LEVEL + info.activeTasks;',
    CHOSEN,
  ),
  bug(
    'the fullest node is chosen',
    SCHEDULER,
    'return (info) => info.activeOf(serviceId) * LEVEL + info.activeTasks;',
    'return (info) => -info.activeOf(serviceId) * LEVEL - info.activeTasks;',
    CHOSEN,
  ),
  bug(
    'failures on a node are not held against it',
    SCHEDULER,
    'const counted = failures >= MAX_FAILURES ? failures : 0;',
    'const counted = failures >= MAX_FAILURES * 1000 ? failures : 0;',
    CHOSEN,
  ),
  bug(
    'preferences are not looked at',
    SCHEDULER,
    'buildTree(nodes, tasksOn, preferences, (info)',
    'buildTree(nodes, tasksOn, preferences.slice(9), (info)',
    CHOSEN,
  ),
  bug(
    'a new leader does not look at tasks of global services that wait',
    SCHEDULER,
    '      if (task.status.state !== TaskState.pending || task.desiredState > TaskState.complete) continue;\n      this.enqueue(task);',
    "      if (task.status.state !== TaskState.pending || task.desiredState > TaskState.complete) continue;\n      if (task.nodeId === '') this.enqueue(task);",
    ['S13 nothing is forgotten', 'S13 nothing is stuck'],
    { profile: 'mixed' },
  ),
  bug(
    'a task that ends makes room for nobody',
    SCHEDULER,
    '      this.forget(task);\n      this.retry();\n      return;',
    '      this.forget(task);\n      return;',
    ['S13 nothing is forgotten', 'S13 nothing is stuck'],
  ),

  // ---- the allocator
  bug('VNIs are given twice', ALLOCATOR, 'while (used.has(vni));', 'while (used.has(-vni));', ['N1 addresses'], {
    profile: 'network',
  }),
  bug(
    'subnets that are asked for may overlap others',
    ALLOCATOR,
    'if (used.some((other) => overlaps(other, subnet)))',
    'if (used.length > 1e6)',
    ['N1 addresses'],
    { profile: 'network' },
  ),
  bug(
    'free subnets are looked for without those in use',
    ADDRESSES,
    'if (!used.some((other) => overlaps(other, subnet))) return { subnet, index };',
    'if (used.length < 1e6) return { subnet, index };',
    ['N1 addresses', 'S13 nothing is forgotten'],
    { profile: 'network', seed: 7 },
  ),
  bug(
    'gateways are given to tasks',
    ADDRESSES,
    "if (gateway) owners.set(parseAddress(gateway), 'gateway');",
    "if (!gateway) owners.set(parseAddress(gateway), 'gateway');",
    ['N1 addresses', 'N3 the books balance'],
    { profile: 'network' },
  ),
  bug('the first address of a subnet is given', ADDRESSES, 'subnet.base + 1)', 'subnet.base)', ['N1 addresses'], {
    profile: 'network',
  }),
  bug(
    'services without virtual IPs get some',
    ALLOCATOR,
    "if (service.spec.endpoint?.mode === 'dnsrr') return [];",
    '',
    ['N4 addresses as asked for'],
    { profile: 'network' },
  ),
  bug(
    'tasks go on before their service has its addresses',
    ALLOCATOR,
    'if (service && !this.isServiceAllocated(transaction, service))',
    'if (service && service.spec.annotations.name.length > 1e6)',
    ['N4 addresses as asked for', 'N1 addresses', 'N4 names and balancers'],
    { profile: 'network' },
  ),
  bug(
    'a published port that nobody needs any more is not free again',
    PORTS,
    'freed = this.owners.delete(keyOf(port)) || freed;',
    'freed = this.owners.has(keyOf(port)) || freed;',
    ['N3 the books balance', 'S13 nothing is forgotten'],
    { profile: 'network' },
  ),
  bug(
    'automatic ports change with every update',
    PORTS,
    'return port.publishedPort === 0 && kept ? kept : port;',
    'return port;',
    ['N2 automatic ports stay'],
    { profile: 'network' },
  ),
  bug(
    'nodes have no address on the networks of their tasks',
    ALLOCATOR,
    'for (const { networkId, addresses } of task.networks) if (addresses.length > 0) wanted.add(networkId);',
    '',
    [
      'S4 as many as asked for',
      'S5 global services',
      'S13 nothing is stuck',
      'S13 nothing is forgotten',
      'N4 addresses as asked for',
    ],
    { profile: 'network' },
  ),

  // ---- the dispatcher
  bug(
    'nodes are down only after thirty missed beats',
    DISPATCHER,
    'const GRACE_PERIODS = 3;',
    'const GRACE_PERIODS = 30;',
    ['D2 silent nodes are down'],
    { profile: 'mixed' },
  ),
  bug(
    'nodes are down after one missed beat',
    DISPATCHER,
    'const GRACE_PERIODS = 3;',
    'const GRACE_PERIODS = 1.2;',
    ['D1 three beats are missed'],
    { profile: 'mixed' },
  ),
  bug(
    'a new leader gives nodes no time to come back',
    DISPATCHER,
    'const GRACE_PERIODS_UNKNOWN = 6;',
    'const GRACE_PERIODS_UNKNOWN = 1;',
    ['D1 three beats are missed'],
    { profile: 'mixed' },
  ),
  bug(
    'a new leader takes all nodes for what they were',
    DISPATCHER,
    "if (unknown) this.requestWrite({ type: 'unknown' });",
    '',
    ['D2 silent nodes are down'],
    { profile: 'mixed' },
  ),
  bug(
    'old reports overtake newer ones',
    DISPATCHER,
    'task.nodeId !== nodeId || status.state < task.status.state',
    'task.nodeId !== nodeId',
    ['S1 task states'],
    { profile: 'mixed' },
  ),
  bug(
    'agents are not told of tasks that are gone',
    DISPATCHER,
    "for (const id of session.tasks.keys()) if (!tasks.has(id)) changes.push({ action: 'remove', taskId: id });",
    '',
    ['S14 agents run what they are told', 'removal'],
  ),
  bug(
    'secrets are not taken back',
    DISPATCHER,
    "for (const id of session.secrets.keys()) if (!secrets.has(id)) changes.push({ action: 'remove', secretId: id });",
    '',
    ['N7 files only where needed'],
  ),
  bug(
    'agents are told of tasks before they are assigned',
    DISPATCHER,
    '    for (const task of store.tasksOfNode(nodeId)) {\n      if (task.status.state < TaskState.assigned) continue;\n      tasks.set(task.id, task);',
    '    for (const task of store.tasksOfNode(nodeId)) {\n      tasks.set(task.id, task);',
    ['S14 tasks go to their node'],
  ),
  bug(
    'a session begins without the tasks that are to stop',
    DISPATCHER,
    '      tasks.set(task.id, task);\n',
    '      if (task.desiredState <= TaskState.complete || session.tasks.has(task.id)) tasks.set(task.id, task);\n',
    ['S14 agents are told all', 'S14 agents run what they are told', 'S13 nothing is stuck'],
    { profile: 'mixed' },
  ),

  // ---- agents
  bug('agents start tasks that are only to be prepared', AGENT, 'if (status.state >= task.desiredState) return;', '', [
    'S1 task states',
    'S12 restart delay',
    'S3 stop before start',
  ]),
  bug(
    'agents keep tasks that a new session does not name',
    AGENT,
    'for (const id of this.state.tasks.keys()) if (!seen.has(id)) this.dropTask(id);',
    '',
    ['S14 agents run what they are told', 'removal'],
    { profile: 'mixed' },
  ),
  bug(
    'agents do not report anew what their last manager may not have heard',
    AGENT,
    'if (!this.state.unreported.has(id))',
    'if (id === this.machine)',
    ['S14 agents run what they are told', 'S13 nothing is stuck', 'S4 as many as asked for', 'S5 global services'],
    { profile: 'mixed' },
  ),
  bug(
    'what fails while it is prepared is told as failed, not as rejected',
    AGENT,
    'run.status.state < TaskState.starting ? TaskState.rejected : TaskState.failed',
    'run.status.state < TaskState.new ? TaskState.rejected : TaskState.failed',
    ['S1 task states'],
  ),
  bug(
    'tasks run before they are healthy',
    EXECUTOR,
    "if (container.config.health && container.health.status !== 'healthy') return;",
    '',
    ['N4 only healthy tasks run'],
  ),
  bug(
    'unhealthy tasks run on',
    EXECUTOR,
    "(current.operation === 'start' || current.operation === 'wait')\n    ) {",
    "(current.operation === 'remove')\n    ) {",
    ['N4 unhealthy tasks end'],
  ),
  bug(
    'a task that has ended badly is told to have ended well',
    EXECUTOR,
    'if (container.exitCode === 0) this.end',
    'if (container.exitCode !== 137) this.end',
    ['S14 agents tell what is'],
  ),
  bug(
    'tasks are killed without time to stop',
    EXECUTOR,
    'if (container) this.runtime.stop(container.id, current.task.spec.container.stopGracePeriod, token);',
    'if (container) this.runtime.stop(container.id, 1, token);',
    ['S14 tasks have time to stop'],
  ),
  bug(
    'tasks are stopped before they are out of the load balancers',
    EXECUTOR,
    'const DRAIN_TIME: Micros = seconds(2);',
    'const DRAIN_TIME: Micros = seconds(0);',
    ['N4 requests drain before a task stops'],
    { profile: 'network' },
  ),

  bug(
    'tasks that are to stop run on for a minute',
    EXECUTOR,
    'if (container) this.runtime.stop(container.id, current.task.spec.container.stopGracePeriod, token);',
    "if (container && current.operation === 'remove') this.runtime.stop(container.id, null, token);\n    else if (container) this.kernel.schedule(seconds(60), 'executor.stop-unhealthy', this.machine, { machine: this.machine, taskId });",
    ['S14 tasks end in time'],
  ),
  bug(
    'containers do not get their environment',
    EXECUTOR,
    'env: [...container.env, ...resourceVariables(task)],',
    'env: [],',
    ['S14 containers are as asked'],
  ),
  bug(
    'configs lie where secrets do',
    EXECUTOR,
    "['config', container.configs, configs, '/'],",
    "['config', container.configs, configs, '/run/secrets/'],",
    ['S14 containers are as asked'],
    {
      also: [
        { file: EXECUTOR, find: "target.startsWith('/') ? target :", replace: "target.startsWith('//') ? target :" },
      ],
    },
  ),

  // ---- addresses and ports where there are few
  bug(
    'an address is given again as soon as it is free',
    ADDRESSES,
    '        cursors.set(networkId, candidate);\n',
    '',
    ['N1 addresses rest'],
    { profile: 'crowded' },
  ),
  bug(
    'who waits for an address is forgotten when one is free',
    ALLOCATOR,
    'if (old && strike(books, old) && !(keep && holdsSame(old, keep))) this.state.freed = true;',
    'if (old) strike(books, old);',
    ['S13 nothing is forgotten'],
    { profile: 'crowded' },
  ),
  bug(
    'a service that asks for other ports keeps what it had',
    PORTS,
    '(isAutomatic(wanted) ? port.publishedPort !== 0 : port.publishedPort === wanted.publishedPort),',
    'port.publishedPort !== 0,',
    ['N2 ports', 'N4 addresses as asked for', 'S13 nothing is forgotten', 'S13 writes change something'],
    { profile: 'crowded' },
  ),
  bug(
    'nodes keep addresses on networks that they have left',
    ALLOCATOR,
    '      if (networkId in attachments) continue;\n',
    '      if (networkId in attachments || networkId !== id) continue;\n',
    ['S13 nothing is forgotten', 'N3 the books balance'],
    { profile: 'crowded' },
  ),
  bug(
    'a new leader does not know which tasks wait for an address',
    ALLOCATOR,
    'if (task.status.state === TaskState.new) dirty.task.set(task.id, cause);',
    'if (task.status.state < TaskState.new) dirty.task.set(task.id, cause);',
    ['S13 nothing is forgotten', 'S13 nothing is stuck'],
    { profile: 'crowded' },
  ),
  bug(
    'every task gets a place on the ingress network',
    ALLOCATOR,
    'const ingress = service && needsIngress(service) ? this.ingress(transaction) : undefined;\n    const own = task',
    'const ingress = service ? this.ingress(transaction) : undefined;\n    const own = task',
    ['N4 addresses as asked for'],
    { profile: 'crowded' },
  ),
  bug(
    'nodes that need no other addresses are written anew',
    ALLOCATOR,
    '    if (!changed) return why;\n',
    '',
    ['S13 writes change something'],
    { profile: 'crowded' },
  ),

  // ---- what nodes know of each other
  bug(
    'who answers no probe is not suspected',
    MEMBERSHIP,
    'if (member) this.suspect(name, member.incarnation, this.state.name);',
    'if (member?.state === undefined) this.suspect(name, 0, this.state.name);',
    ['N6 who is gone is noticed'],
    { profile: 'mixed' },
  ),
  bug(
    'balancers always choose the first one',
    BALANCER,
    '    service.last = candidate.endpoint;\n',
    '',
    ['N4 balancers take turns'],
    { profile: 'network' },
  ),
  bug(
    'names lead to tasks that are being stopped',
    'src/engine/network/service-records.ts',
    '    if (record.serviceDisabled) continue;\n',
    '',
    ['N4 names follow gossip', 'N4 names and balancers'],
    { profile: 'network' },
  ),
];
