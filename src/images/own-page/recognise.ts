/** Finds the page that a built image's command serves. Whatever could change the real answer is a reason to give up. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { originOf } from '../catalogue/metadata.ts';
import { jsonObject } from '../servers/http-server.ts';
import { readExpress } from './express.ts';
import { FLASK_PORT, readFlask } from './flask.ts';
import {
  type Address,
  type Application,
  addressOf,
  attempt,
  ensure,
  giveUp,
  type Reply,
  type Surroundings,
} from './page.ts';
import { readPhp } from './php.ts';
import { bounded } from './text.ts';

/** PHP has no `routes`, because it reads its files for each request. */
export interface Site extends Application {
  readonly server: 'apache' | 'php' | 'flask' | 'gunicorn' | 'express';
  readonly file: string;
  readonly address: Address;
}

/** The real image or its server sets these, to values that are not known. */
const UNKNOWN_VARIABLE =
  /^(PATH|HOME|PWD|\w+_URI|(PYTHON|NODE|YARN)_VERSION|(PHP|APACHE|SERVER|REMOTE|REQUEST|HTTP|SCRIPT|QUERY|DOCUMENT|npm)_\w+)$/;
const PHP_SETTINGS = /\/etc\/(apache2|php)|\.htaccess|PHP_INI_DIR|\ba2(en|dis)(site|conf)/;

export function recognise(context: ProgramContext, argv: readonly string[]): Site | null {
  if (context.earlier.includes('noOwnPages') || !context.image?.history || context.config.isJob) return null;
  const site = attempt(() => siteOf(context, argv));
  // The sockets of a host's own network have no addresses.
  return site?.address.isLoopback && context.config.mode === 'host' ? null : site;
}

export const phpReply = (context: ProgramContext, file: string): Reply =>
  readPhp(sourceOf(context, file), surroundingsOf(context));

function siteOf(context: ProgramContext, [command = '', ...args]: readonly string[]): Site {
  const name = baseName(command);
  if (name === 'apache2-foreground' && args.length === 0) {
    ensure(originOf(context.image!).tag.includes('apache'));
    return phpSite(context, 'apache', '/var/www/html', addressOf('0.0.0.0', 80));
  }
  if (name === 'php') {
    const { listen = '', root = '.' } = optionsOf(args, { listen: '-S', root: '-t' });
    return phpSite(context, 'php', root, parseAddress(listen));
  }
  if (/^(node|npm|yarn)$/.test(name)) ensure(context.earlier.includes('standInCode'));
  if (name === 'node' && args.length === 1) return expressSite(context, args[0]!);
  if (/^(npm|yarn) (run )?start$/.test([name, ...args].join(' '))) {
    const { scripts } = jsonObject(sourceOf(context, 'package.json')) ?? giveUp();
    const { start = 'node server.js', prestart } = (scripts ?? {}) as Record<string, unknown>;
    ensure(!prestart && typeof start === 'string');
    return expressSite(context, /^node (\S+)$/.exec(start)?.[1] ?? giveUp());
  }
  if (name === 'flask') return flaskRun(context, args);
  if (name === 'gunicorn') return gunicorn(context, args);
  ensure(/^python(3[.\d]*)?$/.test(name));
  const [first = '', ...rest] = args[0] === '-u' ? args.slice(1) : args;
  if (first === '-m' && /^(flask|gunicorn)$/.test(rest[0] ?? '')) return siteOf(context, rest);
  return flaskSite(context, first);
}

function phpSite(context: ProgramContext, server: Site['server'], folder: string, address: Address): Site {
  const { image, config, files } = context;
  const root = files.resolve(folder).replace(/\/?$/, '/');
  const paths = [...Object.keys(image!.files ?? {}), ...config.mounts.map(({ target }) => target)];
  ensure(originOf(image!).repository === 'php');
  ensure(![...paths, ...stepsOf(context)].some((text) => PHP_SETTINGS.test(text)));
  const file = `${root}index.php`;
  for (const path of new Set([file, ...paths]))
    if (path.startsWith(root) && path.endsWith('.php')) phpReply(context, path);
  ensure(!files.stat(`${root}.htaccess`));
  return { server, file, address, routes: {}, log: [] };
}

function expressSite(context: ProgramContext, script: string): Site {
  const file = context.files.resolve(/\.[cm]?js$/.test(script) ? script : `${script}.js`);
  const text = context.files.read('package.json');
  const { dependencies, type } = jsonObject(text ?? '{}') ?? giveUp();
  const isListed = Object.hasOwn(dependencies ?? {}, 'express');
  const installs = stepsOf(context).filter((step) => /\b(npm (i|install|ci)|yarn)\b(?!.* (-g|global)\b)/.test(step));
  ensure(installs.some((step) => isListed || / express(?![\w-])/.test(step)));
  const isModule = file.endsWith('.mjs') || (type === 'module' && file.endsWith('.js'));
  const app = readExpress(sourceOf(context, file), surroundingsOf(context), isModule);
  return { ...app, server: 'express', file, address: app.address ?? giveUp() };
}

function flaskRun(context: ProgramContext, args: readonly string[]): Site {
  const { variable } = surroundingsOf(context);
  const { word, app, host, port } = optionsOf(args, {
    word: '',
    app: '--app -A',
    host: '--host -h',
    port: '--port -p',
  });
  const target = app ?? variable('FLASK_APP') ?? (context.files.stat('wsgi.py') ? 'wsgi' : 'app');
  ensure(word === 'run' && (!app || /^(--app|-A)/.test(args[0]!)));
  const [module = '', name] = target.split(':');
  const address = addressOf(
    host ?? variable('FLASK_RUN_HOST') ?? '127.0.0.1',
    port ?? variable('FLASK_RUN_PORT') ?? FLASK_PORT,
  );
  return flaskSite(context, module.replace(/(\.py)?$/, '.py'), address, name);
}

function gunicorn(context: ProgramContext, args: readonly string[]): Site {
  const { variable } = surroundingsOf(context);
  const { word = '', bind } = optionsOf(args, {
    word: '',
    bind: '--bind -b',
    workers: '--workers -w',
    threads: '--threads',
  });
  ensure(pipInstalls(context, 'gunicorn') && !context.files.stat('gunicorn.conf.py') && !variable('GUNICORN_CMD_ARGS'));
  const [module, name = 'application'] = word.split(':');
  const usual = variable('PORT') ? `:${variable('PORT')}` : '127.0.0.1:8000';
  const address = parseAddress((bind ?? usual).replace(/^:/, '0.0.0.0:'));
  return { ...flaskSite(context, `${module}.py`, address, name), server: 'gunicorn' };
}

/** With an address, a server imports the application. Without one, the file starts its own. */
function flaskSite(context: ProgramContext, script: string, address?: Address, wanted?: string): Site {
  ensure(pipInstalls(context, 'flask') && !pipInstalls(context, 'python-dotenv'));
  const file = context.files.resolve(script);
  const { name, ...app } = readFlask(sourceOf(context, file), surroundingsOf(context), !address);
  ensure(name && name === (wanted ?? name));
  return { ...app, server: 'flask', file, address: address ?? app.address ?? giveUp() };
}

/** Returns true if a build step names the package, or a requirements file that does. */
function pipInstalls(context: ProgramContext, name: string): boolean {
  const named = new RegExp(`^([^#\\n]*[ "'])?${name}(?![\\w-])`, 'im');
  return stepsOf(context).some((step) => {
    if (!/\bpip3? .*\binstall\b/.test(step)) return false;
    const list = / (?:-r|--requirement) +([^\s;&]+)/.exec(step)?.[1];
    return named.test(step) || (list !== undefined && named.test(context.files.read(list) ?? ''));
  });
}

/** Returns the commands of the image's `RUN` steps. */
function stepsOf({ image }: ProgramContext): string[] {
  return image!.history!.map(({ createdBy }) => createdBy).filter((step) => !step.includes('#(nop)'));
}

function sourceOf({ files }: ProgramContext, path: string): string {
  return bounded(files.read(path) ?? giveUp());
}

function surroundingsOf({ hostname, config }: ProgramContext): Surroundings {
  const env = [`HOSTNAME=${hostname}`, ...config.env];
  return {
    hostname,
    variable: (name) =>
      env.findLast((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1) ??
      (UNKNOWN_VARIABLE.test(name) ? giveUp() : null),
  };
}

function parseAddress(text: string): Address {
  const [, host, port] = /^(.*):(\d+)$/.exec(text) ?? giveUp();
  return addressOf(host, port);
}

/** `spellings` lists the flags of each option, or is empty for the one plain word. Each may be given once. */
function optionsOf<Name extends string>(
  args: readonly string[],
  spellings: Record<Name, string>,
): Partial<Record<Name, string>> {
  const words = args.flatMap((word) => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word);
  const options: Partial<Record<Name, string>> = {};
  while (words.length > 0) {
    const flag = words[0]!.startsWith('-') ? words.shift()! : '';
    const name = (Object.keys(spellings) as Name[]).find((key) => spellings[key].split(' ').includes(flag)) ?? giveUp();
    ensure(!(name in options));
    options[name] = words.shift() ?? giveUp();
  }
  return options;
}
