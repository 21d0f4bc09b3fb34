/** The kinds of the user's own text. See `own-text.ts`. */

/**
 * | Kind | Its text | Its name |
 * | --- | --- | --- |
 * | `argument`, `check` | a container's command, or its health check | the service or container |
 * | `exec` | a command that was run in a container | |
 * | `file`, `config`, `secret` | the content | the path or name |
 * | `variable`, `setting`, `header` | the value of a variable, of a label or any other field, or of an HTTP header | its name |
 * | `user`, `password` | a part of a login | the server |
 * | `input` | what was typed or piped into a program | |
 * | `image` | the name of one that cannot have been pulled | |
 * | `request`, `visit` | a request to a server in the cluster, from a shell or from the Browser | the host |
 * | `refusal` | a request that Docker has not accepted, or a command's error | |
 * | `line` | a typed line | |
 * | `packages` | the names and versions of those from `node_modules`, and the files of the user's own | |
 */
export const TEXT_KINDS = [
  'argument',
  'check',
  'exec',
  'file',
  'config',
  'secret',
  'variable',
  'setting',
  'header',
  'user',
  'password',
  'input',
  'image',
  'request',
  'visit',
  'refusal',
  'line',
  'packages',
] as const;
export type TextKind = (typeof TEXT_KINDS)[number];

/** The name by which the user knows a text. */
export interface Holder {
  kind: TextKind;
  name: string;
}
