INSERT INTO products VALUES
    (9007199254740993, 'Mühle am Fluss', 123456789012345678.90, 1, '{水車}', '2026-03-03', '2026-03-03 08:00:00Z', NULL);
UPDATE products SET price = 2.25, stock = NULL, updated_at = '2026-03-03 09:00:00Z' WHERE id = 1;
DELETE FROM products WHERE id = 3;
