package dev.millrace.cli.command;

import dev.millrace.operations.cluster.Orders;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Predicate;
import org.apache.commons.cli.Options;

/** The options that search and sort a list. */
public final class ListOptions {
    private ListOptions() {}

    public static Options of(Orders<?> orders) {
        return new Options()
                .addOption(Command.valued("search", "TEXT", "Only the names that contain this text, in any case."))
                .addOption(Command.choice(
                        "sort",
                        "COLUMN",
                        orders.columns(),
                        "the order, with the largest figure first. Default: name."));
    }

    public static Predicate<String> search(Invocation invocation) throws UsageException {
        String text = invocation.value("search").orElse("").toLowerCase(Locale.ROOT);
        return name -> name.toLowerCase(Locale.ROOT).contains(text);
    }

    public static <T> Comparator<T> order(Invocation invocation, Orders<T> orders) throws UsageException {
        String column = invocation.value("sort").orElse("name");
        if (!orders.columns().contains(column)) {
            throw new UsageException("--sort " + column + ": expected " + Command.alternatives(orders.columns()));
        }
        return orders.by(column, !column.equals("name"));
    }
}
