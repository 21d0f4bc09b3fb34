/** The latest deployment ignored keys of its file, found variables unset, or left services behind. */
import { withDefaultTag, withoutDigest } from '../../../docker/image-reference.ts';
import { DIFFERENCES } from '../../../protocol/command-report.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { type Rule, serviceSubject } from '../rule.ts';

export const stackDiffers: Rule<'stack-differs'> = (situation) => {
  const { snapshot } = situation;
  const file = snapshot.commands?.file;
  if (!file?.differences) return [];
  const { stack, differences, at = 0, after = 0 } = file;
  // Report one note for each kind of difference (`is`), under the first service that has it.
  return DIFFERENCES.flatMap((is) => {
    const current = differences.flatMap((one) => {
      const service = one.is === is && situation.serviceWithId(one.service);
      if (!service) return [];
      // A later update may have supplied the values.
      const isOutdated = is === 'unset' && (situation.historyOf(service)?.specChanged?.id ?? 0) > after;
      // `build` has done its work if the service runs the result.
      const names = one.names.filter(
        (name) => is !== 'ignored' || name !== 'build' || !runsOwnBuild(service, snapshot),
      );
      return isOutdated || (is === 'ignored' && names.length === 0) ? [] : { service, names };
    });
    if (!current[0]) return [];
    const names = [...new Set(current.flatMap((one) => one.names))];
    const figures = { is, stack, names, services: current.map(({ service }) => service.name) };
    return { severity: 'note', subject: serviceSubject(current[0].service), key: is, since: at, figures };
  });
};

/** Returns true if the service's image was built here and pushed. Only such an image has a digest. */
function runsOwnBuild({ image }: ServiceView, { machines, pushedImages = [] }: Snapshot): boolean {
  const wanted = withDefaultTag(withoutDigest(image));
  return [...pushedImages, ...machines.flatMap(({ builtImages = [] }) => builtImages)].some(
    ({ name, digest }) => digest !== undefined && (withDefaultTag(name) === wanted || image.endsWith(`@${digest}`)),
  );
}
