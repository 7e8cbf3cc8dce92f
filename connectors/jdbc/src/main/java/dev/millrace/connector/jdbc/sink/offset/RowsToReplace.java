package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.ExpectedRows;
import dev.millrace.connector.jdbc.sink.row.Removals;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.TableScan;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.table.TableNotes;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.connect.verify.Retirement;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.table.RecordJson;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Stores a list of the rows that a topic has written to its tables, when a reload or recompute is about to replace that topic with a new one. The list is kept
 * until the new topic's rows have replaced the listed rows. It is stored in the target's table of offsets, so it survives the loss of topics and data folders.
 *
 * <p>A list is a series of numbered rows in the table of offsets. Row 0 holds the {@link Header}, and is written last. The other rows hold the hashes of the
 * listed rows, as computed by {@link RowHashes}.
 */
public final class RowsToReplace {
    public record Header(List<Form> forms) {
        public List<TableName> tables() {
            return forms.stream()
                    .map(form -> new TableName(form.table()))
                    .distinct()
                    .toList();
        }
    }

    /** The columns of a table from which a row's hash is computed: the key if the sink replaces rows by key, and else all columns that the sink writes. */
    public record Form(List<String> table, List<String> columns, boolean isKey) {}

    private final Database database;
    private final Dialect dialect;
    private final TableName store;
    private final List<String> columns;
    private final String owner;

    RowsToReplace(Database database, TableNotes.Store store, String connector) {
        this.database = database;
        this.dialect = database.dialect();
        this.store = store.table();
        this.columns = store.columns();
        this.owner = "rows of " + connector;
    }

    /** Returns the header of each topic that has rows to replace. */
    public Map<String, Header> read() {
        String query = dialect.select(store, columns, List.of(columns.get(0), columns.get(2)));
        return database.call(handle -> handle.select(query, owner, 0)
                .map((row, context) -> Map.entry(row.getString(2), parse(row.getString(5))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private Header parse(String text) {
        try {
            return RecordJson.read(text, Header.class);
        } catch (ValueException e) {
            throw new ConnectException("table " + store + " has a damaged row: delete those of '" + owner + "'", e);
        }
    }

    /** Deletes a topic's list of rows to replace, and returns whether it had one. */
    public boolean forget(Handle handle, String topic) {
        return handle.execute(dialect.delete(store, columns.subList(0, 2)), owner, topic) > 0;
    }

    /** Begins a topic's list of rows to replace, and discards any earlier list. */
    public Retirement begin(String topic, ExpectedRows expected) {
        database.transaction(handle -> forget(handle, topic));
        return new Retirement() {
            private final RowHashes hashing = RowHashes.ofRows();
            private final Set<Form> forms = new LinkedHashSet<>();
            private final long[] hashes = new long[KeyLogs.CHANGES_PER_ROW];
            private TargetRow.@Nullable Layout layout;
            private @Nullable Form form;
            private int count;
            private int rows;

            @Override
            public void add(TargetRow row) {
                if (!row.layout().equals(layout)) {
                    layout = row.layout();
                    form = formOf(expected, layout.table());
                    Optional.ofNullable(form).ifPresent(forms::add);
                }
                if (form != null) {
                    hashes[count++] = hash(hashing, form, row);
                }
                if (count == hashes.length) {
                    flush();
                }
            }

            private void flush() {
                insert(topic, ++rows, KeyLogs.encode(Arrays.copyOf(hashes, count), 0));
                count = 0;
            }

            @Override
            public void finish() {
                flush();
                insert(topic, 0, RecordJson.write(new Header(List.copyOf(forms))));
            }
        };
    }

    private static @Nullable Form formOf(ExpectedRows expected, String table) {
        Target target = expected.target(table);
        if (target == null) {
            return null;
        }
        boolean isKey = expected.effect(target.keys()) == TargetRow.Effect.REPLACES;
        return new Form(target.table().parts(), isKey ? target.identity() : target.names(), isKey);
    }

    private static long hash(RowHashes hashing, Form form, TargetRow row) {
        return hashing.hash(Removals.project(row, form.columns()))
                + form.table().hashCode();
    }

    private void insert(String topic, int number, String text) {
        database.attempt(
                "the database failed: ",
                () -> database.transaction(
                        handle -> handle.execute(dialect.insert(store, columns), owner, topic, number, 0L, text)));
    }

    /** Returns how many committed rows a table has, provided that the topic's list of rows to replace includes all of them; else an empty result. */
    public OptionalLong countIfAll(String topic, Header header, Catalog.Table table) {
        var listed = new AtomicLong();
        long all = find(topic, header, table, deletes -> listed.addAndGet(deletes.size()));
        return all == listed.get() ? OptionalLong.of(all) : OptionalLong.empty();
    }

    /** Returns whether a table has rows that are in no topic's list. Returns false if no list names the table, even if the table has rows. */
    public boolean hasOthers(Catalog.Table table) {
        var listed = new AtomicLong();
        long all = 0;
        for (Map.Entry<String, Header> list : read().entrySet()) {
            if (list.getValue().tables().contains(table.name())) {
                all = find(list.getKey(), list.getValue(), table, deletes -> listed.addAndGet(deletes.size()));
            }
        }
        return all > listed.get();
    }

    /**
     * Scans a table for the rows that are in the topic's list, and passes a delete for each of them to {@code deletes}. Returns the number of all rows in the
     * table. If the list is too large for the memory, it is loaded in parts, and the table is scanned once for each part.
     */
    public long find(String topic, Header header, Catalog.Table table, Consumer<List<SinkRow>> deletes) {
        List<Form> forms = new ArrayList<>(header.forms());
        forms.removeIf(form -> !form.table().equals(table.name().parts()));
        Collections.reverse(forms); // The last form has the table's present key and columns.
        Target target = targetOf(table, forms);
        var layout = new TargetRow.Layout("", target.names(), target.keys());
        List<Integer> numbers = database.call(handle -> handle.select(
                        dialect.select(store, columns.subList(2, 3), columns.subList(0, 2)), owner, topic)
                .mapTo(Integer.class)
                .filter(number -> number > 0)
                .list());
        long shares = 1 + (long) numbers.size() * KeyLogs.CHANGES_PER_ROW / RowHashes.BATCH_MAX;
        long rows = 0;
        for (long share = 0; share < shares; share++) {
            RowHashes wanted = load(topic, numbers, share, shares);
            try (var scan = new TableScan(database, target, List.of(), true)) {
                Function<@Nullable Object[], SinkRow> delete = scan.deletes(target, target.keys() > 0);
                for (var page = scan.next(); !page.isEmpty(); page = scan.next()) {
                    rows += share == 0 ? page.size() : 0;
                    List<SinkRow> found = new ArrayList<>();
                    for (@Nullable Object[] values : page) {
                        var row = new TargetRow(layout, scan.texts(values), TargetRow.Effect.ADDS);
                        if (forms.stream().anyMatch(form -> wanted.take(hash(wanted, form, row)))) {
                            found.add(delete.apply(values));
                        }
                    }
                    deletes.accept(found);
                }
            }
        }
        return rows;
    }

    private static Target targetOf(Catalog.Table table, List<Form> forms) {
        List<String> names = forms.stream()
                .flatMap(form -> form.columns().stream())
                .distinct()
                .toList();
        List<String> key =
                !forms.isEmpty() && forms.get(0).isKey() ? forms.get(0).columns() : List.of();
        return new Target(table, table.columns(names), table.columns(key).size());
    }

    private RowHashes load(String topic, List<Integer> numbers, long share, long shares) {
        RowHashes hashes = RowHashes.ofRows();
        String query = dialect.select(store, columns.subList(4, 5), columns.subList(0, 3));
        for (int number : numbers) {
            String text = database.call(handle -> handle.select(query, owner, topic, number)
                    .mapTo(String.class)
                    .findOne()
                    .orElse(""));
            KeyLogs.decode(text)
                    .filter(hash -> Math.floorMod(hash, shares) == share)
                    .forEach(hashes::add);
        }
        return hashes;
    }
}
