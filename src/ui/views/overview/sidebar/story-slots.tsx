/** Large slots for the services that the story is about. They stand under the list, whose buttons must hold still. */
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useCluster } from '../../../state/cluster-store.ts';
import { withoutStack } from '../../canvas/short-names.ts';
import { SlotStrip } from './slot-strip.tsx';
import { storyServices } from './slots.ts';

export const STORY_SLOTS_HEIGHT = 26;

export function StorySlots({ most }: { most: number }): JSX.Element[] {
  const services = useCluster(useShallow(({ snapshot }) => (snapshot ? storyServices(snapshot).slice(0, most) : [])));
  return services.map((service) => (
    <div
      key={service.id}
      data-story-slots={service.name}
      className="flex flex-none flex-wrap items-center gap-x-2 px-1.5"
    >
      <b className="text-small leading-tight wrap-anywhere">{withoutStack(service)}</b>
      <div className="grow" style={{ flexBasis: service.desired * 18 }}>
        <SlotStrip service={service} place="below" isInCard />
      </div>
    </div>
  ));
}
