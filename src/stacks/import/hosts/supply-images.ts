/** Puts a stack's private images (own registry, login needed, or unknown to Docker Hub) on every host, unless the user chose `missing`. */

import type { ServiceSpec } from '../../../docker/engine-api.ts';
import { REGISTRY_ON_HOST } from '../../../docker/image-reference.ts';
import { parseReference } from '../../../engine/runtime/registry.ts';
import { denialOf } from '../../../engine/runtime/registry-access.ts';
import { mayBePublic } from '../../../images/catalogue/official-names.ts';
import { isPublished } from '../../../images/catalogue/published.ts';
import type { Start } from '../../../protocol/start.ts';
import { addTo, assumed, chosen, type HostNeeds, type Supplied } from './needs.ts';

const OPTIONS = ['present', 'missing'] as const;

export function supplyImages(start: Start, { specs, choices }: HostNeeds): Supplied {
  const users = new Map<string, ServiceSpec[]>();
  for (const spec of specs) {
    const image = spec.TaskTemplate.ContainerSpec?.Image ?? '';
    const reference = parseReference(image);
    // A mistyped name must still fail.
    if (!reference || !isPublished(reference)) continue;
    const { repository } = reference;
    if (REGISTRY_ON_HOST.test(repository) || !mayBePublic(repository) || denialOf(repository, null, { registries: [] }))
      addTo(users, image, spec);
  }
  const assumptions = [...users].map(([image, services]) => {
    const value = chosen(choices, `external:image ${image}`, OPTIONS) ?? 'present';
    return assumed('external', `image ${image}`, value, services, OPTIONS);
  });
  const images = [...users.keys()].filter((_, index) => assumptions[index]!.value === 'present');
  return { start: images.length > 0 ? { ...start, provisions: { ...start.provisions, images } } : start, assumptions };
}
