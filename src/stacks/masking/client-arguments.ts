/** Says which words of a `docker` or `curl` command are values, as they are in the request that it sends. */
import { loginPlace, mapHost, mapLogin, type Place, type Rewrite, settingPlace, splitSetting } from './place.ts';

/** Rewrites the text of one word. */
export type WordMap = (word: string, rewrite: Rewrite) => string;

const whole =
  (place: Place): WordMap =>
  (word, rewrite) =>
    rewrite(word, place);

const asValue = (name: string, kind: 'argument' | 'check' | 'setting' = 'argument'): WordMap =>
  whole({ kind: 'value', holder: { kind, name } });

export const asSetting =
  (kind: 'variable' | 'setting'): WordMap =>
  (word, rewrite) => {
    const pair = splitSetting(word);
    return pair ? `${pair[0]}=${rewrite(pair[1], settingPlace(kind, pair[0]))}` : word;
  };

const asMount: WordMap = (word, rewrite) =>
  word.replace(/"(?:[^"]|"")*"|[^,]+/g, (field) =>
    field.replace(
      /^("?volume-(?:opt|label)=)(.*?)("?)$/s,
      (_, start: string, setting: string, end: string) => start + asSetting('setting')(setting, rewrite) + end,
    ),
  );

/** The client splits these into arguments. */
const asArguments: WordMap = (word, rewrite) =>
  word.replace(/'([^']*)'|"([^"]*)"|\S+/g, (part, single?: string, double?: string) => {
    const text = single ?? double ?? part;
    return part.replace(text, () => asValue('command')(text, rewrite));
  });

const DOCKER_FLAGS: readonly (readonly [flag: RegExp, map: WordMap])[] = [
  [/^(-e|--env(-add)?|--build-arg)$/, asSetting('variable')],
  [
    /^(-l|-o|--(container-)?label(-add)?|--((log|driver|ipam|storage)-)?opt|--sysctl(-add)?|--annotation)$/,
    asSetting('setting'),
  ],
  [/^--mount(-add)?$/, asMount],
  [/^--health-cmd$/, asValue('health check', 'check')],
  [/^--(entrypoint|args)$/, asArguments],
  [/^--image$/, whole({ kind: 'image' })],
  [/^--password$/, whole(loginPlace('password', 'docker login'))],
  [/^--token$/, whole({ kind: 'secret', holder: { kind: 'secret', name: 'JoinToken' } })],
];
/** The flags without an argument, of the commands that take an image or a container. */
const SWITCH =
  /^(-[ditqP]+|--(detach|interactive|tty|rm|init|quiet|privileged|read-only|force|rollback|publish-all|with-registry-auth|password-stdin|no-[a-z-]+|oom-kill-disable|sig-proxy|help))$/;

/** Returns a map for each word that has a value. `words` follow `docker`. */
export function dockerArguments(words: readonly string[]): (WordMap | undefined)[] {
  const maps: (WordMap | undefined)[] = [];
  const command: string[] = [];
  const takesImage = (): boolean => /^(service create|(container )?(run|create))$/.test(command.join(' '));
  const takesCommand = (): boolean =>
    takesImage() || /^((container |compose )?exec|compose run)$/.test(command.join(' '));
  const mapOf = (flag: string): WordMap | undefined => {
    if (command[0] === 'login' && flag === '-p') return whole(loginPlace('password', 'docker login'));
    if (command[0] === 'login' && /^(-u|--username)$/.test(flag)) return whole(loginPlace('user', 'docker login'));
    return command[0] === 'node' ? undefined : DOCKER_FLAGS.find(([pattern]) => pattern.test(flag))?.[1];
  };
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    const [, start, flag] = /^((--[\w-]+)=)/.exec(word) ?? /^((-[a-z])=?)(?=.)/.exec(word) ?? [];
    const attached = flag === undefined || SWITCH.test(word) ? undefined : mapOf(flag);
    if (attached) maps[at] = (text, rewrite) => start + attached(text.slice(start!.length), rewrite);
    else if (word.startsWith('-')) {
      const hasArgument = !SWITCH.test(word) && !word.includes('=') && /^(--.+|-[a-zA-Z]+)$/.test(word);
      const map = mapOf(/^-[dit]+[a-z]$/.test(word) ? `-${word.at(-1)}` : word);
      if (hasArgument && (map || takesCommand() || command.length === 0)) maps[++at] = map;
    } else if (takesCommand()) {
      if (takesImage()) maps[at] = whole({ kind: 'image', isFollowed: at + 1 < words.length });
      for (at++; at < words.length; at++) maps[at] = asValue('command');
    } else {
      if (command.join(' ') === 'pull') maps[at] = whole({ kind: 'image' });
      command.push(word);
    }
  }
  return maps;
}

const asHeader: WordMap = (word, rewrite) => {
  const [, start = '', name = 'header', value = word] = /^(([\w-]+):\s*)(.*)$/s.exec(word) ?? [];
  if (/^host$/i.test(name)) return start + mapHost(value, rewrite);
  return /^(accept|content-type)$/i.test(name) ? word : start + asValue(name, 'setting')(value, rewrite);
};

const asUrl: WordMap = (word, rewrite) => {
  const [, scheme = '', login, host, path] = /^(\w+:\/\/)?(?:([^/]*)@)?([^/?]*)(.*)$/s.exec(word)!;
  const shownLogin = login === undefined ? '' : `${mapLogin(login, rewrite)}@`;
  const shownPath = asValue(`GET ${host}`, 'setting')(path!, rewrite);
  return (
    scheme +
    shownLogin +
    mapHost(host!, rewrite) +
    (shownPath === path || shownPath.startsWith('/') ? shownPath : `/${shownPath}`)
  );
};

const CURL_FLAGS: readonly (readonly [flag: RegExp, map: WordMap | null])[] = [
  [/^(-[a-zA-Z]*u|--(proxy-)?user)$/, (word, rewrite) => mapLogin(word, rewrite)],
  [/^(-[a-zA-Z]*H|--header)$/, asHeader],
  [
    /^(-[a-zA-Z]*[dFbAe]|--(data[a-z-]*|json|form[a-z-]*|cookie|oauth2-bearer|post-data|password))$/,
    asValue('request', 'setting'),
  ],
  [/^(-[a-zA-Z]*[mowXcnTO]|--(max-time|connect-timeout|output|write-out|request|cacert|resolve|retry[a-z-]*))$/, null],
];

/** For `curl` and the other HTTP clients. */
export function httpArguments(words: readonly string[]): (WordMap | undefined)[] {
  const maps: (WordMap | undefined)[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    const known = CURL_FLAGS.find(([pattern]) => pattern.test(word));
    const start = /^(--[\w-]+=|-[udH](?=.))/.exec(word)?.[0];
    const attached = start && CURL_FLAGS.find(([pattern]) => pattern.test(start.replace(/=$/, '')))?.[1];
    if (attached) maps[at] = (text, rewrite) => start + attached(text.slice(start.length), rewrite);
    else if (known) maps[++at] = known[1] ?? undefined;
    else if (!word.startsWith('-')) maps[at] = asUrl;
  }
  return maps;
}
