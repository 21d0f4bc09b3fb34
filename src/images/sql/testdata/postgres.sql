CREATE TABLE users (id SERIAL PRIMARY KEY, email VARCHAR(20) UNIQUE NOT NULL, name TEXT, age INT CHECK (age >= 0), admin BOOLEAN DEFAULT false, born DATE, made TIMESTAMP DEFAULT '2024-01-31 10:00')
CREATE TABLE orders (id BIGSERIAL PRIMARY KEY, user_id INTEGER REFERENCES users(id) ON DELETE CASCADE, total NUMERIC(8,2) NOT NULL DEFAULT 0, tags TEXT[], info JSONB, at TIMESTAMPTZ)
CREATE TABLE IF NOT EXISTS users (a int)
CREATE TABLE users (a int)
INSERT INTO users (email, name, age, born) VALUES ('a@x', 'ann', 30, '1990-02-03'), ('b@x', 'bob', NULL, NULL) RETURNING *
INSERT INTO users (email, name, age) VALUES ($1, $2, $3) RETURNING id, upper(name) AS loud -- ["c@x", "it's", "41"]
INSERT INTO users (email) VALUES ('a@x')
INSERT INTO users (name) VALUES ('x')
INSERT INTO users (email, age) VALUES ('d@x', -1)
INSERT INTO users (email, age) VALUES ('d@x', 'old')
INSERT INTO users (email, age) VALUES ($1, $2) -- ["d@x", "1.5"]
INSERT INTO users (email, age) VALUES ($1, $2) -- ["d@x", "1767225600000"]
INSERT INTO users (email, age) VALUES ('d@x', 1767225600000)
INSERT INTO users (email, admin) VALUES ('d@x', 1)
INSERT INTO users (email, born) VALUES ('d@x', '2023-02-30')
INSERT INTO users (email, born) VALUES ('d@x', '')
INSERT INTO users (email) VALUES ('far too long an address@x')
INSERT INTO users (email, nope) VALUES ('d@x', 1)
INSERT INTO users (email, name) VALUES ('d@x')
INSERT INTO users (email) VALUES ("d@x")
INSERT INTO users (email) VALUES (?)
INSERT INTO users (email) VALUES ($1)
INSERT INTO users (email) VALUES ($1) -- ["a", "b"]
INSERT INTO users (email) VALUES ('d@x') RETURNING id
INSERT INTO orders (user_id, total, tags, info, at) VALUES (1, 9.9, '{a,"b c"}', '{"bb": 1, "a": {"x": [1, 2]}}', '2024-03-01T12:00:00.5+02:00'), (1, 0.105, ARRAY['c'], NULL, NULL), (3, '20', NULL, '[]', '2024-03-02') RETURNING *
INSERT INTO orders (user_id) VALUES (99)
INSERT INTO orders (total) VALUES (1000000)
INSERT INTO orders (info) VALUES ('{a}')
SELECT * FROM users WHERE id = $1 -- ["1"]
SELECT * FROM users WHERE id = $1 -- ["abc"]
SELECT * FROM users WHERE name = 1
SELECT * FROM users WHERE admin = 1
SELECT * FROM users WHERE age
SELECT * FROM user_list
SELECT nope FROM users
SELECT u.nope FROM users u
SELECT users.id FROM users u
SELECT id FROM users, orders
SELECT `id` FROM users LIMIT 1, 2
SELECT id FROM users WHERE id == 1
SELECT * FROM users WHERE
SELECT IFNULL(age, 0) FROM users
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY)
CREATE TABLE t (at DATETIME)
CREATE TABLE t (a INT(11))
CREATE TABLE user (id INT)
CREATE TABLE t (a int REFERENCES users(age))
CREATE TABLE t (a text REFERENCES users(id))
CREATE TABLE t (a int, a int)
CREATE TABLE t (a boolean DEFAULT 0)
SELECT count(*), count(age), sum(age), avg(age), min(name), max(born), max(made) FROM users
SELECT count(*)::int AS n, sum(total), avg(total), max(total), round(avg(total), 1), sum(id), coalesce(sum(total), 0) FROM orders
SELECT sum(total), coalesce(sum(total), 0), count(*), json_agg(id), max(total) FROM orders WHERE false
SELECT u.name, count(o.id) AS n, sum(o.total) FROM users u LEFT JOIN orders o ON o.user_id = u.id GROUP BY u.id ORDER BY n DESC, u.id
SELECT name, count(*) FROM users
SELECT count(email) AS n, count(*), admin FROM users GROUP BY admin
SELECT count(age) FROM users
SELECT email AS mail, born FROM users LIMIT 2 OFFSET 1
SELECT name, age FROM users GROUP BY name
SELECT id FROM users WHERE count(*) > 1
SELECT user_id, count(*) FROM orders GROUP BY 1 HAVING sum(total) > 10 ORDER BY 1
SELECT date_trunc('month', at) AS month, count(*) FROM orders GROUP BY date_trunc('month', at) ORDER BY month
SELECT name FROM users ORDER BY age DESC, id LIMIT $1 OFFSET $2 -- ["2", "1"]
SELECT total FROM orders ORDER BY total
SELECT DISTINCT user_id FROM orders ORDER BY user_id DESC
SELECT DISTINCT user_id FROM orders ORDER BY total
SELECT id FROM users WHERE name ILIKE $1 OR name LIKE 'B%' OR email LIKE 'c_x' -- ["%AN%"]
SELECT id FROM users WHERE name LIKE '%' || $1 || '%' AND ($2::int IS NULL OR age > $2) -- ["n", null]
SELECT id FROM users WHERE id = ANY($1) AND id NOT IN (2) AND age BETWEEN 1 AND 50 -- ["{1,2,3}"]
SELECT id, (SELECT count(*) FROM orders WHERE user_id = users.id), EXISTS (SELECT 1 FROM orders o WHERE o.user_id = users.id) FROM users
SELECT id FROM users WHERE id IN (SELECT user_id FROM orders)
SELECT (SELECT id FROM users)
SELECT 7 / 2, 7 / 2.0, 10.00 / 3, -7 % 3, 0.1 + 0.2, 1.50 * 2, 2 / 2.0, 1.5::float8 * 2, round(2.5), 3.7::int, - age FROM users WHERE id = 1
SELECT 'open
SELECT E'a\'b', $x$ ; $x$ /* ; */, 'a;''b'
SELECT 1 / 0
SELECT 2147483647 + 1
SELECT round(1.5::float8, 1)
SELECT CASE WHEN age > 35 THEN 'old' WHEN age IS NULL THEN NULL ELSE 'young' END, coalesce(age, 0), nullif(age, 30), greatest(age, 35), NOT admin FROM users
SELECT length(name), trim('  a '), substring(name from 2), left(name, 1), replace(name, 'n', 'm'), concat(name, NULL, 1), name || age FROM users
SELECT made + interval '1 month', made - interval '2 hours 30 min', born + 1, made::date, made - born, extract(year from born), to_char(made, 'YYYY-MM-DD HH24:MI') FROM users WHERE id = 1
SELECT now() > made, now() - interval '1 day' < now(), current_date = now()::date FROM users WHERE id = 1
SELECT info->'a', info->'a'->'x'->>0, (info->>'bb')::int + 1, 'c' = ANY(tags) FROM orders
SELECT json_agg(json_build_object('id', id, 'born', born, 'admin', admin) ORDER BY id DESC), array_agg(name), string_agg(email, ', ' ORDER BY email) FROM users
SELECT u.id, coalesce(json_agg(o) FILTER (WHERE o.id IS NOT NULL), '[]') AS orders FROM users u LEFT JOIN orders o ON o.user_id = u.id WHERE u.id > 1 GROUP BY u.id ORDER BY 1
SELECT id, row_number() OVER (ORDER BY total DESC), sum(total) OVER (PARTITION BY user_id), count(*) OVER () FROM orders ORDER BY id
WITH big AS (SELECT * FROM orders WHERE total > 5) SELECT name, total FROM big JOIN users ON users.id = big.user_id ORDER BY 2
WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 4) SELECT sum(i) FROM n
SELECT id FROM users UNION SELECT 99 UNION ALL SELECT 1 ORDER BY 1 DESC
SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS v(n, t) FULL JOIN generate_series(2, 3) g ON g = n ORDER BY g
SELECT id, total FROM users JOIN orders USING (id) ORDER BY id
UPDATE users SET age = age + 1, admin = NOT admin WHERE age IS NOT NULL RETURNING id, age, admin
UPDATE users SET name = COALESCE($1, name), age = COALESCE($2, age) WHERE id = $3 RETURNING name, age -- [null, "5", "2"]
SELECT id FROM users
UPDATE users SET email = 'a@x' WHERE id = 2
UPDATE users SET age = age - 10
UPDATE users SET id = 50 WHERE id = 1
UPDATE users SET age = name
UPDATE users u SET age = 1 FROM orders o WHERE o.user_id = u.id AND o.total > 15
UPDATE users SET age = 1 WHERE id = 999
CREATE TABLE hits (page TEXT PRIMARY KEY, n INT NOT NULL DEFAULT 1)
INSERT INTO hits (page) VALUES ('a') ON CONFLICT (page) DO UPDATE SET n = hits.n + 1 RETURNING n
INSERT INTO hits (page, n) VALUES ('a', 5), ('A', 1) ON CONFLICT (page) DO UPDATE SET n = hits.n + EXCLUDED.n RETURNING *
INSERT INTO hits (page) VALUES ('a') ON CONFLICT (page) DO UPDATE SET n = n + 1
INSERT INTO hits (page) VALUES ('a') ON CONFLICT (n) DO NOTHING
INSERT INTO hits (page) VALUES ('a'), ('b') ON CONFLICT DO NOTHING RETURNING page
INSERT INTO hits (page) SELECT 'seed' WHERE NOT EXISTS (SELECT 1 FROM hits WHERE page = 'seed')
INSERT INTO hits (page) VALUES ('a') ON DUPLICATE KEY UPDATE n = n + 1
BEGIN
DELETE FROM hits WHERE page = 'b' RETURNING *
SAVEPOINT s
UPDATE hits SET n = 0
SELECT 1 / 0
SELECT 1
ROLLBACK TO SAVEPOINT s
SELECT * FROM hits WHERE n > 1 FOR UPDATE
CREATE TABLE gone (a int)
ROLLBACK
SELECT * FROM gone
SELECT count(*) FROM hits
BEGIN
INSERT INTO hits VALUES ('c', 1)
INSERT INTO hits VALUES ('c', 1)
COMMIT
INSERT INTO hits VALUES ('d', 1); INSERT INTO hits VALUES ('a', 1)
SELECT count(*) FROM hits
ALTER TABLE hits ADD COLUMN IF NOT EXISTS seen BOOLEAN NOT NULL DEFAULT true, ADD COLUMN id SERIAL
ALTER TABLE hits ADD COLUMN seen BOOLEAN
ALTER TABLE hits ADD COLUMN must TEXT NOT NULL
ALTER TABLE hits RENAME COLUMN n TO total
ALTER TABLE hits DROP COLUMN id, ALTER COLUMN total TYPE bigint
CREATE INDEX IF NOT EXISTS by_total ON hits (total DESC)
CREATE VIEW busy AS SELECT page, total FROM hits WHERE total > 1
SELECT * FROM busy
CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad')
CREATE TABLE days (id INT GENERATED ALWAYS AS IDENTITY, key UUID DEFAULT gen_random_uuid(), m mood, code CHAR(3), "Mixed" REAL)
INSERT INTO days (m, code, "Mixed") VALUES ('glad', 'a', 1.5), ('sad', 'abc', 2)
INSERT INTO days (m) VALUES ('angry')
INSERT INTO days (id) VALUES (5)
SELECT id, m, code, "Mixed", length(key::text) FROM days ORDER BY m
SELECT Mixed FROM days
SELECT id FROM days WHERE key = '12'
DELETE FROM users WHERE id = 1
SELECT count(*) FROM orders
DROP TABLE users
TRUNCATE users RESTART IDENTITY CASCADE
INSERT INTO users (id, email) VALUES (1, 'seed')
INSERT INTO users (email) VALUES ('next')
SELECT setval('users_id_seq', (SELECT max(id) FROM users))
DROP TABLE IF EXISTS orders, users, nothing
DROP TABLE users
CREATE TABLE todos (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), title VARCHAR(255) NOT NULL CHECK (length(trim(title)) > 0), done BOOLEAN NOT NULL DEFAULT FALSE, rank INT, status TEXT DEFAULT 'new' CHECK (status IN ('new', 'old')), created_at TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP, due TIMESTAMPTZ DEFAULT NOW() + INTERVAL '1 day', price DOUBLE PRECISION)
INSERT INTO todos (title, rank, price) VALUES ('a', 1, 0.5), ('b', 1, 2), ('c', 2, NULL)
INSERT INTO todos (title) VALUES (' ')
INSERT INTO todos (title, status) VALUES ('x', 'odd')
SELECT count(*) FILTER (WHERE done) AS done, count(DISTINCT rank), avg(price), round(avg(price)::numeric, 2), round(100.0 * count(price) / count(*), 1) FROM todos
SELECT title FROM todos WHERE created_at > now() - interval '5 minutes' AND due::date >= current_date AND done = $1 ORDER BY created_at DESC, title -- ["false"]
SELECT title FROM todos WHERE ($1 = '' OR title = $1) AND created_at > now() - ($2 || ' days')::interval -- ["", "3"]
SELECT title FROM todos WHERE created_at > now() - $1 * interval '1 second' AND rank = ANY($2::int[]) -- ["30", "{2}"]
SELECT table_name FROM information_schema.tables WHERE table_schema = 'public' ORDER BY 1
SELECT to_regclass('public.todos') IS NOT NULL AS there, to_regclass('nope') AS missing
SELECT $1::text AS name, $2::int + 1 AS next, now()::text IS NULL, 1 AS ok -- ["a", "1"]
UPDATE todos SET done = true WHERE id = (SELECT id FROM todos WHERE NOT done ORDER BY title LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING title
SELECT pg_advisory_xact_lock(1)
SELECT 1 FROM pg_database WHERE datname = $1 -- ["app"]
CREATE TABLE "Shelves" (id serial PRIMARY KEY, label text NOT NULL UNIQUE, parent int REFERENCES "Shelves")
SELECT i.relname, ix.indisprimary, ix.indisunique, ix.indkey, array_agg(a.attname ORDER BY a.attnum), pg_get_indexdef(ix.indexrelid) FROM pg_class t, pg_class i, pg_index ix, pg_attribute a WHERE t.oid = ix.indrelid AND i.oid = ix.indexrelid AND a.attrelid = t.oid AND a.attnum > 0 AND t.relkind = 'r' AND t.relname = 'Shelves' GROUP BY i.relname, ix.indexrelid, ix.indisprimary, ix.indisunique, ix.indkey ORDER BY ix.indkey::text
SELECT tc.constraint_name, kcu.column_name, ccu.table_name, ccu.column_name FROM information_schema.table_constraints tc JOIN information_schema.key_column_usage kcu ON tc.constraint_name = kcu.constraint_name JOIN information_schema.constraint_column_usage ccu ON ccu.constraint_name = tc.constraint_name WHERE constraint_type = 'FOREIGN KEY' AND tc.table_name = 'Shelves' AND tc.table_catalog = 'app'
SELECT column_name, is_nullable FROM information_schema.columns WHERE table_name = $1 AND table_schema = current_schema() ORDER BY ordinal_position -- ["Shelves"]
SELECT EXISTS (SELECT * FROM information_schema.tables WHERE table_name = 'Shelves')
DO $$ BEGIN CREATE TYPE "Size" AS ENUM ('S', 'L'); EXCEPTION WHEN duplicate_object THEN null; END $$
DO 'BEGIN CREATE TYPE "public"."Size" AS ENUM(''S''); EXCEPTION WHEN duplicate_object THEN null; END'
SELECT t.typtype, array_agg(e.enumlabel ORDER BY enumsortorder) FROM pg_type t JOIN pg_enum e ON t.oid = e.enumtypid JOIN pg_catalog.pg_namespace n ON n.oid = t.typnamespace WHERE n.nspname = 'public' AND t.typname = 'Size' GROUP BY 1
SELECT typname, oid, typarray FROM pg_type LEFT JOIN pg_range ON rngtypid = oid WHERE typtype = 'b' AND oid IN (16, 23, 1184, 3802) ORDER BY oid
SET statement_timeout = 120000
SHOW statement_timeout
SET lock_timeout = 'soon'
SET max_connections = 5
BEGIN ISOLATION LEVEL REPEATABLE READ
SET LOCAL statement_timeout TO '1500ms'
SHOW statement_timeout
SHOW transaction_isolation
SET lock_timeout = '1h'
ROLLBACK
SHOW lock_timeout
RESET statement_timeout
SELECT pg_notify('', 'x')
SELECT 'L'::"Size"::text
CREATE TABLE f (id int, r real, v varchar(9), t text)
INSERT INTO f VALUES (1, 0.1, 'a', 'a'), (2, 16777217, 'b', 'b')
NOTIFY ch, $1 -- ["hello"]
SELECT 'é $2', now() - interval $1 -- ["1 day"]
SELECT $1::int, date $2 -- ["1", "2020-01-01"]
SELECT timestamp $1 -- ["2020-01-01"]
SELECT extract($1 FROM now()) -- ["year"]
SET statement_timeout = $1 -- ["5000"]
CREATE USER u PASSWORD $1 -- ["x"]
CREATE TABLE g (n text DEFAULT $1) -- ["x"]
CREATE VIEW g AS SELECT * FROM f WHERE id = $1 -- ["1"]
SELECT concat('%', $1, '%') -- ["a"]
SELECT concat('%', $1::text, $1), concat_ws($2, 'a', 'b') -- ["a", "-"]
SELECT concat_ws('-', $1) -- ["a"]
SELECT json_build_object('a', $1) -- ["a"]
SELECT count($1) -- ["a"]
SELECT to_json($1) -- ["a"]
SELECT $1 IS NULL -- ["a"]
SELECT id FROM f WHERE $1 IS NULL OR id = $1 -- [null]
SELECT id FROM f WHERE id = $1 OR $1 IS NULL -- [null]
SELECT json_build_object('a', $1) FROM f WHERE id = $1 -- ["1"]
SELECT id = $1, json_build_object('a', $1) FROM f WHERE t <> $1::text OR $1 IS NULL -- ["1"]
SELECT id FROM f WHERE id = $1 OR t = $1 -- ["1"]
SELECT id FROM f WHERE $1 = '' OR id = $1 -- ["1"]
SELECT id FROM f WHERE v = $1 OR t = $1 OR v LIKE $1 -- ["a"]
UPDATE f SET t = CASE WHEN $1 IS NULL THEN t ELSE t END WHERE id = $1 -- ["1"]
UPDATE f SET t = $1 WHERE id = $1 -- ["9"]
UPDATE f SET v = $1, t = CASE WHEN $1 = 'x' THEN t END -- ["a"]
UPDATE f SET v = $1, t = coalesce($1, v) WHERE id = 9 -- ["a"]
INSERT INTO f (id, t) VALUES ($1, $1) -- ["3"]
INSERT INTO f (v) SELECT $1 WHERE NOT EXISTS (SELECT 1 FROM f WHERE v = $1) -- ["a"]
INSERT INTO f (v) SELECT $1 WHERE NOT EXISTS (SELECT 1 FROM f WHERE v = $1::varchar(9)) -- ["a"]
INSERT INTO f (t) SELECT $1 WHERE NOT EXISTS (SELECT 1 FROM f WHERE t = $1) -- ["a"]
SELECT r, r = 0.1, r = '0.1', r = 0.1::real, r = $1, r IN (0.1, 0.2), r * 2, r + r, r::float8, r::numeric, r::text, abs(r), -r, coalesce(r, 0), to_json(r) FROM f WHERE id = 1 -- ["0.1"]
SELECT sum(r), avg(r), max(r) FROM f WHERE id = 1
SELECT r::int FROM f WHERE id = 2
SELECT j, j->>'id', j->'a', j::json->>'id' FROM (SELECT '{"id":12345678901234567890,"a":[1.50,1e2,"1.0"]}'::jsonb j) s
SELECT $1 BETWEEN 1 AND 2.5 -- ["2"]
