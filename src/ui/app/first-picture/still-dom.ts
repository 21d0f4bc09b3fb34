/** Stands in for React DOM in the HTML's script: creates the elements of a still picture, without event handlers. */
import { type Component, callComponent, type Instance, type Props, type StillElement } from './still-react.ts';

const SVG = 'http://www.w3.org/2000/svg';
const NO_ATTRIBUTE = /^(?:children|key|on[A-Z].*)$/;
/** These attributes spell out `true` and `false`. */
const SPELLED = /^(?:aria|data)-/;
const UNITLESS = /^(?:--|opacity|zIndex|flex|fontWeight|lineHeight|order|scale|zoom)/;
const HYPHENATED = /^(?:stroke|fill|font|text|clip)[A-Z]/;
const RENAMED: Readonly<Record<string, string>> = { className: 'class', htmlFor: 'for', tabIndex: 'tabindex' };

/** The components whose layout effects are due, children first. */
let mounted: { instance: Instance; redraw(): void }[] = [];

/** A component whose layout effect changes its state is drawn once more. */
export function drawStill(content: unknown, root: Element): void {
  root.replaceChildren(...nodesOf(content, false));
  while (mounted.length > 0) {
    const due = mounted;
    mounted = [];
    // Cleaning up at once leaves no timer or observer behind.
    for (const { instance } of due) for (const effect of instance.effects) effect()?.();
    for (const { instance, redraw } of due.reverse()) if (instance.hasNewState) redraw();
  }
}

function nodesOf(content: unknown, isInSvg: boolean): ChildNode[] {
  if (content === null || content === undefined || typeof content === 'boolean') return [];
  if (typeof content !== 'object') return [new Text(String(content))];
  if (Array.isArray(content)) return content.flatMap((child) => nodesOf(child, isInSvg));
  const { type, props } = content as StillElement;
  if (typeof type === 'string') return [elementOf(type, props, isInSvg || type === 'svg')];
  return 'value' in type ? provided(type, props, isInSvg) : mount(type, props, isInSvg);
}

function provided(context: Component, { value, children }: Props, isInSvg: boolean): ChildNode[] {
  const outer = context.value;
  context.value = value;
  const nodes = nodesOf(children, isInSvg);
  context.value = outer;
  return nodes;
}

function mount(component: Component, props: Props, isInSvg: boolean): ChildNode[] {
  const instance: Instance = { slots: [], effects: [], hasNewState: false };
  const draw = (): ChildNode[] => nodesOf(callComponent(component, props, instance), isInSvg);
  const nodes = draw();
  const redraw = (): void => {
    // A parent that was drawn again has new children.
    if (nodes[0]?.isConnected) nodes[0].before(...draw());
    for (const node of nodes) node.remove();
  };
  if (instance.effects.length > 0) mounted.push({ instance, redraw });
  return nodes;
}

function elementOf(tag: string, props: Props, isSvg: boolean): Element {
  const element = isSvg ? document.createElementNS(SVG, tag) : document.createElement(tag);
  for (const name in props) {
    const value = props[name];
    if (value === null || value === undefined || NO_ATTRIBUTE.test(name)) continue;
    if (name === 'ref') Object.assign(value, { current: element });
    else if (name === 'style') setStyle(element.style, value as Props);
    else if (typeof value === 'boolean' && !SPELLED.test(name)) element.toggleAttribute(name, value);
    else element.setAttribute(RENAMED[name] ?? (HYPHENATED.test(name) ? hyphenated(name) : name), String(value));
  }
  element.append(...nodesOf(props.children, isSvg));
  return element;
}

const hyphenated = (name: string): string => name.replace(/[A-Z]/g, '-$&').toLowerCase();

function setStyle(style: CSSStyleDeclaration, values: Props): void {
  for (const name in values) {
    const value = values[name] ?? '';
    style.setProperty(hyphenated(name), typeof value === 'number' && !UNITLESS.test(name) ? `${value}px` : `${value}`);
  }
}
