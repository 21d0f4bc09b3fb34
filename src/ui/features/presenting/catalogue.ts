/** Loads the built-in scenes (scripted demos of a cluster) and talks (scenes and slides) in the page's language. */

import { readMarkdownLesson } from '../../../course/format/markdown/read-markdown.ts';
import { type LessonSummary, lazySummary } from '../../../course/format/markdown/read-summary.ts';
import { readTalk } from '../../../course/talks/read-talk.ts';
import { SCENE_IDS, type Scene } from '../../../course/talks/scene.ts';
import { TALK_IDS, type Talk } from '../../../course/talks/talk.ts';

const files = import.meta.glob<string>('../../../content/talks/*/en/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const fileOf = (folder: 'scenes' | 'plans', id: string): string | undefined =>
  files[`../../../content/talks/${folder}/en/${id}.md`];

export const sceneSource = (id: string): string | undefined => fileOf('scenes', id);
export const talkSource = (id: string): string | undefined => fileOf('plans', id);

export const sceneSummaries: readonly LessonSummary[] = SCENE_IDS.map((id) => lazySummary(sceneSource(id)!, id));

export function sceneWithId(id: string): Scene | undefined {
  const source = sceneSource(id);
  return source === undefined ? undefined : readMarkdownLesson(source, id);
}

let talks: readonly Talk[] | undefined;

/** The talks are parsed on first use, because a link to one scene needs none of them. */
export function builtInTalks(): readonly Talk[] {
  talks ??= TALK_IDS.map((id) => readTalk(talkSource(id)!, id, sceneWithId));
  return talks;
}
