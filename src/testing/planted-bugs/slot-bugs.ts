/**
 * Slips that somebody could make in the orchestrators: which slots there are, what is restarted and when, how updates go, how jobs
 * complete, what history is kept. None has been seen anywhere yet.
 */
import type { PlantedBug } from './planted-bug.ts';

const REPLICATED = 'src/engine/manager/orchestrator/replicated/replicated.ts';
const SCALE_DOWN = 'src/engine/manager/orchestrator/replicated/scale-down.ts';
const GLOBAL = 'src/engine/manager/orchestrator/global/global.ts';
const JOBS = 'src/engine/manager/orchestrator/jobs/jobs.ts';
const RESTART = 'src/engine/manager/orchestrator/restart/restart.ts';
const UPDATER = 'src/engine/manager/orchestrator/update/updater.ts';
const TASK_INIT = 'src/engine/manager/orchestrator/taskinit/task-init.ts';
const TASK = 'src/engine/manager/orchestrator/task.ts';
const ENFORCER = 'src/engine/manager/orchestrator/constraintenforcer/constraint-enforcer.ts';
const REAPER = 'src/engine/manager/taskreaper/task-reaper.ts';
const SERVICE = 'src/engine/manager/orchestrator/service.ts';

const bug = (
  name: string,
  file: string,
  find: string,
  replace: string,
  invariants: readonly string[],
  more: Partial<PlantedBug> = {},
): PlantedBug => ({ name, source: 'invented', file, find, replace, invariants, profile: 'services', ...more });

const FORGOTTEN = ['S13 nothing is forgotten'];

export const slotBugs: readonly PlantedBug[] = [
  // ---- slots
  bug(
    'scaling down takes slots from the emptiest nodes',
    SCALE_DOWN,
    '(a.count === b.count ? 0 : a.count - b.count)',
    '(a.count === b.count ? 0 : b.count - a.count)',
    ['S8 who goes first'],
  ),
  bug(
    'scaling down takes the lowest slots',
    SCALE_DOWN,
    'Number(isRunning(b)) - Number(isRunning(a)) || a[0]!.slot - b[0]!.slot',
    'Number(isRunning(b)) - Number(isRunning(a)) || b[0]!.slot - a[0]!.slot',
    ['S8 who goes first'],
  ),
  bug(
    'scaling down takes tasks that run and leaves those that do not',
    SCALE_DOWN,
    'Number(isRunning(b)) - Number(isRunning(a)) || a[0]',
    'Number(isRunning(a)) - Number(isRunning(b)) || a[0]',
    ['S8 who goes first'],
  ),
  bug(
    'scaling up counts on from the highest slot',
    REPLICATED,
    'missing: wanted - running.size, from: 1 };',
    "missing: wanted - running.size, from: 1 + Math.max(0, ...[...running.keys()].map((key) => Number(key.split(':')[1]))) };",
    ['S4 the lowest slots are used'],
  ),
  bug(
    'scaling up makes one replica less than asked for',
    REPLICATED,
    'missing: wanted - running.size, from: 1 };',
    'missing: Math.max(0, wanted - running.size - (running.size > 0 ? 1 : 0)), from: 1 };',
    ['S13 nothing is forgotten', 'S4 as many as asked for'],
  ),
  bug(
    'tasks that are scaled away are stopped, and never deleted',
    REPLICATED,
    "task, TaskState.remove, { code: 'scaled-down' }",
    "task, TaskState.shutdown, { code: 'scaled-down' }",
    ['S9 healthy tasks go on', 'S13 nothing is forgotten', 'S10 history', 'S4 as many as asked for', 'S11 start-first'],
  ),
  bug(
    'tasks of a removed service are stopped, and never deleted',
    SERVICE,
    "task, TaskState.remove, { code: 'service-removed' }",
    "task, TaskState.shutdown, { code: 'service-removed' }",
    ['S2 tasks have a service', 'removal', 'S13 nothing is forgotten'],
  ),
  bug(
    'tasks on a node that goes down are not replaced',
    TASK,
    "return node === undefined || node.status.state === 'down' || node.spec.availability === 'drain';",
    "return node === undefined || node.spec.availability === 'drain';",
    ['S13 nothing is forgotten'],
  ),
  bug(
    'tasks on a drained node go on',
    TASK,
    "node.status.state === 'down' || node.spec.availability === 'drain';",
    "node.status.state === 'down';",
    ['S13 nothing is forgotten', 'S6 drained nodes are empty'],
  ),

  // ---- global services
  bug('paused nodes get tasks of global services', GLOBAL, "if (node.spec.availability === 'pause') return true;", '', [
    'S6 paused nodes get nothing new',
    'S6 S9 only ready nodes get tasks',
  ]),
  bug(
    'a global service that is updated leaves tasks where it no longer goes',
    GLOBAL,
    "if (!fitsNode(service, node)) this.shutDown(transaction, tasks, { code: 'constraints-unmet' }, cause);\n      else if",
    'if (!fitsNode(service, node)) continue;\n      else if',
    ['S13 nothing is forgotten', 'S5 global services'],
  ),

  // ---- restarts
  bug(
    'a slot is restarted once more than is allowed',
    RESTART,
    'if (window === 0) return history.total < maxAttempts;',
    'if (window === 0) return history.total <= maxAttempts;',
    ['S12 restart attempts'],
    { profile: 'failures' },
  ),
  bug(
    'restarts of the window are forgotten',
    RESTART,
    'history.restartedAt = history.restartedAt.filter((at) => at > failedAt - window);',
    'history.restartedAt = history.restartedAt.filter((at) => at > failedAt);',
    ['S12 restart attempts'],
    { profile: 'failures' },
  ),
  bug(
    'with on-failure, tasks that have ended well are restarted',
    RESTART,
    "if (finished && (condition === 'on-failure' || isJob(service))) return false;",
    'if (finished && isJob(service)) return false;',
    ['S12 restart policy'],
  ),
  bug(
    'with any, tasks that have ended well are not restarted',
    RESTART,
    "if (finished && (condition === 'on-failure' || isJob(service))) return false;",
    'if (finished) return false;',
    ['S4 as many as asked for', 'S13 nothing is forgotten', 'S5 global services', 'S12 restart policy'],
  ),
  bug('tasks that are never to be restarted are', RESTART, "if (condition === 'none') return false;", '', [
    'S12 restart policy',
  ]),
  bug(
    'a replacement waits five seconds for the task before it, not a minute',
    RESTART,
    'const OLD_TASK_TIMEOUT: Micros = seconds(60);',
    'const OLD_TASK_TIMEOUT: Micros = seconds(5);',
    ['S3 stop before start'],
  ),
  bug(
    'a new leader forgets how often slots were restarted',
    TASK_INIT,
    'for (const task of current.slice(1)) restarts.recordRestart(service, task);',
    'for (const task of current.slice(1e6)) restarts.recordRestart(service, task);',
    ['S12 restart attempts'],
    { profile: 'mixed' },
  ),
  bug(
    'a new leader starts tasks at once that wait for their delay',
    TASK_INIT,
    'if (left > 0) restarts.delayStart',
    'if (left > 1e12) restarts.delayStart',
    ['S12 restart delay'],
    { profile: 'mixed' },
  ),
  bug(
    'a new leader does not see what has ended meanwhile',
    TASK_INIT,
    '    handler.fixTask(transaction, task);\n',
    '',
    ['S13 nothing is forgotten', 'S4 as many as asked for'],
    { profile: 'mixed' },
  ),

  // ---- updates
  bug(
    'updates do not wait between slots',
    UPDATER,
    'if (update.config.delay === 0) return null;',
    'if (update.config.delay >= 0) return null;',
    ['S11 parallelism and delay', 'S11 update status'],
  ),
  bug(
    'updates are complete as soon as the last task runs',
    UPDATER,
    "this.context.schedule(this.owner, this.monitorPeriod(update), 'update.monitor', data)",
    "this.context.schedule(this.owner, 1, 'update.monitor', data)",
    ['S11 update status'],
  ),
  bug(
    'updates that are to go on are paused by a failure',
    UPDATER,
    "update.config.failureAction !== 'continue' && isTerminal(task)",
    'isTerminal(task)',
    ['S11 update status'],
  ),
  bug(
    'a failure ratio that is only reached stops an update',
    UPDATER,
    'if (ratio > Math.fround(update.config.maxFailureRatio))',
    'if (ratio >= Math.fround(update.config.maxFailureRatio / 2))',
    ['S11 update status'],
  ),
  bug(
    'failures never stop an update',
    UPDATER,
    'if (ratio > Math.fround(update.config.maxFailureRatio))',
    'if (ratio > 1)',
    ['S11 failures stop an update', 'S11 update status'],
  ),
  bug(
    'updates that are to be rolled back are paused',
    UPDATER,
    "if (update.config.failureAction === 'pause') this.pause",
    "if (update.config.failureAction !== 'continue') this.pause",
    ['S11 update status'],
  ),
  bug(
    'rollbacks go by the settings of updates',
    UPDATER,
    '(rollback ? service.spec.rollback : service.spec.update)',
    '(rollback ? service.spec.update : service.spec.update)',
    [
      'S11 parallelism and delay',
      'S11 update status',
      'S11 start-first',
      'S11 failures stop an update',
      'S3 stop before start',
    ],
  ),
  bug(
    'stop-first starts the new task first',
    UPDATER,
    "const startFirst = update.config.order === 'start-first';",
    'const startFirst = update.spec.annotations.name.length > 0;',
    ['S3 one task per slot', 'S4 as many as asked for', 'S5 global services'],
  ),
  bug(
    'start-first stops the old task first',
    UPDATER,
    "const startFirst = update.config.order === 'start-first';",
    "const startFirst = update.config.order.startsWith('never');",
    ['S11 start-first'],
  ),
  bug(
    'start-first leaves the old task running',
    UPDATER,
    "if (task?.status.state === TaskState.running && update.config.order === 'start-first') {",
    "if (task?.status.state === TaskState.failed && update.config.order === 'start-first') {",
    [
      'S4 as many as asked for',
      'S5 global services',
      'S11 updates end',
      'S11 update status',
      'S3 one task per slot',
      'S11 start-first',
    ],
  ),
  bug(
    'a change of published ports reaches no task',
    TASK,
    '(task.endpoint !== null && !same(service.spec.endpoint ?? DEFAULT_ENDPOINT, task.endpoint.spec))',
    'task.serviceId !== service.id',
    ['S11 updates end', 'N5 the mesh answers everywhere', ...FORGOTTEN],
  ),
  bug(
    'a change of constraints leaves tasks on nodes that do not fit',
    TASK,
    'if (placementAloneChanged(wanted, task.spec) && node && fitsNode(service, node)) return false;',
    'if (placementAloneChanged(wanted, task.spec) && node) return false;',
    ['S13 nothing is forgotten', 'S11 updates end'],
  ),
  bug(
    'tasks stay on a node whose label has changed',
    ENFORCER,
    'nodeMatches(acceptedConstraints(placement.constraints), node) &&',
    'nodeMatches(acceptedConstraints(placement.constraints.slice(9)), node) &&',
    ['S13 nothing is forgotten', 'S11 updates end'],
  ),

  // ---- jobs
  bug(
    'completed tasks of a job are run again',
    JOBS,
    'const used = new Set([...completed, ...running].map((task) => task.slot));',
    'const used = new Set(running.map((task) => task.slot));',
    ['S4 jobs'],
  ),
  bug(
    'jobs run all their tasks at once',
    JOBS,
    'Math.min(mode.maxConcurrent - running.length, missing)',
    'Math.min(mode.totalCompletions - running.length, missing)',
    ['S4 jobs'],
  ),
  bug(
    'a job that is run again leaves the tasks of the run before',
    JOBS,
    'if (!isGlobalJob(service) && isTerminal(task)) continue;',
    'if (!isGlobalJob(service)) continue;',
    ['S13 nothing is forgotten'],
  ),
  bug(
    'jobs do not go on when a task has completed',
    JOBS,
    'if (!isTerminal(task) || task.desiredState > TaskState.complete) return;',
    'if (task.status.state <= TaskState.complete || task.desiredState > TaskState.complete) return;',
    ['S13 nothing is forgotten', 'S4 jobs'],
  ),

  // ---- what is done late, or not at all
  bug(
    'replacements do not hear that the task before them has stopped',
    REPLICATED,
    '    this.restarts.onCommit(events);\n',
    '',
    FORGOTTEN,
  ),
  bug(
    'updates do not go on after their delay, and are never complete',
    REPLICATED,
    'if (!this.restarts.timer(kind, data)) this.updates.timer(kind, data);',
    'this.restarts.timer(kind, data);',
    FORGOTTEN,
  ),
  bug(
    'restarts wait twice as long as they are to',
    RESTART,
    "'drain' ? 0 : task.spec.restart.delay;",
    "'drain' ? 0 : 2 * task.spec.restart.delay;",
    FORGOTTEN,
    { profile: 'failures' },
  ),
  bug(
    'tasks of drained nodes wait for the restart delay',
    RESTART,
    "const wait = node?.spec.availability === 'drain' ? 0 : task.spec.restart.delay;",
    'const wait = task.spec.restart.delay;',
    FORGOTTEN,
  ),
  bug(
    'updates are watched three times as long as they are to',
    UPDATER,
    'config.delay + seconds(1) : config.monitor;',
    'config.delay + seconds(1) : 3 * config.monitor;',
    FORGOTTEN,
  ),
  bug(
    'the window of restart attempts is not looked at',
    RESTART,
    'if (window === 0) return history.total < maxAttempts;',
    'if (window >= 0) return history.total < maxAttempts;',
    ['S12 restart policy'],
    { profile: 'failures' },
  ),
  bug(
    'a slot is restarted once less than is allowed',
    RESTART,
    'if (window === 0) return history.total < maxAttempts;',
    'if (window === 0) return history.total < maxAttempts - 1;',
    ['S12 restart policy'],
    { profile: 'failures' },
  ),
  bug(
    'tasks that were rejected are not restarted',
    RESTART,
    'const finished = task.status.state === TaskState.complete;',
    'const finished = task.status.state === TaskState.complete || task.status.state === TaskState.rejected;',
    ['S12 restart policy'],
    { profile: 'failures' },
  ),
  bug(
    'failures long after the time that is watched stop an update',
    UPDATER,
    'const inTime = startedAt === null || now - startedAt <= this.monitorPeriod(update);',
    'const inTime = startedAt === null || now >= startedAt;',
    ['S11 update status'],
    { profile: 'failures' },
  ),
  bug(
    'a paused update goes on',
    UPDATER,
    "if (status === 'paused' || status === 'rollback_paused') return;",
    "if (status === 'rollback_paused') return;",
    ['S11 update status', 'S11 failures stop an update', ...FORGOTTEN],
    { profile: 'failures' },
  ),
  bug(
    'an update is rolled back to the spec that has failed',
    UPDATER,
    '      spec: service.previousSpec,\n',
    '      spec: service.spec,\n',
    ['S11 rollback restores'],
  ),
  bug(
    'parallelism 0 is one slot at a time, not all',
    UPDATER,
    'config.parallelism === 0 ? dirty.length : Math.min',
    'config.parallelism === 0 ? 1 : Math.min',
    ['S11 parallelism and delay'],
  ),
  bug(
    'a node that is active again keeps tasks of the spec before',
    GLOBAL,
    'const clean = updatable.filter((task) => !isTaskDirty(service, task, node));',
    'const clean = updatable;',
    FORGOTTEN,
  ),
  bug(
    'tasks that end on a paused node are restarted there',
    GLOBAL,
    "if (node.spec.availability === 'pause' || !fitsNode(service, node)) {",
    'if (!fitsNode(service, node)) {',
    ['S6 paused nodes get nothing new'],
  ),
  bug('scaling down leaves slots that have no node yet', SCALE_DOWN, 'count: Number.POSITIVE_INFINITY', 'count: 0', [
    'S8 who goes first',
  ]),
  bug(
    'a completed task of a job counts twice',
    JOBS,
    'mode.totalCompletions - completed.length - running.length;',
    'mode.totalCompletions - 2 * completed.length - running.length;',
    FORGOTTEN,
  ),
  bug(
    'failed tasks of a job are left as they are',
    JOBS,
    '      this.restartFailed(transaction, service, current, cause) &&\n',
    '',
    FORGOTTEN,
  ),
  bug(
    'global jobs run on paused nodes',
    JOBS,
    "return node.status.state === 'ready' && node.spec.availability === 'active';",
    "return node.status.state === 'ready';",
    ['S6 paused nodes get nothing new'],
  ),

  // ---- history
  bug(
    'history is kept too long',
    REAPER,
    'let surplus = tasks.length - limit;',
    'let surplus = tasks.length - limit - 3;',
    ['S10 history'],
  ),
  bug(
    'the newest history is deleted',
    REAPER,
    'toSorted((a, b) => taskTimestamp(a) - taskTimestamp(b))',
    'toSorted((a, b) => taskTimestamp(b) - taskTimestamp(a))',
    ['S10 the oldest history goes first'],
  ),
  bug(
    'tasks that run are deleted as history',
    REAPER,
    'if (!isTerminal(task) && !willNeverRun(task)) {',
    'if (!isTerminal(task) && task.desiredState > TaskState.complete) {',
    ['S2 running tasks are known'],
  ),
  bug(
    'tasks that are to be removed are deleted while they run',
    REAPER,
    'return desiredState === TaskState.remove && !isAnywhere;',
    'return desiredState === TaskState.remove;',
    ['S2 running tasks are known'],
  ),
];
