/**
 * A 2D context that writes SVG. It implements the part of the canvas API that the map uses, so the map's own painting
 * code produces a scalable, editable image.
 */

export class SvgContext {
  fillStyle = '#000';
  strokeStyle = '#000';
  lineWidth = 1;
  globalAlpha = 1;
  font = '10px sans-serif';
  readonly #width: number;
  readonly #height: number;
  readonly #ruler = document.createElement('canvas').getContext('2d')!;
  #dash: readonly number[] = [];
  #marks: string[] = [];
  #path = '';

  constructor(width: number, height: number) {
    this.#width = width;
    this.#height = height;
  }

  /** Returns the SVG document, with a background of this colour. */
  text(background: string, title: string): string {
    const size = `width="${this.#width}" height="${this.#height}"`;
    return [
      `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${this.#width} ${this.#height}">`,
      `<title>${escaped(title)}</title>`,
      `<rect ${size} fill="${background}"/>`,
      ...this.#marks,
      '</svg>',
    ].join('\n');
  }

  /** An SVG has no pixel density to scale for. */
  setTransform(): void {}

  setLineDash(dash: readonly number[]): void {
    this.#dash = [...dash];
  }

  // --- paths ------------------------------------------------------------------------------------------------------------------

  beginPath(): void {
    this.#path = '';
  }

  moveTo(x: number, y: number): void {
    this.#path += `M${this.#at(x, y)}`;
  }

  lineTo(x: number, y: number): void {
    this.#path += `${this.#path === '' ? 'M' : 'L'}${this.#at(x, y)}`;
  }

  bezierCurveTo(ax: number, ay: number, bx: number, by: number, x: number, y: number): void {
    this.#path += `C${this.#at(ax, ay)} ${this.#at(bx, by)} ${this.#at(x, y)}`;
  }

  closePath(): void {
    this.#path += 'Z';
  }

  rect(x: number, y: number, w: number, h: number): void {
    this.moveTo(x, y);
    this.lineTo(x + w, y);
    this.lineTo(x + w, y + h);
    this.lineTo(x, y + h);
    this.closePath();
  }

  roundRect(x: number, y: number, w: number, h: number, radii: number | number[] = 0): void {
    const all = typeof radii === 'number' ? [radii] : radii;
    const [a = 0, b = a, c = a, d = b] = all;
    const most = Math.min(w, h) / 2;
    const [p, q, r, s] = [a, b, c, d].map((radius) => Math.min(Math.abs(radius), most)) as [
      number,
      number,
      number,
      number,
    ];
    this.moveTo(x + p, y);
    this.lineTo(x + w - q, y);
    this.arc(x + w - q, y + q, q, -Math.PI / 2, 0);
    this.lineTo(x + w, y + h - r);
    this.arc(x + w - r, y + h - r, r, 0, Math.PI / 2);
    this.lineTo(x + s, y + h);
    this.arc(x + s, y + h - s, s, Math.PI / 2, Math.PI);
    this.lineTo(x, y + p);
    this.arc(x + p, y + p, p, Math.PI, Math.PI * 1.5);
    this.closePath();
  }

  arc(x: number, y: number, radius: number, from: number, to: number, backwards = false): void {
    this.ellipse(x, y, radius, radius, 0, from, to, backwards);
  }

  /** Approximates the ellipse with curves of at most an eighth of a turn; the error is below a thousandth. */
  ellipse(
    x: number,
    y: number,
    rx: number,
    ry: number,
    turn: number,
    from: number,
    to: number,
    backwards = false,
  ): void {
    const whole = 2 * Math.PI;
    let sweep = to - from;
    if (Math.abs(sweep) >= whole) sweep = backwards ? -whole : whole;
    else if (backwards && sweep > 0) sweep -= whole;
    else if (!backwards && sweep < 0) sweep += whole;
    const [cos, sin] = [Math.cos(turn), Math.sin(turn)];
    const point = (px: number, py: number): [number, number] => [
      x + px * rx * cos - py * ry * sin,
      y + px * rx * sin + py * ry * cos,
    ];
    const steps = Math.max(1, Math.ceil(Math.abs(sweep) / (Math.PI / 4)));
    const step = sweep / steps;
    const reach = (4 / 3) * Math.tan(step / 4);
    this.lineTo(...point(Math.cos(from), Math.sin(from)));
    for (let index = 0; index < steps; index++) {
      const a = from + index * step;
      const b = a + step;
      this.bezierCurveTo(
        ...point(Math.cos(a) - reach * Math.sin(a), Math.sin(a) + reach * Math.cos(a)),
        ...point(Math.cos(b) + reach * Math.sin(b), Math.sin(b) - reach * Math.cos(b)),
        ...point(Math.cos(b), Math.sin(b)),
      );
    }
  }

  // --- marks ------------------------------------------------------------------------------------------------------------------

  fill(): void {
    this.#mark(`<path d="${this.#path}" fill="${this.fillStyle}"`);
  }

  stroke(): void {
    this.#mark(`<path d="${this.#path}" fill="none" ${this.#line()}`);
  }

  fillRect(x: number, y: number, w: number, h: number): void {
    const path = this.#path;
    this.beginPath();
    this.rect(x, y, w, h);
    this.fill();
    this.#path = path;
  }

  /** Only clearing the whole image is supported, which the map does before it paints. */
  clearRect(): void {
    this.#marks = [];
  }

  fillText(text: string, x: number, y: number): void {
    this.#mark(`<text ${this.#letters(text, x, y)} fill="${this.fillStyle}"`, text);
  }

  measureText(text: string): TextMetrics {
    this.#ruler.font = this.font;
    return this.#ruler.measureText(text);
  }

  #mark(beginning: string, text?: string): void {
    const alpha = this.globalAlpha < 1 ? ` opacity="${rounded(this.globalAlpha)}"` : '';
    this.#marks.push(`${beginning}${alpha}${text === undefined ? '/>' : `>${escaped(text)}</text>`}`);
  }

  #at(x: number, y: number): string {
    return `${rounded(x)} ${rounded(y)}`;
  }

  #line(): string {
    const dash = this.#dash.length > 0 ? ` stroke-dasharray="${this.#dash.join(' ')}"` : '';
    return `stroke="${this.strokeStyle}" stroke-width="${this.lineWidth}"${dash}`;
  }

  #letters(text: string, x: number, y: number): string {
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

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
