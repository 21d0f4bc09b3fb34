/** Says which place each text has in saved work and in the objects of the Engine API. */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { parseJson } from '../../lib/parse-json.ts';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';
import { rewriteMisplaced } from './misplaced-password.ts';
import type { Holder, Place, PlaceKind, Rewrite } from './place.ts';

export interface Surroundings {
  /** The place of a text for which no other is known. */
  otherwise: 'name' | 'echo';
  /** The place of a config's content. */
  configs: 'file' | 'secret';
  /** The path of the request. */
  path?: string;
  holder?: Holder | undefined;
}

const ARGUMENTS = /^(Command|Args|Entrypoint|Cmd|Test)$/;
const SETTINGS = /^(Env|Labels|Options|DriverOpts|Sysctls|Annotations|Attributes|labels|engineLabels|buildargs)$/;
/** Docker sets these itself, to names and ids. */
const DOCKERS_OWN = /^com\.docker\./;
const EVENT_ATTRIBUTE = /^(name|image|container|execID|driver|type)$|\.(old|new)$/;
/** These hold syntax, or values of a well-known form such as `en_US.UTF-8`. */
const SYNTAX = /^(traefik\.(?!.*\.custom\w+[Hh]eaders\.)|TRAEFIK_|(TZ|LANG|LANGUAGE|LC_ALL|PATH)$)|swarmscope/;
const STANDARD_HEADER = /^(Accept[\w-]*|Content-\w+|User-Agent|Connection|Cache-Control)$/i;
const KINDS: readonly (readonly [key: RegExp, kind: PlaceKind])[] = [
  [/^(password|identitytoken|registrytoken|auth|SigningCAKey|Worker|Manager)$/i, 'secret'],
  [/^(message|Message|Err|Error|Warnings?|word|title|answer)$/, 'output'],
  [/^(commands?|stdin)$/, 'line'],
  [/^(body|changes|comment)$/, 'text'],
  [/^(Action|status)$/, 'syntax'],
  [/^(filters|echoes)$/, 'echo'],
];
/** The simulated hosts are in this network, unless they copy real ones. */
const SIMULATED_ADDRESS = /^(192\.168\.99\.|127\.|[a-z][\w-]*(:|$))/i;

/** Returns the place of the value of a variable, label or option. */
export function settingPlace(name: string, holder?: Holder): Place {
  return { kind: DOCKERS_OWN.test(name) ? 'name' : SYNTAX.test(name) ? 'syntax' : 'value', name, holder };
}

/** A node's label is a value, unless it has the form of a zone or a class of hardware, such as `eu-west-1a`. */
const kindOfNodeLabel = (text: string): PlaceKind =>
  /^[a-z\d]+([._-][a-z\d]+)*$/.test(text.trim()) ? 'line' : 'value';

/** Returns a copy of a JSON value, with each text rewritten. */
export function mapPlaces<Value>(value: Value, surroundings: Surroundings, rewrite: Rewrite): Value {
  return new Walk(rewrite).any(value, '', {}, surroundings) as Value;
}

class Walk {
  readonly #rewrite: Rewrite;

  constructor(rewrite: Rewrite) {
    this.#rewrite = rewrite;
  }

  any(value: unknown, key: string, parent: Fields, around: Surroundings): unknown {
    const isSettings = SETTINGS.test(key) || (key === 'Config' && 'Type' in parent && !('Image' in fieldsOf(value)));
    if (isSettings) return this.#settings(value, key, parent, around);
    if (ARGUMENTS.test(key)) return this.#arguments(value, key, parent, around);
    if (typeof value === 'string') return this.#text(value, key, parent, around);
    if (Array.isArray(value)) return value.map((item) => this.any(item, key, parent, around));
    if (typeof value !== 'object' || value === null) return value;
    const fields = value as Fields;
    const inside = surroundingsOf(fields, key, around);
    return this.#entries(fields, around, (part, name) => {
      if (key === 'headers' && typeof part === 'string') return this.#header(name, part, inside);
      if (key === 'choices' && typeof part === 'string') return this.#assumed(name, part);
      if (key !== 'files' && key !== 'paths') return this.any(part, name, fields, inside);
      // A file is `path: text` in a scenario, and `path: { text }` on a disk.
      if (typeof part === 'string') return this.#file(name, part);
      const { text } = fieldsOf(part);
      return typeof text === 'string'
        ? { ...fieldsOf(part), text: this.#file(name, text) }
        : this.any(part, name, fields, inside);
    });
  }

  #entries(fields: Fields, { otherwise }: Surroundings, map: (value: unknown, key: string) => unknown): Fields {
    // A key with a dot or a slash was chosen by the user, such as a label's or a file's.
    const keyOf = (key: string): string => (/[./_-]/.test(key) ? this.#rewrite(key, { kind: otherwise }) : key);
    return Object.fromEntries(Object.entries(fields).map(([key, value]) => [keyOf(key), map(value, key)]));
  }

  #text(text: string, key: string, parent: Fields, around: Surroundings): string {
    const { holder } = around;
    if (key === 'Data') return this.#data(text, String(parent.Name ?? ''), around);
    if (key === 'text' && typeof parent.path === 'string') return this.#file(parent.path, text);
    if (key === 'text' && parent.kind !== 'input') return this.#json(text, around, 'output');
    if (key === 'value' && typeof parent.id === 'string') return this.#assumed(parent.id, text);
    if (key === 'stdin' && Array.isArray(parent.silentLines)) return this.#keys(text, parent.silentLines);
    if (key === 'Constraints') return this.#constraint(text, around);
    const misplaced = key === 'Image' ? rewriteMisplaced(text, parent, this.#rewrite) : null;
    return misplaced ?? this.#rewrite(text, { kind: kindOf(key, parent) ?? around.otherwise, holder });
  }

  /** What was typed at a silent prompt is a secret. */
  #keys(text: string, silentLines: readonly unknown[]): string {
    return text
      .split('\n')
      .map((line, index) => this.#rewrite(line, { kind: silentLines.includes(index) ? 'secret' : 'line' }))
      .join('\n');
  }

  #file(path: string, text: string): string {
    return this.#rewrite(text, {
      kind: 'file',
      name: path,
      holder: { kind: 'file', name: path.replace(/^\/home\/docker\//, '') },
    });
  }

  #data(base64: string, name: string, { path = '', configs }: Surroundings): string {
    const text = decodeBase64Text(base64);
    const place: Place =
      path.startsWith('/secrets') || configs === 'secret'
        ? { kind: 'secret', holder: { kind: 'secret', name } }
        : { kind: 'file', name, holder: { kind: 'file', name } };
    const masked = this.#rewrite(text, place);
    return masked === text ? base64 : encodeBase64(utf8Bytes(masked));
  }

  /** A text that may be JSON itself: a query's parameter, or the output of `docker inspect` that was imported. */
  #json(text: string, around: Surroundings, otherwise: PlaceKind, key = ''): string {
    const value = parseJson(text);
    if (typeof value !== 'object' || value === null) return this.#rewrite(text, { kind: otherwise });
    const masked = JSON.stringify(this.any(value, key, {}, around));
    return masked === JSON.stringify(value) ? text : masked;
  }

  #header(name: string, value: string, around: Surroundings): string {
    if (!/^X-Registry-(Auth|Config)$/i.test(name))
      return this.#rewrite(value, {
        kind: STANDARD_HEADER.test(name) ? 'syntax' : 'text',
        name,
        holder: around.holder,
      });
    const json = decodeBase64Text(value.replaceAll('-', '+').replaceAll('_', '/'));
    const masked = this.#json(json, { ...around, holder: LOGIN }, 'secret');
    return masked === json ? value : encodeBase64(utf8Bytes(masked)).replaceAll('+', '-').replaceAll('/', '_');
  }

  /** `id` is that of an import's assumption. */
  #assumed(id: string, value: string): string {
    const [, kind, name = ''] = /^(variable:|override:|file:|external:secret |external:config )(.*)/s.exec(id) ?? [];
    if (kind === undefined) return this.#rewrite(value, { kind: 'name' });
    if (kind === 'variable:') return this.#rewrite(value, settingPlace(name, { kind: 'variable', name }));
    if (kind === 'override:') return this.#rewrite(value, { kind: 'text', name });
    if (kind === 'external:secret ') return this.#rewrite(value, { kind: 'secret', holder: { kind: 'secret', name } });
    return this.#file(name, value);
  }

  /** A constraint's value has the place of the node's label, so that the two still match. */
  #constraint(text: string, { otherwise }: Surroundings): string {
    const [, start, name, value] = /^(\s*\w+\.labels\.(.+?)\s*[=!]=\s*)(.*)$/s.exec(text) ?? [];
    if (start === undefined) return this.#rewrite(text, { kind: otherwise });
    return (
      this.#rewrite(start, { kind: otherwise }) + this.#rewrite(value!, { kind: kindOfNodeLabel(value!), name: name! })
    );
  }

  #arguments(value: unknown, key: string, parent: Fields, around: Surroundings): unknown {
    const { holder } = around;
    if (typeof value === 'string') return this.#rewrite(value, { kind: 'value', holder });
    if (!Array.isArray(value)) return this.any(value, '', parent, around);
    const program = key === 'Args' ? parent.Command : key === 'Cmd' ? parent.Entrypoint : null;
    let before = [program ?? []].flat().join(' ');
    return value.map((item: unknown) => {
      if (typeof item !== 'string') return this.any(item, key, parent, around);
      const masked = this.#rewrite(item, { kind: 'value', before, holder });
      before = argumentsUpTo(before, item);
      return masked;
    });
  }

  #settings(value: unknown, key: string, parent: Fields, around: Surroundings): unknown {
    const isOfNode = ['Availability', 'EngineVersion', 'address', 'resources'].some((field) => field in parent);
    const setting = (name: string, text: string): string => {
      if (key === 'Attributes' && EVENT_ATTRIBUTE.test(name)) return this.#rewrite(text, { kind: around.otherwise });
      const place = settingPlace(
        name,
        key === 'Env' || key === 'buildargs' ? { kind: 'variable', name } : { kind: 'setting', name },
      );
      return this.#rewrite(text, isOfNode ? { ...place, kind: kindOfNodeLabel(text) } : place);
    };
    if (typeof value === 'string') return this.#json(value, around, 'value', key);
    if (Array.isArray(value))
      return value.map((item: unknown) => {
        if (typeof item !== 'string') return this.#settings(item, key, parent, around);
        const [, name, text] = /^([^=\s]+)=(?!=+$)(.*)$/s.exec(item) ?? [];
        if (name === undefined) return this.#rewrite(item, { kind: 'text', holder: around.holder });
        return `${this.#rewrite(name, { kind: around.otherwise })}=${setting(name, text!)}`;
      });
    if (typeof value !== 'object' || value === null) return value;
    return this.#entries(value as Fields, around, (part, name) =>
      typeof part === 'string' ? setting(name, part) : this.#settings(part, key, parent, around),
    );
  }
}

const LOGIN: Holder = { kind: 'secret', name: 'docker login' };

/** Adds an argument to those before it. Only the last ones can announce a credential. */
export const argumentsUpTo = (before: string, item: string): string => `${before} ${item}`.slice(-300);

function kindOf(key: string, parent: Fields): PlaceKind | undefined {
  // The input of `docker exec`, a request of a client such as `curl`, and a bookmark.
  if (key === 'text' || (key === 'path' && 'protocol' in parent)) return 'line';
  // The lines of an experiment.
  if (parent.is === 'scenario' && (key === 'setup' || key === 'action')) return 'line';
  if (key === 'name' && 'at' in parent) return 'output';
  if (key === 'JoinToken')
    return [parent.RemoteAddrs].flat().every((address) => SIMULATED_ADDRESS.test(String(address))) ? 'name' : 'secret';
  return KINDS.find(([pattern]) => pattern.test(key))?.[1];
}

function surroundingsOf({ method, path, Name }: Fields, key: string, around: Surroundings): Surroundings {
  if (typeof method === 'string' && typeof path === 'string') {
    // A read creates no name.
    const otherwise = method === 'GET' ? 'echo' : around.otherwise;
    return { ...around, path, otherwise, holder: path === '/auth' ? LOGIN : undefined };
  }
  const isService = typeof Name === 'string' && (key === 'body' || key === 'Spec');
  return isService ? { ...around, holder: { kind: 'setting', name: Name } } : around;
}
