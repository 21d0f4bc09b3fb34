/** Exports the scene (scripted demo) that is being presented, as a zip of pictures or as a video clip. */
import { t } from '@lingui/core/macro';
import { zipSync } from 'fflate';
import type { Scene } from '../../../../course/talks/scene.ts';
import { slugOf } from '../../../../lib/slug.ts';
import type { ExportJob } from '../../../components/export-job.tsx';
import { exportClip } from '../../../views/shared/export/export-clip.ts';
import { pngOf, stageCanvas, stillPng } from '../../../views/shared/export/still.ts';
import { usePresenter } from '../presenter-state.ts';
import { walkScene } from './walk-scene.ts';

const PICTURE_SIZE_PX = 1920;

export async function scenePictures(job: ExportJob): Promise<File> {
  const { title, steps } = currentScene();
  const files: [string, Uint8Array][] = [];
  await walkScene(job, {
    async holdStill({ step, phase }) {
      const png = await stillPng(PICTURE_SIZE_PX);
      const number = String(files.length + 1).padStart(2, '0');
      const kind = steps[step]!.predict ? { before: t`Question`, after: t`Answer` }[phase] : '';
      const name = slugOf(`${number} ${kind} ${steps[step]!.title}`);
      files.push([`${name}.png`, new Uint8Array(await png.arrayBuffer())]);
    },
  });
  const zip = zipSync(Object.fromEntries(files), { level: 0 });
  return new File([zip], `${slugOf(`swarmscope ${title}`)}.zip`, { type: 'application/zip' });
}

/** Returns a picture of the cluster at the end of each step. */
export async function stepPictures(job: ExportJob): Promise<File[]> {
  const files: File[] = [];
  await walkScene(job, {
    async holdStill({ step, phase }) {
      if (phase === 'after') files.push(new File([await pngOf(await stageCanvas(PICTURE_SIZE_PX))], `${step + 1}.png`));
    },
  });
  return files;
}

export function sceneClip(job: ExportJob): Promise<File> {
  const name = slugOf(`swarmscope ${currentScene().title}`);
  return exportClip(name, job, (writer) => walkScene(job, writer));
}

function currentScene(): Scene {
  const { talk, positions, at } = usePresenter.getState();
  const stop = talk?.stops[positions[at]!.stop];
  if (stop?.kind !== 'scene') throw new Error(t`The presenter has left the scene.`);
  return stop.scene;
}
