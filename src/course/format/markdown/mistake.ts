/** The errors of lesson files. Their messages are meant for the author. */
import { t } from '@lingui/core/macro';

export class BadLesson extends Error {}

/** A mistake in a Markdown lesson. Lines count from 1. */
export class LessonMistake extends BadLesson {
  readonly line: number;

  constructor(line: number, problem: string) {
    super(t`Line ${line}: ${problem}`);
    this.line = line;
  }
}
