package dev.millrace.rows.connect.history;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Shows the current versions of history tables as their rows, and lets no operation remove a version. One thread. */
public final class HistoryTarget implements SinkTarget {
    /** @param places of the layout's columns in a stored row */
    private record View(TargetRow.Layout layout, List<Integer> places, int validTo) {}

    private final SinkTarget stored;
    private final VersionRecords versions = new VersionRecords(InstantSource.system());
    private final Map<TargetRow.Layout, View> views = new HashMap<>();
    private final Set<String> keyless = new HashSet<>();

    /** @param stored takes the results of {@link VersionRecords} */
    public HistoryTarget(SinkTarget stored) {
        this.stored = stored;
    }

    @Override
    public String address() {
        return stored.address();
    }

    @Override
    public String identity() {
        return stored.identity();
    }

    @Override
    public String table(SinkRecord record) {
        return stored.table(record);
    }

    @Override
    public @Nullable TargetRow expect(SinkRecord record) {
        TargetRow row = stored.expect(versions.of(Mirror.deletedRow(record).orElse(record)));
        if (row == null) {
            return null;
        }
        String table = row.layout().table();
        if (VersionRecords.hasKey(record) ? keyless.remove(table) : keyless.add(table)) {
            views.clear();
        }
        return shown(row, record.value() == null);
    }

    @Override
    public void read(String table, Consumer<TargetRow> rows) {
        readAtOffsets(table, rows);
    }

    @Override
    public Map<TopicPartition, Long> readAtOffsets(String table, Consumer<TargetRow> rows) {
        return stored.readAtOffsets(table, row -> {
            int validTo = views.computeIfAbsent(row.layout(), this::viewOf).validTo;
            if (validTo < 0 || row.values()[validTo] == null) {
                rows.accept(shown(row, false));
            }
        });
    }

    private TargetRow shown(TargetRow row, boolean deletes) {
        View view = views.computeIfAbsent(row.layout(), this::viewOf);
        @Nullable String[] values = new String[view.places.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = row.values()[view.places.get(i)];
        }
        TargetRow.Effect effect = view.layout.keys() == 0 ? TargetRow.Effect.ADDS : TargetRow.Effect.REPLACES;
        return new TargetRow(view.layout, values, deletes ? TargetRow.Effect.DELETES : effect);
    }

    private View viewOf(TargetRow.Layout layout) {
        List<String> names = layout.columns().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        List<Integer> places = new ArrayList<>();
        if (!keyless.contains(layout.table()) && names.contains(History.KEY_HASH)) {
            places.add(names.indexOf(History.KEY_HASH));
        }
        int keys = places.size();
        IntStream.range(0, names.size())
                .filter(place -> !History.COLUMNS.contains(names.get(place)))
                .forEach(places::add);
        return new View(
                new TargetRow.Layout(
                        layout.table(),
                        places.stream().map(layout.columns()::get).toList(),
                        keys),
                places,
                names.indexOf(History.TO));
    }

    @Override
    public List<String> omissions() {
        return List.of("of a history, only the current versions are compared");
    }

    /** The sink itself ends the versions that a new topic lacks. */
    @Override
    public boolean hasRetiredAll(String topic) {
        return true;
    }

    @Override
    public TargetRepair repair() {
        throw new ConnectException(
                "a repair would rewrite history; delete the wrong versions, and millrace reload adds the missing ones");
    }

    @Override
    public void close() {
        stored.close();
    }
}
