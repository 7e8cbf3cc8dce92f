package dev.millrace.pipeline.simulation.database;

import dev.millrace.simulation.Timeline;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The shop's application. Each transaction changes an order, its customer's balance and its payment together, so any part of one is a state that the
 * source never had.
 */
public final class Workload {

    public static final String CUSTOMERS = "customers";
    public static final String ORDERS = "orders";
    public static final String PAYMENTS = "payments";
    public static final String REFUNDS = "refunds";

    private static final String LEVEL = "level";
    private static final int CUSTOMERS_MAX = 6;
    private static final int ORDERS_MAX = 24;
    private static final long SMALL_CHANGE_BYTES = 100;
    static final long LARGE_CHANGE_BYTES = 400_000;

    private final Shop shop;
    private final Timeline time;
    private final String padding;
    private final boolean hasPayments;
    private long changes;

    /**
     * Creates and fills the tables.
     *
     * @param noteLength long notes fill a small budget of memory
     * @param hasPayments whether there is a table that the mirror has to compare
     */
    public Workload(Shop shop, Timeline time, int noteLength, boolean hasPayments) throws SQLException {
        this.shop = shop;
        this.time = time;
        this.padding = "-".repeat(noteLength);
        this.hasPayments = hasPayments;
        shop.transact(SMALL_CHANGE_BYTES, () -> {
            shop.define(ShopTable.of(CUSTOMERS, "id INTEGER NOT NULL, name TEXT, balance INTEGER", true));
            shop.define(ShopTable.of(
                    ORDERS,
                    "id INTEGER NOT NULL, region INTEGER NOT NULL, customer INTEGER, amount INTEGER, note TEXT",
                    true));
            if (hasPayments) {
                shop.define(ShopTable.of(PAYMENTS, "id INTEGER NOT NULL, amount INTEGER", false));
            }
            for (int orders = 1 + time.random().nextInt(ORDERS_MAX); orders > 0; orders--) {
                putOrder(time.random().nextLong(ORDERS_MAX));
            }
        });
    }

    /** Most transactions have a few changes. Some have many, and are large. */
    public void transact() throws SQLException {
        boolean isLarge = time.oneIn(4);
        shop.transact(isLarge ? LARGE_CHANGE_BYTES : SMALL_CHANGE_BYTES, () -> {
            for (int left = 1 + time.random().nextInt(isLarge ? 8 : 2); left > 0; left--) {
                change();
            }
        });
    }

    private void change() throws SQLException {
        long id = time.random().nextLong(ORDERS_MAX);
        if (shop.rows(ORDERS).containsKey(id) && time.oneIn(3)) {
            deleteOrder(id);
        } else {
            putOrder(id);
        }
        if (shop.table(REFUNDS) != null && time.oneIn(2)) {
            shop.put(REFUNDS, id, Map.of("amount", ++changes));
        }
    }

    private void putOrder(long id) throws SQLException {
        long customer = time.random().nextLong(CUSTOMERS_MAX);
        long amount = 1 + time.random().nextLong(100);
        Map<String, Object> before = shop.rows(ORDERS).get(id);
        // The order of the statements varies, as it may with deferred keys.
        boolean isCustomerFirst = time.oneIn(2);
        if (isCustomerFirst) {
            touchCustomer(customer);
        }
        shop.put(
                ORDERS,
                id,
                Map.of(
                        "region",
                        time.random().nextLong(2),
                        "customer",
                        customer,
                        "amount",
                        amount,
                        "note",
                        ++changes + padding));
        if (hasPayments) {
            shop.put(PAYMENTS, id, Map.of("amount", amount));
        }
        if (!isCustomerFirst) {
            touchCustomer(customer);
        }
        if (before != null) {
            deleteIfUnused((Long) before.get("customer"));
        }
    }

    private void touchCustomer(long id) throws SQLException {
        shop.put(
                CUSTOMERS,
                id,
                time.oneIn(3) || !shop.rows(CUSTOMERS).containsKey(id)
                        ? Map.of("name", "name " + ++changes, "balance", changes)
                        : Map.of("balance", ++changes));
        if (hasLevels() && time.oneIn(2)) {
            shop.put(CUSTOMERS, id, Map.of(LEVEL, ++changes));
        }
    }

    private void deleteOrder(long id) throws SQLException {
        long customer = (Long) shop.rows(ORDERS).get(id).get("customer");
        shop.delete(ORDERS, id);
        if (hasPayments) {
            shop.delete(PAYMENTS, id);
        }
        touchCustomer(customer);
        deleteIfUnused(customer);
    }

    private void deleteIfUnused(long customer) throws SQLException {
        if (shop.rows(ORDERS).values().stream()
                .noneMatch(order -> order.get("customer").equals(customer))) {
            shop.delete(CUSTOMERS, customer);
        }
    }

    public void createRefunds() throws SQLException {
        shop.transact(SMALL_CHANGE_BYTES, () -> {
            shop.define(ShopTable.of(REFUNDS, "id INTEGER NOT NULL, amount INTEGER", true));
            shop.put(REFUNDS, 0, Map.of("amount", ++changes));
        });
    }

    public boolean hasLevels() {
        return shop.table(CUSTOMERS).columns().containsKey(LEVEL);
    }

    /** Gives the customers a further column, which is null until they change. */
    public void addLevels() throws SQLException {
        shop.transact(
                SMALL_CHANGE_BYTES, () -> shop.define(shop.table(CUSTOMERS).withColumn(LEVEL, "INTEGER")));
    }

    /** Adds the region to the key of the orders, or takes it out again. */
    public void changeKey() throws SQLException {
        ShopTable orders = shop.table(ORDERS);
        shop.transact(
                SMALL_CHANGE_BYTES,
                () -> shop.define(orders.withKey(orders.key().size() == 1 ? List.of("id", "region") : List.of("id"))));
    }

    /** Makes the amount a decimal. Its values stay, but a view's {@code amount / 2} stops being an integer division. */
    public void widenAmount() throws SQLException {
        shop.transact(SMALL_CHANGE_BYTES, () -> shop.define(shop.table(ORDERS).withColumn("amount", "DECIMAL(12,2)")));
    }
}
