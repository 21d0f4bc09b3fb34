/** The painter of the Network view on the page, for overlays. */
import type { NetworkPainter } from './network-painter.ts';

export const networkOnPage: { painter: NetworkPainter | null } = { painter: null };
