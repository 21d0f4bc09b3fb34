/**
 * Finds releases of Traefik that Docker 29 refuses. The simulated daemon is Docker 28, so no experiment shows it.
 * Source: Docker's release notes for 29.0, and Traefik's for 2.11.31 and 3.6.1.
 */
import { t } from '@lingui/core/macro';
import type { Failure } from '../../../protocol/failure-test.ts';
import { type Evidence, failure } from '../evidence.ts';
import { type Subject, writtenImage } from '../subjects.ts';
import { isGuessed } from './premises.ts';

/** By major version, the first release that negotiates the version of the API. */
const FIRST_FIXED: Readonly<Record<number, { minor: number; patch: number }>> = {
  2: { minor: 11, patch: 31 },
  3: { minor: 6, patch: 1 },
};

/** A tag without a minor version or a patch stands for the newest one. Returns null for any other image. */
function oldTraefik(subject: Subject): { repository: string; major: number } | null {
  const [, repository, ...numbers] =
    /^((?:.*\/)?traefik):v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:[-@]|$)/.exec(writtenImage(subject)) ?? [];
  if (repository === undefined) return null;
  const [major, minor, patch] = numbers.map((one) => Number(one ?? Infinity)) as [number, number, number];
  const fixed = FIRST_FIXED[major];
  const isOld = fixed ? minor < fixed.minor || (minor === fixed.minor && patch < fixed.patch) : major < 2;
  return isOld ? { repository, major } : null;
}

/** Returns a newer image that takes the same options, if there is one. */
export function newerTraefik(subject: Subject): string | null {
  const old = oldTraefik(subject);
  const fixed = old && FIRST_FIXED[old.major];
  return old && fixed ? `${old.repository}:v${old.major}.${fixed.minor}` : null;
}

export function oldClients(evidence: Evidence): Failure[] {
  const { baseline } = evidence;
  return baseline.services.flatMap((subject) => {
    if (!subject.isDockerClient || !oldTraefik(subject) || isGuessed('image', subject, baseline)) return [];
    const [{ name }, image] = [subject, writtenImage(subject)];
    return failure(subject, evidence, {
      is: 'requests-failing',
      problem: 'old-docker-api',
      symptom: t`${name} works here, on Docker 28, but finds no service on Docker 29, and answers 404.`,
      cause: t`${image} asks for version 1.24 of Docker's API, which Docker 29 refuses.`,
      remedy: t`Use Traefik 3.6.1 or later, or 2.11.31 or later. Version 1 has other options and labels.`,
      setting: ['image'],
    });
  });
}
