/** The snapshot's account of what runs in a container in place of the image's real software. */
import { behaviourLabels, LABEL_PREFIX, settingNamed } from '../../docker/behaviour/labels.ts';
import type { ContainerView } from '../../protocol/snapshot.ts';
import type { Container } from './container.ts';

export function behaviourView(
  container: Container,
  isStandIn: boolean,
): Pick<ContainerView, 'standIn' | 'standInPorts' | 'behaviour'> {
  const behaviour = Object.entries(behaviourLabels(container.config.labels))
    .filter(([key]) => !settingNamed(key.slice(LABEL_PREFIX.length))?.isPassive)
    .map(([key, value]) => `${key.slice(LABEL_PREFIX.length)}: ${value}`);
  return {
    ...(isStandIn && { standIn: true, standInPorts: container.listening.map(({ port }) => port) }),
    ...(behaviour.length > 0 && { behaviour }),
  };
}
