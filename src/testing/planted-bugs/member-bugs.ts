/**
 * Slips that somebody could make in Raft and its disk, in who is a manager, in the store, the certificates and at the door where users
 * ask. None has been seen anywhere yet.
 *
 * Not planted, since it changes nothing: votes of those that are no members count. The members that a candidate knows stay the same while
 * it is one; nobody else is asked, and nobody else answers.
 */
import { HANDLING } from '../invariants/raft/handling-rules.ts';
import { ENGINE_ASSERTION } from '../simulation/simulation.ts';
import type { PlantedBug } from './planted-bug.ts';

const RAFT = 'src/engine/raft';
const MANAGER = 'src/engine/manager';
const RAFT_NODE = 'src/engine/manager/raft-node.ts';
const API = 'src/engine/manager/controlapi';

const bug = (
  name: string,
  file: string,
  find: string,
  replace: string,
  invariants: readonly string[],
  more: Partial<PlantedBug> = {},
): PlantedBug => ({ name, source: 'invented', file, find, replace, invariants, profile: 'mixed', ...more });

export const memberBugs: readonly PlantedBug[] = [
  // ---- Raft
  bug(
    'half of the members are a majority',
    `${RAFT}/quorum.ts`,
    'return Math.floor(members / 2) + 1;',
    'return Math.ceil(members / 2);',
    ['I1 election safety', 'I8 committed is durable', 'R3 a leader with a majority stays', 'I13 membership'],
    { profile: 'members' },
  ),
  bug(
    'an entry before the one that was acknowledged counts as well',
    `${RAFT}/quorum.ts`,
    'if (other.match >= match) holders++;',
    'if (other.match >= match - 1) holders++;',
    ['I8 committed is durable'],
    { profile: 'elections' },
  ),
  bug(
    'a longer log is newer, whatever its last term',
    `${RAFT}/log.ts`,
    'return term > ours || (term === ours && index >= lastIndex(log));',
    'return index >= lastIndex(log) && term + ours >= 0;',
    ['I6 leader completeness', 'I9 who can win holds all', 'I7 state machine safety', ENGINE_ASSERTION],
    { profile: 'elections' },
  ),
  bug(
    'a log of the same last term is as good, however short',
    `${RAFT}/log.ts`,
    '(term === ours && index >= lastIndex(log))',
    '(term === ours && index >= 0)',
    ['I6 leader completeness', 'I7 state machine safety', 'I9 who can win holds all', ENGINE_ASSERTION],
    { profile: 'elections' },
  ),
  bug(
    'a snapshot does not bring the members',
    `${RAFT}/following.ts`,
    '    state.configuration = configurationOf(snapshot);\n',
    '    configurationOf(snapshot);\n',
    ['I13 membership'],
    { profile: 'members' },
  ),
  bug(
    'the place before the log has the term of the snapshot',
    `${RAFT}/log.ts`,
    'log.offsetTerm = termAt(log, cut)!;',
    'log.offsetTerm = snapshot.term;',
    ['I4 log matching', 'I11 book-keeping', ENGINE_ASSERTION],
    { profile: 'elections' },
  ),
  bug(
    'what the disk has written counts though the log has changed there',
    `${RAFT}/log.ts`,
    'if (index > log.stable && matchesTerm(log, index, term)) log.stable = index;',
    'if (index > log.stable && term > 0) log.stable = Math.min(index, lastIndex(log));',
    ['I12 durable', 'I8 committed is durable', ENGINE_ASSERTION],
    { profile: 'races' },
  ),
  bug(
    'who was removed is heard',
    `${RAFT}/step.ts`,
    'if (state.configuration.removed.has(message.from)) return',
    "if (state.configuration.removed.has(message.from) && message.type === 'member-removed') return",
    [
      'R6 who was removed is told so',
      'I1 election safety',
      'nodes come to rest',
      'R3 a leader with a majority stays',
      'converges',
    ],
    { profile: 'members' },
  ),
  bug(
    'a heartbeat that was answered counts as an acknowledgement',
    `${RAFT}/replication.ts`,
    '  progress.recentActive = true;\n  progress.probeSent = false;',
    '  progress.recentActive = true;\n  progress.probeSent = false;\n  recordMatch(progress, progress.next - 1);',
    ['I11 book-keeping', 'I8 committed is durable', ENGINE_ASSERTION],
    { profile: 'elections' },
  ),
  bug(
    'a refusal takes back what was acknowledged',
    `${RAFT}/progress.ts`,
    'progress.next = Math.max(Math.min(rejected, hint + 1), progress.match + 1);',
    'progress.next = Math.min(rejected, hint + 1);\n      progress.match = Math.min(progress.match, progress.next - 1);',
    ['I11 book-keeping'],
    { profile: 'elections' },
  ),
  bug(
    'who was heard once is taken for active for ever',
    `${RAFT}/tick.ts`,
    'for (const peer of progress.values()) peer.recentActive = false;',
    '',
    ['R4 a leader without a majority steps down', 'I16 a deposed leader steps down'],
    { profile: 'calm' },
  ),
  bug('heartbeats leave at every tick', `${RAFT}/tick.ts`, '  state.heartbeatElapsed = 0;\n', '', [HANDLING], {
    profile: 'elections',
  }),
  bug(
    'votes are given away from a leader that is heard',
    `${RAFT}/step.ts`,
    "case 'vote-request':\n      if (isInLease(raft, message)) return leaseReason(raft);\n      break;",
    "case 'vote-request':\n      break;",
    ['R2 no vote away from a leader that is heard'],
    { profile: 'elections' },
  ),
  bug(
    'entries are written one place too early',
    RAFT_NODE,
    'entries[0]!.index - this.state.diskFirst!',
    'Math.max(0, entries[0]!.index - this.state.diskFirst! - 1)',
    ['I12 durable', 'I8 committed is durable', ENGINE_ASSERTION],
    { profile: 'elections' },
  ),
  bug(
    'a received snapshot does not begin the log anew',
    RAFT_NODE,
    'diskSet(disk, DISK.snapshot, snapshot) && diskSet(disk, DISK.log, []);',
    'diskSet(disk, DISK.snapshot, snapshot);',
    ['I12 durable', 'I8 committed is durable', ENGINE_ASSERTION],
    { profile: 'elections' },
  ),
  bug(
    'an own snapshot is not written',
    RAFT_NODE,
    '    diskSet(disk, DISK.snapshot, snapshot);\n    diskSet(\n',
    '    diskSet(\n',
    ['I12 durable', 'I8 committed is durable', 'I14 snapshot', ENGINE_ASSERTION],
    { profile: 'elections' },
  ),
  bug(
    'votes are given to those that cannot be reached',
    RAFT_NODE,
    '    this.state.unchecked[check] = { of: from, message, join: null, until: this.kernel.now + SEND_TIMEOUT };\n    this.sendHealth(HEALTH.ask, from, { check });',
    '    this.raft.step(message);\n    if (check > 0) this.drive();',
    ['R7 votes go to those that can be reached'],
    { profile: 'elections' },
  ),

  // ---- members
  bug(
    'a manager becomes a worker before it has left the raft group',
    `${MANAGER}/role-manager.ts`,
    "if (node.spec.desiredRole === 'worker' && this.isMember(id)) return true;",
    '',
    ['N8 roles'],
    { profile: 'members' },
  ),
  bug(
    'a leader takes itself out of the group',
    `${MANAGER}/role-manager.ts`,
    'if (member.raftId === this.context.raftId) this.context.transferLeadership();\n    else if',
    'if',
    ['I13 membership'],
    { profile: 'members' },
  ),
  bug(
    'members are removed whatever is left',
    RAFT_NODE,
    'return reachable >= Math.floor((members.length - 1) / 2) + 1;',
    'return reachable >= 0;',
    ['I13 a removal leaves a majority', 'nodes come to rest', 'converges'],
    { profile: 'members' },
  ),
  bug(
    'whoever asks for votes counts as reachable',
    RAFT_NODE,
    'return isReply(message);',
    'return true;',
    ['I13 a removal leaves a majority'],
    { profile: 'members' },
  ),
  bug(
    'members of removed nodes stay in the raft group',
    `${MANAGER}/role-manager.ts`,
    "const stranger = node ? node.role === 'worker' && node.spec.desiredRole === 'worker' : true;",
    "const stranger = node ? node.role === 'worker' && node.spec.desiredRole === 'worker' : false;",
    ['N8 roles', 'converges', 'nodes come to rest'],
    { profile: 'roles' },
  ),
  bug(
    'certificates have the role that is wanted, not the one that is',
    `${MANAGER}/ca-server.ts`,
    'certificate: this.certificate(node.role, cluster) };',
    'certificate: this.certificate(node.spec.desiredRole, cluster) };',
    ['N8 certificates'],
    { profile: 'roles' },
  ),
  bug(
    'whoever joins becomes a manager',
    `${MANAGER}/ca-server.ts`,
    "return token === joinTokens.worker ? 'worker' : null;",
    "return token === joinTokens.worker ? 'manager' : null;",
    ['N8 roles', 'N8 tokens'],
    { profile: 'roles' },
  ),

  // ---- certificates
  bug(
    'who gets another role with a certificate by the new root does not tell of that',
    'src/engine/swarm-node/swarm-node.ts',
    "if (isNewIssuer) this.agent?.reregister({ code: 'certificate-changed' });",
    "else if (isNewIssuer) this.agent?.reregister({ code: 'certificate-changed' });",
    ['N8 root certificate'],
    { profile: 'roles', seed: 9 },
  ),
  bug(
    'certificates last longer than they are set to',
    `${MANAGER}/ca-server.ts`,
    'expiresAt: now + expiry',
    'expiresAt: now + 2 * expiry',
    ['N8 certificates'],
    { profile: 'roles' },
  ),
  bug(
    'a new root takes over before every node has a certificate by it',
    `${MANAGER}/ca/root-rotation.ts`,
    'if (left.length === 0) {',
    'if (left.length <= 1) {',
    ['N8 root certificate'],
    { profile: 'roles' },
  ),
  bug(
    'tokens stay when the root changes',
    `${MANAGER}/ca/root-rotation.ts`,
    'joinTokens: { worker: newJoinToken(rootCa.digest, dice), manager: newJoinToken(rootCa.digest, dice) },',
    'joinTokens: { ...cluster.joinTokens, manager: newJoinToken(rootCa.digest, dice) },',
    ['N8 tokens'],
    { profile: 'roles' },
  ),

  // ---- the store
  bug(
    'what is written is one version ahead',
    'src/engine/store/store.ts',
    'const meta = { version: this.base.state.version, createdAt: old',
    'const meta = { version: this.base.state.version + 1, createdAt: old',
    ['I17 versions'],
  ),
  bug(
    'a restored store does not know whose tasks are whose',
    'src/engine/store/store.ts',
    '    this.state.version = state.version;\n    this.reindex();',
    '    this.state.version = state.version;',
    [
      'S13 nothing is forgotten',
      'S14 agents run what they are told',
      'S14 agents are told all',
      'S4 as many as asked for',
      'S3 one task per slot',
      ENGINE_ASSERTION,
    ],
  ),
  bug(
    'large commits are not told of',
    `${MANAGER}/manager.ts`,
    'this.deliver(events);',
    'if (events.length < 5) this.deliver(events);',
    [
      'S13 nothing is forgotten',
      'S13 nothing is stuck',
      'S14 agents run what they are told',
      'N3 the books balance',
      'N1 addresses',
      'S4 as many as asked for',
    ],
  ),

  // ---- the door
  bug(
    'services can be changed on an old version',
    `${API}/service.ts`,
    'if (request.version !== old.meta.version) return outOfSequence();',
    '',
    ['I17 versions', 'A4 updates'],
    { profile: 'services' },
  ),
  bug(
    'an update keeps the status of the one before',
    `${API}/service.ts`,
    '    specVersion: version,\n    updateStatus: null,',
    '    specVersion: version,',
    ['A4 updates'],
    { profile: 'services' },
  ),
  bug(
    'an update keeps the oldest spec to roll back to',
    `${API}/service.ts`,
    '    previousSpec: old.spec,\n    previousSpecVersion: old.specVersion,\n    spec,',
    '    previousSpec: old.previousSpec ?? old.spec,\n    previousSpecVersion: old.specVersion,\n    spec,',
    ['A4 updates', 'S11 rollback restores'],
    { profile: 'services' },
  ),
  bug(
    'a job that is updated is not run again',
    `${API}/service.ts`,
    'jobIteration: service.jobIteration + 1, lastExecution: now',
    'jobIteration: service.jobIteration, lastExecution: now',
    ['A4 updates'],
    { profile: 'services' },
  ),
  bug(
    'two services may have one name',
    `${API}/service.ts`,
    "if (tx.byName('service', name))",
    "if (tx.byName('service', `${name}.`))",
    ['A1 names are unique'],
    { profile: 'services' },
  ),
  bug(
    'names differ by their letters only',
    'src/engine/store/store.ts',
    'const wanted = name.toLowerCase();',
    'const wanted = name;',
    ['A1 names are unique'],
    { profile: 'services' },
  ),
  bug(
    'secrets in use can be removed',
    `${API}/secret.ts`,
    'if (users.length > 0) {',
    'if (users.length > 1e6) {',
    ['A2 what is in use stays'],
    { profile: 'services' },
  ),
  bug(
    'networks in use can be removed',
    `${API}/network.ts`,
    ': checkUnused(tx, id);',
    ': null;',
    ['A2 what is in use stays'],
    {
      profile: 'network',
      also: [{ file: `${API}/network.ts`, find: 'function checkUnused(', replace: 'export function checkUnused(' }],
    },
  ),
  bug(
    'a published port can be asked for twice',
    `${API}/service.ts`,
    '    checkPorts(tx, spec) ??\n',
    '',
    ['N2 ports'],
    { profile: 'network' },
  ),
  bug(
    'a node that is ready can be removed',
    `${API}/node.ts`,
    "if (!force && node.status.state === 'ready')",
    "if (!force && node.status.state === 'disconnected')",
    ['A3 nodes are down first'],
  ),
  bug(
    'a manager can be removed',
    `${API}/node.ts`,
    "if (node.spec.desiredRole === 'manager' && isMember)",
    "if (node.spec.desiredRole === 'worker' && isMember)",
    ['A3 managers are demoted first'],
  ),
  bug(
    'the last manager can be demoted',
    `${API}/node.ts`,
    'if (managers.length === 1 && managers[0]!.id === node.id)',
    'if (managers.length === 0)',
    ['A5 there is always a manager'],
    {
      profile: 'roles',
      also: [
        {
          file: `${API}/node.ts`,
          find: 'if (!leader.canRemoveMember(member.raftId))',
          replace: 'if (!leader.canRemoveMember(member.raftId) && managers.length > 1)',
        },
      ],
    },
  ),
  bug(
    'secrets are told to whoever asks',
    `${API}/secret.ts`,
    "return file.kind === 'secret' ? { ...file, spec: { ...file.spec, data: '' } } : file;",
    'return file;',
    ['A6 secrets are not told'],
    {
      profile: 'services',
      also: [
        {
          file: 'src/engine/dockerd/convert/secret.ts',
          find: '      Driver: (driver as api.Driver | null) ?? undefined,',
          replace: '      Data: secret.spec.data, Driver: (driver as api.Driver | null) ?? undefined,',
        },
      ],
    },
  ),

  // ---- what agents hear
  bug(
    'agents do not hear of new managers',
    `${MANAGER}/dispatcher/dispatcher.ts`,
    '  membersChanged(): void {\n    this.tellAll();',
    '  membersChanged(): void {',
    ['S14 agents are told all'],
  ),
  bug(
    'agents are told of their tasks again at every report',
    `${MANAGER}/dispatcher/dispatcher.ts`,
    '(known !== task && !sameForAgent(known, task))',
    'known !== task',
    ['S14 agents are told news'],
  ),
];
