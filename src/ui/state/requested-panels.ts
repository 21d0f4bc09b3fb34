/** Stores the panels that a lesson's step asks for, or null outside a lesson. Views open them on each new list. */
import { create } from 'zustand';
import type { LessonPanel } from '../../course/format/lesson.ts';

export const useRequestedPanels = create<{ panels: readonly LessonPanel[] | null }>()(() => ({ panels: null }));

export const requestPanels = (panels: readonly LessonPanel[] | null): void => useRequestedPanels.setState({ panels });
