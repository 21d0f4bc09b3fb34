/** Importing this loads all lessons as one file, for code that may read any of them at any time, such as an assignment's. */
import { addLesson } from './course.ts';
import { lessonSources } from './course-sources.ts';

for (const [id, source] of lessonSources) addLesson(id, source);

export { courseSource } from './course.ts';
