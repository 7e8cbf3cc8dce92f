package dev.millrace.console.api;

import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.Orders;
import jakarta.ws.rs.core.UriInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The search, the order and the page of a list, as a page's table sends them. */
record ListQuery(String search, String sort, int offset, int limit) {
    private static final int LIMIT_DEFAULT = 50;
    private static final int LIMIT_MAX = 500;

    static ListQuery of(UriInfo uri) {
        Map<String, List<String>> query = uri.getQueryParameters();
        return new ListQuery(
                text(query, "q", "").strip().toLowerCase(Locale.ROOT),
                text(query, "sort", "name"),
                number(query, "offset", 0, Integer.MAX_VALUE),
                number(query, "limit", LIMIT_DEFAULT, LIMIT_MAX));
    }

    boolean finds(String name) {
        return search.isEmpty() || name.toLowerCase(Locale.ROOT).contains(search);
    }

    <T> Comparator<T> order(Orders<T> orders) {
        return orders.by(sort.replaceFirst("^-", ""), sort.startsWith("-"));
    }

    private static String text(Map<String, List<String>> query, String name, String fallback) {
        return query.getOrDefault(name, List.of(fallback)).get(0);
    }

    private static int number(Map<String, List<String>> query, String name, int fallback, int max) {
        String text = text(query, name, Integer.toString(fallback));
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) > max) {
            throw ClusterException.refused(name + " is " + text + ": expected a whole number from 0 to " + max);
        }
        return Integer.parseInt(text);
    }
}
