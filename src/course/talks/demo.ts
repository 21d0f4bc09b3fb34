/** Turns a teacher's own lesson into a scene (`scene.ts`), in which each press plays one step. */
import type { Lesson } from '../format/lesson.ts';
import { LAYERS } from '../format/page-parts.ts';
import { recordingOf } from '../format/recording.ts';
import type { Scene } from './scene.ts';

export function demoOf(lesson: Lesson): Scene {
  const steps = lesson.steps.map((step) => ({ ...step, show: [...LAYERS, ...(step.show ?? [])] }));
  return { ...lesson, steps, awaitsCommands: true, ...(lesson.isLecture && { recording: recordingOf(lesson) }) };
}
