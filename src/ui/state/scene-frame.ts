/** The URL and the messages of an embed that plays a lesson as a scene. */
import { parameterIn } from './requested-session.ts';

/** The first and the last of a lesson's steps, counted from 0. */
export type Chapters = readonly [first: number, last: number];

/** A frame of Swarmscope's own dialogs makes a picture of each chapter, or one video, and sends that to its parent. */
export type FrameExport = 'pictures' | 'video';

export type FrameMessage =
  | { swarmscope: 'export-progress'; progress: { share?: number; seconds?: number } }
  | { swarmscope: 'exported'; files: File[] }
  | { swarmscope: 'export-failed'; reason: string };

export function frameQuery([first, last]: Chapters, options: { loop?: boolean; exports?: FrameExport }): string {
  const chapters = first === last ? `${first + 1}` : `${first + 1}-${last + 1}`;
  const { loop, exports } = options;
  return `?embed=stage&chapters=${chapters}${loop ? '&loop' : ''}${exports ? `&export=${exports}` : ''}`;
}

/** Reads `chapters=2-4` or `chapters=2`. Without it, returns all. Returns null for chapters that the lesson lacks. */
export function chaptersIn(search: string, count: number): Chapters | null {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(parameterIn(search, 'chapters') ?? `1-${count}`) ?? [];
  const [from, to] = [Number(first), Number(last)];
  return from >= 1 && from <= to && to <= count ? [from - 1, to - 1] : null;
}

export function frameExportIn(search: string): FrameExport | null {
  const wanted = parameterIn(search, 'export');
  return wanted === 'pictures' || wanted === 'video' ? wanted : null;
}
