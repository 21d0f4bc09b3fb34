/**
 * Works out what a cluster's CA config means for its root certificate: no change, a newly generated root, or one that
 * the user supplied.
 * `swarmkit: manager/controlapi/ca_rotation.go validateCAConfig`
 *
 * Simplified: external CAs are unreachable from the simulation, and a key is not checked against its certificate.
 */
import { SIMULATION_EPOCH_MS } from '../../kernel/time.ts';
import type { Cluster, ClusterSpec, RootCertificate } from '../../store/objects.ts';
import { crossSigned, givenRootCertificate, newRootCertificate } from '../ca/root-certificate.ts';
import { holdsPrivateKey, normalizePem, readCertificates } from '../ca/x509.ts';
import type { LeaderContext } from '../subsystem.ts';
import { type ControlFailure, invalid } from './control-errors.ts';

type Root = Pick<Cluster, 'rootRotation' | 'lastForcedRotation'>;
type RootResult = { readonly ok: true; readonly value: Root } | ControlFailure;

const YEAR_MS = 365 * 86_400_000;

/** Returns the cluster's root under this spec. A rotation in progress is replaced by a newer one or abandoned. */
export function validateCaConfig(cluster: Cluster, spec: ClusterSpec, leader: LeaderContext): RootResult {
  const certificate = normalizePem(spec.signingCaCert);
  if (spec.signingCaKey !== '' && certificate === '')
    return invalid('if a signing CA key is provided, the signing CA cert must also be provided');
  if (certificate === '') return ok(spec.forceRotate === cluster.lastForcedRotation ? cluster : forced(spec, leader));
  const givenRoot = readGiven(certificate, spec, leader);
  if ('error' in givenRoot) return givenRoot;
  if (certificate === normalizePem(cluster.rootCa.certificate))
    return ok({ rootRotation: null, lastForcedRotation: spec.forceRotate });
  const isCurrentTarget = cluster.rootRotation && certificate === normalizePem(cluster.rootRotation.to.certificate);
  if (isCurrentTarget) return ok({ rootRotation: cluster.rootRotation, lastForcedRotation: spec.forceRotate });
  return ok(rotationTo(givenRoot, spec, leader));
}

function forced(spec: ClusterSpec, leader: LeaderContext): Root {
  const root = newRootCertificate(leader.random('certificates', 'rotation'), unixMs(leader), leader.wallClock);
  return rotationTo(root, spec, leader);
}

function rotationTo(to: RootCertificate, { forceRotate }: ClusterSpec, leader: LeaderContext): Root {
  const cross = crossSigned(leader.random('certificates'), unixMs(leader));
  return { rootRotation: { to, crossSigned: cross }, lastForcedRotation: forceRotate };
}

function readGiven(certificate: string, spec: ClusterSpec, leader: LeaderContext): RootCertificate | ControlFailure {
  const parsed = readCertificates(certificate);
  if (!parsed) return invalid('invalid root certificates: failed to parse certificate PEM data');
  if (spec.signingCaKey !== '' && !holdsPrivateKey(spec.signingCaKey))
    return invalid('malformed private key: failed to parse private key PEM data');
  if (parsed.length !== 1) return invalid('the desired CA certificate cannot contain multiple certificates');
  if (parsed[0]!.notAfter < unixMs(leader) + YEAR_MS) return invalid('CA certificate expires too soon');
  if (spec.signingCaKey === '')
    return invalid(
      'there must be at least one valid, reachable external CA corresponding to the desired CA certificate',
    );
  return givenRootCertificate(certificate, parsed[0]!);
}

function unixMs({ now }: LeaderContext): number {
  return SIMULATION_EPOCH_MS + Math.floor(now / 1000);
}

function ok({ rootRotation, lastForcedRotation }: Root): RootResult {
  return { ok: true, value: { rootRotation, lastForcedRotation } };
}
