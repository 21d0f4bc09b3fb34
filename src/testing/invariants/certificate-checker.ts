/**
 * Checks the certificate authority. A certificate names its node and role and has the configured lifetime. Joining
 * needs a currently valid token. A new root takes over once it has signed every node's certificate, and replaces the
 * join tokens.
 * Source: `docker swarm ca --help`, `docker swarm join-token --help`, `docker swarm update --help` (cert-expiry).
 */
import type { Cluster as World } from '../../engine/cluster.ts';
import type { Cluster, Node } from '../../engine/store/objects.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { Violation } from './violation.ts';

/** The default lifetime of 90 days. */
const USUAL_EXPIRY = 90 * 24 * 3600 * 1_000_000;

export class CertificateChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly world: World;
  /** The number of events before the first check. Nodes that joined by then were not observed joining. */
  private readonly formedBy: number;
  /** Tokens that have been used in a join request. */
  private readonly asked = new Set<string>();

  constructor(world: World, history: CommittedHistory) {
    this.history = history;
    this.world = world;
    this.formedBy = world.executed;
    const deliver = world.hardware.onMessage;
    world.hardware.onMessage = (envelope) => {
      if (envelope.kind !== 'ca.request') return deliver(envelope);
      const { nodeId, token } = envelope.payload as { nodeId?: string; token?: string };
      if (nodeId === '' && token !== undefined) this.asked.add(token);
      deliver(envelope);
    };
  }

  before({ writer, changes }: CommittedEntry): void {
    const [cluster] = this.history.tables.cluster.values();
    if (!cluster) return;
    for (const { kind, action, object, old } of changes) {
      if (kind === 'node' && writer === 'ca') {
        if (action === 'create') this.checkJoin(object as Node, cluster);
        else if (action === 'update') checkCertificate(object as Node, old as Node, cluster);
      }
      if (kind === 'cluster' && action === 'update') this.checkRoot(object as Cluster, old as Cluster);
    }
  }

  private checkJoin({ id, role }: Node, { joinTokens }: Cluster): void {
    if (this.asked.has(joinTokens[role]) || this.world.executed === this.formedBy) return;
    throw new Violation('N8 tokens', `node ${id} joins as a ${role}, and nobody has shown the token for that`);
  }

  private checkRoot(cluster: Cluster, { rootCa, rootRotation, joinTokens }: Cluster): void {
    const { worker, manager } = cluster.joinTokens;
    for (const token of [worker, manager])
      if (token.split('-')[2] !== cluster.rootCa.digest)
        throw new Violation('N8 tokens', `token ${token} is not for the root certificate that the swarm has`);
    if (cluster.rootCa.digest === rootCa.digest) return;
    const wrong = (what: string): Violation =>
      new Violation('N8 root certificate', `the swarm has a new root, ${what}`);
    if (cluster.rootCa.digest !== rootRotation?.to.digest) throw wrong('which is not the one that it was getting');
    if (worker === joinTokens.worker || manager === joinTokens.manager) throw wrong('and old tokens');
    for (const { id, description } of this.history.tables.node.values())
      if (description?.tls?.issuer.publicKey !== cluster.rootCa.publicKey)
        throw wrong(`and ${description?.hostname ?? id} has a certificate by another one`);
  }
}

function checkCertificate({ id, role, certificate, description }: Node, old: Node, { spec }: Cluster): void {
  if (certificate.state !== 'issued' || certificate.issuedAt === old.certificate.issuedAt) return;
  const name = description?.hostname ?? id;
  if (certificate.role !== role)
    throw new Violation('N8 certificates', `${name} is a ${role}, and gets a certificate as ${certificate.role}`);
  const incarnation = certificate.expiresAt - certificate.issuedAt;
  const expiry = spec.certExpiry || USUAL_EXPIRY;
  if (incarnation !== expiry)
    throw new Violation(
      'N8 certificates',
      `${name} gets a certificate for ${incarnation / 1e6} s, not ${expiry / 1e6} s`,
    );
}
