import type { PlacementSurprise } from '../../../protocol/surprise.ts';

export function placementText(_surprise: PlacementSurprise): string {
  return '';
}
