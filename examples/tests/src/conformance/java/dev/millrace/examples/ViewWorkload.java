package dev.millrace.examples;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Draws queries over a small shop, and transactions that change several of its tables. The table {@code clock} counts those. */
final class ViewWorkload {
    static final List<String> TABLES = List.of(
            "CREATE TABLE clock (id int PRIMARY KEY, n int NOT NULL)",
            "CREATE TABLE clients (id int PRIMARY KEY, land int NOT NULL)",
            "CREATE TABLE carts (id int PRIMARY KEY, client int NOT NULL, total int NOT NULL)",
            "CREATE TABLE items (id int PRIMARY KEY, cart int NOT NULL, price int NOT NULL)",
            "INSERT INTO clock VALUES (1, 0)",
            "INSERT INTO clients VALUES (0, 0), (1, 1), (2, 2), (3, 0), (4, 1)",
            "INSERT INTO carts VALUES (-1, 0, 90)",
            "INSERT INTO items VALUES (-1, -1, 90)");

    private static final int CLIENTS = 5;
    private static final int CARTS = 12;

    /** Each has the columns k and v, and a row from the start. A number from 1 to 50 replaces the #. */
    private static final List<String> QUERIES = List.of(
            "SELECT c.land AS k, sum(o.total) AS v FROM carts o LEFT JOIN clients c ON c.id = o.client GROUP BY c.land",
            "SELECT o.id AS k, o.total - sum(i.price) AS v FROM carts o JOIN items i ON i.cart = o.id GROUP BY o.id, o.total",
            // Only within a transaction is a cart without items.
            "SELECT o.id AS k, o.total / count(i.id) AS v FROM carts o LEFT JOIN items i ON i.cart = o.id GROUP BY o.id, o.total",
            "SELECT i.id AS k, c.land AS v FROM items i JOIN carts o ON o.id = i.cart JOIN clients c ON c.id = o.client WHERE i.price > #",
            "SELECT count(*) AS k, sum(x) AS v FROM (SELECT total AS x FROM carts UNION ALL SELECT -price FROM items) sides",
            "SELECT id AS k, land AS v FROM clients c WHERE NOT EXISTS (SELECT 1 FROM carts o WHERE o.client = c.id AND o.total > #)",
            "SELECT id AS k, total AS v FROM carts ORDER BY total DESC, id LIMIT 3",
            "SELECT client AS k, total / # AS v FROM carts",
            "SELECT client AS k, max(total) AS v FROM carts GROUP BY client HAVING sum(total) > #");

    /** The queries by the names of their views, in the order in which they must be created. */
    final Map<String, String> views = new LinkedHashMap<>();

    private final Random random;
    private int lastItem;

    ViewWorkload(Random random) {
        this.random = random;
        List<String> drawn = new ArrayList<>(QUERIES);
        Collections.shuffle(drawn, random);
        for (String name : List.of("a1", "a2", "a3", "b1", "b2")) {
            views.put(name, drawn.remove(0).replace("#", Integer.toString(1 + random.nextInt(50))));
        }
        views.put(
                "c1", "SELECT c.id AS k, count(a.v) AS v FROM clients c LEFT JOIN a1 a ON a.k = c.land GROUP BY c.id");
    }

    /** Returns the statements that create the views whose names begin with a text. */
    String viewsOf(String job) {
        return views.entrySet().stream()
                .filter(view -> view.getKey().startsWith(job))
                .map(view -> "CREATE VIEW " + view.getKey() + " AS " + view.getValue() + ";\n")
                .collect(Collectors.joining());
    }

    List<String> nextTransaction() {
        List<String> statements = new ArrayList<>(List.of("UPDATE clock SET n = n + 1"));
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int cart = random.nextInt(CARTS);
            int client = random.nextInt(CLIENTS);
            int price = 1 + random.nextInt(99);
            String removal = "DELETE FROM items WHERE cart = %1$d;DELETE FROM carts WHERE id = %1$d";
            String item = ";INSERT INTO items SELECT %4$d, id, %3$d FROM carts WHERE id = %1$d";
            String change = switch (random.nextInt(6)) {
                case 0 -> removal;
                case 1 -> removal + ";INSERT INTO carts VALUES (%1$d, %2$d, %3$d)" + item;
                case 2 -> "UPDATE carts SET client = %2$d WHERE id = %1$d";
                case 3 -> "UPDATE clients SET land = MOD(%3$d, 3) WHERE id = %2$d";
                default -> "UPDATE carts SET total = total + %3$d WHERE id = %1$d" + item;
            };
            statements.addAll(
                    List.of(change.formatted(cart, client, price, ++lastItem).split(";")));
        }
        return statements;
    }
}
