/** Recognises the files that a lab sheet shows in code blocks, such as a Dockerfile, and finds their names. */

interface FileType {
  /** Matches the names that such a file can have. */
  names: RegExp;
  /** The name of a complete file that the sheet does not name. */
  defaultName?: string;
  /** Commands print such text too, so it is a file only if it is named. */
  mayBeOutput?: boolean;
  /** The block is only a part of a file, so saving it would destroy the rest. */
  isExcerpt?: boolean;
}

/** The file names that Compose looks for by default. */
export const COMPOSE_NAMES = ['compose.yaml', 'docker-compose.yml', 'compose.yml', 'docker-compose.yaml'];

const YAML = /\.ya?ml$/;
const SERVICE_KEY =
  /^[ -]{0,20}(deploy|image|replicas|ports|placement|networks|volumes|secrets|environment|healthcheck):/m;
const ELLIPSIS_LINE = /^[ #[(]{0,20}(\.\.\.|…)/m;

/** Guesses a block's file type from its beginning and its fence's language. Null means that it looks like no file. */
export function fileTypeOf(whole: string, language: string): FileType | null {
  const text = whole
    .slice(0, 4000)
    .replace(/^#(?!!).*\n/gm, '')
    .trimStart();
  if (text.startsWith('#!')) return { names: /\.(sh|py)$/ };
  if (/^(FROM|ARG) \S/.test(text)) return { names: /Dockerfile/i, defaultName: 'Dockerfile' };
  if (/^(RUN|COPY|CMD|HEALTHCHECK|ENV|EXPOSE) \S/.test(text)) return { names: /Dockerfile/i, isExcerpt: true };
  if (/^ {0,4}services: *$/m.test(text))
    return {
      names: YAML,
      defaultName: 'docker-compose.yml',
      isExcerpt: !/(image|build):/.test(text) || ELLIPSIS_LINE.test(whole),
    };
  if (SERVICE_KEY.test(text)) return { names: YAML, isExcerpt: true };
  if (/^ya?ml$/.test(language) && /^[\w-]+:/m.test(text)) return { names: YAML };
  if (text.includes('<?php') || language === 'php') return { names: /\.php$/ };
  if (/^(js|javascript)$/.test(language) || /^(const|var) \w+ = require/.test(text)) return { names: /\.m?js$/ };
  if (/^py(thon)?$/.test(language) || /^(from \w+ )?import \w/.test(text)) return { names: /\.py$/ };
  if (
    /^(nginx|conf|ini|toml|ruby|go|java|sql|env)$/.test(language) ||
    /^(server|events|http|upstream \S+) ?\{|^Vagrant\./m.test(text)
  )
    return { names: /\.(conf|cfg|ini|toml|rb|go|java|sql|env|service)$|Vagrantfile/ };
  if (/^<(!doctype|html|h1)/i.test(text)) return { names: /\.html?$/, mayBeOutput: true };
  return text.startsWith('{') ? { names: /\.json$/, mayBeOutput: true } : null;
}

export function fileNamesIn(text: string): string[] {
  const words = text.replace(/https?:\S+/g, '').match(/[\w~./-]*\w/g) ?? [];
  const isName =
    /\w\.(ya?ml|json|conf|cfg|ini|toml|txt|html?|php|py|m?js|sh|rb|go|java|sql|service)$|\.env$|(^|\/)(Docker|Vagrant)file(\.\w+)?$/;
  return words.filter((word) => isName.test(word) && !/^(node|vue|express)\.js$/i.test(word));
}

/** The file into which a command lets the reader type. */
export const editedFile = (command: string): string | undefined =>
  /^(cat|more|less) [^>]/.test(command) ? undefined : openedFile(command);

/** The file that a command shows or edits. */
export const openedFile = (command: string): string | undefined =>
  /^(?:cat(?: ?>)?|more|less|vim?|nano|code) ([\w~./-]+)$/.exec(command)?.[1];
