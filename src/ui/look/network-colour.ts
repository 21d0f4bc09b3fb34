/**
 * Line colours of networks. They come from a palette of their own, so that a network never has the hue of a service (`identity.ts`).
 * Each is readable as text on the page's background in its theme.
 */
import type { Theme } from './palette.ts';

const ingress = { light: '#0A6E73', dark: '#4FD8CF' } as const;

/** Magenta, olive, slate and brown. Further networks repeat them; a name always stands beside the line. */
const others = [
  { light: '#B0128F', dark: '#FF7AE0' },
  { light: '#526B00', dark: '#BFDD4A' },
  { light: '#44546E', dark: '#AEBDD6' },
  { light: '#7D4A35', dark: '#D9AE98' },
] as const;

/** Returns the colour of the ingress network, or of another network by its position among the non-ingress networks. */
export function networkColour(position: number | 'ingress', theme: Theme): string {
  return position === 'ingress' ? ingress[theme] : others[position % others.length]![theme];
}
