CREATE TABLE products (
    id          bigint PRIMARY KEY,
    name        text NOT NULL,
    price       numeric(20, 2) NOT NULL,
    stock       integer DEFAULT 0,
    tags        text[],
    released    date,
    updated_at  timestamptz NOT NULL,
    description text
);

INSERT INTO products VALUES
    (1, 'Rye flour', 2.10, 400, '{flour,organic}', '2019-09-01', '2026-03-02 08:00:00Z', NULL),
    (2, 'Millstone 36"', 12500.00, NULL, '{}', '1887-05-17', '2026-03-02 09:30:00.123456+01', 'Made to order'),
    (3, 'Sack', 0.10, 9000, NULL, NULL, '2026-03-02 10:00:00Z', '');
