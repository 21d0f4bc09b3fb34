/** The example blog's programs, which are both in `~/examples/blog` and in its published image. */

export const waitForItSource = `#!/bin/sh
# Usage: wait-for-it.sh HOST:PORT [-t SECONDS] -- COMMAND
# Runs COMMAND once the port is open or the time is up. -t 0 waits forever.
host=\${1%:*}
port=\${1#*:}
limit=15
shift
if [ "$1" = -t ]; then limit=$2; shift 2; fi
if [ "$1" = -- ]; then shift; fi

waited=0
until nc -z -w 1 "$host" "$port"; do
  waited=$((waited + 1))
  if [ "$waited" -eq "$limit" ]; then break; fi
  sleep 1
done
exec "$@"
`;

export const blogServerSource = (version: string): string => `const TITLE = 'My blog';
const VERSION = '${version}';

const os = require('node:os');
const escapeHtml = require('escape-html');
const express = require('express');
const mysql = require('mysql2/promise');

const { DB_HOST = 'db', DB_USER = 'root', DB_PASSWORD, DB_NAME = 'blog', PORT = 3000 } = process.env;
const pool = mysql.createPool({ host: DB_HOST, user: DB_USER, password: DB_PASSWORD, database: DB_NAME });

async function query(sql, values) {
  await pool.query('CREATE TABLE IF NOT EXISTS posts (title TEXT, body TEXT)');
  const [rows] = await pool.query(sql, values);
  return rows;
}

const page = (content) => \`<title>\${TITLE}</title>
<h1>\${TITLE} <small>\${VERSION} from container \${os.hostname()}</small></h1>
<form method="POST" action="/posts">
  <label>Title <input name="title"></label>
  <label>Text <input name="body"></label>
  <button type="submit">Publish</button>
</form>
\${content}
\`;
const errorLine = (text) => \`<p class="error">\${escapeHtml(text)}</p>\`;

const app = express().use(express.urlencoded(), express.json());

app.get('/health', (request, response) => response.json({ status: 'ok' }));

app.get('/posts', async (request, response) => response.json(await query('SELECT title, body FROM posts')));

app.post('/posts', async (request, response) => {
  const { title, body = '' } = request.body ?? {};
  if (!title) return response.status(400).send(page(errorLine('A post needs a title.')));
  await query('INSERT INTO posts (title, body) VALUES (?, ?)', [title, body]);
  console.log(\`Published "\${title}"\`);
  response.redirect(303, '/');
});

app.get('/', async (request, response) => {
  const [{ total }] = await query('SELECT COUNT(*) AS total FROM posts');
  const posts = (await query('SELECT title, body FROM posts LIMIT 10 OFFSET ?', [Math.max(0, total - 10)])).reverse();
  const list = posts.map(({ title, body }) => \`<h3>\${escapeHtml(title)}</h3><p>\${escapeHtml(body)}</p>\`).join('');
  response.send(page(total === 0 ? '<p>No posts yet.</p>' : \`<p>\${total} post\${total === 1 ? '' : 's'}</p>\${list}\`));
});

app.use((error, request, response, next) => {
  console.error(\`Error: \${error.message}\`);
  response.status(500).send(page(errorLine(\`Database error: \${error.message}\`)));
});

app.listen(PORT, () => console.log(\`\${TITLE} \${VERSION} is listening on port \${PORT}\`));
process.on('SIGTERM', () => process.exit(0));
`;
