CREATE TABLE users (id INT UNSIGNED AUTO_INCREMENT PRIMARY KEY, email VARCHAR(20) NOT NULL, Name TEXT, age INT(11) CHECK (age >= 0), admin BOOLEAN DEFAULT FALSE, role ENUM('user', 'boss') DEFAULT 'user', date DATE, made DATETIME DEFAULT '2024-01-31 10:00:00', UNIQUE KEY by_email (email), KEY (age)) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4
CREATE TABLE `orders` (`id` BIGINT NOT NULL AUTO_INCREMENT, user INT UNSIGNED, total DECIMAL(8,2) NOT NULL DEFAULT 0 COMMENT 'in euros', changed TIMESTAMP DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP, PRIMARY KEY (`id`), FOREIGN KEY (user) REFERENCES users(id))
CREATE TABLE users (a int)
CREATE TABLE t (id INT AUTO_INCREMENT)
CREATE TABLE t (a VARCHAR)
CREATE TABLE t (a INT,)
CREATE TABLE t (a INT DEFAULT 'x')
INSERT INTO users (email, name, age, date) VALUES ('a@x', "ann", 30, '1990-02-03'), ('b@x', 'Bob\'s', NULL, NULL)
INSERT INTO users SET email = 'c@x', `age` = '41', admin = true
INSERT INTO users (name) VALUES ('x')
INSERT INTO users (email) VALUES (NULL)
INSERT INTO users (email, age) VALUES ('d@x', 'old')
INSERT INTO users (email, age) VALUES ('d@x', 1767225600000)
INSERT INTO users (email, role) VALUES ('d@x', 'king')
INSERT INTO users (email, made) VALUES ('d@x', '2024-01-01T10:00:00.000Z')
INSERT INTO users (email) VALUES ('far too long an address@x')
INSERT INTO users (email, name) VALUES ('d@x')
INSERT INTO users (email) VALUES ('A@X')
INSERT INTO users (email) VALUES (?)
INSERT INTO users (email) VALUES ('a@x') ON CONFLICT DO NOTHING
INSERT IGNORE INTO users (email) VALUES ('a@x')
INSERT INTO orders (user, total) VALUES (1, 9.9), (1, 0.105), (3, '20')
SELECT LAST_INSERT_ID()
INSERT INTO orders (user) VALUES (99)
DELETE FROM users WHERE id = 1
SELECT * FROM users
SELECT NAME, u.email FROM users u WHERE id = '1' AND name = 'ANN'
SELECT id FROM users WHERE id = 'abc' OR admin
SELECT id FROM users WHERE name LIKE '%BO%' || date > '1990-01-01'
SELECT id FROM users WHERE name ILIKE 'a'
SELECT * FROM Users
SELECT nope FROM users
SELECT id FROM users, orders
SELECT id FROM users LIMIT '1'
SELECT 1; SELECT 2
SELECT id FROM users ORDER BY age, id LIMIT 1, 2
SELECT COUNT(*), SUM(age), AVG(age), MAX(name), MIN(date), SUM(admin = 1) AS admins FROM users
SELECT u.email, COUNT(o.id) AS n, IFNULL(SUM(total), 0) sum, AVG(total) FROM users u LEFT JOIN orders o ON o.user = u.id GROUP BY u.id HAVING n > 0 ORDER BY n DESC
SELECT GROUP_CONCAT(email ORDER BY id DESC SEPARATOR '; ') AS list, GROUP_CONCAT(DISTINCT role) AS roles FROM users
SELECT 7 / 2, 1 / 0, 1 + 1 AS two, '3' + 1, 0.1 + 0.2, 1 = 1, CONCAT('a', NULL), IF(1 > 2, 'a', 'b'), 'text', CAST('12' AS SIGNED), LENGTH('é')
SELECT DATE_ADD(date, INTERVAL 1 MONTH) a, made - INTERVAL 2 HOUR b, YEAR(date) c, DATE_FORMAT(made, '%d.%m.%Y %H:%i') d, DATE(made) e, NOW() > made f FROM users WHERE id = 1
UPDATE users SET age = age + 1, name = age WHERE id = 1
UPDATE users SET users.admin = 1
UPDATE users SET age = 7 LIMIT 1
UPDATE users SET age = -1
SELECT id, name, age FROM users
CREATE TABLE hits (page VARCHAR(9) PRIMARY KEY, count INT NOT NULL DEFAULT 1)
INSERT INTO hits (page) VALUES ('b') ON DUPLICATE KEY UPDATE count = count + 1
INSERT INTO hits (page, count) VALUES ('b', 5) ON DUPLICATE KEY UPDATE count = count + VALUES(count)
REPLACE INTO hits VALUES ('a', 2), ('b', 3)
SELECT * FROM hits
START TRANSACTION
DELETE FROM hits WHERE page = 'a'
INSERT INTO hits VALUES ('c', 1), ('b', 1)
SELECT * FROM hits FOR UPDATE
ROLLBACK
BEGIN
INSERT INTO hits VALUES ('d', 1)
ALTER TABLE hits ADD COLUMN seen TINYINT(1) NOT NULL DEFAULT 0
ROLLBACK
SELECT * FROM hits
INSERT INTO hits (page) VALUES ('e') RETURNING page, count
SELECT 'open
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */
CREATE TABLE early (a INT, FOREIGN KEY (a) REFERENCES late (id))
INSERT INTO orders (id, user) VALUES (50, 99)
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */
INSERT INTO orders (user) VALUES (99)
TRUNCATE TABLE orders
INSERT INTO orders () VALUES ()
DROP TABLE nothing
DROP TABLE IF EXISTS orders, users
CREATE TABLE IF NOT EXISTS todos ( id INT NOT NULL PRIMARY KEY AUTO_INCREMENT, title VARCHAR(255) NOT NULL UNIQUE, `order` INT DEFAULT NULL, price DECIMAL(10, 2), value DOUBLE, timestamp TIMESTAMP NULL DEFAULT NULL, created_at DATETIME(3) DEFAULT CURRENT_TIMESTAMP(3), seen DATETIME DEFAULT NOW(), INDEX by_title (title) ) CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci
INSERT INTO todos (title, `order`, price, value) VALUES ('a', 1, 1.5, 0.25), ('b', 1, '2', 1e-7)
SELECT title, `order`, price, ROUND(price * 2, 1) AS twice, timestamp FROM todos WHERE created_at >= DATE_SUB(NOW(), INTERVAL 1 HOUR) ORDER BY `order` DESC, id LIMIT 5 OFFSET 0
SELECT COUNT(*) AS count, COALESCE(SUM(price), 0) total, COUNT(DISTINCT `order`) AS n FROM todos WHERE title IN ('A', 'b') AND price BETWEEN 1 AND '3'
UPDATE todos SET price = COALESCE(NULL, price), title = COALESCE('z', title), value = NOT value WHERE id = '2'
INSERT INTO todos (title) SELECT 'seed' FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM todos WHERE title = 'seed')
SELECT CASE WHEN price > 1.5 THEN 'dear' ELSE 'cheap' END AS kind, COUNT(*) AS n FROM todos GROUP BY kind ORDER BY kind
SELECT t.* FROM (SELECT id, title FROM todos) AS t WHERE t.title LIKE CONCAT('%', 'E', '%')
SELECT table_name AS name FROM information_schema.tables WHERE table_schema = DATABASE() ORDER BY 1
SELECT 1 AS ok, 1 + 1 AS solution, "a" AS 'the name'
CREATE TABLE t (key VARCHAR(5))
CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT)
CREATE TABLE shelves (id CHAR(36) BINARY PRIMARY KEY, parent CHAR(36) BINARY, FOREIGN KEY (parent) REFERENCES shelves (id))
SELECT CONSTRAINT_NAME, COLUMN_NAME, REFERENCED_TABLE_NAME, REFERENCED_COLUMN_NAME FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE WHERE TABLE_NAME = 'shelves' AND CONSTRAINT_SCHEMA = 'app' AND REFERENCED_TABLE_NAME IS NOT NULL
ALTER TABLE shelves DROP FOREIGN KEY shelves_ibfk_1
SET SESSION innodb_lock_wait_timeout = 5, autocommit = ON
SELECT @@innodb_lock_wait_timeout, @@global.innodb_lock_wait_timeout AS g, @@tx_isolation, @@max_connections
SHOW VARIABLES LIKE 'autocommit'
SET max_connections = 5
SET wait_timeout = 'long'
KILL 999999
CREATE TABLE f (id INT PRIMARY KEY, n VARCHAR(5), stock INT UNSIGNED, r FLOAT, t TIMESTAMP NULL, d DATETIME)
INSERT INTO f VALUES (1, 'ann', 0, 0.1, '1970-01-01 00:00:01', '1960-01-01')
INSERT IGNORE INTO f (id, n, stock, r) VALUES (2, 'toolong', -4, 1234567.8), (3, 1234567, 5000000000, NULL)
SELECT id, n, stock, r FROM f
SELECT stock - 1 FROM f
UPDATE f SET stock = stock - 1
UPDATE f SET n = 'x' WHERE stock + -1 >= 0
SELECT -stock, stock - 1.0, CAST(stock AS SIGNED) - 1, IF(stock > 0, stock - 1, 0) FROM f
SELECT CAST(0 AS UNSIGNED) - 1
INSERT INTO f (id) VALUES (1) ON DUPLICATE KEY UPDATE stock = IF(stock > 0, stock - 1, 7)
SELECT id FROM f WHERE id IN (SELECT id FROM f LIMIT 1)
SELECT id FROM f WHERE id IN (SELECT id FROM (SELECT id FROM f ORDER BY id LIMIT 1) s)
INSERT INTO f (id, t) VALUES (4, '1960-01-01')
UPDATE f SET t = '2200-01-01'
UPDATE f SET t = d
SELECT id FROM f WHERE t > '1960-01-01'
SELECT CAST('12.7' AS SIGNED), CAST(12.7 AS SIGNED), CAST('-1e3x' AS SIGNED), CAST(n AS UNSIGNED) FROM f WHERE id = 1
SELECT r = 0.1, r = '0.1', r > 0.1, r * 2 FROM f WHERE id = 1
