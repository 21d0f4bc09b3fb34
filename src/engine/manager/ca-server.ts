/**
 * The certificate authority. A joining node gets a node object and a certificate with its token's role; a known node
 * gets a certificate with its current role in the store. `swarmkit: ca/server.go IssueNodeCertificate`
 *
 * A request takes two write turns (see `subsystem.ts`). The first marks the node's certificate as pending (`admit` or
 * `renew`), and the second issues it (`sign`). The reply is sent once that is committed.
 *
 * Simplified: a certificate is only a role, dates and an issuer; nothing is signed. New certificates get the lifetime
 * in the current cluster spec, whereas the real CA picks up a change only with the next root or leader.
 */

import type { Micros } from '../../protocol/events.ts';
import type { Wait } from '../../protocol/wait.ts';
import { byId } from '../kernel/by-id.ts';
import { aboutNode } from '../store/concerned.ts';
import { type Cluster, NO_META, type Node, type NodeCertificate, type NodeRole } from '../store/objects.ts';
import { type StoreEvent, type StoreReader, type Transaction, theCluster } from '../store/store.ts';
import { tokenDigestHex } from './ca/root-certificate.ts';
import { issuerOf, ROTATION_INTERVAL, reconcileRotation, unconvergedNodes } from './ca/root-rotation.ts';
import { LOST_LEADERSHIP } from './controlapi/control-errors.ts';
import { DEFAULT_CLUSTER_SPEC } from './controlapi/defaults.ts';
import type { ManagerContext } from './manager-context.ts';
import type { CertificateOutcome, CertificateRequest } from './messages.ts';
import type { Subsystem } from './subsystem.ts';

interface CaState {
  /** The outcomes of turns in progress, by request: a reply, or the node whose certificate is to be signed next. */
  answers: Record<string, CertificateOutcome | { sign: string }>;
  /** True while a root rotation is in progress and its next step is scheduled. */
  rotating: boolean;
  /** When this leader took up the latest rotation. */
  rotatingSince: Micros;
}

const BAD_TOKEN = 'A valid join token is necessary to join this cluster';
/** The TLS error that a client with an expired certificate gets. */
const EXPIRED = 'remote error: tls: expired certificate';

const LOST: CertificateOutcome = { ok: false, message: LOST_LEADERSHIP.message };

/** The write turn for one step of a root rotation. */
const ROTATE = 'rotate';
/**
 * The write turn that signs the requests left by the previous leader. `swarmkit: ca/server.go
 * reconcileNodeCertificates`
 */
const LEFT_OVER = 'left over';

/** The write turn that signs the request recorded in the previous turn. `swarmkit: ca/server.go signNodeCert` */
interface Signing {
  readonly request: CertificateRequest;
  readonly sign: string;
}

export class CaServer implements Subsystem<CaState> {
  readonly name = 'ca';
  readonly state: CaState;
  private readonly context: ManagerContext;

  constructor(context: ManagerContext, state?: CaState) {
    this.context = context;
    this.state = state ?? { answers: byId(), rotating: false, rotatingSince: 0 };
  }

  start(): void {
    if ([...this.context.store.all('node')].some(isPending)) this.context.requestWrite(this.name, LEFT_OVER);
    this.rotate();
  }

  onCommit(events: readonly StoreEvent[]): void {
    for (const event of events) if (event.kind === 'cluster') this.rotate();
  }

  timer(): void {
    this.context.requestWrite(this.name, ROTATE);
  }

  write(transaction: Transaction, data: unknown): void {
    if (data === ROTATE) return this.takeRotationStep(transaction);
    if (data === LEFT_OVER) return this.signLeftOver(transaction);
    const request = isSigning(data) ? data.request : (data as CertificateRequest);
    const { answers } = this.state;
    if (isSigning(data)) answers[keyOf(request)] = this.sign(transaction, data);
    else answers[keyOf(request)] = request.nodeId ? this.renew(transaction, request) : this.admit(transaction, request);
  }

  written(data: unknown, ok: boolean): void {
    if (data === ROTATE || data === LEFT_OVER) return;
    const request = isSigning(data) ? data.request : (data as CertificateRequest);
    const outcome = (ok && this.state.answers[keyOf(request)]) || LOST;
    delete this.state.answers[keyOf(request)];
    if ('sign' in outcome) this.context.requestWrite(this.name, { request, sign: outcome.sign });
    else this.context.answer(request, 'ca.reply', { ...outcome, joinRequest: request.joinRequest }, { ok: outcome.ok });
  }

  // ---- root rotation

  /** Takes the first step of a rotation that has just begun or was left by an earlier leader. */
  private rotate(): void {
    if (this.state.rotating || !this.cluster().rootRotation) return;
    this.state.rotating = true;
    this.state.rotatingSince = this.context.now;
    this.context.requestWrite(this.name, ROTATE);
  }

  /** Reports the nodes that hold up a rotation, because they are Down. */
  waits(): Wait[] {
    if (!this.state.rotating || !this.cluster().rootRotation) return [];
    const fields = { reason: 'root-rotation', count: 1, since: this.state.rotatingSince, until: null } as const;
    return unconvergedNodes(this.context.store, this.cluster())
      .filter(({ status }) => status.state === 'down')
      .map((node) => ({ ...aboutNode(node), ...fields, setting: null }));
  }

  private takeRotationStep(transaction: Transaction): void {
    this.state.rotating = reconcileRotation(transaction, this.cluster(transaction), this.context);
    if (this.state.rotating) this.context.schedule(this.name, ROTATION_INTERVAL, ROTATE);
  }

  // ---- certificates

  private admit(transaction: Transaction, request: CertificateRequest): CertificateOutcome | { sign: string } {
    const cluster = this.cluster(transaction);
    // A token is `SWMTKN-1-<digest of the root certificate>-<secret>`.
    if (request.token !== '' && request.token.split('-').at(-2) !== cluster.rootCa.digest)
      return {
        ok: false,
        message: `remote CA does not match fingerprint. Expected: ${tokenDigestHex(request.token)}`,
        final: 'plain',
      };
    if (request.distrust) return { ok: false, message: request.distrust, final: 'plain' };
    const role = roleOf(request.token, cluster);
    if (!role) return { ok: false, message: BAD_TOKEN, final: 'InvalidArgument' };
    const id = this.context.newId(`node ${request.hostname}`);
    const node: Node = {
      kind: 'node',
      id,
      meta: NO_META,
      spec: { annotations: { name: '', labels: {} }, desiredRole: role, availability: request.availability },
      description: null,
      status: { state: 'unknown', message: '', address: '' },
      role,
      certificate: { ...this.certificate(role, cluster), state: 'pending' },
      attachments: {},
    };
    transaction.create(node);
    this.context.begin('node.joined', [`node:${id}`, `machine:${request.hostname}`], {
      hostname: request.hostname,
      role,
    });
    return { sign: id };
  }

  private renew(transaction: Transaction, request: CertificateRequest): CertificateOutcome | { sign: string } {
    const node = transaction.get('node', request.nodeId);
    if (!node) return { ok: false, message: `node ${request.nodeId} not found when attempting to renew certificate` };
    if (node.certificate.expiresAt <= this.context.wallClock) return { ok: false, message: EXPIRED };
    transaction.update({ ...node, certificate: { ...node.certificate, state: 'pending' } });
    return { sign: node.id };
  }

  private sign(transaction: Transaction, { request, sign: id }: Signing): CertificateOutcome {
    const node = transaction.get('node', id);
    if (!node) return { ok: false, message: `node ${id} not found when attempting to renew certificate` };
    const cluster = this.cluster(transaction);
    const signed: Node = { ...node, certificate: this.certificate(node.role, cluster) };
    transaction.update(signed);
    if (request.nodeId)
      this.context.begin('node.certificate', [`node:${id}`, `machine:${request.hostname}`], {
        hostname: request.hostname,
        role: node.role,
        expiresAt: signed.certificate.expiresAt,
        newRoot: cluster.rootRotation !== null,
      });
    return this.granted(signed, cluster);
  }

  /** These get no reply: a node that still needs its certificate asks again. */
  private signLeftOver(transaction: Transaction): void {
    for (const node of [...transaction.all('node')].filter(isPending))
      transaction.update({ ...node, certificate: this.certificate(node.role, this.cluster(transaction)) });
  }

  private certificate(role: NodeRole, cluster: Cluster): NodeCertificate {
    const { wallClock: now } = this.context;
    const expiry = cluster.spec.certExpiry || DEFAULT_CLUSTER_SPEC.certExpiry;
    return { role, issuedAt: now, expiresAt: now + expiry, state: 'issued' };
  }

  private granted(node: Node, cluster: Cluster): CertificateOutcome {
    return {
      ok: true,
      nodeId: node.id,
      role: node.role,
      issuedAt: node.certificate.issuedAt,
      expiresAt: node.certificate.expiresAt,
      issuer: issuerOf(cluster),
      managers: this.context.members().map(({ nodeId, address }) => ({ nodeId, address })),
      rootCa: cluster.rootCa,
    };
  }

  private cluster(reader: StoreReader = this.context.store): Cluster {
    const cluster = theCluster(reader);
    if (!cluster) throw new Error('ca: no cluster object');
    return cluster;
  }
}

function keyOf({ origin, joinRequest }: CertificateRequest): string {
  return `${origin}/${joinRequest}`;
}

function isPending({ certificate }: Node): boolean {
  return certificate.state === 'pending';
}

function isSigning(data: unknown): data is Signing {
  return typeof data === 'object' && data !== null && 'sign' in data;
}

function roleOf(token: string, { joinTokens }: Cluster): NodeRole | null {
  if (token === joinTokens.manager) return 'manager';
  return token === joinTokens.worker ? 'worker' : null;
}
