/** `npm run cards [NAME...]` (after `npm run build`): takes the pictures on the cards of Essentials and the scenarios. */
import { writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { CARDS, type Card } from '../../src/testing/gallery/cards.ts';
import type { SwarmPage } from '../support/swarm-page.ts';
import { openCamera } from './camera.ts';

/** About twice the size on a card. */
const [WIDTH, HEIGHT] = [360, 160];

async function photograph({ page, stage }: SwarmPage, { subject, margin = 8, anchor = 0.5 }: Card): Promise<Buffer> {
  await expect(stage.locator(subject).first()).toBeVisible();
  const boxes = await stage
    .locator(subject)
    .evaluateAll((all) => all.map((one): DOMRect => one.getBoundingClientRect().toJSON()));
  const [left, top] = [Math.min(...boxes.map((box) => box.left)), Math.min(...boxes.map((box) => box.top))];
  const [right, bottom] = [Math.max(...boxes.map((box) => box.right)), Math.max(...boxes.map((box) => box.bottom))];
  const width = right - left + 2 * margin;
  const height = (width * HEIGHT) / WIDTH;
  const y = top - margin + (bottom - top + 2 * margin - height) * anchor;
  const png = await page.screenshot({ clip: { x: left - margin, y, width, height } });
  const address = await page.evaluate(
    async ([base64, width, height]) => {
      const image = Object.assign(new Image(), { src: `data:image/png;base64,${base64}` });
      await image.decode();
      const canvas = Object.assign(document.createElement('canvas'), { width, height });
      Object.assign(canvas.getContext('2d')!, { imageSmoothingQuality: 'high' }).drawImage(image, 0, 0, width, height);
      return canvas.toDataURL('image/webp', 0.65);
    },
    [png.toString('base64'), WIDTH, HEIGHT] as const,
  );
  return Buffer.from(address.split(',')[1]!, 'base64');
}

const named = process.argv.slice(2);
const unknown = named.filter((name) => !Object.hasOwn(CARDS, name));
if (unknown.length > 0) {
  console.error(`There is no card named ${unknown.join(', ')}. Choose from: ${Object.keys(CARDS).join(', ')}.`);
  process.exit(2);
}

const camera = await openCamera();
for (const [name, card] of Object.entries(CARDS))
  if (named.length === 0 || named.includes(name))
    await camera.visit({ shows: [], steps: [{ advance: 10 }], window: [1000, 760], ...card }, async (swarm) => {
      for (const colorScheme of ['light', 'dark'] as const) {
        await swarm.page.emulateMedia({ colorScheme });
        await expect(swarm.page.locator('html')).toHaveAttribute('data-theme', colorScheme);
        await swarm.painted();
        const [path, bytes] = [`src/content/pictures/${name}.${colorScheme}.webp`, await photograph(swarm, card)];
        writeFileSync(path, bytes);
        console.log(`${path}: ${bytes.length} bytes`);
      }
    });
await camera.close();
