package dev.millrace.connector.storage.sink.verify;

import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.LastRows;
import dev.millrace.connector.storage.sink.RowEncoder;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.sink.WrittenFiles;
import dev.millrace.connector.storage.sink.row.FileNameTemplate;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.SortKey;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.connect.verify.TargetRow.Effect;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Keeps the rows that a repair adds to a topic, by the {@linkplain FileNamePattern.Name#group group} of their files. They may exceed the memory. */
final class AddedRows implements Closeable {
    interface Visitor {
        void visit(String group, byte[] row, FileLayout layout) throws IOException;
    }

    private record Encoding(RowEncoder encoder, RecordColumns columns) {}

    private final TopicRows topic;
    private final WrittenFiles files;
    private final FileNameTemplate template;
    private final LastRows rows;
    private final Set<String> groupsWithFiles = new HashSet<>();
    private final List<String> groups = new ArrayList<>();

    /** The index in the groups, by the common part of file names. */
    private final Map<String, Integer> indexes = new HashMap<>();

    /** An entry has the number of its layout, from 1, in place of that of its cells. */
    private final List<FileLayout> layouts = new ArrayList<>();

    private @Nullable Encoding encoding;
    private long count;

    AddedRows(TopicRows topic, WrittenFiles files, SinkConfig config) {
        this.topic = topic;
        this.files = files;
        this.template = config.fileName();
        this.rows = new LastRows(config.output().scratchFolder());
        files.names().forEach(file -> groupsWithFiles.add(groupOf(file)));
    }

    /** Returns the memory that the row has taken. */
    long add(SinkRecord record, Effect effect) throws IOException, BadRowException {
        if (encoding == null) {
            encoding = new Encoding(topic.widestEncoder(), topic.columns());
        }
        byte[] row = effect == Effect.DELETES ? new byte[0] : encoding.encoder().encode(record, encoding.columns());
        if (layouts.isEmpty() || !layout().equals(encoding.encoder().layout())) {
            layouts.add(encoding.encoder().layout());
        }
        byte[] order = effect == Effect.ADDS
                ? ByteBuffer.allocate(Long.BYTES).putLong(count++).array()
                : SortKey.of(record);
        byte[] key = ByteBuffer.allocate(Integer.BYTES + order.length)
                .putInt(groupIndex(record))
                .put(order)
                .array();
        return rows.put(new LastRows.Entry(key, row, effect == Effect.DELETES ? 0 : layouts.size()));
    }

    private int groupIndex(SinkRecord record) throws IOException, BadRowException {
        String common = template.group(record);
        Integer index = indexes.get(common);
        if (index == null) {
            String file = files.nameFor(record);
            String group = groupOf(file);
            if (groupsWithFiles.add(group)) {
                files.add(file, record);
            }
            if (!groups.contains(group)) {
                groups.add(group);
            }
            index = groups.lastIndexOf(group);
            indexes.put(common, index);
        }
        return index;
    }

    Set<String> groups() {
        return Set.copyOf(groups);
    }

    String groupOf(String file) {
        return topic.pattern().parse(file).orElseThrow().group();
    }

    /** Returns the layout that holds all rows, after the first was added. */
    FileLayout layout() {
        return layouts.get(layouts.size() - 1);
    }

    void spill() throws IOException {
        if (rows.heldBytes() > 0) {
            rows.spill();
        }
    }

    /** Visits the rows of one group after the other. */
    void forEach(Visitor visitor) throws IOException {
        rows.forEach(row ->
                visitor.visit(groups.get(ByteBuffer.wrap(row.key).getInt()), row.text, layouts.get(row.cells - 1)));
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
