/// <reference lib="dom" />
/**
 * A naive renderer as a baseline: one SVG rectangle per machine and task, with all attributes set again for every
 * snapshot. The function is serialised into a page, so it cannot use anything outside itself.
 */

/**
 * Draws the worker's snapshots from now on. Resolves with the milliseconds from the first snapshot to the frame after
 * it is painted.
 */
export function plainSvg(size: string): Promise<number> {
  const text = (window as unknown as { workerText: string }).workerText;
  const worker = new Worker(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })), { type: 'module' });
  const svg = document.querySelector('svg')!;
  const fills = ['#FBCB6B', '#93E3FC', '#00B778', '#D6A1CC', '#FF7A1F', '#AA8BFE'];
  type Row = { id: string; name: string; machine: string; serviceId: string; slot: number; state: string };
  const rects = new Map<string, SVGRectElement>();
  let machines: Row[] = [];
  const tasks = new Map<string, Row>();
  const rectOf = (key: string): SVGRectElement => {
    let rect = rects.get(key);
    if (!rect) {
      rect = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
      svg.append(rect);
      rects.set(key, rect);
    }
    return rect;
  };
  const place = (rect: SVGRectElement, x: number, y: number, w: number, fill: string) => {
    rect.setAttribute('x', String(x));
    rect.setAttribute('y', String(y));
    rect.setAttribute('width', String(w));
    rect.setAttribute('height', String(w));
    rect.setAttribute('fill', fill);
  };
  const draw = () => {
    const columns = Math.ceil(Math.sqrt(machines.length * 2.3));
    const side = 1056 / columns;
    const counts = new Map<string, number>();
    const places = new Map(machines.map(({ name }, index) => [name, index]));
    for (const [name, index] of places)
      place(rectOf(name), (index % columns) * side, Math.floor(index / columns) * side, side - 2, '#eee');
    const perRow = Math.ceil(Math.sqrt(tasks.size / machines.length));
    for (const task of tasks.values()) {
      const index = places.get(task.machine)!;
      const number = counts.get(task.machine) ?? 0;
      counts.set(task.machine, number + 1);
      const cell = (side - 4) / perRow;
      place(
        rectOf(task.id),
        (index % columns) * side + 1 + (number % perRow) * cell,
        Math.floor(index / columns) * side + 1 + Math.floor(number / perRow) * cell,
        cell * 0.8,
        task.state === 'running' ? fills[Number(task.serviceId.slice(1)) % 6]! : '#fff',
      );
    }
  };
  return new Promise((resolve) => {
    worker.onmessage = ({ data }) => {
      if (data.type === 'world') {
        const begun = performance.now();
        machines = data.snapshot.machines;
        for (const task of data.snapshot.tasks) tasks.set(task.id, task);
        draw();
        requestAnimationFrame(() => requestAnimationFrame(() => resolve(performance.now() - begun)));
      } else if (data.type === 'delta') {
        for (const task of data.delta.tasks ?? []) tasks.set(task.id, task);
        requestAnimationFrame(() => {
          if (data.delta.tasks) draw();
          worker.postMessage({ type: 'drawn', sequence: data.sequence });
        });
      }
    };
    worker.postMessage({ type: 'call', id: 1, call: { call: 'load', start: { title: size, name: size } } });
  });
}
