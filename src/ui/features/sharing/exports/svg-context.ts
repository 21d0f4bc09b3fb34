/**
 * A 2D context that writes SVG. It implements the part of the canvas API that the map uses, so the map's own painting
 * code produces a scalable, editable image. Points are transformed as they are added.
 */

type Matrix = readonly [number, number, number, number, number, number];
/** A colour, or a pattern of `createPattern`. */
type Paint = string | { url: string };

interface Style {
  fillStyle: Paint;
  strokeStyle: Paint;
  lineWidth: number;
  lineCap: string;
  lineJoin: string;
  globalAlpha: number;
  font: string;
  textAlign: string;
  textBaseline: string;
}

const plain: Style = {
  fillStyle: '#000',
  strokeStyle: '#000',
  lineWidth: 1,
  lineCap: 'butt',
  lineJoin: 'miter',
  globalAlpha: 1,
  font: '10px sans-serif',
  textAlign: 'start',
  textBaseline: 'alphabetic',
};

interface SavedState {
  style: Style;
  dash: readonly number[];
  matrix: Matrix;
  clip: string | null;
}

const anchors: Readonly<Record<string, string>> = { center: 'middle', right: 'end', end: 'end' };
const baselines: Readonly<Record<string, string>> = { middle: 'central', top: 'hanging', hanging: 'hanging' };

export class SvgContext implements Style {
  fillStyle: Paint = plain.fillStyle;
  strokeStyle: Paint = plain.strokeStyle;
  lineWidth = plain.lineWidth;
  lineCap = plain.lineCap;
  lineJoin = plain.lineJoin;
  globalAlpha = plain.globalAlpha;
  font = plain.font;
  textAlign = plain.textAlign;
  textBaseline = plain.textBaseline;
  readonly #width: number;
  readonly #height: number;
  readonly #ruler = document.createElement('canvas').getContext('2d')!;
  #dash: readonly number[] = [];
  #matrix: Matrix = [1, 0, 0, 1, 0, 0];
  #clip: string | null = null;
  #marks: string[] = [];
  #defs: string[] = [];
  #path = '';
  #saved: SavedState[] = [];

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
      `<defs>${this.#defs.join('')}</defs>`,
      `<rect ${size} fill="${background}"/>`,
      ...this.#marks,
      '</svg>',
    ].join('\n');
  }

  save(): void {
    this.#saved.push({ style: this.#style(), dash: this.#dash, matrix: this.#matrix, clip: this.#clip });
  }

  restore(): void {
    const saved = this.#saved.pop();
    if (!saved) return;
    Object.assign(this, saved.style);
    this.#dash = saved.dash;
    this.#matrix = saved.matrix;
    this.#clip = saved.clip;
  }

  #style(): Style {
    const { fillStyle, strokeStyle, lineWidth, lineCap, lineJoin, globalAlpha, font, textAlign, textBaseline } = this;
    return { fillStyle, strokeStyle, lineWidth, lineCap, lineJoin, globalAlpha, font, textAlign, textBaseline };
  }

  setTransform(a: number, b: number, c: number, d: number, e: number, f: number): void {
    this.#matrix = [a, b, c, d, e, f];
  }

  translate(x: number, y: number): void {
    const [a, b, c, d, e, f] = this.#matrix;
    this.#matrix = [a, b, c, d, a * x + c * y + e, b * x + d * y + f];
  }

  scale(x: number, y: number): void {
    const [a, b, c, d, e, f] = this.#matrix;
    this.#matrix = [a * x, b * x, c * y, d * y, e, f];
  }

  rotate(angle: number): void {
    const [a, b, c, d, e, f] = this.#matrix;
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    this.#matrix = [a * cos + c * sin, b * cos + d * sin, c * cos - a * sin, d * cos - b * sin, e, f];
  }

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

  quadraticCurveTo(cx: number, cy: number, x: number, y: number): void {
    this.#path += `Q${this.#at(cx, cy)} ${this.#at(x, y)}`;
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

  clip(): void {
    const name = `clip${this.#defs.length}`;
    const within = this.#clip === null ? '' : ` clip-path="url(#${this.#clip})"`;
    this.#defs.push(`<clipPath id="${name}"${within}><path d="${this.#path}"/></clipPath>`);
    this.#clip = name;
  }

  // --- marks ------------------------------------------------------------------------------------------------------------------

  fill(rule?: string): void {
    const evenOdd = rule === 'evenodd' ? ' fill-rule="evenodd"' : '';
    this.#mark(`<path d="${this.#path}" fill="${paintOf(this.fillStyle)}"${evenOdd}`);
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

  strokeRect(x: number, y: number, w: number, h: number): void {
    const path = this.#path;
    this.beginPath();
    this.rect(x, y, w, h);
    this.stroke();
    this.#path = path;
  }

  /** Only clearing the whole image is supported, which the map does before it paints. */
  clearRect(x: number, y: number, w: number, h: number): void {
    const [a, , , d, e, f] = this.#matrix;
    if (x * a + e > 0 || y * d + f > 0 || w * a < this.#width || h * d < this.#height) return;
    this.#marks = [];
  }

  fillText(text: string, x: number, y: number): void {
    this.#mark(`<text ${this.#letters(text, x, y)} fill="${paintOf(this.fillStyle)}"`, text);
  }

  strokeText(text: string, x: number, y: number): void {
    this.#mark(`<text ${this.#letters(text, x, y)} fill="none" ${this.#line()}`, text);
  }

  measureText(text: string): TextMetrics {
    this.#ruler.font = this.font;
    return this.#ruler.measureText(text);
  }

  createPattern(tile: CanvasImageSource): { url: string; setTransform(): void } {
    const name = `pattern${this.#defs.length}`;
    const { width, height } = tile as HTMLCanvasElement;
    this.#defs.push(
      `<pattern id="${name}" width="${width}" height="${height}" patternUnits="userSpaceOnUse">` +
        `<image href="${dataUrlOf(tile)}" width="${width}" height="${height}"/></pattern>`,
    );
    // An SVG has no pixel grid to align the pattern with.
    return { url: `url(#${name})`, setTransform: () => {} };
  }

  drawImage(image: CanvasImageSource, x: number, y: number, w: number, h: number): void {
    this.#mark(`<image href="${dataUrlOf(image)}" x="${x}" y="${y}" width="${w}" height="${h}" ${this.#transform()}`);
  }

  #mark(beginning: string, text?: string): void {
    const alpha = this.globalAlpha < 1 ? ` opacity="${rounded(this.globalAlpha)}"` : '';
    const clip = this.#clip === null ? '' : ` clip-path="url(#${this.#clip})"`;
    this.#marks.push(`${beginning}${alpha}${clip}${text === undefined ? '/>' : `>${escaped(text)}</text>`}`);
  }

  #at(x: number, y: number): string {
    const [a, b, c, d, e, f] = this.#matrix;
    return `${rounded(a * x + c * y + e)} ${rounded(b * x + d * y + f)}`;
  }

  #line(): string {
    const [a, b, c, d] = this.#matrix;
    const scale = Math.sqrt(Math.abs(a * d - b * c));
    const dash =
      this.#dash.length > 0 ? ` stroke-dasharray="${this.#dash.map((part) => rounded(part * scale)).join(' ')}"` : '';
    const ends = `${this.lineCap === 'butt' ? '' : ` stroke-linecap="${this.lineCap}"`}${this.lineJoin === 'miter' ? '' : ` stroke-linejoin="${this.lineJoin}"`}`;
    return `stroke="${paintOf(this.strokeStyle)}" stroke-width="${rounded(this.lineWidth * scale)}"${dash}${ends}`;
  }

  #transform(): string {
    return `transform="matrix(${this.#matrix.map(rounded).join(' ')})"`;
  }

  #letters(text: string, x: number, y: number): string {
    // The length is fixed, so that a fallback font takes no more space.
    const { width } = this.measureText(text);
    const anchor = anchors[this.textAlign];
    const baseline = baselines[this.textBaseline];
    return [
      `x="${rounded(x)}" y="${rounded(y)}" ${this.#transform()}`,
      `textLength="${rounded(width)}" lengthAdjust="spacingAndGlyphs"`,
      `style="font:${this.font.replaceAll('"', "'")};white-space:pre"`,
      ...(anchor ? [`text-anchor="${anchor}"`] : []),
      ...(baseline ? [`dominant-baseline="${baseline}"`] : []),
    ].join(' ');
  }
}

function paintOf(ink: Paint): string {
  return typeof ink === 'string' ? ink : ink.url;
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

const dataUrls = new WeakMap<object, string>();

/** Returns a prerendered bitmap as a data URL. */
function dataUrlOf(image: CanvasImageSource): string {
  const known = dataUrls.get(image);
  if (known) return known;
  const { width, height } = image as HTMLCanvasElement;
  const canvas = document.createElement('canvas');
  canvas.width = width;
  canvas.height = height;
  canvas.getContext('2d')!.drawImage(image, 0, 0);
  const url = canvas.toDataURL();
  dataUrls.set(image, url);
  return url;
}
