/** Finds the places in a file or a command line where the syntax allows only a name, so that no password is there. */
import type { Span } from './place.ts';

const NAMES = [
  // A directive, the packages to install, the classes of an element, and the left side of a constraint.
  /(?<=^[ \t]{0,40}|[;{] ?)[a-z][a-z\d_]+(?=(?: [^;\n]{0,300})?;| [^;\n]{0,300}\{)/gm,
  /\b(?:apt(?:-get)?|apk|yum|dnf|pip3?|npm)(?: +-\S+)* +(?:install|add)(?:(?:[ \t]|\\\n)+[\w.=@/+-]+)+/g,
  /\b(?:class|id|for|key|name)="[^"\n]*"/g,
  /\b(?:node|engine)\.(?:labels\.[\w.-]+|platform\.(?:os|arch)|hostname)/g,
  // A header, a property of XML, and an object of the swarm.
  /(?:[_-](?:header|param)|--(?:secret|config|network|name))[ \t]+[\w.-]+|<name>[\w.-]+/g,
  // A module, and the target of an assignment.
  /(?:\brequire\(|\bfrom |^import )["'][\w@./-]+["']/gm,
  /^[ \t]*(?:(?:const|let|var) +)?[\w.-]+(?= +=[^=])/gm,
];
const STRING_OR_COMMENT =
  /"""[\s\S]*?"""|'{3}[\s\S]*?'{3}|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`|\/\*[\s\S]*?\*\/|(?:\/\/|#|-- ).*/g;

function marked(text: string, patterns: readonly RegExp[]): Uint8Array {
  const marks = new Uint8Array(text.length);
  for (const pattern of patterns)
    for (const { 0: match, index } of text.matchAll(pattern)) marks.fill(1, index, index + match.length);
  return marks;
}

/** Returns a function that says whether a word of the text stands in such a place. */
export function namesIn(text: string, isCode: boolean): (word: Span) => boolean {
  const names = marked(text, NAMES);
  const literals = isCode ? marked(text, [STRING_OR_COMMENT]) : null;
  return ({ from, to }) => names[from] === 1 || (literals?.[from] === 0 && !/\w-\w/.test(text.slice(from, to)));
}
