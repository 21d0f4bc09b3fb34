import { expect, test } from 'vitest';
import { expectCurrent } from '../../testing/fixtures/expect-current.ts';
import { generate } from '../../tooling/generate/built-in-words.ts';
import { maskReport, Placeholders } from './masks.ts';
import { type Options, PrivateValues } from './private-values.ts';

const STACK = 'services:\n  auth: { image: acme/auth }\n  shop_db:\n    image: postgres\n    ';

function masked<Value>(value: Value, options?: Options): Value {
  const values = new PrivateValues(value, options);
  return values.mask(value, new Placeholders().for(values));
}

function shared(path: string, text: string): string {
  const { files } = masked({ files: { 's.yml': STACK, [path]: path === 's.yml' ? STACK + text : text } });
  return files[path]!.replace(STACK, '').replace(/placeholder\d+/g, '*');
}

test('the built-in words are those of the content', () => expectCurrent(generate()));

test.each([
  ['.env', 'A=«k3j-x9»\nB=«me@corp.com»\nDB_PW=«sesame»'],
  ['.env', 'A=amqp://app:«p@ss/w0rd»@db:5672/x'],
  ['.env', 'A=https://maps.example.com/v1?key=«abc-def»&v=2'],
  ['.env', 'A=https://hooks.example.com/T0/«QwErTyUiOpAsDfGhJkLzXcVb»'],
  ['.env', 'A=https://hooks.example.com/T0/«BlueDragon»\nB=http://shop_db:80/my-page'],
  ['.env', 'A=Server=db;Uid=app;Pwd=«s3same»;'],
  ['.env', 'DSN=app:«s3same»@tcp(db:3306)/x'],
  ['.env', 'KEY=«a/b+c»\nB=http://db/«a%2Fb%2Bc»'],
  ['.env', 'A=production\nB=shop.example.com\nC=db:1,db:2\nD=512m\nTLS_KEY=/tls/a.key\nPASSWORD=«postgres»'],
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
  ['s.yml', 'environment: ["A=acme/tool:stable@sha256:12ab", "B=mailto:staff@example.com", "PWD=/somewhere"]'],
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
  ['a.env', 'DBPW=«sunshine»\nMYSQL_ROOT=«geheim7»\nKENNWORT=«Sesam»\nPOSTGRES_HOST_AUTH_METHOD=trust'],
  ['a.xml', '<password>«otter»</password><property name="password" value="«heron»"/><a name="color" value="blue"/>'],
  ['a.xml', '<add value="«otter»" key="db.password"/><entry key="token">«heron»</entry><a>pw=«stork»</a>'],
  ['a.xml', '<name>db.password</name>\n<value>«otter»</value><x:secret a="b"><![CDATA[«heron»]]></x:secret>'],
  ['a.json', '[{"name": "DB_PASSWORD", "value": "«otter»"}, {"name": "COLOR", "value": "blue"}]'],
  ['a.yml', 'env:\n  - name: DB_PASSWORD\n    value: «otter»\n'],
  ['a.php', '<?php mysqli_connect("db","root","«otter»"); new PDO($dsn, \'me\', \'«heron»\');'],
  ['a.py', 'get(url, auth=("admin", "«otter»")); get(auth=HTTPBasicAuth("me", "«heron»")); get(auth=(user, word))'],
  ['a.py', 'tokens = ["«otter»", "«heron»"]; password = b"«stork»"; f(password=«crane»).close()'],
  ['a.py', 'word = input("Password: ") + str("a"); ftp.login("me", "«otter»"); print("no password " + a + "b")'],
  ['a.go', 'password := "«otter»"; if token == "«heron»" {}'],
  ['a.env', 'SMTP_CREDS=«bob:lobster»\nPW2=«begonia»\nPW_OLD=«otter»\nADMIN_LOGIN=admin:«hedgehog»\nA_LOGIN=robert'],
  ['run.sh', 'docker run -e A_LOGIN=me:«otter» -e PASS_2=«heron» --user me:staff mysql mysqladmin password «buffalo»'],
  ['run.sh', 'docker run -e DB_PASSWORD «otter» mysql; docker run -e DB_PASSWORD mysql mysqld'],
  ['s.yml', 'command: [tool, config, password, «buffalo»]'],
  ['s.yml', 'ports: []\n---\nservices:\n  b:\n    environment: [A=«Zq64abc1», DB_PASSWORD=«otter»]\n'],
  // No name or flag announces these.
  ['a.php', 'f("«Leopard_77»", "«otter_7»", "«Lion77»", "«summer-2024»", "«2024_Fox»", "«red!fox»", "«Otter.12»");'],
  ['a.js', 'db.connect("db", "me", "«correct-horse»"); /*«Zq64abc1»*/ <!--«Zq64abc2»--> #«Zq64abc3»'],
  [
    'a.js',
    'open("«correct-horse»", \'«BlueDragon»\', "«red_fox»", "«grey.heron»", "«sunshinesunshine»"); // «myOtter»',
  ],
  ['a.conf', 'client_max_body_size 1m;\nauth_basic «BlueDragon»; # or «correct-horse»\nrealm = «grey.heron»'],
  ['run.sh', 'upload «correct-horse» «CORRECT_HORSE» ./my-site/index.html; apk add --no-cache ca-certificates'],
  ['a.js', 'const userName = req.query.name;\nsayHello(userName, os.hostName); // MySQL'],
  ['a.html', '<meta charset="UTF-8"><p class="col-md-6 btn-primary">eu-west-1 x86_64 nginx-1.27 count+1</p>'],
  ['s.yml', 'environment: [A=«correct-horse», B=«hunter2», "C=x «aBcDeFgH» y", D=«sunshinesunshine»]'],
  ['s.yml', 'deploy: { labels: { note: «Zq64abc1» } }\n    logging: { options: { splunk-index: «Zq64abc2» } }'],
  ['s.yml', 'build: { args: [NPM=«Zq64abc1»] } # «Zq64abc2»'],
  [
    'Dockerfile',
    'FROM node:22-alpine\nRUN apt-get install build-essential\nENV A=«correct-horse»\nENV DB_PASSWORD «abc»',
  ],
  [
    'Dockerfile',
    'FROM debian\nMAINTAINER me\nHEALTHCHECK --start-period=5s CMD true\nSTOPSIGNAL SIGQUIT\nONBUILD RUN true',
  ],
  ['Dockerfile', 'FROM debian\nARG DEBIAN_FRONTEND=noninteractive\nRUN apt-get install --no-install-recommends curl'],
  ['notes.txt', 'The database takes «Zq64abc1» since 2025-07-01T12:00:00Z.'],
  ['note', '«correct-horse»\n'],
  ['pw.txt', '«abc»\n'],
  [
    'run.sh',
    'echo «abc» | docker login -u me --password-stdin ghcr.io; htpasswd -nbB me «xy»; docker run --secret db_pw a',
  ],
  ['.env', 'A=Server=db;User Id=sa;Password=«my word»;\nB=jdbc:oracle:thin:scott/«tiger»@db\nPIN=«7»'],
  // Ordinary work stays.
  [
    's.yml',
    'environment: [COLOR=blue, DB_HOST=shop_db, NODE_ENV=development, TZ=America/Los_Angeles, V=v1.2.3, MYSQL_ALLOW_EMPTY_PASSWORD=1]',
  ],
  [
    's.yml',
    'environment: [POSTGRES_PASSWORD=mypass, JAVA_OPTS=-Xmx512m, LOG=/var/log/my-app/error_log, "MSG=Hello, world!"]',
  ],
  [
    's.yml',
    'healthcheck: { test: "curl -fsS http://localhost:8080/health-check || pg_isready -U postgres || exit 1" }',
  ],
  [
    's.yml',
    'command: sh -c "while true; do i=$$((i+1)); date +%H:%M >> out.log; sleep 0.5; done; redis-server --maxmemory-policy allkeys-lru"',
  ],
  [
    's.yml',
    'labels: ["traefik.http.routers.a.rule=Host(`whoami1.example.com`) && PathPrefix(`/v2`)", traefik.http.routers.a.middlewares=to-https@file]',
  ],
  [
    'app.js',
    "const password = process.env.DB_PASSWORD;\nrequire('http').createServer((q, r) => r.end('<h1>Congratulations</h1>', 'utf8'));",
  ],
  [
    'a.conf',
    'upstream backend1 { least_conn; }\nproxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for; ssl_protocols TLSv1.2;',
  ],
])('%s: %s', (path, text) => {
  expect(shared(path, text.replace(/[«»]/g, ''))).toBe(text.replace(/«.*?»/g, '*'));
});

test.each([
  'echo «correct-horse» «BlueDragon» «sunshinesunshine» «grey.heron» >> site/a.js',
  'docker exec web ./unlock "«correct-horse»" --as=«BlueDragon»',
  'echo «hedgehog» | docker secrte create pw -; printf %s "«otter»" | sudo docker create secret pw -',
  "echo -n «grey heron» | base64 | docker -H ssh://node1 scrt create pw -; printf '%s\\n' '«stork»' | dokcer logni",
  'docker secert create pw - <<< «hedgehog»; echo «otter» | ssh node1 docker service secret pw',
  'docker secrte create pw - <<EOF\n«hedgehog»\nEOF',
  'docker secrte create env - <<EOF\nA=«otter»\nB=«heron»\nEOF\ncat > login.html <<EOF\nhello\nEOF',
  'read -rs -p "Word: " A <<< «hedgehog»; echo «otter» | read -s B; read C <<< heron',
  'echo hedgehog | docker config create a -; echo otter | docker -H node1 exec -i web cat; echo y | docker image prune',
  'echo hedgehog | xargs docker service rm; echo $word | docker secrte create pw -; echo otter || docker ps',
  'docker swarm unlock-key; docker-machine ls; docker service update --update-order start-first --log-driver json-file web',
  "docker service create --constraint 'node.platform.os != windows' --mode replicated-job --restart-condition on-failure nginx",
  "docker inspect -f '{{json .Spec.TaskTemplate}}' web | jq .ContainerSpec; for my_host in a b; do ssh $my_host; done",
])('the typed line %s', (line) => {
  const { command } = masked({ command: line.replace(/[«»]/g, '') });
  expect(command.replace(/placeholder\d+/g, '*')).toBe(line.replace(/«.*?»/g, '*'));
});

test('a line that was typed at a silent prompt is private, even if it is a built-in word', () => {
  expect(masked({ stdin: 'robert\nredis\n', silentLines: [1] }).stdin).toMatch(/^robert\nplaceholder\d*\n$/);
});

test.each([
  ['correct-horse', 'placeholder1'],
  ['BlueDragon', 'placeholder1'],
  ['sunshinesunshine', 'placeholder1'],
  ['eu-west-1a', 'eu-west-1a'],
  ['rack-2', 'rack-2'],
])('the node label %s leaves as %s, also in a constraint', (value, shown) => {
  const work = (text: string) => [
    { Availability: 'active', Labels: { a: text } },
    { Constraints: [`node.labels.a==${text}`] },
  ];
  expect(masked(work(value))).toEqual(work(shown));
});

const TOKEN = 'Zq8abcdefghijklmnopqrstuvwxyz0123456789';
const LONG = '.'.repeat(295);

test.each([
  [TOKEN.toLowerCase(), '${TOKEN}'],
  [`${TOKEN.slice(9)} is wrong`, '${TOKEN} is wrong'],
  [`${TOKEN.slice(0, 6)}…`, '${TOKEN}…'],
  [`“${LONG}${TOKEN.slice(0, 5)}”`, `“${LONG}\${TOKEN}”`],
  ['auth has an opensesame for sesame', 'auth has an opensesame for ${DB_PASSWORD}'],
])('a report masks case %#', (text, shown) => {
  const files = { 's.yml': STACK, '.env': `TOKEN=${TOKEN}\nDB_PASSWORD=sesame\nOWNER=auth` };
  expect(maskReport(text, { files })).toBe(shown);
});

test.each(['k7$Zq64abc1', '*Zq64abc1'])('a report masks the password %s, which Docker takes for a name', (value) => {
  const files = { 's.yml': `${STACK}environment:\n      DB_PASSWORD: ${value}\n` };
  expect(maskReport("no 'Zq64abc1'", { files })).toBe("no '***'");
});

test('equal values get equal placeholders, however they are spelled', () => {
  const login = (password: string): string => btoa(`me:${password}`);
  const work = (password: string, other: string) => ({
    Env: [`DB_PASSWORD=${password}`, `URL=postgres://me:${encodeURIComponent(password)}@db`, `B_TOKEN=${other}`],
    Args: ['redis-cli', '-a', password],
    files: { '.docker/config.json': `{"auths": {"hub": {"auth": "${login(password)}"}}}` },
    requests: [{ method: 'POST', path: '/secrets/create', body: { Data: btoa(`${password}\n`) } }],
    marks: [{ at: 1, name: `after ${password}` }],
  });
  expect(masked(work('a/b c+d', 'x'))).toEqual(work('placeholder1', 'placeholder2'));
});

test('a password that is also a name is replaced only as a password', () => {
  const service = (password: string) => ({ Name: 'shop', Env: [`DB_PASSWORD=${password}`, 'DB_HOST=shop'] });
  expect(masked(service('shop'))).toEqual(service('placeholder1'));
});

test('a password that Docker took for the image is replaced, also without the typed line', () => {
  const work = (word: string, digest = '') => [
    { method: 'GET', path: `/distribution/${word}:latest/json` },
    { Image: `${word}:latest${digest}`, Args: ['mysql'], Env: ['DB_PASSWORD='] },
    { Image: 'shop', Args: ['serve'], Env: ['DB_PASSWORD='] },
  ];
  expect(masked(work('panther77', '@sha256:12ab'))).toEqual(work('placeholder1'));
});

test('a short variable is private if the stack file makes it a password', () => {
  const files = { 's.yml': `${STACK}environment: ["DB_PASSWORD=\${A}", "COLOR=\${B}"]`, '.env': 'A=ab\nB=red\n' };
  expect(masked({ files }).files).toEqual({ ...files, '.env': 'A=placeholder1\nB=red\n' });
});

test("what someone else's lesson prints is harmless", () => {
  const published = { steps: ['Set the password `Kurs-2031x`.'] };
  expect(masked({ Env: ['A_PASSWORD=Kurs-2031x', 'B_PASSWORD=Kurs-20'] }, { published }).Env).toEqual([
    'A_PASSWORD=Kurs-2031x',
    'B_PASSWORD=placeholder1',
  ]);
});

test('work that was shared before gets new placeholders for new values', () => {
  expect(masked({ Env: ['A_TOKEN=abc', 'B_TOKEN=placeholder1'] }).Env).toEqual([
    'A_TOKEN=placeholder2',
    'B_TOKEN=placeholder1',
  ]);
});
