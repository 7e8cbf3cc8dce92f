package dev.millrace.pipeline.simulation;

import static dev.millrace.pipeline.simulation.database.Workload.CUSTOMERS;
import static dev.millrace.pipeline.simulation.database.Workload.ORDERS;
import static dev.millrace.pipeline.simulation.database.Workload.PAYMENTS;

import dev.millrace.pipeline.simulation.database.Shop;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The views of the jobs, each with its query and with the rows that it must have, which plain Java computes. */
public enum View {
    LINES(
            View.FIRST_JOB,
            "SELECT o.id, c.name, o.amount / 2 AS half, o.note FROM shop.orders o JOIN shop.customers c ON c.id = o.customer") {
        @Override
        public Stream<Map<String, Object>> rowsIn(Shop shop) {
            boolean cutsOff = shop.table(ORDERS).columns().get("amount").equals("INTEGER");
            return shop.rows(ORDERS).values().stream()
                    .map(order -> Map.of(
                            "id", order.get("id"),
                            "name",
                                    shop.rows(CUSTOMERS)
                                            .get((Long) order.get("customer"))
                                            .get("name"),
                            "half", cutsOff ? (Object) (amountOf(order) / 2) : (Object) (amountOf(order) / 2.0),
                            "note", order.get("note")));
        }
    },
    SPENDING(
            View.FIRST_JOB,
            "SELECT customer, count(*) AS orders, sum(amount) AS amount FROM shop.orders GROUP BY customer") {
        @Override
        public Stream<Map<String, Object>> rowsIn(Shop shop) {
            return sums(shop.rows(ORDERS).values().stream(), "customer", "orders");
        }
    },
    PAID(
            View.FIRST_JOB,
            "SELECT o.id, o.amount, p.amount AS paid FROM shop.orders o JOIN shop.payments p ON p.id = o.id") {
        @Override
        public Stream<Map<String, Object>> rowsIn(Shop shop) {
            return shop.rows(ORDERS).values().stream()
                    .map(order -> Map.of(
                            "id", order.get("id"),
                            "amount", order.get("amount"),
                            "paid",
                                    shop.rows(PAYMENTS)
                                            .get((Long) order.get("id"))
                                            .get("amount")));
        }
    },
    /** Shares an index of the orders with {@link #LINES}, and holds a first load in an outer join and in an aggregate. */
    ACTIVITY(
            View.FIRST_JOB,
            "SELECT c.id, count(o.customer) AS orders FROM shop.customers c LEFT JOIN shop.orders o ON o.customer = c.id GROUP BY c.id") {
        @Override
        public Stream<Map<String, Object>> rowsIn(Shop shop) {
            Map<Object, Long> counts = shop.rows(ORDERS).values().stream()
                    .collect(Collectors.groupingBy(order -> order.get("customer"), Collectors.counting()));
            return shop.rows(CUSTOMERS).keySet().stream()
                    .map(id -> Map.of("id", id, "orders", counts.getOrDefault(id, 0L)));
        }
    },
    CLASSES(
            View.SECOND_JOB,
            "SELECT orders, count(*) AS customers, sum(amount) AS amount FROM spending GROUP BY orders") {
        @Override
        public Stream<Map<String, Object>> rowsIn(Shop shop) {
            return sums(SPENDING.rowsIn(shop), "orders", "customers");
        }
    };

    static final String FIRST_JOB = "sales";
    static final String SECOND_JOB = "summary";

    /** No state of the source has a row of this check, but many parts of its transactions do. */
    static final String CHECK = "known_customer";

    static final String CHECK_QUERY =
            "SELECT o.id FROM shop.orders o LEFT JOIN shop.customers c ON c.id = o.customer WHERE c.id IS NULL";

    public final String job;

    private final String query;

    View(String job, String query) {
        this.job = job;
        this.query = query;
    }

    public abstract Stream<Map<String, Object>> rowsIn(Shop shop);

    public String table() {
        return name().toLowerCase(Locale.ROOT);
    }

    String definition() {
        return "CREATE VIEW " + table() + " AS " + query + ";";
    }

    private static long amountOf(Map<String, Object> row) {
        return (Long) row.get("amount");
    }

    private static Stream<Map<String, Object>> sums(Stream<Map<String, Object>> rows, String group, String count) {
        return rows.collect(Collectors.groupingBy(row -> row.get(group))).entrySet().stream()
                .map(members -> Map.of(
                        group,
                        members.getKey(),
                        count,
                        (long) members.getValue().size(),
                        "amount",
                        members.getValue().stream().mapToLong(View::amountOf).sum()));
    }
}
