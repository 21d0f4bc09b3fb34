/** Visits the stack's pages on a copy: follows their links, reads their scripts, and tries the calls that are known in full. */
import { t } from '@lingui/core/macro';
import type { Program } from 'acorn';
import { duration } from '../../diagnosis/words/wording.ts';
import { headerOf } from '../../lib/header-of.ts';
import type { AnsweredCall, CallResult } from '../../protocol/network-call.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { standingsOf } from '../../sandbox/observer/standing.ts';
import { isWebServer } from '../clients/service-roles.ts';
import type { FilledForm } from './attempts.ts';
import { isNodeName, type OwnRequest } from './own-requests.ts';
import {
  callText,
  isInstanceOf,
  isMeantToFail,
  type PageCall,
  type Request,
  shapeOf,
  UNKNOWN,
} from './page/page-call.ts';
import { type Markup, readMarkup } from './page/page-markup.ts';
import { callsIn, importsOf, parseScript } from './page/script-calls.ts';
import {
  isBroken,
  isReached,
  PATIENT_MS,
  PLAIN_GET,
  REQUEST_TIMEOUT_MS,
  type Route,
  routeOf,
  routeText,
  send,
  works,
} from './routes.ts';

/** Something that keeps the first promise open. With `call`, a request of the user's that succeeds closes it. */
export interface Gap {
  call?: Request;
  /** Absent if the call has merely not been tried. */
  why?: string;
  /** The test's own success does not close it, because it leads to a login, or may be that of a refused one. */
  needsUser?: boolean;
}

export interface Visit {
  /** The given routes, with those that fail, and those that reach a further service. */
  routes: Route[];
  /** The reads that were answered without an error. */
  answered: Route[];
  forms: FilledForm[];
  gaps: Gap[];
}

export interface VisitOrder {
  requests: readonly OwnRequest[];
  /** The user's code may speak another protocol than HTTP, or stream an answer, so its silence proves nothing. */
  mayBeSilent: boolean;
}

const MOST_PAGES = 10;
const MOST_SCRIPTS = 40;
const MOST_CALLS = 30;
const MOST_REDIRECTS = 5;
/** A library's calls are those of its callers. */
const LIBRARY =
  /\/(node_modules|vendors?|socket\.io)\/|\/(jquery|bootstrap|popper|axios|vue|react|react-dom|angular|htmx|alpine|chart|d3|lodash|moment|socket\.io)([.-](\d[\d.]*|min|slim|bundle|umd|global|prod|production|development))*\.js$/i;

/** The trial is used up. */
export async function visit(trial: Trial, routes: readonly Route[], order: VisitOrder): Promise<Visit> {
  const visitor = new Visitor(trial, routes, order);
  for (const route of routes) await visitor.enter(route);
  for (const { isPlain, port, host, path } of order.requests) {
    const entry = routes.find((one) => one.port === port && works(one));
    const name = host.replace(/:\d+$/, '');
    if (isPlain && entry) await visitor.get({ ...entry, path, ...(!visitor.isNode(name) && { host: name }) });
  }
  return visitor.result;
}

interface Answer {
  route: Route;
  result: CallResult;
}

const urlOf = ({ host, port, path, tls }: Route): URL => new URL(`http${tls ? 's' : ''}://${host}:${port}${path}`);
const keyOf = ({ host, port, path }: Route): string => `${host}:${port}${path}`;
const isHtml = ({ response }: AnsweredCall): boolean =>
  /html/.test(headerOf(response.headers, 'content-type') ?? 'html');

class Visitor {
  readonly result: Visit;
  readonly #trial: Trial;
  readonly #order: VisitOrder;
  readonly #answers = new Map<string, Answer>();
  readonly #pages = new Set<string>();
  readonly #scripts = new Map<string, Program | null>();

  constructor(trial: Trial, routes: readonly Route[], order: VisitOrder) {
    this.#trial = trial;
    this.#order = order;
    this.result = {
      routes: [...routes],
      answered: routes.filter((one) => works(one) && one.status! < 400),
      forms: [],
      gaps: [],
    };
  }

  isNode(host: string): boolean {
    return isNodeName(host, this.#trial.world.snapshot());
  }

  /** Returns true if the user's own code runs on the route, or with `orFiles`, a server of the user's files. */
  #isOwn({ reaches }: Route, orFiles = false): boolean {
    const standings = standingsOf(this.#trial.world.snapshot());
    return [...reaches].some((id) => {
      const { service, live = [] } = standings.get(id) ?? {};
      return live.some(
        ({ container }) => container.ownCode || (orFiles && (container.upstreams || isWebServer(service!))),
      );
    });
  }

  async enter(route: Route): Promise<void> {
    // A port that nothing listens on may be a debugger's.
    const isSilent = route.status === null && route.isConnected && this.#isOwn(route);
    if (isSilent || (works(route) && this.#isOwn(route, true))) await this.#open(route, true);
  }

  /** Returns null once a request has failed, since that settles the promise. With `mayFail`, only a success counts. */
  async get(target: Route, mayFail = false): Promise<Answer | null> {
    const { routes, answered, gaps } = this.result;
    const known = this.#answers.get(keyOf(target));
    if (known || routes.some(isBroken)) return known ?? null;
    const result = await send(this.#trial, target, PLAIN_GET, PATIENT_MS);
    const route = routeOf(target, result, this.#trial.world.snapshot());
    const address = routeText(route);
    const isSlow = result.tookMs >= REQUEST_TIMEOUT_MS;
    const add = (one: Route): void => {
      const at = routes.findIndex((other) => keyOf(other) === keyOf(one));
      routes[at < 0 ? routes.length : at] = one;
    };
    if (mayFail && !works(route)) return null;
    this.#answers.set(keyOf(target), { route, result });
    if (!result.ok && this.#order.mayBeSilent) gaps.push({ why: t`${address} gives no complete HTTP answer.` });
    else if (!works(route)) add({ ...route, isSilent: !result.ok || isSlow });
    else if (route.status! < 400) {
      if (answered.every((one) => keyOf(one) !== keyOf(route))) answered.push(route);
      const time = duration(Math.round(result.tookMs / 1000));
      if (isSlow && !routes.some(works)) gaps.push({ why: t`${address} answers only after ${time}.` });
      // The experiments' clients then notice if that service stays out of reach.
      if (!isSlow && [...route.reaches].some((id) => !isReached(id, routes.filter(works)))) add(route);
    }
    return { route, result };
  }

  /** Returns null for an address that is not one of the stack's. */
  #routeTo(address: string, from: Route, base = urlOf(from)): Route | null {
    const url = URL.canParse(address, base) ? new URL(address, base) : null;
    if (!url || !/^https?:$/.test(url.protocol)) return null;
    const port = Number(url.port) || (url.protocol === 'https:' ? 443 : 80);
    const path = url.pathname + url.search;
    if (url.hostname === from.host && port === from.port) return { ...from, path };
    const entries = this.result.routes.filter((one) => one.port === port && one.status !== null);
    const entry = entries.find(({ host }) => host === url.hostname) ?? (this.isNode(url.hostname) ? entries[0] : null);
    return entry ? { ...entry, path } : null;
  }

  async #open(target: Route, followsLinks: boolean, redirects = MOST_REDIRECTS): Promise<void> {
    const key = keyOf({ ...target, path: shapeOf(target.path) });
    if (this.#pages.has(key) || this.#pages.size >= MOST_PAGES || isMeantToFail(target.path)) return;
    this.#pages.add(key);
    const { route: page, result } = (await this.get(target)) ?? {};
    if (!page || !result?.ok || result.response.status >= 400) return;
    const location = result.response.status >= 300 && headerOf(result.response.headers, 'location');
    const next = location && redirects > 0 && this.#routeTo(location, page);
    if (next) return this.#open(next, followsLinks, redirects - 1);
    if (!isHtml(result)) return;
    const markup = readMarkup(result.response.body);
    const base = URL.canParse(markup.base, urlOf(page)) ? new URL(markup.base, urlOf(page)) : urlOf(page);
    const calls = [...markup.calls, ...callsIn(await this.#scriptsOf(markup, page, base), urlOf(page))];
    for (const [index, call] of calls.entries())
      await this.#try({ ...call, isPlain: call.isPlain && index < MOST_CALLS }, page, base, result.response.body);
    for (const { action, body, isLogin } of markup.forms) {
      const to = this.#routeTo(action || page.path, page, base);
      if (!to || isMeantToFail(to.path)) continue;
      const { forms, gaps } = this.result;
      const isFirst = forms.every((one) => one.page.port !== page.port);
      if (body && isFirst && to.port === page.port && this.#isOwn(page)) forms.push({ page, path: to.path, body });
      // Such a form usually belongs to a script, which sends a call in its place.
      if (action || calls.every(({ method }) => method === 'GET'))
        gaps.push({ call: { method: 'POST', path: to.path }, needsUser: isLogin });
    }
    for (const link of followsLinks ? markup.links : []) {
      const to = this.#routeTo(link, page, base);
      if (to) await this.#open(to, false);
    }
  }

  async #scriptsOf({ code, scripts }: Markup, page: Route, base: URL): Promise<Program[]> {
    const { gaps } = this.result;
    const parsed = code.map(parseScript);
    const address = routeText(page);
    if (parsed.includes(null))
      gaps.push({ why: t`A script of ${address} is no plain JavaScript, so its calls are not known.` });
    const programs = parsed.filter((one) => one !== null);
    const wanted = [...scripts, ...programs.flatMap(importsOf)].map((one) => this.#routeTo(one, page, base));
    for (const script of wanted) {
      if (!script || LIBRARY.test(urlOf(script).pathname)) continue;
      if (!this.#scripts.has(keyOf(script))) {
        const result = this.#scripts.size < MOST_SCRIPTS ? await send(this.#trial, script) : null;
        const isThere = result?.ok && result.response.status === 200;
        this.#scripts.set(keyOf(script), isThere ? parseScript(result.response.body) : null);
      }
      const program = this.#scripts.get(keyOf(script));
      const { path } = script;
      if (!program) gaps.push({ why: t`The script ${path} could not be read, so its calls are not known.` });
      if (!program || programs.includes(program)) continue;
      programs.push(program);
      wanted.push(...importsOf(program).map((one) => this.#routeTo(one, script)));
    }
    return programs;
  }

  async #try({ method, url, isPlain, isLasting }: PageCall, page: Route, base: URL, html: string): Promise<void> {
    const { gaps } = this.result;
    if (isMeantToFail(url) || /^(data|blob):/.test(url)) return;
    if (isLasting) return void gaps.push({ why: t`The page keeps a connection open, which cannot be tried here.` });
    const rest = /^(?:(?:https?:)?\/\/[^/]*(?=~~))?~~(.*)/s.exec(url)?.[1];
    if (rest !== undefined) return void gaps.push({ call: { method, path: UNKNOWN + rest.replace(/^:\d+/, '') } });
    const target = this.#routeTo(url, page, base);
    if (!target) {
      const text = callText({ method, path: url });
      return void gaps.push({ why: t`The page calls ${text}, which is no published address of this stack.` });
    }
    const call = { method, path: target.path };
    if (!isPlain) return void gaps.push({ call });
    // The user's own request has the login that the call may need.
    const mayNeedLogin = this.#order.requests.some((one) => !one.isPlain && isInstanceOf(call, one));
    const { result } = (await this.get(target, mayNeedLogin)) ?? {};
    if (!result && mayNeedLogin) gaps.push({ call });
    if (!result?.ok) return;
    const { status, body } = result.response;
    const text = callText(call);
    if (status >= 300)
      gaps.push({ call, needsUser: true, why: t`The page's call ${text} is answered with status ${status}.` });
    else if (body === html && target.path !== page.path)
      gaps.push({ why: t`The page's call ${text} gets the page itself.` });
    else if (target.port !== page.port && !(await this.#allows(target, urlOf(page).origin)))
      gaps.push({
        why: t`A browser withholds the answer to ${text}, which lacks the header Access-Control-Allow-Origin.`,
      });
  }

  async #allows(target: Route, Origin: string): Promise<boolean> {
    const result = await send(this.#trial, target, { ...PLAIN_GET, headers: { Origin } }, PATIENT_MS);
    return result.ok && headerOf(result.response.headers, 'access-control-allow-origin') !== undefined;
  }
}
