/**
 * What an event means, in one short sentence: present tense, names first, the number that matters, Docker's own words for states.
 * A kind nobody has written a sentence for is still told, plainly, with its facts.
 */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import { type Facts, type Names, plainText, readFacts, shortId } from './facts.ts';
import { hopRule } from './hop-rule.ts';
import { shapeOf } from './message-shapes.ts';
import { reasonText } from './reason-text.ts';
import { because, listed, roleText, type Sentence, say, termText } from './sentence.ts';
import { swarmSentences } from './swarm-sentences.ts';
import { spanText } from './time-text.ts';

/** The sentence of an event as plain text. */
export function sentenceText(event: TraceEvent, names: Names): string {
  const { lead, rest } = sentenceOf(event, names);
  return rest ? `${lead} ${rest}` : lead;
}

/** The sentence of an event. */
export function sentenceOf(event: TraceEvent, names: Names): Sentence {
  const facts = readFacts(event, names);
  const write = sentences[event.kind];
  return write ? write(facts) : plain(facts);
}

const inTerm = (facts: Facts) => termText(facts.number('term'));
/** `running` -> `Running`, as `docker service ps` writes it. */
const stateWord = (state: string) => (state ? state[0]?.toUpperCase() + state.slice(1) : 'unknown');

const faultWords: Readonly<Record<string, (facts: Facts, host: string) => string>> = {
  'power-off': (_, host) => t`You cut the power of ${host}.`,
  'power-on': (_, host) => t`You give ${host} power again.`,
  'machine-remove': (_, host) => t`You take ${host} away for good.`,
  'machine-create': (_, host) => t`${host} is a new machine, in no swarm yet.`,
  'daemon-stop': (_, host) => t`You stop the daemon of ${host}.`,
  'daemon-start': (_, host) => t`You start the daemon of ${host}.`,
  'daemon-restart': (_, host) => t`You restart the daemon of ${host}.`,
  'cable-cut': (_, host) => t`You cut the cable of ${host}.`,
  'cable-mend': (_, host) => t`You mend the cable of ${host}.`,
  'link-cut': (facts) => t`You cut the way from ${facts.text('from')} to ${facts.text('to')}.`,
  'link-mend': (facts) => t`You mend the way from ${facts.text('from')} to ${facts.text('to')}.`,
  'link-quality': (facts) => t`You change the link of ${facts.text('from')} and ${facts.text('to')}.`,
  partition: (facts) => t`You cut ${machinesText(facts.list('machines'))} off from the rest.`,
  'links-mend': (facts) => t`You mend the links of ${machinesText(facts.list('machines'))}.`,
  'link-clog': (facts) => t`You clog the way from ${facts.text('from')} to ${facts.text('to')}.`,
  'link-unclog': (facts) => t`You free the way from ${facts.text('from')} to ${facts.text('to')}.`,
  'port-close': (facts, host) => t`You close port ${portWords(facts)} of ${host}.`,
  'port-open': (facts, host) => t`You open port ${portWords(facts)} of ${host}.`,
  'daemon-pause': (_, host) => t`You hold the daemon of ${host} still.`,
  'daemon-resume': (_, host) => t`You let the daemon of ${host} go on.`,
  'clock-rate': (facts, host) => t`You let the clock of ${host} run ${facts.text('rate')} times as fast.`,
  'clock-jump': (facts, host) => t`You set the clock of ${host} ${clockWords(facts.number('seconds') ?? 0)}.`,
  'clock-mend': (_, host) => t`You set the clock of ${host} right.`,
  'disk-slow': (facts, host) => t`You make the disk of ${host} slow: ${facts.text('syncMs')} ms per write.`,
  'disk-full': (_, host) => t`You fill the disk of ${host}.`,
  'disk-mend': (_, host) => t`You mend the disk of ${host}.`,
  'disk-lost': (facts, host) =>
    facts.text('what') === 'raft'
      ? t`You take from ${host} what Raft keeps on its disk.`
      : t`You take the disk of ${host} away.`,
  'container-crash': (facts, host) => t`You crash ${facts.task || t`a container`} on ${host}.`,
};

/** `node1 and node2`; many are counted. */
function machinesText(names: readonly string[]): string {
  if (names.length > 4) return t`${names.length} machines`;
  return listed(names) || t`nobody`;
}

const portWords = (facts: Facts) => [facts.text('port'), facts.text('protocol')].filter(Boolean).join('/');

/** What a closed port of the swarm means for others. */
const closedPortWords: Readonly<Record<string, string>> = {
  '4789/udp': t`Packets of overlay networks to it die on the wire; what stays on one machine still arrives.`,
  '7946/udp': t`Gossip does not reach it: the others will count it as failed.`,
  '7946/tcp': t`It gets no full tables of gossip any more.`,
  '2377/tcp': t`No node can report to it as a manager.`,
};

/** `1 h 0 min ahead`. */
const clockWords = (seconds: number) => `${spanText(Math.abs(seconds) * 1e6)} ${seconds < 0 ? t`back` : t`ahead`}`;

/** What a fault means for the machine, where that is not plain to see. */
const faultMeaning: Readonly<Record<string, string>> = {
  'clock-rate': t`All its timers run with it: heartbeats, elections, delays.`,
  'clock-jump': t`Timers do not follow a jump; the times that it writes down do.`,
  'daemon-pause': t`Its containers run on; it answers nobody.`,
  'disk-full': t`Containers run on; a manager stops at the next entry that it cannot write.`,
  'disk-slow': t`A manager agrees to an entry only once its disk has it.`,
};

function faultSentence(facts: Facts): Sentence {
  const kind = facts.text('kind') || facts.text('fault');
  const words = faultWords[kind];
  const host = facts.text('machine') || facts.text('host') || facts.host;
  const meaning = (kind === 'port-close' ? closedPortWords[portWords(facts)] : faultMeaning[kind]) ?? '';
  return words ? say(words(facts, host), meaning) : say(t`You cause ${kind || t`a fault`} on ${host}.`);
}

function taskStateSentence(facts: Facts): Sentence {
  const state = facts.text('state');
  const where = facts.node ? t` on ${facts.node}` : '';
  const why = because(facts.text('err') || facts.text('error'));
  switch (state) {
    case 'running':
      return say(t`${facts.task} is Running${where}.`);
    case 'failed':
    case 'rejected':
      return say(t`${facts.task} is ${stateWord(state)}${where}.`, why || exitWords(facts));
    case 'complete':
      return say(t`${facts.task} is Complete${where}.`, exitWords(facts));
    case 'orphaned':
      return say(t`${facts.task} is Orphaned.`, t`${facts.node || t`Its node`} has been silent for too long.`);
    case 'assigned':
      return say(t`${facts.task} goes to ${facts.node || t`a node`}.`);
    case 'pending':
      return say(t`${facts.task} is Pending.`, why || t`It waits for a node.`);
    default:
      return say(t`${facts.task} is ${stateWord(state)}${where}.`, why);
  }
}

function exitWords(facts: Facts): string {
  const code = facts.number('exitCode') ?? facts.number('exit');
  return code === null ? '' : t`Exit code ${code}.`;
}

function nodeStateSentence(facts: Facts): Sentence {
  const state = facts.text('state');
  const message = because(facts.text('message'));
  if (state === 'unknown' && /leadership change/.test(message))
    return say(
      t`${facts.node} is Unknown.`,
      t`The new leader has not heard of it yet, and gives it twice the usual time.`,
    );
  if (state === 'down') return say(t`${facts.node} is Down.`, message || t`Its tasks get new places now.`);
  if (state === 'ready') return say(t`${facts.node} is Ready.`);
  return say(t`${facts.node} is ${stateWord(state)}.`, message);
}

function raftStateSentence(facts: Facts): Sentence {
  const term = inTerm(facts);
  switch (facts.text('role')) {
    case 'leader':
      return say(t`${facts.host} leads now${term}.`);
    case 'candidate':
      return say(t`${facts.host} wants to lead${term}.`, t`It asks the other managers for their votes.`);
    case 'pre-candidate':
      return say(t`${facts.host} asks whether it could win${term}.`);
    default:
      return say(t`${facts.host} follows${term}.`);
  }
}

function voteSentence(facts: Facts): Sentence {
  const yes = facts.event.data?.granted ?? facts.event.data?.ok;
  const voter = facts.text('voter') || facts.text('from') || facts.host;
  const candidate = facts.text('candidate') || facts.text('to');
  const answer = yes === false ? t`no` : t`yes`;
  return say(
    t`${voter} says ${answer}${candidate ? t` to ${candidate}` : ''}${inTerm(facts)}.`,
    because(facts.text('reason')),
  );
}

function decisionSentence(facts: Facts): Sentence {
  const lead = t`${facts.task || t`A task`} goes to ${facts.node || t`a node`}.`;
  const candidates = facts.number('candidates');
  const words = because(explanationText(facts.event));
  if (words || candidates === null) return say(lead, words);
  if (facts.event.data?.preassigned === true)
    return say(lead, t`It was meant for this node; the scheduler checked that it fits.`);
  const ties = facts.event.data?.tie === true ? t` A tie goes to chance.` : '';
  return say(lead, t`${candidates} ${candidates === 1 ? t`node was` : t`nodes were`} fit for it.${ties}`);
}

/** The scheduler's own words for a decision, when it gave words and not a table. */
export function explanationText(event: TraceEvent): string {
  const explanation = event.data?.explanation;
  return typeof explanation === 'string' ? explanation : '';
}

/** What a request asks for, in words; the rest is told as it was sent. */
const requestWords: readonly [RegExp, (facts: Facts, match: RegExpExecArray) => string][] = [
  [/^POST \/swarm\/init$/, (facts) => t`You begin a swarm on ${facts.host}.`],
  [/^POST \/swarm\/join$/, (facts) => t`You let ${facts.host} join the swarm.`],
  [/^POST \/swarm\/leave$/, (facts) => t`You let ${facts.host} leave the swarm.`],
  [/^POST \/swarm\/update$/, () => t`You change the swarm.`],
  [/^POST \/swarm\/unlock$/, (facts) => t`You give ${facts.host} a key to unlock it.`],
  [/^POST \/networks\/create$/, () => t`You create a network.`],
  [/^DELETE \/networks\/([^/]+)$/, () => t`You remove a network.`],
  [/^POST \/networks\/([^/]+)\/connect$/, () => t`You connect a container to a network.`],
  [/^POST \/networks\/([^/]+)\/disconnect$/, () => t`You take a container off a network.`],
  [/^POST \/containers\/create/, (facts) => t`You create a container on ${facts.host}.`],
  [/^POST \/containers\/([^/]+)\/start$/, (facts) => t`You start a container on ${facts.host}.`],
  [/^POST \/containers\/([^/]+)\/exec$/, (facts) => t`You run a command in a container on ${facts.host}.`],
  [/^POST \/exec\/([^/]+)\/start$/, (facts) => t`You run a command in a container on ${facts.host}.`],
  [/^POST \/volumes\/create$/, (facts) => t`You create a volume on ${facts.host}.`],
  [/^POST \/secrets\/create$/, () => t`You create a secret.`],
  [/^POST \/configs\/create$/, () => t`You create a config.`],
  [/^POST \/secrets\/([^/]+)\/update$/, () => t`You change a secret.`],
  [/^POST \/configs\/([^/]+)\/update$/, () => t`You change a config.`],
  [/^DELETE \/secrets\/([^/]+)$/, () => t`You remove a secret.`],
  [/^DELETE \/configs\/([^/]+)$/, () => t`You remove a config.`],
  [/^DELETE \/volumes\/([^/]+)$/, () => t`You remove a volume.`],
  [/^POST \/services\/create$/, () => t`You create a service.`],
  [/^POST \/services\/([^/]+)\/update$/, (facts, match) => t`You change ${serviceCalled(facts, match[1])}.`],
  [/^DELETE \/services\/([^/]+)$/, (facts, match) => t`You remove ${serviceCalled(facts, match[1])}.`],
  [/^POST \/nodes\/([^/]+)\/update$/, (facts, match) => t`You change ${nodeCalled(facts, match[1])}.`],
  [/^DELETE \/nodes\/([^/]+)$/, (facts, match) => t`You remove ${nodeCalled(facts, match[1])}.`],
  [/^POST \/containers\/([^/]+)\/kill$/, (facts) => t`You kill a container on ${facts.host}.`],
  [/^POST \/containers\/([^/]+)\/stop$/, (facts) => t`You stop a container on ${facts.host}.`],
  [/^POST \/containers\/([^/]+)\/restart$/, (facts) => t`You restart a container on ${facts.host}.`],
  [/^POST \/containers\/([^/]+)\/rename$/, (facts) => t`You rename a container on ${facts.host}.`],
  [/^POST \/containers\/([^/]+)\/attach$/, (facts) => t`You watch what a container on ${facts.host} writes.`],
  [/^POST \/containers\/([^/]+)\/wait$/, (facts) => t`You wait for a container on ${facts.host}.`],
  [/^PUT \/containers\/([^/]+)\/archive$/, (facts) => t`You copy files into a container on ${facts.host}.`],
  [/^DELETE \/containers\/([^/]+)$/, (facts) => t`You remove a container from ${facts.host}.`],
  [/^POST \/images\/create$/, (facts) => t`You have ${facts.host} pull an image.`],
  [/^POST \/images\/.+\/push$/, (facts) => t`You have ${facts.host} push an image.`],
  [/^POST \/build$/, (facts) => t`You have ${facts.host} build an image.`],
];

const serviceCalled = (facts: Facts, id = '') => facts.names.service(id) ?? shortId(id);
const nodeCalled = (facts: Facts, id = '') => facts.names.node(id) ?? shortId(id);

function requestSentence(facts: Facts): Sentence {
  const command = facts.text('command');
  if (command) return say(t`You type on ${facts.host}: ${command}`);
  const asked = `${facts.text('method')} ${facts.text('path')}`.trim();
  for (const [pattern, words] of requestWords) {
    const match = pattern.exec(asked);
    if (match) return say(words(facts, match));
  }
  return say(t`You ask ${facts.host || t`a host`}: ${asked || t`a request`}`);
}

/** In the daemon's own words, without what gRPC puts before them. */
function refusedSentence(facts: Facts): Sentence {
  const message = facts.text('message').replace(/^rpc error: code = \w+ desc = /, '');
  const [first = '', ...rest] = message.trim().split(/(?<=\.)\s+/);
  return say(t`${facts.host} refuses: ${first.replace(/\.$/, '')}.`, rest.join(' '));
}

/** `GET /cart`; a plain `GET /` needs no words. */
const askedWords = (method: string, path: string) =>
  `${method} ${path}`.trim() === 'GET /' ? '' : `${method} ${path}`.trim();

/** Some targets by name, many by their number and their ports. */
function targetWords(targets: string): string {
  const all = targets.split(' ');
  if (all.length <= 3) return all.join(', ');
  const ports = [...new Set(all.map((target) => target.split(':')[1]))];
  return t`${all.length} machines in turn, port ${ports.join(', ')}`;
}

/** `node2:80`; a ping has no port. */
const goalWords = (goal: string) => goal.replace(/:0$/, '');

function connectionSentence(facts: Facts): Sentence {
  const asked = because(askedWords(facts.text('method'), facts.text('path')));
  if (facts.text('protocol') === 'icmp') return say(t`You ping ${goalWords(facts.text('target'))} from ${facts.host}.`);
  return say(
    t`You ask ${goalWords(facts.text('target'))} ${facts.host ? t`from ${facts.host}` : t`from outside`}.`,
    asked,
  );
}

function failedSentence(facts: Facts): Sentence {
  const [machine = '', room = ''] = facts.text('where').split(' ');
  const where = machine ? t`on ${machine}${room === 'wire' ? t`, on the wire` : ''}` : '';
  const what = reasonText(facts.text('detail') || facts.text('why'));
  return say(
    t`The request fails: ${reasonText(facts.text('reason'))}.`,
    because(what ? t`it was dropped ${where}: ${what}`.replace('  ', ' ') : where),
  );
}

function electionSentence(facts: Facts): Sentence {
  const silent = facts.number('silentFor');
  const why = silent ? t`It has heard no leader for ${silent.toFixed(1)} s and asks for votes.` : t`It asks for votes.`;
  return say(
    t`${facts.host} wants to lead${inTerm(facts)}.`,
    silent === 0 ? t`It is alone and needs no other vote.` : why,
  );
}

function electedSentence(facts: Facts): Sentence {
  const members = facts.number('members') ?? 0;
  const votes = facts.list('votes');
  const leader = facts.text('leader');
  if (leader && leader !== facts.host && facts.host)
    return say(t`${facts.host} accepts ${leader} as leader${inTerm(facts)}.`);
  const count = votes.length > 0 && members > 1 ? t`${votes.length} of ${members} votes: ${votes.join(', ')}.` : '';
  return say(t`${facts.host || leader || t`A manager`} wins the election${inTerm(facts)}.`, count);
}

/** The restart policy has the last word. */
function leftSentence(facts: Facts): Sentence {
  const attempts = facts.number('maxAttempts') ?? 0;
  const condition = facts.text('condition');
  const isPolicy = condition === 'none' || (condition === 'on-failure' && facts.text('state') === 'complete');
  const used = attempts === 1 ? t`The one attempt that it had is used up.` : t`All ${attempts} attempts are used up.`;
  return say(
    t`${facts.task} is not started again.`,
    isPolicy || attempts === 0 ? t`Its restart condition is ${condition}.` : used,
  );
}

function createdTaskSentence(facts: Facts): Sentence {
  return say(t`${facts.task} is created.`, because(reasonText(facts.text('why'))));
}

function desiredSentence(facts: Facts): Sentence {
  const wanted = facts.text('to') || facts.text('desired') || facts.text('state');
  return say(t`${facts.task} is wanted ${stateWord(wanted)}.`, because(facts.text('why')));
}

/** `web.2.<id>` -> `web.2`. */
const containerName = (facts: Facts) =>
  facts.text('name').replace(/(\.[0-9a-z]{25}){1,2}$/, '') || facts.task || t`A container`;

const sentences: Readonly<Record<string, (facts: Facts) => Sentence>> = {
  ...swarmSentences,

  'input.request': requestSentence,
  'input.command': requestSentence,
  'request.refused': refusedSentence,
  'input.fault': faultSentence,
  'input.connection': connectionSentence,

  'raft.state': raftStateSentence,
  'raft.vote': voteSentence,
  'raft.vote.asked': (facts) =>
    say(t`${facts.text('candidate')} asks ${facts.host} for its vote${inTerm(facts)}.`, lastEntry(facts)),
  'raft.leader': electedSentence,
  'raft.election.started': electionSentence,
  'raft.stepped-down': (facts) =>
    say(t`${facts.host} steps down${inTerm(facts)}.`, t`It was ${roleText(facts.text('was') || 'leader')}.`),
  'raft.term': (facts) => say(t`${facts.host} moves to term ${facts.text('term')}.`),
  'store.commit': (facts) =>
    say(
      t`Entry ${facts.text('index')} is committed:`,
      facts.number('changes') === 1
        ? t`1 change by ${facts.text('writer')}.`
        : t`${facts.text('changes')} changes by ${facts.text('writer')}.`,
    ),
  'manager.leader.started': (facts) =>
    say(t`${facts.host} leads now${inTerm(facts)}.`, t`Its scheduler and orchestrators start.`),
  'manager.leader.stopped': (facts) => say(t`${facts.host} leads no more.`, t`Its scheduler and orchestrators stop.`),
  'manager.started': (facts) => say(t`${facts.host} starts as a manager.`),
  'manager.stopped': (facts) => say(t`${facts.host} stops as a manager.`),
  'manager.removed': (facts) => say(t`${facts.host} is no manager any more.`),

  'node.state': nodeStateSentence,
  'node.silent': (facts) => say(t`${facts.node} has been silent for ${beats(facts.number('periods'))}.`),
  'watch.began': (facts) =>
    say(
      t`The swarm is watched from now on.`,
      t`${String(facts.number('nodes'))} nodes, ${facts.number('services')} services.`,
    ),
  'watch.lost': (facts) =>
    say(t`The daemon does not answer.`, t`This is the last that was heard. ${because(facts.text('reason'))}`),
  'watch.returned': () => say(t`The daemon answers again.`, t`Everything has been read anew.`),
  'node.joined': (facts) => say(t`${facts.node} joins as a ${roleText(facts.text('role'))}.`),
  'node.created': (facts) => say(t`${facts.node} joins the swarm.`),
  'node.removed': (facts) => say(t`${facts.node} is removed from the swarm.`),
  'node.updated': (facts) => say(t`${facts.node} is changed.`, changeWords(facts)),
  'node.attached': (facts) => say(t`${facts.node} gets an address.`, facts.list('addresses').join(', ')),
  'network.created': (facts) => say(t`Network ${facts.text('name')} is created.`),
  'network.removed': (facts) => say(t`Network ${facts.text('name')} is removed.`),
  'network.allocated': (facts) => say(t`Network ${facts.text('name')} gets its addresses.`, facts.text('subnet')),
  'node.availability': (facts) => say(t`${facts.node} is set to ${stateWord(facts.text('availability'))}.`),
  'node.role': (facts) => say(t`${facts.node} is to be a ${roleText(facts.text('to') || facts.text('role'))}.`),
  'node.role.changed': (facts) => say(t`${facts.host || facts.node} becomes a ${roleText(facts.text('role'))}.`),
  'swarm.init': (facts) => say(t`${facts.host} begins a swarm.`),
  'swarm.join': (facts) => say(t`${facts.host} asks to join the swarm.`),
  'swarm.leave': (facts) => say(t`${facts.host} leaves the swarm.`),
  'machine.power-off': (facts) => say(t`${facts.host} has no power.`),
  'machine.power-on': (facts) => say(t`${facts.host} has power and starts.`),
  'daemon.started': (facts) => say(t`The daemon of ${facts.host} runs.`),
  'daemon.stopped': (facts) => say(t`The daemon of ${facts.host} stops.`),
  'agent.session': (facts) => say(t`${facts.host} reports to ${facts.text('manager')} now.`),
  'agent.session.closed': (facts) =>
    say(t`${facts.host} reports to ${facts.text('manager')} no more.`, because(facts.text('reason'))),

  'task.created': createdTaskSentence,
  'task.state': taskStateSentence,
  'task.desired': desiredSentence,
  'task.rejected': (facts) => say(t`${facts.task} may not stay.`, because(facts.text('why'))),
  'task.left': leftSentence,
  'task.removed': (facts) => say(t`${facts.task} is removed.`),
  'task.reaped': (facts) => say(t`${facts.task} is cleared away.`, because(facts.text('why'))),
  'task.allocated': (facts) => say(t`${facts.task} gets its addresses.`, facts.list('addresses').join(', ')),
  'task.report': (facts) =>
    say(
      t`${facts.node || t`A node`} reports.`,
      facts.number('updates') === 1 ? t`1 task changed.` : t`${facts.text('updates')} tasks changed.`,
    ),
  'agent.task': (facts) =>
    say(t`${facts.host}: ${facts.task} is ${stateWord(facts.text('state'))}.`, because(facts.text('err'))),
  'scheduler.decision': decisionSentence,
  'scheduler.unfit': (facts) =>
    say(
      t`No node fits ${facts.task || t`a task`}.`,
      because(facts.text('explanation') || facts.text('err') || facts.text('reason')),
    ),
  'service.created': (facts) => say(t`${facts.service} is created.`, replicaWords(facts)),
  'service.updated': (facts) => say(t`${facts.service} changes.`, replicaWords(facts)),
  'service.rolled-back': (facts) => say(t`${facts.service} goes back to what it was.`),
  'service.update-status': updateSentence,
  'service.update.started': (facts) => say(t`The update of ${facts.service} begins.`),
  'service.update.paused': (facts) => say(t`The update of ${facts.service} is paused.`, because(facts.text('message'))),
  'service.update.completed': (facts) => say(t`The update of ${facts.service} is complete.`),
  'service.update.rolled-back': (facts) => say(t`${facts.service} is rolled back.`, because(facts.text('message'))),
  'service.removed': (facts) => say(t`${facts.service} is removed.`),
  'service.allocated': (facts) => say(t`${facts.service} gets its ports and addresses.`),

  'container.started': (facts) => say(t`${containerName(facts)} starts on ${facts.host}.`),
  'container.exited': (facts) => say(t`${containerName(facts)} ends on ${facts.host}.`, exitWords(facts)),
  'container.health': (facts) => say(t`${containerName(facts)} is ${facts.text('status')}.`),
  'container.removed': (facts) => say(t`The container ${containerName(facts)} is removed from ${facts.host}.`),
  'image.pulling': (facts) => say(t`${facts.host} pulls ${facts.text('image')}.`),
  'image.pulled': (facts) => say(t`${facts.host} has ${facts.text('image')}.`),

  'net.cable-cut': (facts) => say(t`${facts.host} is cut off.`, t`No packet leaves or reaches it.`),
  'net.mended': (facts) => say(t`${facts.host} is connected again.`),
  'net.cable-mended': (facts) => say(t`${facts.host} is connected again.`),
  'net.dropped': (facts) =>
    say(
      t`Lost from ${facts.text('from') || facts.host} to ${facts.text('to')}: ${messageWords(facts.text('message'))}.`,
      because(facts.text('reason')),
    ),

  'gossip.member.alive': (facts) => say(t`${facts.host} hears that ${gossiped(facts)} is alive.`),
  'gossip.member.suspect': (facts) =>
    say(
      t`${facts.host} suspects that ${gossiped(facts)} has failed.`,
      t`No probe was answered, not even through others.`,
    ),
  'gossip.member.failed': (facts) => say(t`${facts.host} counts ${gossiped(facts)} as failed.`, t`Its endpoints go.`),
  'gossip.member.left': (facts) => say(t`${facts.host} hears that ${gossiped(facts)} has left.`),
  'gossip.endpoint': (facts) =>
    say(
      facts.event.data?.own === true
        ? t`${facts.host} tells the others of ${endpointName(facts)}.`
        : t`${facts.host} hears of ${endpointName(facts)}.`,
      because(
        [reasonText(facts.text('what')), facts.text('address'), facts.text('network')]
          .filter((part) => part)
          .join(', '),
      ),
    ),
  'endpoint.enabled': (facts) => say(t`${endpointName(facts)} on ${facts.host} takes connections.`),
  'endpoint.disabled': (facts) => say(t`${endpointName(facts)} on ${facts.host} takes no new connections.`),
  'network.present': (facts) => say(t`${facts.host} has network ${facts.text('name')} now.`, vniWords(facts)),
  'network.absent': (facts) =>
    say(t`${facts.host} has network ${facts.text('name')} no more.`, t`No task there needs it.`),
  'packet.opened': (facts) =>
    say(t`A request goes out to ${goalWords(facts.text('target'))}.`, because(facts.text('what'))),
  'packet.answered': (facts) =>
    say(t`${facts.names.container?.(facts.text('by')) ?? t`The machine`} answers.`, because(statusWords(facts))),
  'packet.failed': failedSentence,
  'packet.hop': (facts) =>
    say(
      `${facts.host || t`Outside`}, ${facts.text('room')}: ${hopRule(facts.text('rule').replace(/(\w)(\.[0-9a-z]{25}){1,2}\b/g, '$1'))}.`,
      because(facts.text('reason')),
    ),
  'load.started': (facts) =>
    say(t`${facts.text('perSecond')} requests per second go to ${targetWords(facts.text('target'))}.`),
  'load.stopped': (facts) => say(t`The load ends.`, t`${facts.text('sent')} sent, ${facts.text('failed')} failed.`),
};

/** The status of an update; what stopped it is named, not numbered as in docker's message. */
function updateSentence(facts: Facts): Sentence {
  const { service } = facts;
  const taskId = /failure or early termination of task ([0-9a-z]{25})$/.exec(facts.text('message'))?.[1];
  const failed = taskId ? t`${facts.names.task(taskId) ?? t`One of its new tasks`} failed or ended too soon.` : '';
  switch (facts.text('state')) {
    case 'updating':
      return say(t`${service} is being updated.`);
    case 'paused':
      return say(t`The update of ${service} is paused.`, failed);
    case 'completed':
      return say(t`The update of ${service} is complete.`);
    case 'rollback_started':
      return say(t`${service} goes back to what it was.`, failed || t`You asked for it.`);
    case 'rollback_paused':
      return say(t`The rollback of ${service} is paused.`, failed);
    case 'rollback_completed':
      return say(t`${service} is again what it was.`);
    default:
      return say(t`Update of ${service}: ${facts.text('state')}.`, because(facts.text('message')));
  }
}

const numerals = [t`no`, t`one`, t`two`, t`three`, t`four`, t`five`, t`six`, t`seven`, t`eight`, t`nine`, t`ten`];

function beats(count: number | null): string {
  if (count === null) return t`too many beats`;
  return `${numerals[count] ?? count} ${count === 1 ? t`beat` : t`beats`}`;
}

/** `raft.vote-request` -> `vote request`. */
const messageWords = (kind: string) => (kind ? shapeOf({ kind }).words : t`a packet`);

/** The machine a gossip is about: it calls nodes by short ids. */
function gossiped(facts: Facts): string {
  return facts.text('machine') || facts.text('name');
}

const endpointName = (facts: Facts) => facts.text('name').replace(/(\.[0-9a-z]{25}){1,2}$/, '') || t`an endpoint`;
const vniWords = (facts: Facts) => (facts.number('vni') === null ? '' : `VNI ${facts.number('vni')}.`);
const statusWords = (facts: Facts) =>
  facts.number('status') === null ? '' : t`status ${String(facts.number('status'))}`;

function lastEntry(facts: Facts): string {
  const index = facts.number('lastIndex');
  return index === null ? '' : t`Its log ends with entry ${index} of term ${facts.text('lastTerm')}.`;
}

/** Kinds that a chain of causes folds: true, but seldom what one asks about. */
const smallSteps = new Set([
  'net.dropped',
  'store.commit',
  'task.report',
  'agent.task',
  'agent.session',
  'agent.session.closed',
  'task.allocated',
  'task.reaped',
  'service.allocated',
  'raft.term',
  'raft.member.add',
  'raft.member.remove',
  'raft.vote.asked',
  'node.attached',
  'node.certificate',
  'certificate.root',
  'manager.unlock-key',
  'keys.created',
  'keys.rotated',
  'network.keys',
  'service.update.started',
  'service.update.paused',
  'service.update.completed',
  'service.update.rolled-back',
  'network.allocated',
  'network.present',
  'network.absent',
  'manager.started',
  'manager.stopped',
  'gossip.member.alive',
  'gossip.member.suspect',
  'gossip.member.left',
  'gossip.endpoint',
  'endpoint.enabled',
  'endpoint.disabled',
]);

/** Does an explanation name it, or fold it with other small steps? Kinds without a sentence of their own are small. */
export function isTold(event: TraceEvent): boolean {
  const { kind, data } = event;
  // Who has won says more than who follows whom.
  if (kind === 'raft.leader') return Array.isArray(data?.votes) && data.votes.length > 1;
  // Of a packet's rooms only the one where it was dropped.
  if (kind === 'packet.hop') return data?.result === 'dropped';
  if (kind === 'task.state' && passingStates.has(String(data?.state))) return false;
  return kind in sentences && !smallSteps.has(kind);
}

/** States a task only passes through. */
const passingStates = new Set(['pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting']);

/** `availability active → drain`, for each of the facts that is a change. */
function changeWords(facts: Facts): string {
  const changes = Object.entries(facts.event.data ?? {}).flatMap(([name, value]) =>
    isChange(value) ? [`${name} ${value.from} → ${value.to}`] : [],
  );
  return changes.length > 0 ? `${changes.join(', ')}.` : '';
}

const isChange = (value: unknown): value is { from: unknown; to: unknown } =>
  typeof value === 'object' && value !== null && 'from' in value && 'to' in value;

function replicaWords(facts: Facts): string {
  const scaled = facts.event.data?.replicas;
  if (isChange(scaled)) return t`${String(scaled.from)} → ${String(scaled.to)} tasks.`;
  const image = facts.event.data?.image;
  if (isChange(image)) return `${imageName(image.from)} → ${imageName(image.to)}.`;
  const replicas = facts.number('replicas');
  return replicas === null ? '' : t`${replicas} ${replicas === 1 ? t`task is` : t`tasks are`} wanted.`;
}

/** An image without the digest that it was pinned to: `nginx:1.26`. */
const imageName = (image: unknown): string => plainText(image).replace(/@sha256:[0-9a-f]+$/, '');

/** A kind without a sentence of its own: the kind's words, where, and its plain facts. */
function plain(facts: Facts): Sentence {
  const words = facts.event.kind.replaceAll('.', ' ').replaceAll('-', ' ');
  const where = facts.host ? t` on ${facts.host}` : '';
  const details = Object.entries(facts.event.data ?? {})
    .filter(([, value]) => value !== null && value !== undefined && typeof value !== 'object')
    .slice(0, 4)
    .map(([key, value]) => `${key} ${plainText(value)}`);
  return say(
    `${words[0]?.toUpperCase()}${words.slice(1)}${where}.`,
    details.length > 0 ? `${details.join(', ')}.` : '',
  );
}
