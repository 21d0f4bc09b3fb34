/** What the outer page needs to export the cluster in an iframe. The iframe loads this, so it works on its document. */
export { untilPainted, untilRendered } from '../painted.ts';
export { FrameCapturer } from './frame-capturer.ts';
export { stageCanvas, stillSvg, viewCanvas } from './still.ts';
