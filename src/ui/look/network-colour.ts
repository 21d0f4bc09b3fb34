/**
 * Line colours of networks. They come from a palette of their own, so that a network never has the hue of a service
 * (`identity.ts`). As text, each has a contrast of at least 7:1 with the page's background, as presentation mode
 * requires.
 */
import type { Theme } from './palette.ts';

const ingress = { light: '#055A5F', dark: '#4FD8CF' } as const;

/** Magenta, olive, slate and brown. Further networks repeat them; a name always stands beside the line. */
const others = [
  { light: '#960E7A', dark: '#FF7AE0' },
  { light: '#435800', dark: '#BFDD4A' },
  { light: '#41516A', dark: '#AEBDD6' },
  { light: '#73432F', dark: '#D9AE98' },
] as const;

/** Returns the colour of the ingress network, or of another network by its position among the non-ingress networks. */
export function networkColour(position: number | 'ingress', theme: Theme): string {
  return position === 'ingress' ? ingress[theme] : others[position % others.length]![theme];
}
