package dev.millrace.connector.iceberg.sink;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.catalog.Lake;
import dev.millrace.connector.iceberg.config.SinkConfig;
import dev.millrace.connector.iceberg.config.SinkConfig.ExistingRows;
import dev.millrace.connector.iceberg.file.UnfitRowsException;
import dev.millrace.connector.iceberg.table.Change;
import dev.millrace.connector.iceberg.table.Compaction;
import dev.millrace.connector.iceberg.table.Contents;
import dev.millrace.connector.iceberg.table.LakeTable;
import dev.millrace.connector.iceberg.table.OutdatedException;
import dev.millrace.connector.iceberg.table.Partitioning;
import dev.millrace.connector.iceberg.table.PendingChanges;
import dev.millrace.connector.iceberg.type.ColumnTypes;
import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.connector.iceberg.type.Evolution;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.history.VersionRecords;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** One table of a sink: the version that it has last seen, and the records that it has taken since. One thread. */
final class SinkTable implements AutoCloseable {

    /** Changes the rows of a version before the pending changes apply. */
    interface Edit {
        void apply(Contents contents) throws IOException;
    }

    private static final int FORMAT_VERSION = 2;
    private static final Duration TAG_TIME = Duration.ofDays(30);

    /** The key in the state of a history table. */
    private static final List<String> HISTORY_KEY = List.of(History.KEY_HASH);

    final LakeTable stored;

    private final SinkConfig config;
    private final String sink;
    private final Map<String, Evolution.Rule> fallbacks;
    private final Map<String, TopicProgress> topics = new LinkedHashMap<>();
    private final TableWarnings warnings;
    private @Nullable TableMetadata base;
    private TableState state = TableState.EMPTY;
    private boolean isOurs = true;
    private boolean isRolledBack;
    private boolean isPrepared;
    private boolean isChanged;
    private RecordMapper mapper;
    private PendingChanges pending;

    /**
     * Loads the table, which may be missing.
     *
     * @param fallbacks by table, the more cautious rule after earlier rows have not fitted a new type. They outlast this instance
     */
    SinkTable(LakeTable stored, SinkConfig config, Map<String, Evolution.Rule> fallbacks) {
        this.fallbacks = fallbacks;
        this.stored = stored;
        this.config = config;
        this.sink = config.sink();
        this.warnings = new TableWarnings(stored.name());
        this.pending = new PendingChanges(stored, config.keepsHistory());
        this.mapper = newMapper();
        adopt(stored.load());
    }

    private void adopt(@Nullable BaseTable version) {
        base = version == null ? null : version.operations().current();
        state = TableState.of(version);
        isOurs = version == null || version.properties().containsKey(Lake.CREATED);
        isRolledBack = version != null
                && !Objects.equals(
                        LakeTable.stateOf(version), version.properties().get(LakeTable.STATE));
        mapper = newMapper();
    }

    RecordMapper newMapper() {
        return new RecordMapper(
                new ColumnTypes(config.decimals()), base == null ? Columns.NONE : Columns.of(base), state.key());
    }

    /** Returns the committed state. */
    TableState state() {
        return state;
    }

    /** Returns the state with the rows that other engines have added since the last commit. */
    TableState recounted() throws IOException {
        return state.onCount(new Contents(stored, newest(), newMapper().columns()).rows());
    }

    List<Feed> feeds() {
        return state.feedsOf(sink);
    }

    /** Returns whether another engine has made an earlier snapshot the current one. */
    boolean isRolledBack() {
        return isRolledBack;
    }

    boolean isRenamed() {
        return base != null && stored.isRenamed(base);
    }

    boolean exists() {
        return base != null;
    }

    boolean hasChanges() {
        return isChanged && base != null;
    }

    /** Returns whether readers see none of the present topics' rows before the next commit. */
    boolean awaitsFirstRows() {
        return hasChanges() && (state.feeds().isEmpty() || pending.truncates());
    }

    /**
     * Returns the progress of a topic. At the first call, this decides its {@link Claim}.
     *
     * @param first null for a topic that is complete without a record
     */
    TopicProgress progressOf(String topic, String topicId, @Nullable SinkRecord first) throws IOException {
        TopicProgress progress = topics.get(topic);
        if (progress == null) {
            requireSameKind();
            requireNamesOfHistory();
            var feed = new Feed(sink, topic, topicId, config.ownsTable(topic), false, Map.of(), sourceOf(topic, first));
            Long keylessRow =
                    first == null || first.value() == null || config.keepsHistory() || RecordMapper.hasKey(first)
                            ? null
                            : TopicProgress.hashOf(first);
            TableState seen = withPendingFeeds(state);
            Claim claim = Claim.of(stored.name(), seen, feed, keylessRow, config.existingRows(), this::hasEnded);
            if (claim == Claim.REPEAT) {
                // Another engine may have added rows since the last commit, and this then refuses.
                Claim.of(stored.name(), recounted(), feed, keylessRow, config.existingRows(), this::hasEnded);
                Code.OTHER.warn(
                        "The rows of table {} are replaced, since their input is read again. Its tag {} keeps the old ones for {} days.",
                        stored.name(),
                        stored.tag(newest(), TAG_TIME),
                        TAG_TIME.toDays());
            }
            if (claim == Claim.JOIN && keylessRow == null && config.existingRows() == ExistingRows.CHECK) {
                warnings.onUpsertsInto(seen, sink);
            }
            Feed continued = claim == Claim.CONTINUE
                    ? feed.withMarks(requireNonNull(seen.feed(sink, topic)).marks())
                    : feed;
            boolean rereadsHistory = config.keepsHistory()
                    && claim == Claim.CONTINUE
                    && feed.owner()
                    && continued.marks().values().stream().allMatch(mark -> mark.offset() == 0);
            if (claim == Claim.REPLACE || claim == Claim.REPEAT || rereadsHistory) {
                truncate();
            }
            progress = new TopicProgress(continued, updatedMs());
            topics.put(topic, progress);
        }
        return progress;
    }

    private long updatedMs() {
        return base == null ? 0 : base.lastUpdatedMillis();
    }

    private @Nullable String sourceOf(String topic, @Nullable SinkRecord first) {
        if (first == null) {
            Feed before = state.feed(sink, topic);
            return before == null ? null : before.source();
        }
        return config.onlyTable() == null ? Objects.requireNonNullElse(TableHeader.of(first), first.topic()) : null;
    }

    /** Returns whether a feed is of a mirror or view that the sink no longer has, as after a renaming. */
    private boolean hasEnded(Feed feed) {
        return feed.sink().equals(sink) && feed.owner() && !config.ownsTable(feed.topic());
    }

    private void requireSameKind() {
        boolean hasHistory = state.key().equals(HISTORY_KEY);
        if (base != null && (config.keepsHistory() ? Columns.of(base).placeOf(History.KEY_HASH) < 0 : hasHistory)) {
            throw History.mismatch(stored.name(), hasHistory);
        }
    }

    private void requireNamesOfHistory() {
        mapper.columns().renamed().forEach((column, field) -> {
            if (state.key().equals(HISTORY_KEY)
                    && List.of(History.FROM, History.TO, History.ROW_HASH).contains(field)) {
                throw Code.TABLE_MISMATCH.error(
                        "the history {} needs its column {}, which is named {} now; give it its former name",
                        stored.name(),
                        Term.column(field),
                        Term.column(column));
            }
        });
    }

    private TableState withPendingFeeds(TableState committed) {
        List<Feed> feeds = topics.values().stream().map(TopicProgress::toFeed).toList();
        TableState next = pending.truncates()
                ? committed.truncatedBy(feed -> feed.sink().equals(sink) && !hasEnded(feed))
                : committed;
        for (Feed feed : feeds) {
            next = next.with(feed);
        }
        return next;
    }

    /** Has the next commit store another state of a topic. */
    void set(Feed feed) {
        topics.put(feed.topic(), new TopicProgress(feed, updatedMs()));
        isChanged = true;
    }

    private void truncate() {
        pending.truncate();
        mapper.onTruncated();
        isChanged = true;
    }

    /** @param resendsRows whether all rows come again before the next commit, if the record has other types than the table */
    void write(SinkRecord record, boolean resendsRows) throws IOException, ValueException {
        isChanged = true;
        if (record.value() == null
                && record.headers().lastWithName(Mirror.REKEYED) != null
                && rekeysByTruncating(record.originalTopic())) {
            truncate(); // Compaction may have removed the tombstones of some old keys.
            return;
        }
        if (isPrepared || prepare(record)) {
            Change change = mapper.map(record, rule(resendsRows));
            if (change != null && config.keepsHistory()) {
                pending.addVersion(
                        change,
                        VersionRecords.timesOf(record),
                        requireNonNull(base).spec());
            } else if (change != null) {
                pending.add(change, requireNonNull(base).spec());
            }
        }
    }

    /** With several partitions, the delete of an old key could follow the new row, which still has that column. */
    private boolean rekeysByTruncating(String topic) {
        TableState next = withPendingFeeds(state);
        Feed feed = requireNonNull(next.feed(sink, topic));
        if (feed.marks().size() > 1) {
            throw Code.TABLE_MISMATCH.error(
                    "table {} has got another key, which the sink follows only in a topic with one partition; purge the pipeline, and start it again",
                    stored.name());
        }
        return feed.owner() && next.belongsTo(feed);
    }

    /** Returns false, and takes no row, if the records have to go one by one. */
    boolean write(ColumnarSinkRecords records, boolean resendsRows) throws IOException {
        Change first;
        try {
            first = pending.hasRows() ? mapper.map(records.get(0), rule(resendsRows)) : null;
        } catch (ValueException reportedWithItsRecord) {
            return false;
        }
        StoredBatch batch =
                first != null && pending.takesBatch(first) ? StoredBatch.of(records, mapper.lastLayout()) : null;
        if (batch != null) {
            pending.add(batch.rows(), batch.keys());
        }
        return batch != null;
    }

    Evolution.Rule rule(boolean resendsRows) {
        if (!isOurs) {
            return Evolution.Rule.KEEP;
        } else if (config.keepsHistory() && state.rows() > 0) {
            return fallbacks.getOrDefault(stored.name(), Evolution.Rule.JOIN);
        } else if (!pending.hasRows() && (base == null || pending.truncates())) {
            return Evolution.Rule.RESET;
        }
        boolean isEmpty = !pending.hasRows() && state.rows() == 0;
        return fallbacks.getOrDefault(
                stored.name(), resendsRows || isEmpty ? Evolution.Rule.FOLLOW : Evolution.Rule.JOIN);
    }

    /** Creates a missing table, and sets its partitions. Returns false if the record shows no columns for a missing one. */
    private boolean prepare(SinkRecord first) throws IOException, ValueException {
        if (base == null) {
            mapper.map(first, Evolution.Rule.RESET);
            if (mapper.columns().fields().isEmpty()) {
                return false;
            }
            stored.create(mapper.columns().schema(), config.partition(), config.tableProperties());
        }
        BaseTable version = newest();
        Partitioning.evolve(version, config.partition());
        if (!TableState.of(version).continues(state, sink)) {
            throw new OutdatedException(stored.name());
        }
        adopt(version);
        if (pending.truncates()) {
            mapper.onTruncated();
        }
        isPrepared = true;
        return true;
    }

    /** Loads the newest version, in which other engines may have added, deleted or rewritten rows. */
    BaseTable newest() throws OutdatedException {
        BaseTable version = stored.load();
        if (version == null
                || !TableState.of(version).continues(state, sink)
                || (base != null && !hasSameLayout(version.operations().current(), base))) {
            throw new OutdatedException(stored.name());
        }
        int format = version.operations().current().formatVersion();
        if (format != FORMAT_VERSION) {
            throw Code.TABLE_MISMATCH.error(
                    "table {} has the format version {}, and the sink writes only 2; {}choose another table",
                    stored.name(),
                    format,
                    format < FORMAT_VERSION ? "set its property format-version to 2, or " : "");
        }
        return version;
    }

    private static boolean hasSameLayout(TableMetadata one, TableMetadata other) {
        return Objects.equals(one.uuid(), other.uuid())
                && one.currentSchemaId() == other.currentSchemaId()
                && one.lastColumnId() == other.lastColumnId()
                && one.defaultSpecId() == other.defaultSpecId();
    }

    /** See {@link PendingChanges#finish}. */
    void finishFiles() throws IOException {
        pending.finish();
    }

    /** Commits the finished changes to the newest version, and returns its contents. A repeated call first finds out whether a failed one has taken effect. */
    Contents commit(Edit edit) throws IOException {
        BaseTable version = newest();
        var contents = new Contents(stored, version, mapper.columns());
        TableState next = withPendingFeeds(TableState.of(version).onCount(contents.rows()));
        edit.apply(contents);
        applyPending(contents);
        boolean keepsEarlierRows = !pending.truncates()
                && (config.keepsHistory() || topics.values().stream().noneMatch(TopicProgress::isOwner));
        if (keepsEarlierRows && !config.keepsHistory()) {
            tagErasedValues(contents);
        }
        // Incremental readers stop at an overwrite anyway, so its merge needs no snapshot of its own.
        if (config.maintains()
                && contents.overwrites()
                && contents.columns().former().isEmpty()) {
            Compaction.whileChanging(contents).runQuickly();
        }
        next = next.afterCommit(
                config.keepsHistory() || state.key().equals(HISTORY_KEY) ? HISTORY_KEY : mapper.key(), contents.rows());
        contents.commit(next.toJson());
        stored.hint(version);
        // A mirror sends its rows again with their own texts. Any other rows get the text of their stored values.
        if (keepsEarlierRows) {
            warnings.onConvertedRows(contents.columns());
        }
        warnings.onCommit(version, mapper);
        fallbacks.remove(stored.name(), Evolution.Rule.TEXT);
        // A new column may be that of a partition field.
        isPrepared &= contents.columns().lastId() == requireNonNull(base).lastColumnId();
        adopt(version);
        close();
        if (!state.continues(next, sink)) {
            throw new OutdatedException(stored.name());
        }
        return contents;
    }

    /** A record replaces its whole row, but its sender may mean to update only the fields that it has. */
    private void tagErasedValues(Contents contents) throws IOException {
        List<NestedField> absent = mapper.absentInUpserts();
        if (contents.overwritesValuesOf(absent)) {
            // Named after a column, so that further commits and runs add no tags.
            String tag = "millrace_column_" + absent.get(0).fieldId();
            contents.tagEarlierRows(tag, TAG_TIME);
            warnings.onErasedValues(absent, tag, TAG_TIME);
        }
    }

    private void applyPending(Contents contents) throws IOException {
        try {
            pending.applyTo(contents, mapper.columns());
        } catch (UnfitRowsException e) {
            Evolution.Rule next = mapper.columns().isNarrowed() ? Evolution.Rule.JOIN : Evolution.Rule.TEXT;
            if (fallbacks.put(stored.name(), next) == next) {
                throw Code.TABLE_MISMATCH.error(
                        "the rows of table {} don't fit a column's new type ({}); drop the table, so that it is filled again",
                        stored.name(),
                        e.getMessage());
            }
            throw new OutdatedException(stored.name());
        }
    }

    /** Drops all that is not committed. The table can be used again. */
    @Override
    public void close() {
        pending.close();
        pending = new PendingChanges(stored, config.keepsHistory());
        mapper = newMapper();
        topics.clear();
        isChanged = false;
    }
}
