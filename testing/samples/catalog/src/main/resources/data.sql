INSERT INTO author (id, name, blocked, mentor_id) VALUES (1, 'first', false, NULL), (2, 'second', true, 1);
INSERT INTO book (id, title, author_id) VALUES (1, 'Tides', 2), (2, 'Knots', 2);
INSERT INTO book_tags (book_id, tags) VALUES (1, 'sea');
