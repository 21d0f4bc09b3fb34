/**
 * An image was rebuilt, but tasks still run the old one. A new task template ends the note, even if it has not brought
 * the image.
 */
import { isRunning } from '../../facts/situation/task-index.ts';
import { type Rule, serviceSubject } from '../rule.ts';

export const imageRebuilt: Rule<'image-rebuilt'> = (situation) =>
  (situation.snapshot.commands?.rebuilt ?? []).flatMap(({ serviceId, image, tasks, host, at, after }) => {
    const service = situation.serviceWithId(serviceId);
    if (!service || service.updateStatus?.state === 'updating') return [];
    const { specChanged, changed } = situation.historyOf(service) ?? {};
    const stillRuns = tasks.map((id) => situation.tasks.get(id)).some((task) => task && isRunning(task));
    if (!stillRuns || (specChanged?.id ?? 0) > after) return [];
    // An update that changed nothing was an attempt to roll the image out, so the note is new again.
    const isRetried = changed && changed.id > after && !changed.changes?.replicas;
    return {
      severity: 'note',
      subject: serviceSubject(service),
      key: image,
      since: isRetried ? changed : at,
      figures: { image, node: host, isRetried: Boolean(isRetried) },
    };
  });
