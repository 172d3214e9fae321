CREATE TABLE products (name VARCHAR(100) PRIMARY KEY, cents INT NOT NULL);
INSERT INTO products VALUES ('tea', 490), ('cake', 350);
