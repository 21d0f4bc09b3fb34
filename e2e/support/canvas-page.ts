/** Finds objects in the region "The swarm": by `data-ref` in DOM views, and on the map of a large cluster by the layout that draws it. */
import { createHash } from 'node:crypto';
import type { Locator, Page } from '@playwright/test';
import type { ObjectRef } from '../../src/protocol/events.ts';
import { mapScene } from '../../src/testing/fixtures/ui/map-scene.ts';
import type { Box } from '../../src/ui/state/geometry.ts';
import { objectAt, objectBoxOf } from '../../src/ui/views/overview/map/hit-test.ts';

/** A point on the page. */
export interface Point {
  x: number;
  y: number;
}

/** Fractions of a box's width and height at which a click is tried, the centre first. */
const clickOffsets = [0.5, 0.12, 0.3, 0.7, 0.88].flatMap((down) =>
  [0.5, 0.25, 0.75, 0.08, 0.92].map((across) => [across, down] as const),
);

/** On the map, a click selects a small object within this distance. */
const CLICK_SLACK = 2;

export class CanvasPage {
  readonly page: Page;
  readonly stage: Locator;
  /** The canvas map that replaces the cards of a large cluster. */
  readonly map: Locator;
  /** `Raft: 3 of 3 managers, quorum 2, term 2` */
  readonly raftTitle: Locator;

  constructor(page: Page) {
    this.page = page;
    this.stage = page.getByRole('tabpanel', { name: 'The swarm' });
    this.map = this.stage.locator('[data-stage]');
    this.raftTitle = this.stage.locator('[data-raft-title]');
  }

  object(ref: ObjectRef): Locator {
    return this.stage.locator(`[data-ref="${ref}"]`).first();
  }

  /** A node's card in the Overview. Its text has the role, the notes and the tasks. */
  card(name: string): Locator {
    return this.stage.locator(`[data-node="${name}"]`);
  }

  /** The button that selects a node or task in the Overview, by the start of its name: `node1, Leader`, `web.3, Running`. */
  selectButton(beginning: string): Locator {
    return this.stage.getByRole('button', { name: new RegExp(`^${escapeRegExp(beginning)}`) });
  }

  /** Lists the tiles of each card in the Overview, as `web.3, Running`. */
  tasksShown(): Promise<Record<string, string[]>> {
    return this.stage
      .locator('[data-node]')
      .evaluateAll((cards) =>
        Object.fromEntries(
          cards.map((card) => [
            card.getAttribute('data-node'),
            [...card.querySelectorAll('[data-look] > [aria-pressed]')].map(
              (tile) => tile.getAttribute('aria-label')?.split(';')[0],
            ),
          ]),
        ),
      );
  }

  /** Returns an object's box, and a point in it that belongs to no smaller object and to no action button. */
  async locate(ref: ObjectRef): Promise<{ box: Box; spot: Point }> {
    if (!ref.startsWith('service:') && (await this.map.count()) > 0) return this.#placeOnMap(ref);
    await this.object(ref).scrollIntoViewIfNeeded();
    return this.object(ref).evaluate((element, spots) => {
      const { x, y, width: w, height: h } = element.getBoundingClientRect();
      for (const [across, down] of spots) {
        const spot = { x: Math.floor(x + w * across), y: Math.floor(y + h * down) };
        const hit = document.elementFromPoint(spot.x, spot.y);
        const button = hit?.closest('button');
        const isAction = button && button !== element && element.contains(button) && !button.matches('[aria-pressed]');
        if (hit?.closest('[data-ref]') === element && !isAction) return { box: { x, y, w, h }, spot };
      }
      throw new Error(`${element.getAttribute('data-ref')} is covered`);
    }, clickOffsets);
  }

  async #placeOnMap(ref: ObjectRef): Promise<{ box: Box; spot: Point }> {
    const snapshot = await this.page.evaluate(() => window.swarmscope.snapshot());
    const area = await this.viewArea();
    const scene = mapScene(snapshot, { width: area.w, height: area.h });
    const view = { k: 1, x: 0, y: 0 };
    const box = objectBoxOf(scene, view, ref);
    if (!box) throw new Error(`${ref} is not on the map`);
    for (const [across, down] of clickOffsets) {
      // A click reports whole pixels.
      const spot = { x: Math.floor(area.x + box.x + box.w * across), y: Math.floor(area.y + box.y + box.h * down) };
      if (objectAt(scene, view, { x: spot.x - area.x, y: spot.y - area.y }, CLICK_SLACK) !== ref) continue;
      return { box: { ...box, x: area.x + box.x, y: area.y + box.y }, spot };
    }
    throw new Error(`${ref} is covered`);
  }

  /** Returns the box of the map if it is shown, else of the whole region. */
  async viewArea(): Promise<Box> {
    const area = await ((await this.map.count()) > 0 ? this.map : this.stage).boundingBox();
    if (!area) throw new Error('the picture is not on the page');
    return { x: area.x, y: area.y, w: Math.floor(area.width), h: Math.floor(area.height) };
  }

  async clickOn(ref: ObjectRef, button: 'left' | 'right' = 'left'): Promise<void> {
    const { spot } = await this.locate(ref);
    await this.page.mouse.click(spot.x, spot.y, { button });
  }

  /** Hashes the pixels of the view, or of a box in it. The map has a static and an animated layer. */
  async pixels(box?: Box, layer: 'standing' | 'moving' = 'standing'): Promise<string> {
    if ((await this.map.count()) > 0)
      return fingerprint(this.map.locator('canvas').nth(layer === 'standing' ? 0 : 1), box);
    const { x, y, w, h } = box ?? (await this.viewArea());
    const image = await this.page.screenshot({ clip: { x, y, width: w, height: h }, animations: 'disabled' });
    return createHash('sha1').update(image).digest('hex');
  }

  /** A line of the map's outline for screen readers, by the start of its text. */
  outlineLine(beginning: string | RegExp): Locator {
    const name = typeof beginning === 'string' ? new RegExp(`^${escapeRegExp(beginning)}`) : beginning;
    return this.map.getByRole('treeitem', { name });
  }
}

/** Hashes the pixels of a canvas, or of the part of it inside a box of the page. */
function fingerprint(canvas: Locator, box?: Box): Promise<string> {
  return canvas.evaluate((element, wanted) => {
    const from = element as HTMLCanvasElement;
    const place = from.getBoundingClientRect();
    const ratio = from.width / place.width;
    const { x, y, w, h } = wanted ?? { x: place.x, y: place.y, w: place.width, h: place.height };
    // A copy: reading from the page's own canvas would change how the browser draws it.
    const copy = new OffscreenCanvas(Math.ceil(w * ratio), Math.ceil(h * ratio)).getContext('2d', {
      willReadFrequently: true,
    })!;
    copy.drawImage(from, Math.round((place.x - x) * ratio), Math.round((place.y - y) * ratio));
    let hash = 2166136261;
    for (const byte of copy.getImageData(0, 0, copy.canvas.width, copy.canvas.height).data)
      hash = Math.imul(hash ^ byte, 16777619);
    return (hash >>> 0).toString(16);
  }, box ?? null);
}

const escapeRegExp = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
