/** The props of each dialog that hands out a lesson. */
import type { Lesson } from '../../../course/format/lesson.ts';
import type { Chapters } from '../../state/scene-frame.ts';

export interface ExitProps {
  /** The lesson as it may leave. */
  lesson: Lesson;
  /** Its file. */
  file: string;
  /** The chapters to propose. */
  chapters: Chapters;
  onClose(): void;
}
