package dev.millrace.connector.iceberg.table;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.catalog.Lake;
import dev.millrace.connector.iceberg.catalog.RecentVersion;
import dev.millrace.connector.iceberg.catalog.VersionHint;
import dev.millrace.connector.iceberg.config.PartitionTerm;
import dev.millrace.connector.iceberg.file.TableFiles;
import dev.millrace.connector.iceberg.index.Effect;
import dev.millrace.connector.iceberg.index.KeyFile;
import dev.millrace.connector.iceberg.type.Columns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.util.SnapshotUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One name in the catalog, with the last loaded version of its table, and its local index. One thread. */
public final class LakeTable {

    /** The key of the sink's state in each snapshot that it commits, and of a copy in the table's properties. */
    public static final String STATE = "millrace.state";

    /** The property with the name under which a sink has last written the table. */
    static final String NAME = "millrace.name";

    private static final Logger LOG = LoggerFactory.getLogger(LakeTable.class);

    final Workspace workspace;
    final TableFiles files;
    final PositionDeletes deletes;

    private final Lake lake;
    private final String name;
    private final InstantSource clock;
    private final RecentVersion version;
    private final VersionHint hint = new VersionHint();

    public LakeTable(Lake lake, String name, Workspace workspace, InstantSource clock) {
        this.lake = lake;
        this.name = name;
        this.workspace = workspace;
        this.clock = clock;
        this.version = new RecentVersion(lake, name, clock);
        this.files = new TableFiles(version);
        this.deletes = new PositionDeletes(files);
    }

    public String name() {
        return name;
    }

    /** Returns the newest version; null if the table is missing. */
    public @Nullable BaseTable load() {
        return version.load();
    }

    /** Returns whether the table has got this name after its last commit by a sink. */
    public boolean isRenamed(TableMetadata version) {
        return !version.property(NAME, name).equals(name);
    }

    /** Has the {@link VersionHint} name a version. The rows are committed in any case, and the next maintenance tries again. */
    public void hint(BaseTable newest) {
        try {
            hint.write(newest);
        } catch (IOException e) {
            LOG.warn(
                    "The version hint is not written, so readers of the folder see earlier rows: table={} error={}",
                    name,
                    e.getMessage());
        }
    }

    public void create(Schema schema, List<PartitionTerm> partition, Map<String, String> properties)
            throws IOException {
        lake.create(name, schema, Partitioning.specOf(name, schema, partition), properties);
    }

    /** Returns the sink's state as of the current snapshot. Another engine may have expired all snapshots of the sink, and the copy then counts. */
    public static @Nullable String stateOf(Table version) {
        for (Snapshot snapshot : SnapshotUtil.currentAncestors(version)) {
            if (snapshot.summary() != null && snapshot.summary().containsKey(STATE)) {
                return snapshot.summary().get(STATE);
            }
        }
        return version.currentSnapshot() == null ? null : version.properties().get(STATE);
    }

    /** Creates another table with the rows of this one. Can be repeated. */
    public void copyTo(LakeTable copy, String state) throws IOException {
        BaseTable original = requireNonNull(load());
        if (copy.load() == null) {
            copy.create(original.schema(), List.of(), Map.of());
        }
        BaseTable empty = requireNonNull(copy.load());
        if (empty.currentSnapshot() != null) {
            return;
        }
        Columns columns = Columns.of(empty.operations().current());
        try (var rows = new Segment(copy, empty.spec(), columns, List.of())) {
            new Contents(this, original, Columns.of(original.operations().current())).scan(row -> {
                rows.add(new Change(columns, Effect.ADD, List.of(), row, 0));
                return false;
            });
            rows.finish();
            var contents = new Contents(copy, empty, columns);
            rows.applyTo(contents);
            contents.commit(state);
        }
    }

    /** Keeps the current snapshot for some time, and returns the name of its tag. */
    public String tag(BaseTable newest, Duration time) {
        return tag(newest, "millrace_" + newest.currentSnapshot().sequenceNumber(), time);
    }

    /** An existing tag of that name stays as it is. */
    String tag(Table newest, String tag, Duration time) {
        Snapshot current = newest.currentSnapshot();
        if (!newest.refs().containsKey(tag)) {
            newest.manageSnapshots()
                    .createTag(tag, current.snapshotId())
                    .setMaxRefAgeMs(tag, clock.millis() - current.timestampMillis() + time.toMillis())
                    .commit();
        }
        return tag;
    }

    long nowMs() {
        return clock.millis();
    }

    Path indexFolder() {
        return workspace.indexFolder(KeyFile.namePrefix(name));
    }

    /** Deletes the index files of all other data files. */
    void retainIndexOf(List<LiveFile> live) throws IOException {
        Set<String> prefixes = live.stream()
                .map(file -> KeyFile.namePrefix(file.data.location()))
                .collect(Collectors.toSet());
        for (String file : Objects.requireNonNullElse(indexFolder().toFile().list(), new String[0])) {
            if (!prefixes.contains(file.replaceFirst("\\..*", ""))) {
                Files.deleteIfExists(indexFolder().resolve(file));
            }
        }
    }

    /** Deletes new files that no commit can have. If the store fails, they stay for the {@link Cleanup}. */
    void deleteUnused(List<String> urls) {
        try {
            urls.forEach(url -> version.last().io().deleteFile(url));
        } catch (UncheckedIOException e) {
            LOG.info("Unused files stay until the cleanup: table={} error={}", name, e.getMessage());
        }
    }
}
