/** Reads the scenes and talks that come with Swarmscope from their files. */
import { readDocument } from '../../content/locales/documents.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { readTalk } from '../../course/talks/read-talk.ts';
import { SCENE_IDS, type Scene } from '../../course/talks/scene.ts';
import { TALK_IDS, type Talk } from '../../course/talks/talk.ts';

export function shippedScenes(language = 'en'): Scene[] {
  return SCENE_IDS.map((id) => readMarkdownLesson(readDocument(`src/content/talks/scenes/en/${id}.md`, language), id));
}

export function shippedTalks(language = 'en'): Talk[] {
  const scenes = shippedScenes(language);
  return TALK_IDS.map((id) =>
    readTalk(readDocument(`src/content/talks/plans/en/${id}.md`, language), id, (wanted) =>
      scenes.find((scene) => scene.id === wanted),
    ),
  );
}
