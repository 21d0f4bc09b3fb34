/**
 * A 2D context that writes SVG. It implements the part of the canvas API that the map of large clusters uses, so the
 * map's own painting code produces a scalable, editable image.
 */
import { escapeHtml } from '../../../../lib/escape-html.ts';
import type { IconPath } from '../../../views/overview/map/icons.tsx';

export class SvgContext {
  fillStyle = '#000';
  strokeStyle = '#000';
  lineWidth = 1;
  globalAlpha = 1;
  font = '10px sans-serif';
  readonly #measurer = document.createElement('canvas').getContext('2d')!;
  #dash: readonly number[] = [];
  #elements: string[] = [];
  #path = '';
  #transform = '';
  readonly #restoreStack: (() => void)[] = [];

  /** Returns the elements that have been drawn. */
  markup(): string {
    return this.#elements.join('\n');
  }

  /** An SVG has no pixel density to scale for. */
  setTransform(): void {}

  save(): void {
    const { strokeStyle, lineWidth } = this;
    const transform = this.#transform;
    this.#restoreStack.push(() => {
      Object.assign(this, { strokeStyle, lineWidth });
      this.#transform = transform;
    });
  }

  restore(): void {
    this.#restoreStack.pop()?.();
  }

  translate(x: number, y: number): void {
    this.#transform += `translate(${this.#point(x, y)})`;
  }

  scale(x: number, y: number): void {
    this.#transform += `scale(${this.#point(x, y)})`;
  }

  setLineDash(dash: readonly number[]): void {
    this.#dash = [...dash];
  }

  beginPath(): void {
    this.#path = '';
  }

  moveTo(x: number, y: number): void {
    this.#path += `M${this.#point(x, y)}`;
  }

  lineTo(x: number, y: number): void {
    this.#path += `${this.#path === '' ? 'M' : 'L'}${this.#point(x, y)}`;
  }

  closePath(): void {
    this.#path += 'Z';
  }

  roundRect(x: number, y: number, w: number, h: number, radius: number): void {
    const r = Math.min(radius, w / 2, h / 2);
    this.moveTo(x + r, y);
    this.arc(x + w - r, y + r, r, -Math.PI / 2, 0);
    this.arc(x + w - r, y + h - r, r, 0, Math.PI / 2);
    this.arc(x + r, y + h - r, r, Math.PI / 2, Math.PI);
    this.arc(x + r, y + r, r, Math.PI, Math.PI * 1.5);
    this.closePath();
  }

  /** Draws clockwise, a quarter at most at a time, because SVG's arc cannot describe a whole circle. */
  arc(x: number, y: number, radius: number, from: number, to: number): void {
    const point = (angle: number): [number, number] => [x + radius * Math.cos(angle), y + radius * Math.sin(angle)];
    const steps = Math.ceil((to - from) / (Math.PI / 2));
    this.lineTo(...point(from));
    for (let step = 1; step <= steps; step++)
      this.#path += `A${this.#point(radius, radius)} 0 0 1 ${this.#point(...point(from + ((to - from) * step) / steps))}`;
  }

  fill(): void {
    this.#addElement(`<path d="${this.#path}" fill="${this.fillStyle}"`);
  }

  /** Strokes the icon, or else the current path. The transform applies only to icons. */
  stroke(icon?: IconPath): void {
    const asIcon = icon ? ` transform="${this.#transform}" stroke-linecap="round" stroke-linejoin="round"` : '';
    this.#addElement(`<path d="${icon?.d ?? this.#path}" fill="none" ${this.#strokeAttributes()}${asIcon}`);
  }

  fillRect(x: number, y: number, w: number, h: number): void {
    this.#addElement(
      `<path d="M${this.#point(x, y)}h${rounded(w)}v${rounded(h)}h${rounded(-w)}Z" fill="${this.fillStyle}"`,
    );
  }

  /** Only clearing the whole image is supported, which the map does before it paints. */
  clearRect(): void {
    this.#elements = [];
  }

  fillText(text: string, x: number, y: number): void {
    this.#addElement(`<text ${this.#textAttributes(text, x, y)} fill="${this.fillStyle}"`, text);
  }

  measureText(text: string): TextMetrics {
    this.#measurer.font = this.font;
    return this.#measurer.measureText(text);
  }

  #addElement(beginning: string, text?: string): void {
    const alpha = this.globalAlpha < 1 ? ` opacity="${rounded(this.globalAlpha)}"` : '';
    this.#elements.push(`${beginning}${alpha}${text === undefined ? '/>' : `>${escapeHtml(text)}</text>`}`);
  }

  #point(x: number, y: number): string {
    return `${rounded(x)} ${rounded(y)}`;
  }

  #strokeAttributes(): string {
    const dash = this.#dash.length > 0 ? ` stroke-dasharray="${this.#dash.join(' ')}"` : '';
    return `stroke="${this.strokeStyle}" stroke-width="${this.lineWidth}"${dash}`;
  }

  #textAttributes(text: string, x: number, y: number): string {
    // The length is fixed, so that a fallback font takes no more space.
    const { width } = this.measureText(text);
    return [
      `x="${rounded(x)}" y="${rounded(y)}"`,
      `textLength="${rounded(width)}" lengthAdjust="spacingAndGlyphs"`,
      `style="font:${this.font.replaceAll('"', "'")};white-space:pre"`,
    ].join(' ');
  }
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
