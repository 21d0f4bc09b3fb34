/** Says which place each text has in saved work and in the objects of the Engine API. */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { parseJson } from '../../lib/parse-json.ts';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';
import { isRecord } from '../../protocol/is-record.ts';
import * as known from './known-fields.ts';
import { successfulLines } from './line-outcomes.ts';
import { missingNamesIn } from './missing-names.ts';
import { isNumberField } from './number-fields.ts';
import {
  INPUT,
  loginPlace,
  mapEncodedLogin,
  mapHost,
  type Place,
  REFERENCE,
  type Rewrite,
  SILENT_INPUT,
  settingPlace,
  splitSetting,
} from './place.ts';

export interface Reading {
  /** The objects are those of a real swarm, where a config is as hidden as a secret. */
  isReal?: boolean | undefined;
  /** The JSON is a lesson or the like, so a field that is not classified holds its prose. */
  isProse?: boolean;
}

interface Around {
  /** The path of the request. */
  path: string;
  /** The service, container or other object that the text belongs to. */
  owner: string;
  /** The labels of a node are no values. */
  isOfNode?: boolean;
  /** The fields of saved work mean nothing in a request's body. */
  isBody?: boolean;
}

const NAME: Place = { kind: 'name' };
const IMAGE_IN_PATH = /(?<=^\/(?:distribution|images)\/).+(?=\/(?:json|push|tag|history)$)/;
const OBJECT_IN_PATH = /(?<=^\/(?:services|nodes|tasks|networks|secrets|configs|containers|volumes|plugins)\/)[^/]+/;
const REMOTE_LOGIN = /^(docker-machine )?ssh( -\S+)* \S+\s*$/;
const HEALTH_FORMS = ['CMD', 'CMD-SHELL', 'NONE'];

/** Returns a copy of a JSON value, with each text rewritten. */
export function mapPlaces<Value>(value: Value, rewrite: Rewrite, reading: Reading = {}): Value {
  return new Walk(rewrite, reading).any(value, 'body', {}, { path: '', owner: '' }) as Value;
}

const mapValues = (fields: Fields, map: (part: unknown, key: string) => unknown): Fields =>
  Object.fromEntries(Object.entries(fields).map(([key, part]) => [key, map(part, key)]));

class Walk {
  readonly #rewrite: Rewrite;
  readonly #reading: Reading;
  readonly #successful = new Set<unknown>();
  /** The numbers of the lines that log in to a host. Their keys are the lines that follow, which have notes of their own. */
  readonly #logins = new Set<unknown>();
  readonly #missing = new Set<string>();

  constructor(rewrite: Rewrite, reading: Reading) {
    this.#rewrite = rewrite;
    this.#reading = reading;
  }

  any(value: unknown, key: string, parent: Fields, around: Around): unknown {
    if (value === null || (typeof value !== 'string' && typeof value !== 'object')) return value;
    if (around.isBody && /^[a-z]/.test(key) && !known.BODY_FIELDS.has(key)) return this.#all(value, unclassified(key));
    if (key === 'outcome') return this.#outcome(fieldsOf(value));
    if (known.SEALED_FIELDS.has(key)) return this.#all(value, NAME);
    if (known.ARGUMENTS.has(key)) return this.#arguments(value, key, around);
    const isLogOptions = key === 'Config' && 'Type' in parent && !('Image' in fieldsOf(value));
    if (known.VARIABLES.has(key) || known.SETTINGS.has(key) || key === 'engineLabels' || isLogOptions)
      return around.isOfNode ? this.#all(value, NAME) : this.#settings(value, key);
    if (typeof value === 'string') return this.#text(value, key, parent, around);
    if (Array.isArray(value))
      return key === 'inputs' ? this.#inputs(value, around) : value.map((item) => this.any(item, key, parent, around));
    const fields = value as Fields;
    if (key === 'files' || key === 'paths') return this.#keysAsNames(this.#files(fields, around));
    if (key === 'directories') return this.#keysAsNames(fields);
    if (key === 'headers') return mapValues(fields, (part, name) => this.#header(name, part, around));
    if (key === 'choices') return this.#keysAsNames(mapValues(fields, (part, id) => this.#assumed(id, part)));
    if (key === 'corrections') return mapValues(fields, (part) => this.#correction(fieldsOf(part)));
    if (known.BY_NAME.has(key)) return mapValues(fields, (part) => this.any(part, 'entries', fields, around));
    if (known.ECHOES.has(key)) return this.#all(value, { kind: 'echo' });
    if (!known.PLAIN_FIELDS.has(key) && !this.#reading.isProse) return this.#all(value, unclassified(key));
    const isBody = key === 'body' && around.path !== '';
    const inside = surroundingsOf(fields, key, isBody ? { ...around, isBody } : around);
    const mapped = mapValues(fields, (part, name) => this.any(part, name, fields, inside));
    if (isBody) return this.#numbers(mapped, key);
    return key === 'query' ? { ...mapped, ...this.#queriedImage(fields) } : mapped;
  }

  /** A client sends 0 for each field that it has not set, also for those that the simulated daemon lacks. */
  #numbers(value: unknown, key: string): unknown {
    if (Array.isArray(value)) return value.map((item) => this.#numbers(item, key));
    if (isRecord(value)) return mapValues(value, (part, name) => this.#numbers(part, name));
    if (typeof value !== 'number' || value === 0 || isNumberField(key)) return value;
    const masked = this.#rewrite(String(value), unclassified(key));
    return masked === String(value) ? value : masked;
  }

  #keysAsNames(fields: Fields): Fields {
    return Object.fromEntries(Object.entries(fields).map(([key, part]) => [this.#rewrite(key, NAME), part]));
  }

  /** A service's row in the summary has its image as the second word. */
  #outcome(outcome: Fields): Fields {
    if (!isRecord(outcome.summary)) return outcome;
    const services = mapValues(fieldsOf(outcome.summary.services), (row) =>
      String(row).replace(/(?<=^\S+ )\S+/, (image) => this.#rewrite(image, { kind: 'image' })),
    );
    return { ...outcome, summary: { ...outcome.summary, services } };
  }

  /** Gives one place to every text below a field. */
  #all(value: unknown, place: Place): unknown {
    if (typeof value === 'string') return this.#rewrite(value, place);
    if (Array.isArray(value)) return value.map((item) => this.#all(item, place));
    return isRecord(value) ? mapValues(value, (part) => this.#all(part, place)) : value;
  }

  #text(text: string, key: string, parent: Fields, around: Around): string {
    if (key === 'Data') return this.#data(text, around);
    if (key === 'text' && typeof parent.path === 'string' && (parent.kind ?? 'file') !== 'command')
      return this.#file(parent.path, text);
    // The output of `docker inspect` that was imported.
    if (key === 'text' && !('kind' in parent)) return this.#json(text, around, unclassified('pasted text'));
    if (key === 'value' && typeof parent.id === 'string') return this.#assumed(parent.id, text) as string;
    const isCalled =
      (key === 'host' && 'protocol' in parent) || key === 'serverName' || (key === 'name' && parent.kind === 'look-up');
    if (isCalled) return mapHost(text, this.#rewrite);
    const object = key === 'path' && !('protocol' in parent) ? OBJECT_IN_PATH.exec(text)?.[0] : undefined;
    if (object !== undefined && this.#missing.has(object))
      return text.replace(OBJECT_IN_PATH, () => this.#rewrite(object, REFERENCE));
    if (known.REFERENCES.has(key) && this.#missing.has(text)) return this.#rewrite(text, REFERENCE);
    if (key === 'path' && !('protocol' in parent))
      text = text.replace(IMAGE_IN_PATH, (image) => this.#rewrite(image, { kind: 'image' }));
    if (key === 'stdin') return this.#logins.has(parent.line) ? '' : this.#keys(text, parent);
    if (key === 'command' && parent.is === 'typed')
      this.#logins[REMOTE_LOGIN.test(text) ? 'add' : 'delete'](parent.line);
    if (key === 'message' && !this.#reading.isReal)
      // Docker quotes the word that it refuses, which a request may never have held.
      text = text.replace(/(?<=(?:^|\s)")[^"\n]+(?=")/g, (word) => this.#rewrite(word, { kind: 'quote' }));
    if (key === 'Action' || (key === 'status' && 'Actor' in parent))
      return text.replace(/(?<=: ).*/s, (command) => this.#rewrite(command, unclassified(key)));
    return this.#rewrite(text, this.#placeOf(key, parent, around));
  }

  #placeOf(key: string, parent: Fields, { path, owner }: Around): Place {
    if (known.SECRETS.has(key) && /^[A-Z]/.test(key)) return secretNamed(key);
    if (known.SECRETS.has(key)) return loginPlace(key === 'username' ? 'user' : 'password', registryOf(parent));
    if (known.ECHOES.has(key) || (key === 'name' && 'at' in parent)) return { kind: 'echo' };
    if (known.OWN_NAMES.has(key) || (/^(name|address)$/.test(key) && ('address' in parent || 'image' in parent)))
      return { kind: 'own-name', isLocal: key === 'Hostname' || (key === 'Target' && 'Type' in parent) };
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
      case 'fromImage':
      case 'tag':
        return NAME;
      case 'name':
        if (path === '/containers/create') return { kind: 'own-name' };
        return parent.kind === 'variable' ? { kind: 'echo' } : NAME;
      // Docker may have taken a part of a value for the name of a variable.
      case 'id':
        return parent.kind === 'variable' ? { kind: 'echo' } : NAME;
      case 'variables':
      case 'names':
        return { kind: 'echo' };
      case 'word':
        return { kind: 'quote' };
      case 'command':
        // A report has only the command's name.
        if (parent.is !== undefined && parent.is !== 'typed') return NAME;
        return {
          kind: 'line',
          isSuccessful: parent.kind === 'command' || this.#successful.has(parent),
          isNote: parent.is === 'typed',
        };
      // A lesson's move and a sheet's correction are written to succeed.
      case 'text':
        return parent.kind === 'command' ? { kind: 'line', isSuccessful: true } : INPUT;
      // What if has run these on copies.
      case 'commands':
      case 'setup':
      case 'action':
        return { kind: 'line', key: 'move', isSuccessful: true };
      case 'value':
        return 'setting' in parent || 'kind' in parent ? { kind: 'echo' } : unclassified(key);
      case 'path':
      case 'body':
        // A client's request to a server in the cluster.
        if ('protocol' in parent) return unclassified(`${String(parent.method)} ${owner}`.trim());
        return key === 'path' ? NAME : unclassified(key);
      case 'trusted':
        return unclassified('certificate');
    }
    if (known.PLAIN_FIELDS.has(key)) return NAME;
    return this.#reading.isProse ? { kind: 'echo' } : unclassified(key);
  }

  #inputs(inputs: readonly unknown[], around: Around): unknown[] {
    for (const word of missingNamesIn(inputs)) this.#missing.add(word);
    for (const line of successfulLines(inputs)) this.#successful.add(line);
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
    for (const [index, input] of inputs.entries()) {
      const { kind, id, text } = fieldsOf(input);
      const isKeys = kind === 'input' && typeof text === 'string';
      mapped.push(isKeys ? input : this.any(input, 'inputs', {}, around));
      if (!isKeys) continue;
      open.set(id, [...(open.get(id) ?? []), index]);
      if (/[\r\n\x03\x04]$/.test(text)) close(id);
    }
    for (const id of [...open.keys()]) close(id);
    return mapped;
  }

  /** What was typed at a silent prompt is a secret. */
  #keys(text: string, { silentLines }: Fields): string {
    let line = 0;
    return text.replace(/[^\r\n\x03\x04]+|\n/g, (keys) => {
      if (keys !== '\n') return this.#rewrite(keys, [silentLines].flat().includes(line) ? SILENT_INPUT : INPUT);
      line++;
      return keys;
    });
  }

  /** A file is `path: text` in a scenario, and `path: { text }` on a disk. */
  #files(files: Fields, around: Around): Fields {
    return mapValues(files, (part, path) => {
      if (typeof part === 'string') return this.#file(path, part);
      const { text } = fieldsOf(part);
      if (typeof text !== 'string') return this.any(part, 'entries', files, around);
      return { ...fieldsOf(part), text: this.#file(path, text) };
    });
  }

  /** A user's change to a part of a sheet. */
  #correction(correction: Fields): Fields {
    const { kind = 'command', path = '', text } = correction;
    if (typeof text !== 'string') return correction;
    const place: Place =
      kind === 'command' ? { kind: 'line', isSuccessful: true } : { kind: 'file', key: String(path) };
    return { ...correction, text: this.#rewrite(text, place) };
  }

  #file(path: string, text: string): string {
    return this.#rewrite(text, { kind: 'file', key: path });
  }

  #data(base64: string, { path, owner }: Around): string {
    const text = decodeBase64Text(base64);
    const isSecret = !path.startsWith('/configs') || this.#reading.isReal;
    const masked = this.#rewrite(text, isSecret ? secretNamed(owner) : { kind: 'file', key: owner });
    return masked === text ? base64 : encodeBase64(utf8Bytes(masked));
  }

  /** A text that may be JSON itself. */
  #json(text: string, around: Around, otherwise: Place, key = 'body'): string {
    const value = parseJson(text);
    if (typeof value !== 'object' || value === null) return this.#rewrite(text, otherwise);
    const masked = JSON.stringify(this.any(value, key, {}, around));
    return masked === JSON.stringify(value) ? text : masked;
  }

  #header(name: string, value: unknown, around: Around): unknown {
    if (/^host$/i.test(name) && typeof value === 'string') return mapHost(value, this.#rewrite);
    if (known.CLIENT_HEADERS.has(name.toLowerCase())) return this.#all(value, { kind: 'echo' });
    if (typeof value === 'string' && /^authorization$/i.test(name) && value.startsWith('Basic '))
      return `Basic ${mapEncodedLogin(value.slice('Basic '.length), this.#rewrite, around.owner)}`;
    if (typeof value !== 'string' || !/^X-Registry-(Auth|Config)$/i.test(name))
      return this.#all(value, unclassified(name));
    const json = decodeBase64Text(value.replaceAll('-', '+').replaceAll('_', '/'));
    const masked = this.#json(
      json,
      around,
      loginPlace('password', 'docker login'),
      /Auth$/i.test(name) ? 'body' : 'Containers',
    );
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

  /** `id` is that of an import's assumption. */
  #assumed(id: string, value: unknown): unknown {
    const [, kind, name = ''] = /^(variable:|override:|file:|external:secret |external:config )(.*)/s.exec(id) ?? [];
    if (kind === undefined) return this.#all(value, NAME);
    if (kind === 'variable:') return this.#all(value, settingPlace('variable', name));
    if (kind === 'override:') return this.#all(value, name.endsWith('.image') ? { kind: 'image' } : unclassified(name));
    return this.#all(value, kind === 'external:secret ' ? secretNamed(name) : { kind: 'file', key: name });
  }

  #arguments(value: unknown, key: string, { owner }: Around): unknown {
    const place: Place = { kind: 'value', holder: { kind: key === 'Test' ? 'check' : 'argument', name: owner } };
    const isForm = (item: unknown, index: number): boolean =>
      key === 'Test' && index === 0 && HEALTH_FORMS.includes(String(item));
    return Array.isArray(value)
      ? value.map((item: unknown, index) => (isForm(item, index) ? item : this.#all(item, place)))
      : this.#all(value, place);
  }

  #settings(value: unknown, key: string): unknown {
    const kind = known.VARIABLES.has(key) ? 'variable' : 'setting';
    const setting = (part: unknown, name: string): unknown => {
      const isDockers = key === 'Attributes' && (known.EVENT_ATTRIBUTES.has(name) || /\.(old|new)$/.test(name));
      return this.#all(part, isDockers ? { kind: /^image/.test(name) ? 'image' : 'name' } : settingPlace(kind, name));
    };
    if (typeof value === 'string') return this.#json(value, { path: '', owner: '' }, unclassified(key), key);
    if (!Array.isArray(value)) return mapValues(fieldsOf(value), setting);
    return value.map((item: unknown) => {
      const pair = typeof item === 'string' ? splitSetting(item) : null;
      return pair ? `${pair[0]}=${String(setting(pair[1], pair[0]))}` : this.#all(item, unclassified(key));
    });
  }
}

const unclassified = (name: string): Place => ({ kind: 'value', holder: { kind: 'setting', name } });
const registryOf = ({ serveraddress }: Fields): string =>
  String(serveraddress || 'docker login').replace(/^https?:\/\/|\/.*/g, '');
const secretNamed = (name: string): Place => ({ kind: 'secret', holder: { kind: 'secret', name } });

function surroundingsOf(fields: Fields, key: string, around: Around): Around {
  const { method, path, protocol, query, Name, Image, Data } = fields;
  if (key === 'hosts' || ['Availability', 'Role', 'Description'].some((field) => field in fields))
    return { ...around, isOfNode: true };
  if (typeof protocol === 'string') return { ...around, owner: String(fields.host ?? '').replace(/:\d+$/, '') };
  if (typeof method === 'string' && typeof path === 'string')
    return { path, owner: path.endsWith('/exec') ? 'docker exec' : String(fieldsOf(query).name ?? '') };
  if (typeof Name === 'string' && (key === 'body' || key === 'Spec' || Data !== undefined))
    return { ...around, owner: Name };
  return around.owner === '' && typeof Image === 'string' ? { ...around, owner: 'docker run' } : around;
}
