/** Lays out a node's capacity bar, with one block per reservation. `x` and `w` are pixels along the bar. */
import { t } from '@lingui/core/macro';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import type { Measure } from '../../shared/geometry.ts';
import type { Block, Capacity } from '../model/capacity.ts';

export interface PlacedBlock extends Block {
  x: number;
  w: number;
  isUnfit: boolean;
}

export interface CapacityPlan {
  capacity: Capacity;
  text: string;
  /** The width that stands for the node's whole capacity. */
  width: number;
  blocks: PlacedBlock[];
}

/** The bar's share of the card's width when a task sticks out of it. A larger task is cut off at the card's edge. */
const BAR_SHARE = { least: 0.6, most: 0.9 } as const;

export function planCapacity(capacity: Capacity, availableWidth: number, measure: Measure): CapacityPlan {
  const { meters, unfit } = capacity;
  const all = [...capacity.blocks, ...(unfit ? [unfit] : [])];
  const total = all.reduce((sum, { share }) => sum + share, 0);
  const width = Math.floor(
    availableWidth * (unfit ? Math.max(BAR_SHARE.least, Math.min(BAR_SHARE.most, 1 / total)) : 1),
  );
  let end = 0;
  const blocks = all.map((block): PlacedBlock => {
    const x = end;
    end = Math.min(availableWidth, x + block.share * width);
    const label = block !== unfit && measure(block.label, SMALL_FONT_SIZE, 600) + 2 <= end - x ? block.label : '';
    return { ...block, x, w: end - x, label, isUnfit: block === unfit };
  });
  const [amount = '', other] = meters.map(({ label }) => label);
  const reserved = t`${amount} reserved`;
  const task = unfit?.label;
  const texts = [
    ...(task ? [t`${amount}, no room for ${task}`] : []),
    ...(other ? [`${reserved} (${other})`] : []),
    reserved,
    amount,
  ];
  return {
    capacity,
    text: texts.find((text) => measure(text, SMALL_FONT_SIZE, 400) <= availableWidth) ?? '',
    width,
    blocks,
  };
}
