/** Saves an answer as a picture, or its runs as a table. */

import { csvFormatRows } from 'd3-dsv';
import { figureOf, measuresOf } from '../../../diagnosis/what-if/differences.ts';
import type { Variant } from '../../../protocol/what-if.ts';
import { maskPrivateValues } from '../../actions/mask-private-values.ts';
import { downloadBlob, downloadText } from '../../components/download.ts';
import { chosenTexts } from '../../state/sharing-choice.ts';
import { useInquiry } from '../../state/what-if.ts';
import { markupOf, openRenderer } from '../../views/shared/export/markup-image.ts';
import { maskedMarkup, pngOf } from '../../views/shared/export/still.ts';

const SCALE = 2;
/** The picture shows the question, the answer and the chart, however much of it is scrolled out of sight. */
const AS_PICTURE = `[data-not-pictured], [data-question] .lucide { visibility: hidden } [data-pictured] { zoom: 1 }`;

/** The question's commands have run only on copies, so the cluster does not know their private values. */
export async function masked(echoes: string[]): Promise<string[]> {
  const question = { whatIf: useInquiry.getState().inquiry, echoes };
  return (await maskPrivateValues(question, 'work', chosenTexts('what-if-download'))).echoes;
}

const cellOf = (figure: number | null | undefined): string => (figure === null ? 'never' : String(figure ?? ''));

export async function downloadCsv(variants: readonly Pick<Variant, 'name' | 'runs'>[]): Promise<void> {
  const names = await masked(variants.map(({ name }) => name));
  const measures = measuresOf(variants);
  const rows = variants.flatMap(({ runs }, variant) =>
    runs.map((run, index) => [
      names[variant]!,
      String(index + 1),
      ...measures.map((measure) => cellOf(figureOf(run, measure))),
    ]),
  );
  // Without the byte order mark, Excel reads the file in a legacy encoding.
  downloadText('what-if.csv', `\ufeff${csvFormatRows([['variant', 'run', ...measures], ...rows])}\n`, 'text/csv');
}

export async function answerPicture(): Promise<HTMLCanvasElement> {
  const part = document.querySelector<HTMLElement>('[data-pictured]')!;
  const hidden = [...part.querySelectorAll('[data-chart]'), part].map((one) => one.scrollHeight - one.clientHeight);
  const size = { width: part.offsetWidth, height: part.offsetHeight + hidden.reduce((sum, more) => sum + more, 0) };
  const box = { left: '0', top: '0', width: `${size.width}px`, height: `${size.height}px`, background: 'var(--stage)' };
  const markup = await maskedMarkup(markupOf(part, box), masked);
  const image = await (await openRenderer(AS_PICTURE)).image(markup, size);
  const canvas = Object.assign(document.createElement('canvas'), {
    width: SCALE * size.width,
    height: SCALE * size.height,
  });
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}

export async function downloadPicture(canvas: HTMLCanvasElement): Promise<void> {
  downloadBlob('what-if.png', await pngOf(canvas));
}
