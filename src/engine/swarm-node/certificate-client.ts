/**
 * Gets a node's certificate from the managers' CA: with a token when the node joins, and again when the certificate ages, the
 * role changes or the root is rotated. Source: `swarmkit: ca/certificates.go`, `ca/renewer.go`.
 */
import type { Micros } from '../../protocol/events.ts';
import type { SessionEnd } from '../../protocol/reasons.ts';
import { MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import type { DaemonEnvironment } from '../hardware/daemon-part.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { swarmId } from '../kernel/ids.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import type { CertificateReply, CertificateRequest } from '../manager/messages.ts';
import { hostOf, portOf } from '../manager/raft-node.ts';
import type { Node, RootCertificate } from '../store/objects.ts';
import { grantError, managerError } from './certificate-dates.ts';
import { backoff, certificateOf, renewalDelay } from './node-certificate.ts';
import { REQUEST_TIMEOUT, RETRY, SwarmNodePart } from './swarm-node-part.ts';
import type { Identity, SwarmNodeState } from './swarm-node-state.ts';

/** `swarmkit: ca/certificates.go DownloadRootCA, RequestAndSaveNewCertificates`: five tries, each followed by a pause. */
const JOIN_TRIES = 5;
const JOIN_RETRY: Micros = seconds(2);
/** `swarmkit: ca/renewer.go RenewTLSExponentialBackoff` */
const RENEWAL_BACKOFF = { base: seconds(5), factor: seconds(5), max: seconds(3600) };
/** `swarmkit: node/node.go`: the pause before a new certificate is requested. */
const RENEWAL_PAUSE: Micros = milliseconds(500);

/** The swarm node, as its certificate client sees it. */
export interface CertificateOwner {
  controlAvailable(): boolean;
  /** Called when a joining node has received and saved its first certificate. */
  admitted(identity: Identity): void;
  failJoin(message: string): void;
  /** Called when a renewed certificate has a different role. */
  roleChanged(reply: Extract<CertificateReply, { ok: true }>): void;
  /** Makes the agent, if one runs, open a new session that reports the new TLS info. */
  reregister(reason: SessionEnd): void;
}

export class CertificateClient extends SwarmNodePart {
  private readonly node: CertificateOwner;

  constructor(environment: DaemonEnvironment, state: SwarmNodeState, node: CertificateOwner) {
    super(environment, state);
    this.node = node;
  }

  /** Asks a manager for a certificate, for a join or a renewal. The timeout repeats the request if no reply comes. */
  request(): void {
    const { joining, identity } = this.state;
    const attempt = ++this.state.certificateAttempt;
    const address = joining && this.pickAddress(joining.addresses);
    const to = joining ? this.joinTarget(address) : this.authority();
    const port = address ? portOf(address) : MANAGER_PORT;
    if (joining) joining.request = swarmId(this.kernel.random('join-requests'));
    const manager = joining && to && this.loadIdentity(to.name);
    const distrust = manager && managerError(manager, this.wallClock);
    const request: CertificateRequest = {
      origin: this.machine,
      joinRequest: joining?.request ?? '',
      token: joining?.token ?? '',
      nodeId: joining ? '' : (identity?.nodeId ?? ''),
      hostname: this.machine,
      availability: joining?.availability ?? 'active',
      ...(distrust && { distrust }),
    };
    if (to) this.dial(to.name, 'ca.request', request, port);
    this.schedule(REQUEST_TIMEOUT, 'swarm.certificate-timeout', { attempt });
  }

  /** Returns the machine at a join address. A loopback address means the joining host, where no manager listens. */
  private joinTarget(address: string | null): { name: string } | undefined {
    const isLoopback = /^(127\.|0\.0\.0\.0:)/.test(address ?? '') && !this.kernel.earlier.includes('endlessJoins');
    return isLoopback ? { name: this.machine } : this.machineAt(address);
  }

  /** Chooses the manager to ask for a new certificate: the local one, or else one of the others. */
  private authority(): { name: string } | undefined {
    const { identity } = this.state;
    if (!identity) return undefined;
    if (this.node.controlAvailable()) return { name: this.machine };
    const others = identity.managers.filter(({ nodeId }) => nodeId !== identity.nodeId);
    return this.machineAt(this.pickAddress(others.map(({ address }) => address)));
  }

  /** Handles a request that found nobody listening. */
  refused(envelope: Envelope): void {
    if (this.state.pending?.kind === 'join' && this.state.joining) {
      const at = `${hostOf(this.state.joining.addresses[0] ?? '')}:${envelope.port}`;
      this.joinRefused(
        `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp ${at}: connect: connection refused"`,
      );
    } else this.schedule(RETRY, 'swarm.certificate');
  }

  /** Ignores the reply to an earlier join or identity. In SwarmKit it would have ended with its connection. */
  handleReply(reply: CertificateReply): void {
    const { joining, identity } = this.state;
    if (reply.joinRequest !== (joining ? joining.request : '')) return;
    if (!joining && reply.ok && reply.nodeId !== identity?.nodeId) return;
    this.state.certificateAttempt++;
    if (this.state.joining) this.admitted(reply);
    else if (this.state.renewing) this.renewed(reply);
  }

  private admitted(reply: CertificateReply): void {
    const { joining } = this.state;
    if (!joining) return;
    if (!reply.ok) {
      if (reply.final && !(reply.final === 'Unknown' && this.kernel.earlier.includes('lenientJoins')))
        this.joinRefused(
          reply.final === 'plain' ? reply.message : `rpc error: code = ${reply.final} desc = ${reply.message}`,
        );
      else this.schedule(RETRY, 'swarm.certificate');
      return;
    }
    const invalid = grantError(reply.nodeId, reply, this.wallClock);
    if (invalid) return this.node.failJoin(invalid);
    if (this.isDiskFull) return this.node.failJoin(this.noSpaceText());
    this.state.joining = null;
    const identity: Identity = {
      nodeId: reply.nodeId,
      role: reply.role,
      advertise: joining.advertise,
      raftId: '',
      managers: reply.managers,
      rootCa: reply.rootCa,
      certificate: certificateOf(reply),
      unlockKey: '',
    };
    this.saveIdentity(identity);
    this.scheduleRenewal();
    this.node.admitted(identity);
  }

  /** Retries a rejected join a few times before giving up. */
  private joinRefused(message: string): void {
    if (++this.state.joining!.refusals >= JOIN_TRIES) this.schedule(JOIN_RETRY, 'swarm.join-refused', { message });
    else this.schedule(JOIN_RETRY, 'swarm.certificate');
  }

  /**
   * Starts a renewal if the node's object has a different role or asks for a rotation. That also ends the backoff after
   * a failed renewal, which may be long. `swarmkit: ca/renewer.go Renew`
   */
  nodeChanged(node: Node): void {
    const { identity, renewing, failedRenewal, certificateAttempt, reportedRole } = this.state;
    this.state.reportedRole = node.role;
    // Leaves a renewal in progress alone, unless it is backing off after a failure.
    if (!identity || (renewing && failedRenewal !== certificateAttempt)) return;
    const isNewRole = node.role !== identity.role && !(renewing && node.role === reportedRole);
    if (!isNewRole && node.certificate.state !== 'rotate') return;
    this.state.renewing = true;
    this.state.certificateAttempt++;
    this.schedule(RENEWAL_PAUSE, 'swarm.certificate');
  }

  /** Schedules the renewal at a random time between half and four fifths of the certificate's lifetime. */
  scheduleRenewal(): void {
    const { certificate } = this.state.identity!;
    const delay = renewalDelay(certificate, this.wallClock, this.kernel.random(`renewals.${this.machine}`));
    this.schedule(delay, 'swarm.certificate', { renews: certificate.issuedAt });
  }

  /** Renews the certificate, unless there is already a newer one. */
  renewalDue(issuedAt: Micros): void {
    const { identity, renewing } = this.state;
    if (!identity || renewing || identity.certificate.issuedAt !== issuedAt) return;
    this.state.renewing = true;
    this.begin('certificate.due', { expiresAt: identity.certificate.expiresAt }, identity.nodeId);
    this.request();
  }

  private renewed(reply: CertificateReply): void {
    const { identity } = this.state;
    if (!identity) return;
    // A certificate that cannot be saved is not used. `swarmkit: ca/certificates.go RequestAndSaveNewCertificates`
    if (!reply.ok || this.isDiskFull) {
      const rng = this.kernel.random(`renewals.${this.machine}`);
      const attempt = (this.state.failedRenewal = this.state.certificateAttempt);
      const wait = backoff(RENEWAL_BACKOFF, ++this.state.renewalFailures, rng);
      return void this.schedule(wait, 'swarm.certificate-timeout', { attempt });
    }
    this.state.renewing = false;
    this.state.renewalFailures = 0;
    const certificate = certificateOf(reply);
    const isNewIssuer = certificate.issuer.publicKey !== identity.certificate.issuer.publicKey;
    this.saveIdentity({ ...identity, certificate });
    this.scheduleRenewal();
    if (reply.role !== identity.role) this.node.roleChanged(reply);
    if (isNewIssuer) this.node.reregister({ code: 'certificate-changed' });
  }

  /** Adopts the managers' root certificate if it has changed. */
  rootCaChanged(rootCa: RootCertificate): void {
    const { identity } = this.state;
    if (!identity || identity.rootCa.publicKey === rootCa.publicKey) return;
    this.saveIdentity({ ...identity, rootCa });
    this.begin('certificate.root', { digest: rootCa.digest }, identity.nodeId);
    this.node.reregister({ code: 'root-changed' });
  }
}
