/** Says which place each text has in saved work and in the objects of the Engine API. */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { parseJson } from '../../lib/parse-json.ts';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';
import { isRecord } from '../../protocol/is-record.ts';
import * as known from './known-fields.ts';
import { API_PATH, fits, grammarOf, PARSED } from './name-grammar.ts';
import { isNumberField } from './number-fields.ts';
import {
  ECHO,
  isPlaceholder,
  MENTION,
  NAME,
  type Place,
  type Rewrite,
  settingPlace,
  splitSetting,
  valuePlace,
} from './place.ts';

export interface Reading {
  /** The objects are those of a real swarm. A config is as hidden as a secret there, and names need no grammar. */
  isReal?: boolean | undefined;
  /** The JSON is a lesson or the like, so a field that is not classified holds its prose. */
  isProse?: boolean;
  /** The packages from `node_modules` are copied unread. Otherwise they are left out. */
  keepsPackages?: boolean;
}

interface Around {
  /** The path of the request. */
  path: string;
  /** The service, container or other object that the text belongs to. */
  owner: string;
  /** The labels of a real node are no values. */
  isOfNode?: boolean;
  /** The fields of saved work mean nothing in a request's body. */
  isBody?: boolean;
}

const IMAGE_IN_PATH = /(?<=^\/(?:distribution|images)\/).+(?=\/(?:json|push|tag|history)$)/;
const REMOTE_LOGIN = /^(docker-machine )?ssh( -\S+)* \S+\s*$/;
const HEALTH_FORMS = ['CMD', 'CMD-SHELL', 'NONE'];
const CONSTRAINT = /^(\s*(?:(?:node|engine)\.labels\.([\w./-]+)|node\.[a-z.]+)\s*[=!]=\s*)(.*)$/is;
/** Stands for a refused request whose text is withheld. The daemon refuses it too. */
const WITHHELD_REQUEST = { method: 'POST', path: '/withheld' };
const [INPUT, LINE] = [valuePlace('input'), valuePlace('line')];

/** Returns a copy of a JSON value, with each text rewritten. A file that becomes a placeholder is left out. */
export function mapPlaces<Value>(value: Value, rewrite: Rewrite, reading: Reading = {}): Value {
  return new Walk(rewrite, reading).any(value, 'body', {}, { path: '', owner: '' }) as Value;
}

/** Leaves out the fields that become undefined. */
const mapValues = (fields: Fields, map: (part: unknown, key: string) => unknown): Fields =>
  Object.fromEntries(
    Object.entries(fields)
      .map(([key, part]) => [key, map(part, key)])
      .filter(([, part]) => part !== undefined),
  );

class Walk {
  readonly #rewrite: Rewrite;
  readonly #reading: Reading;
  /** The numbers of the lines that log in to a host. Their keys are the lines that follow, which have notes of their own. */
  readonly #logins = new Set<unknown>();

  constructor(rewrite: Rewrite, reading: Reading) {
    this.#rewrite = rewrite;
    this.#reading = reading;
  }

  any(value: unknown, key: string, parent: Fields, around: Around): unknown {
    if (value === null || (typeof value !== 'string' && typeof value !== 'object')) return value;
    if (around.isBody && /^[a-z]/.test(key) && !known.BODY_FIELDS.has(key)) return this.#all(value, unclassified(key));
    if (key === 'dependencies' && 'trees' in fieldsOf(value)) return this.#reading.keepsPackages ? value : undefined;
    if (key === 'outcome') return this.#outcome(fieldsOf(value));
    if (key === 'decisions') return this.#decisions(fieldsOf(value));
    if (known.SEALED_FIELDS.has(key)) return this.#sealed(value, key);
    if (known.ARGUMENTS.has(key)) return this.#arguments(value, key, around);
    const isLogOptions = key === 'Config' && 'Type' in parent && !('Image' in fieldsOf(value));
    if (known.VARIABLES.has(key) || known.SETTINGS.has(key) || isLogOptions)
      return around.isOfNode && this.#reading.isReal ? this.#all(value, NAME) : this.#settings(value, key);
    if (typeof value === 'string') return this.#text(value, key, parent, around);
    if (Array.isArray(value) && key === 'inputs') return this.#inputs(value, fieldsOf(parent.outcome), around);
    if (Array.isArray(value))
      return value.map((item) => this.any(item, key, parent, around)).filter((item) => item !== undefined);
    return this.#record(value as Fields, key, parent, around);
  }

  #record(fields: Fields, key: string, parent: Fields, around: Around): unknown {
    if (key === 'files' || key === 'paths') return this.#files(fields, around);
    if (key === 'directories') return mapValues(fields, (time, path) => (this.#rewrite(path, NAME) ? time : undefined));
    if (key === 'headers') return this.#headers(fields, around);
    if (key === 'choices') return this.#choices(fields);
    if (key === 'corrections') return mapValues(fields, (part) => this.#correction(fieldsOf(part)));
    if (key === 'imported' && !this.#hasStackFiles(fields, fieldsOf(parent.files))) return undefined;
    if (key === 'whatIf') return this.#question(fields, around);
    if (key === 'report') return this.#report(fields);
    if (key === 'call') return this.#call(fields, parent.origin === 'outside');
    if (known.BY_NAME.has(key))
      return Object.fromEntries(
        Object.entries(fields).map(([name, part]) => [
          this.#name(name, 'path'),
          this.any(part, 'entries', fields, around),
        ]),
      );
    if (known.ECHOES.has(key)) return this.#all(fields, ECHO);
    if (!known.PLAIN_FIELDS.has(key) && !this.#reading.isProse) return this.#all(fields, unclassified(key));
    if (typeof fields.text === 'string' && typeof fields.path === 'string' && fields.kind !== 'command')
      return (
        this.#withFile(fields, fields.path) ??
        (fields.kind === 'volume-write'
          ? { kind: 'volume-remove', volume: fields.volume, path: fields.path }
          : undefined)
      );
    const isBody = key === 'body' && around.path !== '';
    const inside = surroundingsOf(fields, key, isBody ? { ...around, isBody } : around);
    const mapped = mapValues(fields, (part, name) => this.any(part, name, fields, inside));
    if (isBody) return this.#numbers(mapped, key);
    return key === 'query' ? { ...mapped, ...this.#queriedImage(fields) } : mapped;
  }

  /** Returns a walk for a part in which Docker has accepted no name. Its texts belong to `whole`, if that is given. */
  #unaccepted(whole: Pick<Place, 'holder' | 'whole'> = {}): Walk {
    return new Walk((text, place) => {
      if (['name', 'own-name', 'mention', 'echo'].includes(place.kind))
        return this.#rewrite(text, { ...MENTION, ...whole });
      return this.#rewrite(text, place.kind === 'value' ? { ...place, ...whole } : place);
    }, this.#reading);
  }

  /** Maps a refused request or an error. Returns null if it is withheld. */
  #refusal(whole: string, map: (walk: Walk) => unknown): unknown {
    const place = { holder: { kind: 'refusal', name: '' }, whole } as const;
    const mapped = map(this.#unaccepted(place));
    return this.#rewrite(whole, { kind: 'refusal', ...place }) === whole ? mapped : null;
  }

  #name(text: string, key: string, place = NAME, grammar = grammarOf(key)): string {
    return this.#rewrite(text, this.#reading.isReal || fits(text, grammar) ? place : unclassified(key));
  }

  /** A client sends 0 for each field that it has not set, also for those that the simulated daemon lacks. */
  #numbers(value: unknown, key: string): unknown {
    if (Array.isArray(value)) return value.map((item) => this.#numbers(item, key));
    if (isRecord(value)) return mapValues(value, (part, name) => this.#numbers(part, name));
    if (typeof value !== 'number' || value === 0) return value;
    const masked = this.#rewrite(String(value), isNumberField(key) ? NAME : unclassified(key));
    return masked === String(value) ? value : masked;
  }

  /** A service's row in the summary has its image as the second word. */
  #outcome({ unaccepted: _unaccepted, ...given }: Fields): Fields {
    const outcome = { ...given, decisions: this.#decisions(fieldsOf(given.decisions)) };
    if (!isRecord(given.summary)) return outcome;
    const services = mapValues(fieldsOf(given.summary.services), (row) =>
      String(row).replace(/(?<=^\S+ )\S+/, (image) => this.#rewrite(image, { kind: 'image' })),
    );
    return { ...outcome, summary: { ...given.summary, services } };
  }

  /** The daemon draws an id for an object that it may then refuse. */
  #decisions(topics: Fields): Fields {
    return mapValues(topics, (subjects) =>
      mapValues(fieldsOf(subjects), (draws, subject) => (this.#rewrite(subject, ECHO) === subject ? draws : undefined)),
    );
  }

  /** Gives one place to every text below a field, and to the keys of a value. */
  #all(value: unknown, place: Place): unknown {
    if (typeof value === 'string') return this.#rewrite(value, place);
    if (Array.isArray(value)) return value.map((item) => this.#all(item, place));
    if (!isRecord(value)) return value;
    const keyOf = (key: string): string => (place.kind === 'value' ? this.#name(key, 'key') : key);
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [keyOf(key), this.#all(part, place)]));
  }

  #sealed(value: unknown, key: string): unknown {
    if (Array.isArray(value)) return value.map((item) => this.#sealed(item, key));
    if (isRecord(value)) return mapValues(value, (part, name) => this.#sealed(part, name));
    if (typeof value !== 'string') return value;
    return key.endsWith('comment') ? this.#rewrite(value, unclassified(key)) : this.#name(value, key, NAME, PARSED);
  }

  #text(text: string, key: string, parent: Fields, around: Around): string | undefined {
    if (key === 'Data') return this.#data(text, around);
    // The output of `docker inspect` that was imported.
    if (key === 'text' && !('kind' in parent) && !this.#reading.isProse)
      return this.#file('pasted text', text) as string | undefined;
    if (key === 'value' && typeof parent.id === 'string') return this.#assumed(parent.id, text);
    if (key === 'Constraints' && !this.#reading.isReal) return this.#constraint(text);
    if (key === 'filters' && !this.#reading.isReal)
      return text.replace(/(?<=[[{,:]")(?:[^"\\]|\\.)*(?=")/g, (part) =>
        part.replace(/[^=]+/g, (word) => (/^[a-f\d]{12}$/.test(word) ? word : this.#rewrite(word, MENTION))),
      );
    if (key === 'path' && 'method' in parent) {
      const [image] = IMAGE_IN_PATH.exec(text) ?? [];
      if (image === undefined) return this.#name(text, key, NAME, API_PATH);
      return text.replace(IMAGE_IN_PATH, () => this.#rewrite(image, { kind: 'image' }));
    }
    if (key === 'stdin') return this.#logins.has(parent.line) ? '' : this.#keys(text, parent);
    if (key === 'command' && parent.is === 'typed') {
      this.#logins[REMOTE_LOGIN.test(text) ? 'add' : 'delete'](parent.line);
      // The requests of a line without words stand for it.
      return this.#unlessWithheld(text, LINE) ?? '';
    }
    if (key === 'Action' || (key === 'status' && 'Actor' in parent))
      return text.replace(/(?<=: ).*/s, (command) => this.#rewrite(command, unclassified(key)));
    const place = this.#placeOf(key, parent, around);
    return place.kind === 'name' || place.kind === 'own-name'
      ? this.#name(text, key, place)
      : this.#rewrite(text, place);
  }

  #placeOf(key: string, parent: Fields, { path }: Around): Place {
    if (known.SECRETS.has(key) && /^[A-Z]/.test(key)) return valuePlace('secret', key);
    if (known.SECRETS.has(key)) return valuePlace(key === 'username' ? 'user' : 'password', registryOf(parent));
    if (known.ECHOES.has(key) || (key === 'name' && 'at' in parent)) return ECHO;
    if (known.OWN_NAMES.has(key)) return { kind: 'own-name' };
    if (known.LINES.has(key) || (key === 'text' && parent.kind === 'command')) return LINE;
    // An import reads these from the user's files, and the clients' routes come from labels.
    if ('kind' in parent && 'id' in parent && 'value' in parent) return key === 'kind' ? NAME : MENTION;
    if ('perSecond' in parent && key === 'path') return valuePlace('request');
    if ('perSecond' in parent || 'port' in parent) return MENTION;
    switch (key) {
      case 'Image':
      case 'image':
      case 'from':
        return { kind: 'image', isFollowed: [parent.Args ?? parent.Cmd ?? []].flat().length > 0 };
      // The images that a scenario provides, and those that are built or tagged.
      case 'images':
      case 'standIns':
      case 't':
      case 'repo':
        return { kind: 'own-name', key: 'image' };
      // `#queriedImage` replaces these.
      case 'fromImage':
      case 'tag':
        return 'fromImage' in parent ? ECHO : NAME;
      case 'address':
      case 'name':
        return path === '/containers/create' || 'address' in parent || 'image' in parent ? { kind: 'own-name' } : NAME;
      case 'text':
        return this.#reading.isProse ? ECHO : INPUT;
      // A login succeeds at any server.
      case 'serveraddress':
        return MENTION;
      // What if has these from a menu.
      case 'value':
        return 'setting' in parent ? MENTION : unclassified(key);
    }
    if (known.PLAIN_FIELDS.has(key) && key !== 'body') return NAME;
    return this.#reading.isProse ? ECHO : unclassified(key);
  }

  #inputs(inputs: readonly unknown[], outcome: Fields, around: Around): unknown[] {
    const unaccepted = new Set([outcome.rejected, outcome.unaccepted].flat());
    const mapped: unknown[] = [];
    // A terminal sends single keys, so a program's input is a value line by line.
    const open = new Map<unknown, number[]>();
    const close = (id: unknown): void => {
      const indices = open.get(id) ?? [];
      const line = indices.map((index) => fieldsOf(inputs[index]).text).join('');
      const masked = line && this.#rewrite(line, INPUT);
      if (masked !== line)
        for (const index of indices)
          mapped[index] = { ...fieldsOf(inputs[index]), text: index === indices.at(-1) ? masked : '' };
      open.delete(id);
    };
    for (const [index, input] of inputs.map(fieldsOf).entries()) {
      const { kind, id, text } = input;
      if (kind === 'input' && typeof text === 'string') {
        mapped.push(input);
        open.set(id, [...(open.get(id) ?? []), index]);
        if (/[\r\n\x03\x04]$/.test(text)) close(id);
      } else if (kind === 'request' && id !== undefined && unaccepted.has(id))
        mapped.push({ ...input, request: this.#refusedRequest(fieldsOf(input.request), around) });
      else mapped.push(this.any(input, 'inputs', {}, around));
    }
    for (const id of [...open.keys()]) close(id);
    return mapped;
  }

  /** With placeholders, a write might be accepted, whereas a read changes nothing either way. */
  #refusedRequest(request: Fields, around: Around): unknown {
    const map = (walk: Walk): unknown => walk.any(request, 'request', {}, around);
    const { method, path, query, body } = request;
    if (method === 'GET' || method === 'HEAD') return map(this.#unaccepted());
    const shown = [method, path, ...[query, body].flatMap((part) => (part ? JSON.stringify(part) : []))].join(' ');
    return this.#refusal(shown, map) ?? WITHHELD_REQUEST;
  }

  /** The client writes a report from its command line and its files. */
  #report({ error, ...report }: Fields): Fields {
    const mentions = (walk: Walk, value: unknown, key = ''): unknown => {
      if (Array.isArray(value)) return value.map((item) => mentions(walk, item, key));
      if (isRecord(value)) return mapValues(value, (part, name) => mentions(walk, part, name));
      return typeof value === 'string' && !known.REPORT_FIELDS.has(key) ? walk.#rewrite(value, MENTION) : value;
    };
    const mapped = mentions(this, report) as Fields;
    if (!isRecord(error)) return { ...mapped, ...(error === null && { error }) };
    const { message, variables, misfit, mismatch } = error;
    const details = [
      variables,
      fieldsOf(misfit).word,
      ...['first', 'key', 'counterpart'].map((key) => fieldsOf(mismatch)[key]),
    ];
    const words = details.flat().filter((word) => typeof word === 'string' && !String(message).includes(word));
    return { ...mapped, error: this.#refusal([message, ...words].join('\n'), (walk) => mentions(walk, error)) };
  }

  /** A client's request to a server in the cluster, or a lookup. */
  #call(call: Fields, isBrowser: boolean): Fields {
    const [target, request] = [fieldsOf(call.target), fieldsOf(call.request)];
    const { method = '', host = call.name, path = '', body = '', headers, tls } = request;
    const holder = { kind: isBrowser ? 'visit' : 'request', name: String(target.host ?? host) } as const;
    const whole = `${String(method)} ${String(host)}${String(path)}\n${String(body)}`.trim();
    const part = (value: unknown, kind: Place['kind']): unknown => this.#all(value, { kind, holder, whole });
    if (call.kind === 'look-up') return { ...call, name: part(call.name, 'mention') };
    const { serverName, trusted } = fieldsOf(tls);
    const hello = { serverName: part(serverName, 'mention'), trusted: this.#all(trusted, unclassified('certificate')) };
    return {
      ...call,
      target: { ...target, host: part(target.host, 'mention') },
      request: {
        ...request,
        method: part(method, 'mention'),
        host: part(host, 'mention'),
        path: part(path, 'value'),
        body: part(body, 'value'),
        headers: this.#headers(fieldsOf(headers), { path: '', owner: holder.name }),
        ...(isRecord(tls) && { tls: { ...tls, ...hello } }),
      },
    };
  }

  /** A question cannot be asked without its commands. */
  #question(fields: Fields, around: Around): Fields | undefined {
    const masked = mapValues(fields, (part, name) => this.any(part, name, fields, around));
    const { setup, action } = fieldsOf(masked.subject);
    const lines = [masked.commands, setup, action].flat();
    return lines.some((line) => typeof line === 'string' && isPlaceholder(line)) ? undefined : masked;
  }

  /** What was typed at a silent prompt is a secret. */
  #keys(text: string, { silentLines }: Fields): string {
    let line = 0;
    return text.replace(/[^\r\n\x03\x04]+|\n/g, (keys) => {
      if (keys !== '\n')
        return this.#rewrite(keys, [silentLines].flat().includes(line) ? { ...INPUT, kind: 'secret' } : INPUT);
      line++;
      return keys;
    });
  }

  #unlessWithheld(text: string, place: Place): string | undefined {
    const masked = this.#rewrite(text, place);
    return masked !== text && isPlaceholder(masked) ? undefined : masked;
  }

  /** A file is `path: text` in a scenario, and `path: { text }` on a disk. A session's `files` are the disks by host. */
  #files(files: Fields, around: Around): Fields {
    return mapValues(files, (part, path) => {
      if (!isRecord(part)) return this.#file(this.#rewrite(path, NAME), part);
      return 'text' in part ? this.#withFile(part, path) : this.any(part, 'entries', files, around);
    });
  }

  /** A null text is a directory. */
  #file(path: string, text: unknown): unknown {
    return typeof text === 'string' ? this.#unlessWithheld(text, valuePlace('file', path)) : text;
  }

  #withFile(fields: Fields, path: string): Fields | undefined {
    const text = this.#file(this.#rewrite(path, NAME), fields.text);
    return text === undefined ? undefined : { ...fields, text };
  }

  /** What is known about an import is about its stack files. */
  #hasStackFiles({ stackFiles }: Fields, files: Fields): boolean {
    return [stackFiles].flat().every((path) => this.#file(String(path), files[String(path)] ?? null) !== undefined);
  }

  /** A user's change to a part of a sheet. */
  #correction(correction: Fields): Fields | undefined {
    const { kind = 'command', path = '', text } = correction;
    if (typeof text !== 'string') return correction;
    const masked = kind === 'command' ? this.#unlessWithheld(text, LINE) : this.#file(String(path), text);
    return masked === undefined ? undefined : { ...correction, text: masked };
  }

  #data(base64: string, { path, owner }: Around): string {
    const text = decodeBase64Text(base64);
    // The API's answers have no path, and never hold a secret's data.
    const isSecret = !/^(\/configs|$)/.test(path) || this.#reading.isReal;
    const masked = this.#rewrite(text, isSecret ? valuePlace('secret', owner) : valuePlace('config', owner));
    return masked === text ? base64 : encodeBase64(utf8Bytes(masked));
  }

  /** A text that may be JSON itself. */
  #json(text: string, around: Around, otherwise: Place, key = 'body'): string {
    const value = parseJson(text);
    if (typeof value !== 'object' || value === null) return this.#rewrite(text, otherwise);
    const masked = JSON.stringify(this.any(value, key, {}, around));
    return masked === JSON.stringify(value) ? text : masked;
  }

  #headers(headers: Fields, around: Around): Fields {
    const entries = Object.entries(headers).map(([name, value]) => {
      if (known.CLIENT_HEADERS.has(name.toLowerCase())) return [name, this.#all(value, MENTION)];
      const masked = this.#header(name, String(value), around);
      return [
        known.LOGIN_HEADER.test(name) ? name : this.#rewrite(name, { ...valuePlace('header', name), kind: 'mention' }),
        masked,
      ];
    });
    return Object.fromEntries(entries);
  }

  #header(name: string, value: string, around: Around): string {
    if (/^authorization$/i.test(name) && value.startsWith('Basic ')) {
      const login = decodeBase64Text(value.slice('Basic '.length));
      const start = login.indexOf(':') + 1;
      const user = start > 0 ? `${this.#rewrite(login.slice(0, start - 1), valuePlace('user', around.owner))}:` : '';
      const masked = user + this.#rewrite(login.slice(start), valuePlace('password', around.owner));
      return masked === login ? value : `Basic ${encodeBase64(utf8Bytes(masked))}`;
    }
    if (!/^X-Registry-(Auth|Config)$/i.test(name)) return this.#rewrite(value, valuePlace('header', name));
    const json = decodeBase64Text(value.replaceAll('-', '+').replaceAll('_', '/'));
    const key = /Auth$/i.test(name) ? 'body' : 'Containers';
    const masked = this.#unaccepted().#json(json, around, valuePlace('password', 'docker login'), key);
    return masked === json ? value : encodeBase64(utf8Bytes(masked)).replaceAll('+', '-').replaceAll('/', '_');
  }

  /** A pull has its image in two parameters. */
  #queriedImage({ fromImage, tag }: Fields): Fields {
    if (typeof fromImage !== 'string') return {};
    const isTag = typeof tag === 'string' && tag !== '' && !tag.includes(':');
    const masked = this.#rewrite(isTag ? `${fromImage}:${tag}` : fromImage, { kind: 'image' });
    const at = isTag ? masked.lastIndexOf(':') : -1;
    return at < 0 ? { fromImage: masked } : { fromImage: masked.slice(0, at), tag: masked.slice(at + 1) };
  }

  /** The value of a label has the same placeholder here as on its node. */
  #constraint(text: string): string {
    const [, start, label, value = ''] = CONSTRAINT.exec(text) ?? [];
    if (start === undefined) return this.#rewrite(text, unclassified('constraint'));
    this.#rewrite(start, NAME);
    return start + (label ? this.#rewrite(value, settingPlace('setting', label)) : this.#name(value, 'constraint'));
  }

  #choices(choices: Fields): Fields {
    return mapValues(choices, (value, id) => {
      const masked = this.#assumed(id, String(value));
      return this.#rewrite(id, MENTION) === id ? masked : undefined;
    });
  }

  /** `id` is that of an import's assumption. */
  #assumed(id: string, value: string): string {
    const [, kind, name = ''] = /^(variable:|override:|file:|external:secret |external:config )(.*)/s.exec(id) ?? [];
    if (kind === undefined) return this.#name(value, 'assumption', NAME, PARSED);
    if (kind === 'variable:') return this.#rewrite(value, settingPlace('variable', name));
    if (kind === 'override:')
      return this.#rewrite(value, name.endsWith('.image') ? { kind: 'image' } : unclassified(name));
    if (kind === 'file:') return String(this.#file(name, value) ?? '');
    return this.#rewrite(value, valuePlace(kind === 'external:secret ' ? 'secret' : 'config', name));
  }

  #arguments(value: unknown, key: string, { path, owner }: Around): unknown {
    const all: unknown[] = [value].flat();
    const skipped = Number(key === 'Test' && HEALTH_FORMS.includes(String(all[0])));
    const kind = key === 'Test' ? 'check' : path.endsWith('/exec') ? 'exec' : 'argument';
    const place = { ...valuePlace(kind, owner), whole: all.slice(skipped).join(' ') };
    const masked = all.map((item, index) => (index < skipped ? item : this.#all(item, place)));
    return Array.isArray(value) ? masked : masked[0];
  }

  #settings(value: unknown, key: string): unknown {
    const kind = known.VARIABLES.has(key) ? 'variable' : 'setting';
    const setting = (name: string, part: unknown): [string, unknown] => {
      const isDockers = key === 'Attributes' && (known.EVENT_ATTRIBUTES.has(name) || /\.(old|new)$/.test(name));
      const place: Place = isDockers ? { kind: /^image/.test(name) ? 'image' : 'name' } : settingPlace(kind, name);
      const masked =
        place.kind === 'name' && typeof part === 'string' ? this.#name(part, name) : this.#all(part, place);
      // Without a value, the word may be a password in base64, or one that was given in place of a name.
      const isBare = part === '' && !this.#reading.isReal;
      return [this.#name(name, kind, isBare ? { ...unclassified(key), kind: 'mention' } : NAME), masked];
    };
    if (typeof value === 'string') return this.#json(value, { path: '', owner: '' }, unclassified(key), key);
    if (!Array.isArray(value))
      return Object.fromEntries(Object.entries(fieldsOf(value)).map((pair) => setting(...pair)));
    return value.map((item: unknown) => {
      const pair = typeof item === 'string' ? splitSetting(item) : null;
      return pair ? setting(...pair).join('=') : this.#all(item, unclassified(key));
    });
  }
}

const unclassified = (name: string): Place => valuePlace('setting', name);
const registryOf = ({ serveraddress }: Fields): string =>
  String(serveraddress || 'docker login').replace(/^https?:\/\/|\/.*/g, '');

function surroundingsOf(fields: Fields, key: string, around: Around): Around {
  const { method, path, query, Name, Data } = fields;
  if (['Availability', 'Role', 'Description'].some((field) => field in fields)) return { ...around, isOfNode: true };
  if (typeof method === 'string' && typeof path === 'string')
    return { path, owner: String(fieldsOf(query).name ?? '') };
  const isNamed = typeof Name === 'string' && (key === 'body' || key === 'Spec' || Data !== undefined);
  return isNamed ? { ...around, owner: Name } : around;
}
