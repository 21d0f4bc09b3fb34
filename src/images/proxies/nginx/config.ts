/** Loads and checks nginx's configuration, up to the names that still have to be resolved. */

import type { ContainerFiles } from '../../../engine/runtime/container-files.ts';
import { isIpv4 } from '../../../lib/subnets.ts';
import { NGINX_MAIN, NGINX_SETTINGS } from '../../catalogue/image-files.ts';
import { GATEWAYS } from '../../servers/http-server.ts';
import { notModelled } from '../messages.ts';
import { type Endpoint, endpointOf } from '../relay.ts';
import { chainOf, keyPairProblem } from '../tls.ts';
import { checkSection, descendants } from './checks.ts';
import { checkDirectives } from './directives.ts';
import {
  ConfigError,
  configPath,
  type Directive,
  filesNamed,
  named,
  parseConfig,
  setting,
  unreadable,
} from './syntax.ts';

export const MAIN_FILE = '/etc/nginx/nginx.conf';

/** These only matter on a read-only root: see `work-files.ts`. */
const PLACES_OF_FILES = /^(pid|(client_body|proxy|fastcgi|uwsgi|scgi)_temp_path)$/;

export interface VirtualServer {
  /** The `http` or `stream` block, and the `server` block. */
  readonly scope: readonly [Directive, Directive];
  readonly listens: readonly {
    readonly port: number;
    readonly ssl: boolean;
    readonly isDefault: boolean;
    readonly socket?: string;
  }[];
  readonly certificate: string | null;
}

/** One `server` of an `upstream` block, or the target of a `proxy_pass` without one. */
export interface UpstreamServer extends Endpoint {
  readonly group: string;
  readonly directive: Directive;
  /** The name as the configuration spells it. */
  readonly written: string;
}

export interface NginxConfig {
  readonly main: Directive;
  readonly servers: readonly VirtualServer[];
  readonly upstreams: readonly UpstreamServer[];
  readonly warnings: readonly string[];
  /** False if the master process goes to the background. */
  readonly staysInForeground: boolean;
}

/** Returns true if the configuration is the one that the image ships, or if the image's files are not modelled. */
export function isImageDefault(files: ContainerFiles): boolean {
  const main = files.read(MAIN_FILE);
  const sites = filesNamed(files, 'conf.d/*.conf');
  if (main === null) return !files.stat(MAIN_FILE) && sites.length === 0;
  return main === NGINX_MAIN && sites.length === 1 && files.read(sites[0]!) === NGINX_SETTINGS;
}

/** Throws a `ConfigError`. `globals` holds the directives of `-g`, and `included` receives each file that is read. */
export function loadConfig(
  files: ContainerFiles,
  path: string,
  globals: string,
  included: (path: string, text: string) => void,
): NginxConfig {
  const text = files.read(path) ?? (path === MAIN_FILE && !files.stat(path) ? NGINX_MAIN : null);
  if (text === null) throw new ConfigError(unreadable(files, path));
  const block = [...parseConfig(files, 'command line', globals, () => {}), ...parseConfig(files, path, text, included)];
  const main: Directive = { name: 'main', args: [], place: path, block };
  // A module may define any directive or variable.
  const hasModules = named(main, 'load_module').length > 0;
  const ignored = checkDirectives(main, hasModules).filter(
    ({ name }, at, all) => !PLACES_OF_FILES.test(name) && all.findIndex((one) => one.name === name) === at,
  );
  if (named(main, 'events').length === 0) throw new ConfigError('no "events" section in configuration');
  const sections = [...named(main, 'http'), ...named(main, 'stream')];
  const ignoredParts = sections.flatMap((section) => checkSection(section, hasModules));
  const servers = sections.flatMap((section) => named(section, 'server').map((one) => serverOf(files, [section, one])));
  checkListeners(servers);
  return {
    main,
    servers,
    upstreams: sections.flatMap(upstreamsOf),
    warnings: [...ignored.map(({ name, place }) => `the "${name}" directive in ${place}`), ...ignoredParts].map(
      notModelled,
    ),
    staysInForeground: setting([main], 'daemon')[0] === 'off',
  };
}

const LISTEN_PARAMETER = /^(default(_server)?|ssl|http2|quic|udp|reuseport|deferred|bind|proxy_protocol|\w+=.+)$/;

function serverOf(files: ContainerFiles, scope: VirtualServer['scope']): VirtualServer {
  const listens = named(scope[1], 'listen').map(({ args: [address = '', ...flags], place }) => {
    const invalid = flags.find((flag) => !LISTEN_PARAMETER.test(flag));
    if (invalid !== undefined) throw new ConfigError(`invalid parameter "${invalid}"`, place);
    const port = /^\d+$/.test(address) ? Number(address) : endpointOf(address, 80).port;
    if (port < 1 || port > 65_535)
      throw new ConfigError(`invalid port in "${address}" of the "listen" directive`, place);
    const isDefault = !address.startsWith('[') && flags.some((flag) => flag.startsWith('default'));
    const host = endpointOf(address, 80).host.replace(/^(\d+|\*)$/, '0.0.0.0');
    const socket = `${host}:${port}${flags.includes('quic') || flags.includes('udp') ? '/udp' : ''}`;
    return { port, ssl: flags.includes('ssl'), isDefault, socket };
  });
  const certificate = certificateOf(files, scope);
  return { scope, listens: listens.length > 0 ? listens : [{ port: 80, ssl: false, isDefault: false }], certificate };
}

function certificateOf(files: ContainerFiles, scope: VirtualServer['scope']): string | null {
  const [certificate] = setting(scope, 'ssl_certificate').map(configPath);
  const [key] = setting(scope, 'ssl_certificate_key').map(configPath);
  if (certificate === undefined) return null;
  if (key === undefined) throw new ConfigError(`no "ssl_certificate_key" is defined for certificate "${certificate}"`);
  if (`${certificate}${key}`.includes('$')) return null;
  const read = (what: string, path: string): string => {
    const text = files.read(path);
    if (text !== null) return text;
    const reason = files.isDenied(path) ? 'Permission denied' : 'No such file or directory';
    throw new ConfigError(
      `cannot load ${what} "${path}": BIO_new_file() failed (SSL: system library::${reason}:calling fopen(${path}, r))`,
    );
  };
  const chain = chainOf(read('certificate', certificate));
  const problem = keyPairProblem(chain, read('certificate key', key));
  if (problem === null) return chain;
  const badKey = `cannot load certificate key "${key}": PEM_read_bio_PrivateKey() failed`;
  throw new ConfigError(
    {
      'no certificate': `cannot load certificate "${certificate}": PEM_read_bio_X509_AUX() failed (SSL: PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)`,
      'no key': `${badKey} (SSL: DECODER routines::unsupported)`,
      'encrypted key': `${badKey} (SSL: PEM routines::problems getting password)`,
      mismatch: `SSL_CTX_use_PrivateKey("${key}") failed (SSL: x509 certificate routines::key values mismatch)`,
    }[problem],
  );
}

/** Returns the servers on a port, the default one first. */
export function serversOn(servers: readonly VirtualServer[], port: number): VirtualServer[] {
  const isDefault = ({ listens }: VirtualServer): number =>
    Number(listens.some((one) => one.port === port && one.isDefault));
  return servers
    .filter(({ listens }) => listens.some((one) => one.port === port))
    .sort((a, b) => isDefault(b) - isDefault(a));
}

function checkListeners(servers: readonly VirtualServer[]): void {
  const defaults = new Set<string>();
  for (const { listens, scope } of servers)
    for (const { port, ssl, isDefault, socket = '' } of listens) {
      if (isDefault && defaults.has(socket))
        throw new ConfigError(`a duplicate default server for ${socket}`, scope[1].place);
      if (isDefault) defaults.add(socket);
      const first = serversOn(servers, port)[0]!.scope;
      if (ssl && setting(first, 'ssl_certificate').length === 0 && setting(first, 'ssl_reject_handshake')[0] !== 'on')
        throw new ConfigError('no "ssl_certificate" is defined for the "listen ... ssl" directive', scope[1].place);
    }
}

/** The parts of a `proxy_pass` URL. `uri` is empty if it has none. */
export function parsePass(url: string): { isSecure: boolean; authority: string; uri: string } | null {
  const [, scheme, authority = '', uri = ''] = /^(https?):\/\/([^/?]+)(.*)$/is.exec(url) ?? [];
  return scheme === undefined ? null : { isSecure: /s$/i.test(scheme), authority, uri };
}

function upstreamsOf(section: Directive): UpstreamServer[] {
  const declared = named(section, 'upstream').flatMap((upstream) => {
    const servers = named(upstream, 'server');
    if (servers.length === 0) throw new ConfigError('no servers are inside upstream', upstream.place);
    return servers.map((directive) => {
      const [written = '', ...flags] = directive.args;
      const invalid = flags.find(
        (flag) =>
          !/^(backup|down|drain|resolve|(weight|max_conns|max_fails)=\d+|(fail_timeout|service|route|slow_start)=\S+)$/.test(
            flag,
          ),
      );
      if (invalid !== undefined) throw new ConfigError(`invalid parameter "${invalid}"`, directive.place);
      if (written.includes('/') && !written.startsWith('unix:'))
        throw new ConfigError(`invalid host in upstream "${written}"`, directive.place);
      return { ...endpointOf(written, 80), group: upstream.args[0]!, directive, written };
    });
  });
  const all: UpstreamServer[] = [...declared];
  for (const directive of descendants(section)) {
    const [url = ''] = directive.args;
    const isGateway = GATEWAYS.some((protocol) => directive.name === `${protocol}_pass`);
    if ((directive.name !== 'proxy_pass' && !isGateway) || url.includes('$')) continue;
    const isBare = isGateway || section.name === 'stream';
    if (isBare && !/^unix:|:\d+$/.test(url) && !groupNamed(declared, url))
      throw new ConfigError(`no port in upstream "${url}"`, directive.place);
    if (isBare && url.includes('://')) throw new ConfigError(`invalid host in upstream "${url}"`, directive.place);
    const pass = parsePass(isBare ? `http://${url}` : url);
    if (!pass) throw new ConfigError('invalid URL prefix', directive.place);
    const endpoint = endpointOf(pass.authority, pass.isSecure ? 443 : 80);
    if (endpoint.host !== pass.authority && declared.some(({ group }) => group === endpoint.host))
      throw new ConfigError(`upstream "${endpoint.host}" may not have port ${endpoint.port}`, directive.place);
    const group = `${endpoint.host}:${endpoint.port}`;
    if (!groupNamed(all, group) && !groupNamed(all, pass.authority))
      all.push({ ...endpoint, group, directive, written: endpoint.host });
  }
  return all;
}

/** The names of upstreams ignore case. */
export function groupNamed(upstreams: readonly UpstreamServer[], name: string): string | undefined {
  return upstreams.find(({ group }) => group.toLowerCase() === name.toLowerCase())?.group;
}

/** Unix sockets and IPv6 addresses are not modelled. */
export const isOtherFamily = (host: string): boolean => /^(unix:|\[)/.test(host);

/** Returns the names that nginx looks up once, when it loads the configuration. */
export function namesToResolve({ upstreams }: NginxConfig): string[] {
  return [...new Set(upstreams.map(({ host }) => host))].filter((host) => !isIpv4(host) && !isOtherFamily(host));
}
