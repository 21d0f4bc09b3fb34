/**
 * Finds the CPU time that a container's requests take. A service's label applies to its running tasks at once, because a
 * cost is an assumption about the program, and a restart would lose the tasks' data.
 */
import { LABEL_PREFIX } from '../../docker/behaviour/labels.ts';
import { SETTINGS } from '../../docker/behaviour/settings.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Service } from '../store/objects.ts';
import { type Container, SERVICE_ID } from './container.ts';

/** By service id. A service stays listed when its label is removed, because its containers keep their copy. */
export type ServiceCosts = Readonly<Record<string, Micros>>;

type Labels = Readonly<Record<string, string>>;

const LABEL = `${LABEL_PREFIX}cpu`;

function costIn(labels: Labels | undefined): Micros | null {
  const text = labels?.[LABEL];
  return text === undefined ? null : SETTINGS.cpu.parse(text);
}

export function costOf({ config: { labels } }: Container, costs: ServiceCosts | undefined): Micros {
  return costs?.[labels[SERVICE_ID] ?? ''] ?? costIn(labels) ?? 0;
}

/** A container label overrides the service's, which overrides the image's. */
export function serviceCosts(
  services: Iterable<Service>,
  imageLabels: (image: string) => Labels | undefined,
  before: ServiceCosts,
): ServiceCosts {
  const costs: Record<string, Micros> = {};
  for (const { id, spec } of services) {
    const { labels, image } = spec.task.container;
    const own = costIn(spec.annotations.labels);
    if (own !== null || id in before) costs[id] = costIn(labels) ?? own ?? costIn(imageLabels(image)) ?? 0;
  }
  return costs;
}
