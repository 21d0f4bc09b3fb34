/** Recognises variables that hold a credential by their name, and files by their path or content. */

export const SECRET_NAME =
  /pass(w(or)?d|phrase)?\b|pass_|passw|secret|token|credential|(api|private|access)[-_]?key|auth\b|_pwd\b|^pwd_|[-_]key$|dsn$|(^|[._-])(pw|pswd?|psk|passcode)$|[.-]pwd$/i;

/** Connection strings without a scheme, such as `user:password@(host)/` and Oracle's. Each matches only the password. */
export const CONNECTION_PASSWORDS: readonly RegExp[] = [
  /(?<=(?:^|[\s="'])[\w.%-]{1,80}:)(?!\/\/|oracle:)([^\s"']{1,200}?)(?=@(?:\w*\(|\/|(?!sha\d+:)[\w.-]+(?::\d+\b|\/)))/g,
  /(?<=(?:^|[\s="']|:thin:|:oci:)\w{1,80}\/)([^\s"'/@]{1,200})(?=@(?:\/\/|\(|(?!sha\d+:)[\w.-]+:\d+[:/]))/g,
];

const CREDENTIAL_PATHS = [
  /(^|\/)(\.(ssh|aws|azure|gnupg|kube|terraform)|\.?secrets?|\.?credentials)\//i,
  /(^|\/)(id_(rsa|dsa|ecdsa|ed25519)[^/.]*|[._](netrc|npmrc|pypirc|pgpass|envrc|dockercfg|s3cfg|my\.cnf|\w+_history))$/i,
  /(^|\/)(\.docker\/config|acme|auth)\.json$|kubeconfig[^/]*$|htpasswd$/i,
  /\.(key|p8|p12|pfx|ppk|jks|keystore|kdbx|ovpn|(tfvars|tfstate)(\.\w+)*)$/i,
  /(^|[/._-])(secrets?|credentials?|pass(w(or)?ds?)?|token|api[-_]?keys?|pwd?)(\.(txt|json|ya?ml|toml|ini|csv|properties))?$/i,
];
const KEY_FILE = /-----BEGIN [A-Z ]{0,20}PRIVATE KEY|PuTTY-User-Key-File|AGE-SECRET-KEY-1|client-key-data:/;
/** The tokens of well-known providers. */
export const KNOWN_TOKENS = /\b(AKIA[A-Z\d]{16}|(?:gh[pousr]_|github_pat_|glpat-|xox[abp]-|sk_live_)[\w-]{16,})/g;

/** `.env`, `.env.production` and `db.env`, but not an example of one. */
export const isEnvFile = (path: string): boolean =>
  /(^|\/)\.env([._-][^/]*)?$|\.env$/i.test(path) && !/(example|sample|dist|template)(\.env)?$/i.test(path);

export const isCredentialPath = (path: string): boolean =>
  isEnvFile(path) || CREDENTIAL_PATHS.some((pattern) => pattern.test(path));

export const isCredentialFile = (path: string, text: string): boolean =>
  isCredentialPath(path) || KEY_FILE.test(text) || text.search(KNOWN_TOKENS) >= 0;

/** A line that gives a name a literal value. Group: the name. */
const ASSIGNMENT =
  /^[\s-]*(?:(?:export|const|let|var|ENV) +)?["']?([\w.-]+)["']? *(?:= *["']?|: *["']?)(?![\s"'$[{]|process\.|\/run\/secrets|(?:true|false)\b)/gm;
const URL_PASSWORD = /:\/\/[^\s:/@]*:(?!\$)[^\s/@]+@/;

/** Also finds a credential that is written into a stack file or into code. It only informs, and may miss one. */
export const holdsCredential = (path: string, text: string): boolean =>
  isCredentialFile(path, text) ||
  URL_PASSWORD.test(text) ||
  [...text.matchAll(ASSIGNMENT)].some(([, name]) => SECRET_NAME.test(name!) && !/^secrets$|_FILE$/.test(name!));
