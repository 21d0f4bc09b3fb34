/** Offers a replacement for a lab sheet's command that cannot work in the simulator, such as opening a browser. */
import { t } from '@lingui/core/macro';
import { normalizeCommand } from '../command-shapes.ts';
import { shellQuote } from '../container-shells.ts';

export interface Rewording {
  label: string;
  command: string;
}

const DRIVER = /\s+(?:\\\n\s*)?(?:-d|--driver)[ =]["']?(\w+)["']?/;
const OPENS_BROWSER = /^(?:open|xdg-open|start|firefox) (?=["']?https?:)/;
const VALUE = /(?:"[^"]*"|'[^']*'|<[^<>]*>|\$\([^()]*\)|[^\s"';\\])+/;

export function rewordingOf(command: string): Rewording | undefined {
  const flat = normalizeCommand(command);
  const driver = flat.includes('docker-machine create') ? DRIVER.exec(command)?.[1] : undefined;
  if (driver && driver !== 'virtualbox')
    return { label: t`Create a simulated machine instead`, command: withoutDriver(command, driver) };
  if (OPENS_BROWSER.test(command))
    return { label: t`Request the page with curl`, command: command.replace(OPENS_BROWSER, 'curl ') };
  // Only containers have this directory.
  if (flat.includes('/run/secrets') && !/\bdocker[ -]/.test(flat))
    return { label: t`Run it in a container`, command: `docker exec <container> sh -c ${shellQuote(command)}` };
  return undefined;
}

/** Removes the driver and its options. An option's value cannot be the last word, which is the machine's name. */
function withoutDriver(command: string, driver: string): string {
  const space = String.raw`(?:[ \t]|\\\n)+`;
  const value = `=${VALUE.source}|${space}(?!-)${VALUE.source}(?=${space}[^\\s;&|#\\\\])`;
  return command.replace(DRIVER, '').replace(new RegExp(`${space}--${driver}-[\\w-]+(?:${value})?`, 'g'), '');
}
