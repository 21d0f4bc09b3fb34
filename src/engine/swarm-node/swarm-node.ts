/**
 * A host's swarm lifecycle: init, join, leave, promotion and demotion. It owns the agent and, on managers, the manager.
 * `certificate-client.ts` gets its certificates and `raft-joiner.ts` joins the Raft group.
 * `swarmkit: node/node.go`, `moby: daemon/cluster/noderunner.go`
 *
 * A power cut leaves only the identity on disk (node id, certificate role, Raft id) and what the agent and Raft have
 * stored there. A node whose role changes waits half a second, renews its certificate, and starts or stops its manager.
 */

import type { Micros } from '../../protocol/events.ts';
import { MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import { Agent, type AgentState, forgetAgent, initialAgent } from '../agent/agent.ts';
import type { Executor } from '../agent/executor.ts';
import { CERTIFICATES_EXPIRED, SWARM_LOCKED, WORKER_NODE } from '../dockerd/errors.ts';
import type { Outcome, SwarmInit, SwarmJoin } from '../dockerd/host.ts';
import type { DaemonEnvironment } from '../hardware/daemon-part.ts';
import { diskFlush } from '../hardware/disk.ts';
import { originOf } from '../hardware/fault-origins.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { swarmId } from '../kernel/ids.ts';
import { milliseconds, SIMULATION_EPOCH_MS, seconds } from '../kernel/time.ts';
import { newRootCertificate } from '../manager/ca/root-certificate.ts';
import type { ControlResult } from '../manager/controlapi/control-request.ts';
import { DEFAULT_CLUSTER_SPEC } from '../manager/controlapi/defaults.ts';
import { Manager } from '../manager/manager.ts';
import { initialManager, type ManagerState } from '../manager/manager-state.ts';
import type {
  CertificateReply,
  CertificateRequest,
  RaftJoinReply,
  RemoteManager,
  ResourceReply,
} from '../manager/messages.ts';
import { HEALTH, hostOf, portOf } from '../manager/raft-node.ts';
import {
  forgetRaft,
  foundingMember,
  hasRaftLog,
  returningMember,
  rewriteAsOnlyMember,
} from '../manager/raft-node-state.ts';
import type { NodeDescription, RootCertificate, TlsInfo } from '../store/objects.ts';
import { initialStore, type StoreEvent, type StoreState, theCluster } from '../store/store.ts';
import { CertificateClient } from './certificate-client.ts';
import type { OwnCertificate } from './node-certificate.ts';
import { RaftJoiner } from './raft-joiner.ts';
import { RETRY, SwarmNodePart } from './swarm-node-part.ts';
import { type Identity, initialSwarmNode, type SwarmNodeState } from './swarm-node-state.ts';

export interface SwarmNodeHost {
  describe(): NodeDescription;
  /** Called when an init, join or leave has finished. */
  swarmDone(token: string, outcome: Outcome): void;
  controlDone(token: string, result: ControlResult): void;
  /** Called when the node has joined or left a swarm. */
  membershipChanged(member: boolean): void;
  /** Called when the session delivers this node's object and networks. */
  sessionChanged(): void;
  /** Called when this host's manager has applied changes. */
  storeChanged(events: readonly StoreEvent[]): void;
  /** Called with the resource API's reply to this machine's agent. */
  resourceDone(token: string, result: ResourceReply['result']): void;
  /** Removes the task containers when the node leaves. */
  removeTaskContainers(): void;
  readonly executor: Executor;
}

/** `moby: daemon/cluster/cluster.go swarmConnectTimeout` */
const JOIN_TIMEOUT: Micros = seconds(20);
/** How long a node whose manager has stopped waits for another role. `swarmkit: node/node.go roleChangeTimeout` */
const ROLE_CHANGE_TIMEOUT: Micros = seconds(16);
/** The time to stop the agent and the manager. */
const LEAVE_TIME: Micros = milliseconds(800);
/** A stopping manager waits this long for connections to close. `swarmkit: manager/manager.go stopTimeout` */
const STOP_TIMEOUT: Micros = seconds(8);
/**
 * The time from a manager having the cluster object until its control API responds. Measured: a manager's join takes
 * 0.6 s.
 */
const CONTROL_START = { least: milliseconds(550), most: milliseconds(800) };

const JOIN_TIMEOUT_TEXT =
  'Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the "docker info" command to see the current swarm status of your node.';

/** Each timer has only the fields that its handler reads. */
export type TimerData = { token: string; attempt: number; message: string; renews?: Micros };

export class SwarmNode extends SwarmNodePart {
  manager: Manager | null = null;
  agent: Agent | null = null;
  private readonly host: SwarmNodeHost;
  private readonly certificates: CertificateClient;
  private readonly raftJoiner: RaftJoiner;

  constructor(environment: DaemonEnvironment, state: SwarmNodeState, host: SwarmNodeHost) {
    super(environment, state);
    this.host = host;
    this.certificates = new CertificateClient(this, state, {
      controlAvailable: () => this.controlAvailable,
      admitted: (identity) => this.admitted(identity),
      failJoin: (message) => this.failJoin(message),
      roleChanged: (reply) => this.roleChanged(reply),
      reregister: (reason) => this.agent?.reregister(reason),
    });
    this.raftJoiner = new RaftJoiner(this, state, {
      manager: () => this.manager,
      startManager: (manager) => this.startManager(manager),
      stopManager: () => this.stopManager(),
    });
    if (state.manager) this.manager = this.makeManager(state.manager);
    if (state.agent) this.agent = this.makeAgent(state.agent);
  }

  // ---- API requests

  init(token: string, request: SwarmInit): void {
    // On a node that is already in a swarm, an init means `--force-new-cluster`.
    if (this.state.identity) return this.forceNewCluster(token, request.advertiseAddress);
    if (this.isDiskFull) return this.fail(token, 500, this.noSpaceText());
    const nodeId = this.kernel.chosenId(`node ${this.machine}`, swarmId(this.kernel.random('ids', this.machine)));
    const raftId = swarmId(this.kernel.random('raft-ids'));
    const address = request.advertiseAddress;
    const managers = [{ nodeId, address }];
    this.state.localState = 'pending';
    this.state.pending = { kind: 'init', token };
    const unixMs = SIMULATION_EPOCH_MS + this.kernel.now / 1000;
    const rootCa = newRootCertificate(this.kernel.random('certificates', 'root'), unixMs, this.wallClock);
    this.saveIdentity({
      nodeId,
      role: 'manager',
      advertise: address,
      raftId,
      managers,
      rootCa,
      certificate: foundersCertificate(rootCa, this.wallClock),
      unlockKey: '',
    });
    this.certificates.scheduleRenewal();
    this.begin('swarm.init', { address }, nodeId);
    const bootstrap = {
      nodeId,
      address: hostOf(address),
      availability: request.availability,
      spec: request.spec,
      defaultAddressPool: request.defaultAddressPool,
      subnetSize: request.subnetSize,
      dataPathPort: request.dataPathPort,
      rootCa,
    };
    const raft = foundingMember({ raftId, nodeId, address }, this.settings.profile);
    this.startManager(initialManager(raft, initialStore(), bootstrap));
  }

  /**
   * Restarts this manager as the only member, with the data it has, after the majority is lost for good. `moby:
   * daemon/cluster/swarm.go Init`
   * Simplified: an address pool given with the command is ignored; a real manager uses it without writing it into the
   * cluster.
   */
  private forceNewCluster(token: string, advertise: string): void {
    const { identity } = this.state;
    if (!identity || !this.manager) return this.fail(token, 503, WORKER_NODE);
    if (identity.unlockKey !== '') return this.lockOut(token);
    const { nodeId, raftId } = identity;
    this.begin('swarm.force-new-cluster', { raftId }, nodeId);
    const stopTime = this.stopTime();
    this.endManager();
    this.agent?.saveNow();
    this.stopAgent();
    rewriteAsOnlyMember(this.hardware, this.machine, { raftId, nodeId, address: advertise });
    this.saveIdentity({ ...identity, advertise, managers: [{ nodeId, address: advertise }] });
    this.state.localState = 'pending';
    this.state.pending = { kind: 'init', token };
    this.schedule(stopTime, 'swarm.start-manager');
  }

  /**
   * Locks an autolocked node that was stopped to force a new cluster, because it restarts without its unlock key.
   * Simplified: it is locked at once. A real node reports that it is in no swarm until its daemon restarts, and is
   * locked then.
   */
  private lockOut(token: string): void {
    this.agent?.saveNow();
    diskFlush(this.disk);
    this.endManager();
    this.halt();
    this.resume();
    this.fail(token, 503, SWARM_LOCKED);
  }

  join(token: string, request: SwarmJoin): void {
    this.state.localState = 'pending';
    this.state.pending = { kind: 'join', token };
    this.state.joining = {
      addresses: request.remoteAddresses,
      token: request.token,
      availability: request.availability,
      advertise: request.advertiseAddress,
      refusals: 0,
    };
    this.schedule(JOIN_TIMEOUT, 'swarm.join-timeout', { token });
    this.begin('swarm.join', { remotes: request.remoteAddresses });
    if (this.isDiskFull) return this.failJoin(this.noSpaceText());
    this.certificates.request();
  }

  leave(token: string): void {
    this.begin('swarm.leave', {});
    const stopTime = this.stopTime();
    this.forget();
    this.host.removeTaskContainers();
    // This timer belongs to the daemon, so it outlasts the node.
    this.kernel.schedule(stopTime, 'swarm.left', this.machine, { machine: this.machine, token });
  }

  /**
   * Returns the time to stop the agent and the manager. Connections to unresponsive peers do not close by themselves.
   */
  private stopTime(): Micros {
    return LEAVE_TIME + (this.manager?.hasSilentPeer ? STOP_TIMEOUT : 0);
  }

  /** Unlocks the disk with this key and starts the node. `moby: daemon/cluster/swarm.go UnlockSwarm` */
  unlock(token: string, key: string): void {
    const identity = this.state.identity!;
    if (key !== identity.unlockKey) return this.fail(token, 401, 'swarm could not be unlocked: invalid key provided');
    this.begin('swarm.unlock', {}, identity.nodeId);
    this.state.localState = 'pending';
    this.state.pending = { kind: 'unlock', token };
    this.startFromDisk(identity);
  }

  private fail(token: string, status: number, message: string): void {
    this.host.swarmDone(token, { ok: false, status, message });
  }

  /** Discards all swarm state, including what is on disk. */
  private forget(): void {
    this.stopManager();
    this.stopAgent();
    this.kernel.endIncarnation(this.owner);
    forgetAgent(this.hardware, this.machine);
    this.saveIdentity(null);
    Object.assign(this.state, initialSwarmNode());
    this.host.membershipChanged(false);
  }

  // ---- power

  /** True if the keys on its disk need the unlock key. */
  get hasLockedKeys(): boolean {
    return Boolean(this.loadIdentity()?.unlockKey);
  }

  /** Resumes from the identity on disk when the daemon starts. */
  resume(): void {
    const identity = this.loadIdentity();
    Object.assign(this.state, initialSwarmNode());
    if (!identity) return;
    this.state.identity = identity;
    if (identity.unlockKey !== '') {
      this.state.localState = 'locked';
      this.state.error = SWARM_LOCKED;
      this.begin('swarm.locked', {}, identity.nodeId);
      return;
    }
    // `docker info` reports `pending` until the agent has a session.
    this.state.localState = 'pending';
    this.startFromDisk(identity);
  }

  /** Starts the manager and the agent from the unlocked disk. */
  private startFromDisk(identity: Identity): void {
    this.state.error = '';
    if (identity.certificate.expiresAt <= this.wallClock) return this.expired(identity);
    this.certificates.scheduleRenewal();
    this.startManagerFromDisk();
    this.startAgent(identity);
  }

  /** Starts the manager from disk if the node has that role. Without a log, it joins the Raft group again. */
  private startManagerFromDisk(): void {
    const { identity } = this.state;
    if (identity?.role !== 'manager' || this.manager) return;
    const { durable } = this.disk;
    if (!identity.raftId) return this.raftJoiner.join();
    if (!hasRaftLog(durable)) {
      this.begin('raft.log-lost', {}, identity.nodeId);
      this.saveIdentity({ ...identity, raftId: '' });
      return this.raftJoiner.join();
    }
    const { raftId, nodeId, advertise: address } = identity;
    const { state, snapshot } = returningMember(durable, { raftId, nodeId, address }, this.settings.profile);
    this.startManager(initialManager(state, initialStore(), null), snapshot?.data as StoreState | undefined);
  }

  /**
   * Handles a certificate that expired while the node was off, which keeps it out of the swarm. `moby:
   * daemon/cluster/errors.go`
   */
  private expired(identity: Identity): void {
    const { pending } = this.state;
    this.state.localState = 'error';
    this.state.error = CERTIFICATES_EXPIRED;
    this.state.pending = null;
    this.begin('swarm.expired', {}, identity.nodeId);
    const message = `swarm component could not be started: ${CERTIFICATES_EXPIRED}`;
    if (pending) this.fail(pending.token, 500, message);
  }

  /** Stops everything, because the power is off or the daemon has stopped. */
  halt(): void {
    this.manager = null;
    this.agent = null;
    this.state.manager = null;
    this.state.agent = null;
    for (const part of ['manager', 'leader', 'agent', 'swarm']) this.kernel.endIncarnation(`${this.machine}/${part}`);
  }

  // ---- joining

  private admitted(identity: Identity): void {
    this.startAgent(identity);
    if (identity.role === 'manager') this.raftJoiner.join();
  }

  private failJoin(message: string): void {
    const { pending } = this.state;
    this.forget();
    if (pending) this.fail(pending.token, 500, message);
  }

  /** The node already has a certificate and a session, so its entry stays in the managers' list, as after any leave. */
  private refusedByRaft(message: string): void {
    if (this.manager) return;
    this.begin('swarm.leave', { isRefused: true });
    this.failJoin(message);
    this.host.removeTaskContainers();
  }

  // ---- role changes

  /** Locks this manager's disk with the key in the cluster object. `swarmkit: manager/manager.go updateKEK` */
  private persistUnlockKey(): void {
    const { identity } = this.state;
    const cluster = this.manager && theCluster(this.manager.store);
    if (!cluster || !identity || identity.role !== 'manager' || identity.unlockKey === cluster.unlockKey) return;
    this.saveIdentity({ ...identity, unlockKey: cluster.unlockKey });
    this.emit('manager.unlock-key', { locks: cluster.unlockKey !== '' }, identity.nodeId);
  }

  private roleChanged(reply: Extract<CertificateReply, { ok: true }>): void {
    const identity = this.state.identity!;
    this.begin('node.role.changed', { role: reply.role }, identity.nodeId);
    this.state.joinIncarnation = '';
    this.state.promotionError = '';
    // This comes first, so that the log is deleted by the time the new role is on disk.
    if (reply.role === 'worker') this.stopManager();
    this.saveIdentity({
      ...identity,
      role: reply.role,
      managers: reply.managers,
      raftId: reply.role === 'manager' ? identity.raftId : '',
      unlockKey: reply.role === 'manager' ? identity.unlockKey : '',
    });
    if (reply.role === 'manager') this.raftJoiner.join();
    else this.agent?.reconnect();
  }

  /**
   * Stops the manager after its removal from the Raft group. The certificate changes later.
   *
   * Simplified: a node that was demoted while partitioned becomes Ready only with its next session. A real one is Ready
   * as soon as it is reachable, and may go Down once more before that session.
   */
  removedFromRaft(): void {
    if (!this.manager || !this.state.identity) return;
    this.begin('manager.removed', {});
    this.saveIdentity({ ...this.state.identity, raftId: '' });
    this.stopManager();
    this.agent?.reconnect();
    this.schedule(ROLE_CHANGE_TIMEOUT, 'swarm.force-renewal');
  }

  /**
   * Renews a certificate that is still a manager's long after the node left the Raft group. If the new one is a
   * manager's too, the node was promoted again and rejoins the group. `swarmkit: node/node.go superviseManager`
   */
  private forceRenewal(): void {
    const { identity, renewing } = this.state;
    if (identity?.role !== 'manager' || this.manager || identity.raftId) return;
    if (!renewing) {
      this.state.renewing = true;
      this.certificates.request();
    }
    this.schedule(ROLE_CHANGE_TIMEOUT, 'swarm.start-manager');
  }

  /** Stops the manager because the disk is full, and retries later. `swarmkit: manager/manager.go Run, node/node.go` */
  private raftFailed(error: string): void {
    if (!this.manager) return;
    const fault = originOf(this.hardware, this.machine, 'disk-full');
    this.begin('manager.failed', { error, fault });
    this.hardware.machine(this.machine).disk.hasFailedManager = true;
    this.endManager();
    this.agent?.reconnect();
    this.schedule(ROLE_CHANGE_TIMEOUT, 'swarm.start-manager');
  }

  // ---- messages and events

  /** Hands a message to the part that it is for. A message for a manager is refused if none runs here. */
  receive(envelope: Envelope): void {
    const { kind } = envelope;
    if (kind === 'ca.reply') this.certificates.handleReply(envelope.payload as CertificateReply);
    else if (kind === 'raft.join-reply') this.raftJoiner.handleReply(envelope.payload as RaftJoinReply);
    else if (kind.startsWith('relay.') && this.manager) this.manager.transport.relay(envelope);
    else if (AGENT_MESSAGES.has(kind)) this.agent?.receive(envelope);
    else if (kind === HEALTH.ask && this.manager === null && this.state.joinIncarnation !== '')
      this.raftJoiner.answerHealth(envelope);
    else if (this.manager === null || (kind === 'ca.request' && !this.listensOn(envelope.port)))
      this.hardware.onRefused(envelope);
    else if (kind.startsWith('raft.') && kind !== 'raft.join') this.manager.raftNode.receive(envelope);
    else this.manager.receive(envelope);
  }

  /** A joining node uses the port that the user gave; all others use the swarm's standard port. */
  private listensOn(port: number): boolean {
    return port === MANAGER_PORT || port === portOf(this.state.identity?.advertise ?? '');
  }

  /** Handles a lost message from this machine, which breaks its connection. */
  dropped(envelope: Envelope): void {
    this.agent?.dropped(envelope);
    this.manager?.router.dropped(envelope);
  }

  /** Handles a message from this machine that found nobody listening. */
  refused(envelope: Envelope): void {
    const { kind } = envelope;
    this.manager?.router.dropped(envelope);
    if (kind === 'ca.request' && (envelope.payload as CertificateRequest).via === undefined) {
      this.certificates.refused(envelope);
    } else if (kind === 'raft.join') this.schedule(RETRY, 'swarm.join-raft');
    else if (kind.startsWith('dispatcher.') || kind.startsWith('resource.')) this.agent?.refused(envelope);
    else if (kind.startsWith('raft.')) this.manager?.raftNode.refused(envelope);
    else this.manager?.calls.refused(envelope);
  }

  /** The handlers of the node's timers, by kind. */
  static readonly timers: Record<string, (node: SwarmNode, data: TimerData) => void> = {
    'swarm.certificate': ({ certificates }, { renews }) =>
      renews === undefined ? certificates.request() : certificates.renewalDue(renews),
    'swarm.certificate-timeout': ({ state, certificates }, { attempt }) => {
      if (attempt === state.certificateAttempt) certificates.request();
    },
    'swarm.join-refused': (node, { message }) => {
      if (node.state.joining) node.failJoin(message);
    },
    'swarm.join-timeout': (node, { token }) => {
      if (node.state.pending?.token !== token) return;
      node.state.pending = null;
      node.fail(token, 500, JOIN_TIMEOUT_TEXT);
    },
    'swarm.join-raft': (node) => node.raftJoiner.join(),
    'swarm.raft-timeout': ({ state, raftJoiner }, { attempt }) => {
      if (attempt === state.attempt) raftJoiner.join();
    },
    'swarm.raft-refused': (node, { message }) => node.refusedByRaft(message),
    'swarm.raft-failed': (node, { message }) => node.raftFailed(message),
    'swarm.control-ready': (node) => {
      node.state.control = 'ready';
      node.progressed();
    },
    'swarm.removed': (node) => node.removedFromRaft(),
    'swarm.force-renewal': (node) => node.forceRenewal(),
    'swarm.start-manager': (node) => node.startManagerFromDisk(),
    'swarm.left': (node, { token }) => node.host.swarmDone(token, { ok: true, value: null }),
  };

  /** Returns the node's trusted root and certificate issuer, which its agent reports to the managers. */
  tls(): TlsInfo | undefined {
    const { identity } = this.state;
    return identity ? { trustRoot: identity.rootCa.certificate, issuer: identity.certificate.issuer } : undefined;
  }

  /** Whether the control API answers here. */
  get controlAvailable(): boolean {
    return this.manager !== null && this.state.control === 'ready';
  }

  // ---- parts

  /** Takes the next step of a manager's start that has become possible: control API, agent, end of the init or join. */
  private progressed(): void {
    this.persistUnlockKey();
    const { pending, identity } = this.state;
    if (this.state.control === 'absent' && this.manager && this.manager.store.count('cluster') > 0) {
      this.state.control = 'starting';
      const time = this.kernel.random('boot', this.machine).between(CONTROL_START.least, CONTROL_START.most);
      this.kernel.schedule(time, 'swarm.control-ready', `${this.machine}/manager`, { machine: this.machine });
    }
    if (pending?.kind === 'init' && this.controlAvailable && this.manager?.isLeading && identity)
      this.startAgent(identity);
    if (identity?.role === 'manager') this.maybeJoined();
  }

  /** Completes an init, join or unlock once the session is open and, on a manager, the control API is available. */
  private maybeJoined(): void {
    const { pending, identity, localState } = this.state;
    if (localState !== 'pending' || !identity || !this.agent?.sessionWith) return;
    if (identity.role === 'manager' && !this.controlAvailable) return;
    this.state.localState = 'active';
    this.state.pending = null;
    // The client may have given up waiting long ago.
    if (pending)
      this.host.swarmDone(pending.token, { ok: true, value: pending.kind === 'init' ? identity.nodeId : null });
  }

  private startManager(state: ManagerState, restored?: StoreState): void {
    this.state.manager = state;
    this.manager = this.makeManager(state);
    if (restored) this.manager.store.restore(restored);
    this.begin('manager.started', {});
    this.manager.start();
  }

  /**
   * Stops the manager for good and deletes its Raft data. It does so even if no manager runs, because a power cut may
   * have left some data.
   */
  private stopManager(): void {
    if (this.manager) this.endManager();
    forgetRaft(this.hardware, this.machine);
  }

  /** Stops the manager, and keeps its Raft data on disk. */
  private endManager(): void {
    this.manager?.calls.close();
    this.manager = null;
    this.state.manager = null;
    this.state.control = 'absent';
    this.kernel.endIncarnation(`${this.machine}/manager`);
    this.kernel.endIncarnation(`${this.machine}/leader`);
    this.emit('manager.stopped', {});
  }

  private startAgent(identity: Identity): void {
    if (this.agent) return;
    this.state.agent = initialAgent(identity.nodeId, identity.managers);
    this.agent = this.makeAgent(this.state.agent);
    this.agent.start();
  }

  private stopAgent(): void {
    this.agent = null;
    this.state.agent = null;
    this.kernel.endIncarnation(`${this.machine}/agent`);
  }

  private makeManager(state: ManagerState): Manager {
    return new Manager(this, state, {
      controlDone: (token, result) => this.host.controlDone(token, result),
      removedFromRaft: () => this.schedule(0, 'swarm.removed'),
      raftFailed: (message) => this.schedule(0, 'swarm.raft-failed', { message }),
      raftForgotten: () => this.schedule(0, 'swarm.join-raft'),
      progressed: () => this.progressed(),
      storeChanged: (events) => this.host.storeChanged(events),
    });
  }

  private makeAgent(state: AgentState): Agent {
    return new Agent(this, state, this.host.executor, {
      describe: () => ({ ...this.host.describe(), ...(this.state.identity ? { tls: this.tls()! } : {}) }),
      localManager: () => (this.controlAvailable ? this.machine : null),
      nodeChanged: (node) => {
        this.host.sessionChanged();
        this.certificates.nodeChanged(node);
      },
      rootCaChanged: (rootCa) => this.certificates.rootCaChanged(rootCa),
      sessionOpened: () => {
        this.host.membershipChanged(true);
        this.maybeJoined();
      },
      managersChanged: (managers) => {
        const { identity } = this.state;
        if (identity && !sameManagers(identity.managers, managers)) this.saveIdentity({ ...identity, managers });
      },
      resourceDone: (token, result) => this.host.resourceDone(token, result),
    });
  }
}

/**
 * The first node signs its own certificate before the cluster object exists, so it always gets the default lifetime.
 */
function foundersCertificate({ subject, publicKey }: RootCertificate, now: Micros): OwnCertificate {
  return { issuedAt: now, expiresAt: now + DEFAULT_CLUSTER_SPEC.certExpiry, issuer: { subject, publicKey } };
}

const AGENT_MESSAGES = new Set([
  'dispatcher.session-message',
  'dispatcher.heartbeat-reply',
  'dispatcher.assignments',
  'dispatcher.refusal',
  'resource.reply',
]);

function sameManagers(a: readonly RemoteManager[], b: readonly RemoteManager[]): boolean {
  return (
    a.length === b.length &&
    a.every((manager, i) => manager.nodeId === b[i]!.nodeId && manager.address === b[i]!.address)
  );
}
