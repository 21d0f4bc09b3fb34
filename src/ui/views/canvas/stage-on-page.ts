/** The painter of the canvas on the page, for overlays. */
import type { StagePainter } from './stage-painter.ts';

export const stageOnPage: { painter: StagePainter | null } = { painter: null };
