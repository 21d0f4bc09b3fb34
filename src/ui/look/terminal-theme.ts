/** The colours of xterm. */
import type { ITheme } from '@xterm/xterm';
import { palettes, type Theme } from './palette.ts';

/** Hues identify services and networks, so the ANSI colours are shades of the text colour. */
export function terminalThemeOf(theme: Theme): ITheme {
  const { terminal, well, t1, t2, t3 } = palettes[theme];
  const backgroundColour = theme === 'dark' ? terminal : well;
  return {
    background: backgroundColour,
    foreground: t1,
    cursor: t1,
    cursorAccent: backgroundColour,
    selectionBackground: t1,
    selectionForeground: backgroundColour,
    selectionInactiveBackground: t3,
    black: backgroundColour,
    red: t1,
    green: t1,
    yellow: t1,
    blue: t1,
    magenta: t1,
    cyan: t1,
    white: t2,
    brightBlack: t3,
    brightRed: t1,
    brightGreen: t1,
    brightYellow: t1,
    brightBlue: t1,
    brightMagenta: t1,
    brightCyan: t1,
    brightWhite: t1,
  };
}
