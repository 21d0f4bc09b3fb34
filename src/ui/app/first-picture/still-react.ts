/**
 * Stands in for React in the HTML's script, where components draw one still picture. They have state and layout effects,
 * with which they measure their room. They have no subscriptions, other effects or lazy parts. The build fails if a
 * component imports more of React than this.
 */

export type Props = Record<string, unknown>;
export type Component = ((props: Props) => unknown) & { value?: unknown };

export interface StillElement {
  type: string | Component;
  props: Props;
}

/** One use of a component. */
export interface Instance {
  /** The values of its hooks, in the order of their calls. */
  slots: unknown[];
  effects: (() => (() => void) | undefined)[];
  hasNewState: boolean;
}

let current: Instance;
let nextSlot = 0;

export function callComponent(component: Component, props: Props, instance: Instance): unknown {
  current = instance;
  nextSlot = 0;
  return component(props);
}

const resolved = (value: unknown, before?: unknown): unknown => (typeof value === 'function' ? value(before) : value);

export function useState(initial: unknown): [unknown, (next: unknown) => void] {
  const [instance, slot] = [current, nextSlot++];
  const { slots } = instance;
  if (slot === slots.length) slots.push(resolved(initial));
  const set = (next: unknown): void => {
    slots[slot] = resolved(next, slots[slot]);
    instance.hasNewState = true;
  };
  return [slots[slot], set];
}

export const useRef = (initial: unknown): unknown => useState({ current: initial })[0];
export const useLayoutEffect = (effect: Instance['effects'][number]): void => void current.effects.push(effect);
export const useMemo = (compute: () => unknown): unknown => compute();
export const useSyncExternalStore = (_: unknown, read: () => unknown): unknown => read();
export const useContext = (context: Component): unknown => context.value;
export const createContext = (value: unknown): Component => Object.assign((props: Props) => props.children, { value });
export const lazy = (): Component => nothing;

export const jsx = (type: StillElement['type'], props: Props): StillElement => ({ type, props });
export const cloneElement = ({ type, props }: StillElement, more: Props): StillElement =>
  jsx(type, { ...props, ...more });
export const createElement = (type: StillElement['type'], props: Props, ...children: unknown[]): StillElement =>
  jsx(type, children.length > 0 ? { ...props, children } : props);

const nothing = (): undefined => undefined;
const same = <Value>(value: Value): Value => value;
export const Fragment: Component = ({ children }) => children;

export {
  Fragment as Suspense,
  jsx as jsxs,
  nothing as flushSync,
  nothing as useEffect,
  nothing as useId,
  same as forwardRef,
  same as memo,
  same as useCallback,
};

/** zustand imports React as a whole. */
export default { useSyncExternalStore, useCallback: same, useDebugValue: nothing, useRef };
