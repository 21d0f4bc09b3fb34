import { expect, test } from 'vitest';
import { placeholdersFor, reportMask } from './masks.ts';
import { findPrivateValues } from './private-values.ts';
import { replaceValues } from './replace-values.ts';

const STACK = 'services:\n  auth: { image: acme/auth }\n  db:\n    image: postgres\n    ';

function shared(path: string, text: string): string {
  const files = Object.entries({ 's.yml': STACK, [path]: path === 's.yml' ? STACK + text : text });
  const mask = replaceValues(placeholdersFor(findPrivateValues({ files, stackFiles: ['s.yml'] })));
  return mask(text).replace(/placeholder\d+/g, '*');
}

test.each([
  ['.env', 'A=«k3j-x9»\nB=«me@example.com»\nDB_PW=«sesame»'],
  ['.env', 'A=amqp://app:«p@ss/w0rd»@db:5672/x'],
  ['.env', 'A=https://maps.example.com/v1?key=«abc-def»&v=2'],
  ['.env', 'A=https://hooks.example.com/T0/«QwErTyUiOpAsDfGhJkLzXcVb»'],
  ['.env', 'A=Server=db;Uid=app;Pwd=«s3same»;'],
  ['.env', 'DSN=app:«s3same»@tcp(db:3306)/x'],
  ['.env', 'KEY=«a/b+c»\nB=http://db/«a%2Fb%2Bc»'],
  ['.env', 'A=production\nB=shop.example.com\nC=db:1,db:2\nD=512m\nTLS_KEY=/tls/a.key\nPASSWORD=postgres'],
  ['s.yml', 'command: [redis-server, --requirepass, «sesame»]'],
  ['s.yml', 'healthcheck: { test: mysqladmin ping -p«sesame» }'],
  ['s.yml', 'healthcheck: { test: redis-cli -a $UNSET ping }'],
  ['s.yml', 'environment: ["TOKEN=${T:-«fall-back»}"] # was password=«old-one»'],
  ['s.yml', 'environment: { PIN: «123456», STRIPE: «sk_live_abcdefghijklmnop» }'],
  ['s.yml', 'environment: [TOKEN_SERVICE=auth:8080, A=http://auth:8080/verify]'],
  ['s.yml', 'labels: [traefik.http.routers.auth.rule=Host(`a.b`), a.basicauth.users=me:$$apr1$$«salt»$$«digest»]'],
  ['s.yml', '\nvolumes: { v: { driver_opts: { o: "username=me,password=«s3same»,vers=3" } } }'],
  ['a.conf', 'include a;\nserver auth:30001;\nproxy_set_header Authorization "Bearer «abc.def-1»";'],
  ['s.yml', 'environment: ["SOURCE=me:«s3same»@(db:3306)/", "B=me:«other1»@unix(/run/a)/x", "C=me:«third3»@/x"]'],
  ['s.yml', 'environment: ["A=me:«s3:sa@me»@tcp6(db)/", "B=me:«other1»@db:3306/x", "C=me:«third3»@db/x"]'],
  ['s.yml', 'environment: ["A=jdbc:oracle:thin:me/«s3same»@//db:1521/x", "B=me/«other1»@db:1521/x"]'],
  ['s.yml', 'environment: ["A=acme/tool:stable@sha256:12ab", "B=mailto:staff@example.com", "PWD=somewhere"]'],
  ['s.yml', 'environment: ["JAVA_OPTS=-Xmx1g -Dmail.pw=«s3same» -Dpwd=«other1» -DmailPw=«third3» -Dmail.user=robert"]'],
  ['s.yml', 'command: java -Ddb.password=«s3,sa&me» --smtp-pw «other1» -storepass «third3» --db-pwd=«fourth»'],
  ['s.yml', 'environment: { db_pw: «s3same», DB_PSWD: «other1», sim.pin: «third3», VPN_PSK: «fourth» }'],
  [
    's.yml',
    'environment: ["MAIL=${MAILPW:-«s3same»}", "A=x:${DB_PASSWORD-«other1»}", "B=${PASSWORD_FILE:-somewhere}"]',
  ],
  ['s.yml', 'command: sh -c "lftp -u bob,«s3same» ftp; mc alias set s3 http://minio:9000 backup «other1»; mc ls s3"'],
  ['a.sql', "CREATE USER app PASSWORD '«s3same»';"],
  ['a.json', '{"apiKey": "«s3same»", "keys": ["token", "name"]}'],
  ['s.yml', 'command: sh -c "curl -fu bob:«s3same» db; sshpass -p «other» ssh -p 22022 db; mkdir -p cache"'],
  ['s.yml', 'healthcheck: { test: [CMD, curl, --user, "bob:«s3same»", db] }'],
  ['s.yml', 'command: sh -c "mongosh -u me -p «s3same»; docker run -u 1000:10000 -p 8080:80 a"'],
  ['a.conf', 'proxy_set_header X-Api-Key «s3same»; proxy_pass backend; proxy_set_header X-Token $http_x_token;'],
  ['a.conf', 'set $api_token "«s3same»"; fastcgi_param DB_PASSWORD «other1»; auth_basic Staff;'],
  ['a.cfg', 'http-request set-header X-Auth-Token «s3same»'],
  ['a.conf', 'user app on >«s3same» >«other1» ~* +@all\nsentinel auth-pass main «third3»'],
  ['a.env', 'DBPW=«sunshine»\nMYSQL_ROOT=«geheim»\nKENNWORT=«Sesam»\nPOSTGRES_HOST_AUTH_METHOD=trust'],
])('%s: %s', (path, text) => {
  expect(shared(path, text.replace(/[«»]/g, ''))).toBe(text.replace(/«.*?»/g, '*'));
});

const TOKEN = 'Zq8abcdefghijklmnopqrstuvwxyz0123456789';
const LONG = '.'.repeat(295);

test.each([
  [TOKEN.toLowerCase(), '${TOKEN}'],
  [`${TOKEN.slice(9)} is wrong`, '${TOKEN} is wrong'],
  [`${TOKEN.slice(0, 6)}…`, '${TOKEN}…'],
  [`“${LONG}${TOKEN.slice(0, 5)}”`, `“${LONG}\${TOKEN}”`],
  ['auth has a workshop for shop', 'auth has a workshop for ${NAME}'],
])('a report masks case %#', (text, shown) => {
  const env = { TOKEN, NAME: 'shop', OWNER: 'auth' };
  expect(reportMask(findPrivateValues({ files: [['s.yml', STACK]], stackFiles: ['s.yml'], env }))(text)).toBe(shown);
});

test.each(['k7$Zq64abc1', '*Zq64abc1'])('a report masks the password %s, which Docker takes for a name', (value) => {
  const files = [['s.yml', `${STACK}environment:\n      DB_PASSWORD: ${value}\n`]] as const;
  expect(reportMask(findPrivateValues({ files, stackFiles: ['s.yml'] }))("no 'Zq64abc1'")).toBe("no '***'");
});
