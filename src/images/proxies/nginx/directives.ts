/** Which of nginx's directives exist, where they are allowed, and which are modelled. Source: nginx's directive index. */
import { ConfigError, type Directive } from './syntax.ts';

const WEB = 'http server location';
const MANY = Number.POSITIVE_INFINITY;

/** The modelled directives: the blocks that allow them, and the least and most arguments. */
const MODELLED = new Map<string, readonly [string, number, number]>(
  Object.entries({
    access_log: [`${WEB} if stream`, 1, MANY],
    add_header: [`${WEB} if`, 2, 3],
    alias: ['location', 1, 1],
    allow: [`${WEB} stream`, 1, 1],
    auth_basic: [WEB, 1, 1],
    auth_basic_user_file: [WEB, 1, 1],
    break: ['server location if', 0, 0],
    daemon: ['main', 1, 1],
    default_type: [WEB, 1, 1],
    deny: [`${WEB} stream`, 1, 1],
    error_page: [`${WEB} if`, 2, MANY],
    events: ['main', 0, 0],
    fastcgi_pass: ['location if', 1, 1],
    hash: ['upstream', 1, 2],
    http: ['main', 0, 0],
    if: ['server location', 1, MANY],
    index: [WEB, 1, MANY],
    ip_hash: ['upstream', 0, 0],
    keepalive_timeout: [`${WEB} upstream`, 1, 2],
    least_conn: ['upstream', 0, 0],
    listen: ['server', 1, MANY],
    location: ['server location', 1, 2],
    log_format: ['http stream', 2, MANY],
    map: ['http stream', 2, 2],
    proxy_connect_timeout: [`${WEB} stream`, 1, 1],
    proxy_hide_header: [WEB, 1, 1],
    proxy_next_upstream: [`${WEB} stream`, 1, MANY],
    proxy_pass: ['location if', 1, 1],
    proxy_read_timeout: [WEB, 1, 1],
    proxy_set_header: [WEB, 2, 2],
    resolver: [`${WEB} stream upstream`, 1, MANY],
    return: ['server location if', 1, 2],
    rewrite: ['server location if', 2, 3],
    root: [`${WEB} if`, 1, 1],
    scgi_pass: ['location if', 1, 1],
    server: ['http stream upstream', 0, MANY],
    server_name: ['server', 1, MANY],
    set: ['server location if', 2, 2],
    ssl_certificate: ['http server stream', 1, 1],
    ssl_certificate_key: ['http server stream', 1, 1],
    stream: ['main', 0, 0],
    try_files: ['server location', 2, MANY],
    upstream: ['http stream', 1, 1],
    uwsgi_pass: ['location if', 1, 1],
    zone: ['upstream', 1, 2],
  } as const),
);

const BLOCKS = ['events', 'http', 'if', 'location', 'map', 'server', 'stream', 'upstream'];
/** A block may have each of these only once. */
const SINGLE = ['alias', 'default_type', 'events', 'http', 'proxy_pass', 'root', 'try_files', 'daemon'];

/** Matches the directives that exist in nginx but are not modelled, most of them by the first word of their names. */
const OTHERS =
  /^((absolute|accept|acme|add|addition|aio|ancient|auth|autoindex|charset|chunked|client|connection|create|dav|debug|directio|disable|empty|error|fastcgi|geo|geoip2?|grpc|gunzip|gzip|http[23]|if|ignore|image|js|keepalive|large|limit|lingering|load|lock|log|map|master|max|memcached|merge|min|mirror|modern|mp4|msie|multi|open|otel|output|override|pcre|perl|port|postpone|preread|proxy|quic|read|real|recursive|referer|request|reset|resolver|rewrite|scgi|secure|send|sendfile|server|set|slice|source|split|ssi|ssl|stub|sub|subrequest|tcp|thread|timer|types|underscores|uninitialized|userid|uwsgi|valid|variables|worker|working|xslt)(_\w+)?|early_hints|env|etag|expires|flv|internal|least_time|mail|pass|pid|post_action|random(_index)?|satisfy|sticky|use|user)$/;

/**
 * Throws nginx's error for the first invalid directive, and returns those that are not modelled. With `hasModules`, an
 * unknown name passes, because a module may define it.
 */
export function checkDirectives(parent: Directive, hasModules: boolean, inStream = false): Directive[] {
  const seen = new Set<string>();
  return (parent.block ?? []).flatMap((directive) => {
    const { name, args, place, block } = directive;
    const fail = (text: string): never => {
      throw new ConfigError(text, place);
    };
    const rule = MODELLED.get(name);
    // A missing semicolon makes the next directive an argument, as in `gzip on proxy_pass http://web;`.
    const takesAnyWord = /_param$|^(sub_filter|random)$/.test(name);
    if (!rule && !takesAnyWord && OTHERS.test(name) && args.some((word) => word.includes('_') && MODELLED.has(word)))
      fail(`invalid number of arguments in "${name}" directive`);
    if (!rule)
      return (hasModules || OTHERS.test(name)) && !isMisspelled(name) ? directive : fail(`unknown directive "${name}"`);
    const [places, least, most] = name === 'proxy_pass' && inStream ? ['server', 1, 1] : rule;
    // Inside `upstream`, `server` is a line with arguments. Elsewhere it is a block without any.
    const isBlock = BLOCKS.includes(name) && parent.name !== 'upstream';
    if (!places.split(' ').includes(parent.name)) fail(`"${name}" directive is not allowed here`);
    if (isBlock && !block) fail(`directive "${name}" has no opening "{"`);
    if (!isBlock && block) fail(`directive "${name}" is not terminated by ";"`);
    if (args.length < least || args.length > most || (name === 'server' && isBlock !== (args.length === 0)))
      fail(`invalid number of arguments in "${name}" directive`);
    if (SINGLE.includes(name) && seen.has(name)) fail(`"${name}" directive is duplicate`);
    seen.add(name);
    return name === 'map' ? [] : checkDirectives(directive, hasModules, inStream || name === 'stream');
  });
}

/** Returns true if the name is a modelled one with a letter missing, added or changed. */
function isMisspelled(name: string): boolean {
  const shortened = (word: string): string[] => [
    word,
    ...[...word].map((_, at) => word.slice(0, at) + word.slice(at + 1)),
  ];
  const variants = new Set(shortened(name));
  return [...MODELLED.keys()].some(
    (known) => known.includes('_') && shortened(known).some((form) => variants.has(form)),
  );
}
