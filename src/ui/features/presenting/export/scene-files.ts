/** Makes the files of the current scene: a zip of pictures, or a clip. */
import { t } from '@lingui/core/macro';
import { zipSync } from 'fflate';
import type { Scene } from '../../../../course/talks/scene.ts';
import { usePresenter } from '../presenter-state.ts';
import { FRAME_MS, openClip } from './clip-encoder.ts';
import { sceneSize, withSceneCamera } from './scene-camera.ts';
import { type Job, walkScene } from './walk-scene.ts';

const PICTURE_PIXELS = 1920;
const REST_MS = 4000;
/** A stalled page must not freeze the clip. */
const MAX_FRAME_MS = 600;
/** Tiles and highlights move in real time, also while virtual time is paused. */
const SETTLE_MS = 600;

const delay = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export async function scenePictures(job: Job): Promise<File> {
  const { title, steps } = currentScene();
  const files: [string, Uint8Array][] = [];
  await withSceneCamera(sceneSize(PICTURE_PIXELS), (capture) =>
    walkScene(job, {
      async onRest({ step, phase }) {
        await delay(SETTLE_MS);
        const picture = await capture();
        const png = await new Promise<Blob | null>((resolve) => picture.toBlob(resolve));
        if (!png) throw new Error(t`The browser cannot create an image of this size.`);
        const number = String(files.length + 1).padStart(2, '0');
        const kind = steps[step]!.predict ? { before: t`Question`, after: t`Answer` }[phase] : '';
        files.push([
          fileName(`${number} ${kind} ${steps[step]!.title}`, 'png'),
          new Uint8Array(await png.arrayBuffer()),
        ]);
      },
    }),
  );
  const zip = zipSync(Object.fromEntries(files), { level: 0 });
  return new File([zip], fileName(`swarmscope ${title}`, 'zip'), { type: 'application/zip' });
}

export async function sceneClip(job: Job): Promise<File> {
  const { title } = currentScene();
  const clip = await openClip(sceneSize);
  try {
    await withSceneCamera(clip.size, (capture) =>
      walkScene(job, {
        async onRest() {
          await delay(SETTLE_MS);
          await clip.add(await capture(), REST_MS);
        },
        async onPlaying() {
          const began = performance.now();
          // A capture blocks the page, which needs time to play the step.
          await delay(FRAME_MS / 2);
          const [frame] = await Promise.all([capture(), delay(FRAME_MS / 2)]);
          await clip.add(frame, Math.min(MAX_FRAME_MS, performance.now() - began));
        },
      }),
    );
  } catch (error) {
    await clip.discard?.();
    throw error;
  }
  return new File([await clip.finish()], fileName(`swarmscope ${title}`, clip.extension), { type: clip.type });
}

function currentScene(): Scene {
  const { talk, positions, at } = usePresenter.getState();
  const stop = talk?.stops[positions[at]!.stop];
  if (stop?.kind !== 'scene') throw new Error(t`The presenter has left the scene.`);
  return stop.scene;
}

function fileName(text: string, extension: string): string {
  const words = text.slice(0, 70).match(/[\p{L}\p{N}]+/gu) ?? [];
  return `${words.join('-').toLowerCase()}.${extension}`;
}
