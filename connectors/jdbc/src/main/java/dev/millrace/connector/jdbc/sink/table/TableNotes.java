package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.table.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link TableNote}s of a database as rows of the table of offsets, in which the sink keeps its offsets for {@code exactly.once}. If the sink has no
 * such table, the notes are kept in memory and are lost when the task ends.
 */
public final class TableNotes {

    /**
     * The table of offsets.
     *
     * @param columns the names of five of its columns: connector, topic, partition, offset, and a text column that holds the notes
     */
    public record Store(TableName table, List<String> columns) {}

    private static final Logger LOG = LoggerFactory.getLogger(TableNotes.class);

    /** Precedes the connector's name in the rows of notes, so that the frequent query for the connector's offsets does not return those rows. */
    private static final String OWNER = "tables of ";

    private static final int NO_PARTITION = -1;

    // Indexes in Store.columns. The columns before OFFSET are the primary key.
    private static final int OFFSET = 3;
    private static final int TEXT = 4;

    private final Database database;
    private final Dialect dialect;
    private final @Nullable Store store;
    private final String owner;
    private final Map<String, TableNote> own = new LinkedHashMap<>();
    private final List<TableNote> others = new ArrayList<>();
    private final Set<TableName> unstamped = new HashSet<>();

    public TableNotes(Database database, @Nullable Store store, String connector) {
        this.database = database;
        this.dialect = database.dialect();
        this.store = store;
        this.owner = OWNER + connector;
    }

    /** Reads all notes, which other tasks may have changed. */
    public void reload() {
        if (store == null) {
            return;
        }
        List<String> columns = store.columns();
        List<Map.Entry<String, String>> rows = database.call(handle -> handle.select(
                        dialect.select(
                                store.table(), List.of(columns.get(0), columns.get(TEXT)), columns.subList(2, 3)),
                        NO_PARTITION)
                .map((row, context) -> Map.entry(row.getString(1), String.valueOf(row.getString(2))))
                .list());
        own.clear();
        others.clear();
        rows.forEach(row -> parse(row.getValue()).ifPresent(note -> {
            if (row.getKey().equals(owner)) {
                keep(note);
            } else {
                others.add(note);
            }
        }));
    }

    private void keep(TableNote note) {
        String name = note.origin().name();
        TableNote before = own.put(name, note);
        if (!note.equals(before)) {
            database.newTables().ifRolledBack(() -> own.compute(name, (same, undone) -> before));
        }
        database.terms().put(note.name(), note.origin().topic());
    }

    private static Optional<TableNote> parse(String text) {
        try {
            return Optional.of(RecordJson.read(text, TableNote.class))
                    .filter(note -> note.origin() != null && !note.table().isEmpty());
        } catch (ValueException e) {
            LOG.warn(
                    "A note in the table of offsets is damaged, so its table counts as the user's own: {}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Returns this connector's note for a table; null if there is none. {@code wanted} is the table's name by the settings, which may differ from the table's
     * actual name.
     */
    @Nullable
    TableNote of(TableName wanted) {
        String name = wanted.toString();
        if (store != null && !own.containsKey(name)) {
            database.call(handle -> read(handle, store, name)).ifPresent(this::keep);
        }
        return own.get(name);
    }

    private Optional<TableNote> read(Handle handle, Store store, String name) {
        List<String> columns = store.columns();
        return handle.select(
                        dialect.select(store.table(), List.of(columns.get(TEXT)), columns.subList(0, OFFSET)),
                        owner,
                        key(name),
                        NO_PARTITION)
                .mapTo(String.class)
                .findFirst()
                .flatMap(TableNotes::parse);
    }

    String idOf(TableName table) {
        return database.catalog().idOf(table);
    }

    String storeId() {
        return store == null ? "" : idOf(store.table());
    }

    /**
     * Returns whether a note's table is still the one that a sink has made, and was not dropped and created again. As a rule, the table's id must equal the id
     * in the note.
     *
     * <p>The exception is a restore from a dump, which gives the tables new ids. So if the table of offsets has a new id, the sink assumes a restore, and the
     * note's table counts as the sink's whatever its id.
     */
    boolean isStillMade(TableNote note) {
        TableNote.Made made = note.made();
        return made != null
                && (made.id().equals(idOf(note.name()))
                        || !(made.storeId().isEmpty() || made.storeId().equals(storeId())));
    }

    /**
     * Updates the table ids in this connector's notes if a restore from a dump has changed them (see {@link #isStillMade}). Also stores the id of the table of
     * offsets in a note that lacks that id.
     */
    void renewIds() {
        String storeId = storeId();
        for (TableNote note : own()) {
            TableNote.Made made = note.made();
            if (made != null && !made.storeId().equals(storeId) && isStillMade(note)) {
                List<String> types = database.call(handle -> made.types().stream()
                        .map(type -> dialect.engine().typeName(handle, type))
                        .toList());
                replace(
                        note,
                        note.with(new TableNote.Made(idOf(note.name()), made.columns(), types, storeId)),
                        handle -> {});
            }
        }
    }

    List<TableNote> own() {
        return List.copyOf(own.values());
    }

    List<TableNote> own(TableName table) {
        return own.values().stream()
                .filter(note -> note.table().equals(table.parts()))
                .toList();
    }

    /** Returns this connector's notes, followed by those of other connectors as of the last {@link #reload}. */
    Stream<TableNote> all() {
        return Stream.concat(own().stream(), others.stream());
    }

    void put(TableNote note) {
        if (note.equals(own.get(note.origin().name()))) {
            return;
        }
        if (store != null) {
            try {
                database.transaction(handle -> write(handle, store, note));
            } catch (JdbiException e) {
                if (database.kindOf(e) != FailureKind.DUPLICATE_KEY) {
                    throw e;
                }
                // Another task has just inserted the same note, so the insert has failed. A second try updates that
                // row.
                database.transaction(handle -> write(handle, store, note));
            }
        }
        keep(note);
        if (note.stamp().isEmpty()) {
            unstamped.add(note.name());
        }
    }

    /** Returns the tables whose notes {@link #put} has stored without a {@linkplain TableNote#stamp stamp}, and clears that set for the next call. */
    Set<TableName> takeUnstamped() {
        Set<TableName> taken = Set.copyOf(unstamped);
        unstamped.clear();
        return taken;
    }

    /**
     * Replaces the note {@code old} with {@code note}, and runs {@code work} in the same transaction. If another task has changed the stored note meanwhile,
     * this method does neither and returns false.
     */
    boolean replace(TableNote old, TableNote note, Consumer<Handle> work) {
        if (store == null) {
            database.transaction(work::accept);
            put(note);
            return true;
        }
        String name = old.origin().name();
        var isReplaced = new AtomicBoolean();
        database.transaction(handle -> {
            // This update changes nothing. It locks the row, as SELECT FOR UPDATE does in some databases.
            update(handle, store, name, OFFSET, 0L);
            isReplaced.set(read(handle, store, name).equals(Optional.of(old)));
            if (isReplaced.get()) {
                write(handle, store, note);
                work.accept(handle);
            }
        });
        if (isReplaced.get()) {
            keep(note);
        } else {
            reload();
        }
        return isReplaced.get();
    }

    /** Writes a note in the caller's transaction. A cached copy of the note stays unchanged until the next {@link #reload}. */
    void write(Handle handle, TableNote note) {
        write(handle, Objects.requireNonNull(store), note);
    }

    private void write(Handle handle, Store store, TableNote note) {
        String text = RecordJson.write(note);
        String name = note.origin().name();
        if (update(handle, store, name, TEXT, text) == 0) {
            handle.execute(dialect.insert(store.table(), store.columns()), owner, key(name), NO_PARTITION, 0L, text);
        }
    }

    private int update(Handle handle, Store store, String name, int column, Object value) {
        List<String> columns = store.columns();
        String update = dialect.update(store.table(), columns.subList(0, OFFSET), List.of(columns.get(column)));
        return handle.execute(update, value, owner, key(name), NO_PARTITION);
    }

    void remove(TableNote note) {
        if (store != null) {
            database.transaction(handle -> handle.execute(
                    dialect.delete(store.table(), store.columns().subList(0, OFFSET)),
                    owner,
                    key(note.origin().name()),
                    NO_PARTITION));
        }
        own.remove(note.origin().name());
    }

    private static String key(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
