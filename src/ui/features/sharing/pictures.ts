/** The stage as a picture: PNG as it is on the screen, SVG painted anew by the same lenses, and a video of what its canvases show. */

import { palettes } from '../../look/palette.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { useWorld } from '../../state/world.ts';
import { painted } from '../../views/canvas/painted.ts';
import { SvgBrush } from './svg-brush.ts';

function stage(): HTMLElement {
  const found = document.getElementById('stage');
  if (!found) throw new Error('there is no stage on this page');
  return found;
}

/** None: the lens is drawn as elements of the page, or is being changed. */
function canvases(): HTMLCanvasElement[] {
  return [...document.querySelectorAll<HTMLCanvasElement>('#stage section[data-stage] canvas')];
}

/** The stage as it is now, on its ground. `scale`: of the picture, against the page's pixels. */
export async function stageCanvas(scale = Math.max(2, devicePixelRatio)): Promise<HTMLCanvasElement> {
  await painted();
  const { width, height } = stage().getBoundingClientRect();
  const picture = document.createElement('canvas');
  picture.width = Math.round(width * scale);
  picture.height = Math.round(height * scale);
  const pen = picture.getContext('2d')!;
  pen.fillStyle = palettes[useWorld.getState().theme].stage;
  pen.fillRect(0, 0, picture.width, picture.height);
  const all = canvases();
  for (const canvas of all) pen.drawImage(canvas, 0, 0, picture.width, picture.height);
  if (all.length === 0) pen.drawImage(await imageOf(await stageSvg()), 0, 0, picture.width, picture.height);
  return picture;
}

export async function stagePng(): Promise<Blob> {
  const picture = await stageCanvas();
  return new Promise((resolve, reject) => {
    picture.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('the browser makes no picture of this size'))));
  });
}

/** What the stage shows, as SVG. */
export async function stageSvg(): Promise<string> {
  await painted();
  const { lens, theme, snapshot, start } = useWorld.getState();
  const ground = palettes[theme].stage;
  const title = `${start?.title ?? 'Swarmscope'}, ${((snapshot?.now ?? 0) / 1e6).toFixed(1)} s`;
  const [first] = canvases();
  if (!first) return drawnSvg(ground, title);
  const { width, height } = first.getBoundingClientRect();
  const brushes = [new SvgBrush(width, height), new SvgBrush(width, height)] as const;
  await (lens === 'network' ? paintNetwork(brushes[0], width, height) : paintStage(brushes, width, height));
  const [lower, upper] = brushes;
  const over = upper
    .text('none', title)
    .replace(/^<svg[^>]*>\n<title>.*<\/title>/, '')
    .replace(/<\/svg>$/, '');
  return lower.text(ground, title).replace(/<\/svg>$/, `${renamed(over)}</svg>`);
}

/** Two drawings in one picture: their names must differ. */
const renamed = (svg: string): string => svg.replaceAll(/(id="|url\(#)(clip|pattern)/g, '$1over-$2');

/** A canvas whose brush writes SVG. */
function canvasFor(brush: SvgBrush): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.getContext = (() => brush) as unknown as HTMLCanvasElement['getContext'];
  return canvas;
}

async function paintStage([lower, upper]: readonly [SvgBrush, SvgBrush], width: number, height: number): Promise<void> {
  const { StagePainter } = await import('../../views/canvas/stage-painter.ts');
  const { snapshot, lens, theme, selection, time } = useWorld.getState();
  const painter = new StagePainter(canvasFor(lower), canvasFor(upper), virtualNow, () => {});
  // The Raft lens and the painting of links come on a turn of their own.
  await import('../../views/canvas/raft-lens.ts');
  await new Promise((resolve) => setTimeout(resolve, 0));
  painter.update({
    snapshot,
    lens: lens === 'raft' ? lens : 'cluster',
    theme,
    selection,
    picked: [],
    hover: null,
    focus: null,
    reducedMotion: false,
    playing: time.playing,
    rate: time.rate,
  });
  painter.resize(width, height, 1);
  painter.dispose();
}

async function paintNetwork(brush: SvgBrush, width: number, height: number): Promise<void> {
  const { NetworkPainter } = await import('../../views/network/network-painter.ts');
  const painter = new NetworkPainter(canvasFor(brush));
  painter.resize(width, height, 1);
  await new Promise((resolve) => requestAnimationFrame(resolve));
  await new Promise((resolve) => requestAnimationFrame(resolve));
  painter.dispose();
}

const copied = [
  ...['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'opacity', 'font-family', 'font-size'],
  ...['font-weight', 'text-anchor', 'dominant-baseline'],
];

/** A lens that is SVG already: with the looks that the page's style gives it. */
function drawnSvg(ground: string, title: string): string {
  const area = (svg: Element): number => svg.getBoundingClientRect().width * svg.getBoundingClientRect().height;
  const from = [...stage().querySelectorAll('svg')].sort((a, b) => area(b) - area(a))[0];
  if (!from) throw new Error('there is nothing to be seen on the stage');
  const copy = from.cloneNode(true) as SVGSVGElement;
  const originals = [from, ...from.querySelectorAll('*')];
  const copies = [copy, ...copy.querySelectorAll('*')] as SVGElement[];
  copies.forEach((element, index) => {
    const style = getComputedStyle(originals[index]!);
    element.removeAttribute('class');
    for (const name of copied) element.style.setProperty(name, style.getPropertyValue(name));
  });
  const { width, height } = from.getBoundingClientRect();
  copy.setAttribute('xmlns', 'http://www.w3.org/2000/svg');
  copy.setAttribute('width', String(width));
  copy.setAttribute('height', String(height));
  copy.style.background = ground;
  const words = document.createElementNS('http://www.w3.org/2000/svg', 'title');
  words.textContent = title;
  copy.prepend(words);
  return new XMLSerializer().serializeToString(copy);
}

function imageOf(svg: string): Promise<HTMLImageElement> {
  return new Promise((resolve, reject) => {
    const image = new Image();
    image.onload = () => resolve(image);
    image.onerror = () => reject(new Error('the browser cannot draw this picture'));
    image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  });
}

/** Can the browser film? */
export const canFilm = (): boolean => 'MediaRecorder' in window && canvases().length > 0;

/** Films the stage until `stop` is called. */
export function filmStage(): { stop(): Promise<Blob> } {
  const { width, height } = stage().getBoundingClientRect();
  const picture = document.createElement('canvas');
  picture.width = Math.round(width);
  picture.height = Math.round(height);
  const pen = picture.getContext('2d')!;
  let frame = 0;
  const draw = (): void => {
    pen.fillStyle = palettes[useWorld.getState().theme].stage;
    pen.fillRect(0, 0, picture.width, picture.height);
    for (const canvas of canvases()) pen.drawImage(canvas, 0, 0, picture.width, picture.height);
    frame = requestAnimationFrame(draw);
  };
  draw();
  const recorder = new MediaRecorder(picture.captureStream(30), { mimeType: 'video/webm' });
  const parts: Blob[] = [];
  recorder.ondataavailable = ({ data }) => parts.push(data);
  recorder.start(1000);
  return {
    stop: () =>
      new Promise((resolve) => {
        recorder.onstop = () => resolve(new Blob(parts, { type: 'video/webm' }));
        recorder.stop();
        cancelAnimationFrame(frame);
      }),
  };
}
