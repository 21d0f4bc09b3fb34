/**
 * G1: `service logs` returns every line that the tasks' containers wrote, once and in order, on any manager. It reports
 * the logs that it could not get, and leaves no subscription behind. Needs an empty swarm. `swarmkit:
 * manager/logbroker`
 */
import type { Machine } from '../../../engine/machine.ts';
import type { LogLine } from '../../../engine/runtime/container.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { StreamedResponse } from '../driver.ts';
import type { RunContext } from '../run-context.ts';
import { containerOf, create, isRunning, nodeIdOf, pass, serviceNamed, tasksOf, where, workerOf } from './lookups.ts';

const RULE = 'G1 logs are whole';
const BOTH = { stdout: '1', stderr: '1' };

/** Selects the expected lines of a container. */
type LineFilter = (lines: readonly LogLine[], taskId: string) => readonly LogLine[];

/** Throws `Violation`. The caller removes the services that it leaves. */
export function probeLogs(run: RunContext): void {
  const nodes = eligible(run.history).length;
  if (nodes === 0) return;
  const talks = (name: string, script: string, Replicas: number): void =>
    create(run, name, shell(script), {}, { Mode: { Replicated: { Replicas } } });
  talks('brief', 'echo one; echo two >&2; echo three; echo four; sleep 1000', nodes + 1);
  talks('chatty', 'i=0; while true; do i=$((i+1)); echo out $i; echo err $i >&2; sleep 2; done', 1);
  create(run, 'unplaced', shell('sleep 1000'), where('node.labels.place==none'));
  pass(run, 8);
  readWhatIsThere(run);
  follow(run, nodes);
  missNode(run);
  for (const { name, state, swarm } of run.cluster.machines) {
    const broker = swarm.state.manager?.leading?.subsystems.logbroker as { subscriptions: object } | undefined;
    const { client, publisher } = state.logs;
    if ([client.asked, publisher.following, broker?.subscriptions ?? {}].some((open) => Object.keys(open).length > 0))
      throw new Violation(RULE, `nobody listens any more, and ${name} keeps a subscription`);
  }
  outliveLeader(run);
}

function shell(script: string): object {
  return { Image: 'alpine:3.20', Command: ['sh', '-c', script], StopGracePeriod: 1e9 };
}

function readWhatIsThere(run: RunContext): void {
  const read = (path: string, query: Record<string, string>, choice: LineFilter): void => {
    const stream = listen(run, path, query);
    pass(run, 0.5);
    expectLines(run, stream, 'brief', choice);
    expectEnd(stream, null);
  };
  const path = '/services/brief/logs';
  read(path, BOTH, (lines) => lines);
  read(path, { ...BOTH, tail: '2' }, (lines) => lines.slice(-2));
  read(path, { ...BOTH, tail: '0' }, () => []);
  read(path, { stderr: '1' }, (lines) => lines.filter(({ stream }) => stream === 'stderr'));
  const { epochMs, now } = run.cluster;
  read(path, { ...BOTH, since: String(Math.ceil(epochMs / 1e3 + now / 1e6)) }, () => []);
  const [one] = tasksOf(run, 'brief');
  read(`/tasks/${one?.id}/logs`, BOTH, (lines, taskId) => (taskId === one?.id ? lines : []));
  const [waiting] = tasksOf(run, 'unplaced');
  const unplaced = listen(run, `/tasks/${waiting?.id}/logs`, BOTH);
  pass(run, 0.5);
  expectEnd(unplaced, `task ${waiting?.id} has not been scheduled`);
}

/** No line is lost or repeated when tasks start on new nodes, or when a node gets a new session. */
function follow(run: RunContext, nodes: number): void {
  const all = listen(run, '/services/chatty/logs', { ...BOTH, follow: '1' });
  const errors = listen(run, '/services/chatty/logs', { stderr: '1', follow: '1' });
  pass(run, 3);
  run.onManager({ op: 'service update', service: 'chatty', change: { kind: 'replicas', replicas: 2 * nodes } });
  pass(run, 7);
  // Avoid an instant at which a line is in flight.
  const isQuiet = (): boolean =>
    [...run.cluster.hardware.state.inFlight.values()].every(({ kind }) => !/logs\./.test(kind));
  run.advance(run.cluster.now + 1_000_000, isQuiet);
  expectLines(run, all, 'chatty', (lines) => lines);
  expectLines(run, errors, 'chatty', (lines) => lines.filter(({ stream }) => stream === 'stderr'));
  if (all.end) throw new Violation(RULE, `who follows hears an end: ${all.end.error}`);
  errors.close();
  const worker = workerOf(run);
  if (worker) followAcrossRestart(run, all, worker);
  all.close();
  run.onManager({ op: 'service rm', service: 'chatty' });
  pass(run, 1);
}

/** A restarted daemon has lost its subscriptions and receives them again. */
function followAcrossRestart(run: RunContext, stream: StreamedResponse, worker: Machine): void {
  run.driver.fault({ kind: 'daemon-restart', machine: worker.name });
  pass(run, 15);
  run.onManager({
    op: 'service update',
    service: 'chatty',
    change: { kind: 'constraints', constraints: [`node.id==${nodeIdOf(worker)}`] },
  });
  const replicas = tasksOf(run, 'chatty').length + 1;
  pass(run, 1);
  run.onManager({ op: 'service update', service: 'chatty', change: { kind: 'replicas', replicas } });
  pass(run, 6);
  for (const { id, nodeId } of tasksOf(run, 'chatty').filter(isRunning))
    if (nodeId === nodeIdOf(worker) && !stream.lines.some((line) => line.includes(id)))
      throw new Violation(
        RULE,
        `who follows hears nothing of task ${id}, since the daemon of ${worker.name} has restarted`,
      );
}

/** A node whose daemon has stopped is named in the error and not waited for. */
function missNode(run: RunContext): void {
  const worker = workerOf(run);
  if (!worker || !tasksOf(run, 'brief').some(({ nodeId }) => nodeId === nodeIdOf(worker))) return;
  const id = nodeIdOf(worker);
  run.driver.fault({ kind: 'daemon-stop', machine: worker.name });
  pass(run, 25);
  const stream = listen(run, '/services/brief/logs', BOTH);
  pass(run, 1);
  expectEnd(stream, `node ${id} is not available`);
  run.driver.fault({ kind: 'daemon-start', machine: worker.name });
  pass(run, 10);
}

/** A client that follows logs through another manager is told when the leader fails. */
function outliveLeader(run: RunContext): void {
  const leader = run.leader();
  if (!leader || run.cluster.machines.filter(({ swarm }) => swarm.manager).length < 2) return;
  const stream = listen(run, '/services/brief/logs', { ...BOTH, follow: '1' });
  pass(run, 3);
  run.driver.fault({ kind: 'power-off', machine: leader.name });
  pass(run, 25);
  expectEnd(stream, 'context canceled');
  run.driver.fault({ kind: 'power-on', machine: leader.name });
  run.settle();
}

/** Sends the request to a follower if there is one. */
function listen(run: RunContext, path: string, query: Record<string, string>): StreamedResponse {
  const managers = run.cluster.machines.filter(({ swarm }) => swarm.manager);
  const { name } = managers.find(({ swarm }) => !swarm.manager?.isLeading) ?? managers[0]!;
  return run.driver.listen(name, { method: 'GET', path, query: { ...query, details: '1' } });
}

/** Lines of different tasks may arrive in any order. */
function expectLines(run: RunContext, stream: StreamedResponse, name: string, choice: LineFilter): void {
  const service = serviceNamed(run, name)?.id;
  let count = 0;
  for (const { id, nodeId } of tasksOf(run, name)) {
    const origin = Object.entries({ node: nodeId, service, task: id })
      .map(([key, value]) => `com.docker.swarm.${key}.id=${value}`)
      .join(',');
    const written = containerOf(run, id)?.logs ?? [];
    const wanted = choice(written, id).map(({ stream, text }) => `${stream} ${origin} ${text}`);
    const got = stream.lines.filter((line) => line.includes(id));
    if (got.join('\n') !== wanted.join('\n'))
      throw new Violation(RULE, `of task ${id} of ${name} come [${got.join('; ')}], not [${wanted.join('; ')}]`);
    count += got.length;
  }
  if (count !== stream.lines.length) throw new Violation(RULE, `among the lines of ${name} are those of others`);
}

/** Asserts that the stream ended with an error that contains `words`, or without one if that is null. */
function expectEnd({ end }: StreamedResponse, words: string | null): void {
  if (!end) throw new Violation(RULE, 'logs that nothing more can come of do not end');
  if (words === null ? end.error !== null : !end.error?.includes(words))
    throw new Violation(RULE, `logs end with "${end.error}", not with "${words}"`);
}
