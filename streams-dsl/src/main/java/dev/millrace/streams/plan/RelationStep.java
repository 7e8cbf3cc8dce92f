package dev.millrace.streams.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.plan.relation.JoinInput;
import dev.millrace.streams.plan.relation.OverCall;
import dev.millrace.streams.plan.relation.RowRanking;
import dev.millrace.streams.plan.relation.RowTimes;
import dev.millrace.streams.plan.relation.TimedColumn;
import dev.millrace.streams.record.RelationBatch;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An operation on relations, which may hold a row several times. A change of a relation is a record whose value is the row, an array that
 * is never changed, and whose key is the weight: the number of copies to add, or if negative to remove. A repeated change would count twice,
 * so these steps need exactly-once.
 *
 * <p>Each step removes a row before it adds its replacement. Within a task, columns that are unique are therefore unique at every moment.
 */
public sealed interface RelationStep extends Step {

    /** Makes any number of rows of one. For a bad row it throws an {@code UnfitValueException}, before it has made any. */
    @FunctionalInterface
    interface RowMapper {
        void apply(@Nullable Object[] row, Consumer<@Nullable Object[]> results);
    }

    /** Says that a row's changes are late once the watermark, less the grace period, is this long after the time in a column. */
    record Deadline(int column, long afterMs) {

        public long of(@Nullable Object[] row) {
            return RowTimes.toMillis(requireNonNull(row[column])) + afterMs;
        }
    }

    /**
     * @param graceMs null if the state never expires
     * @param inLocalTime whether the times of its events have no zone
     * @param keeper null for a step with a store of its own. A step that keeps only failing rows may use the store of this node upstream
     *     instead. The name in {@code store} then tells its rows apart
     * @param holdsLoad whether an aggregate, an outer join or OVER sends its first results only when its task has read a first load
     */
    record State(
            StoreSpec store,
            @Nullable Long graceMs,
            boolean inLocalTime,
            @Nullable PlanNode keeper,
            boolean holdsLoad) {

        public State withLocalTime(boolean local) {
            return new State(store, graceMs, local, keeper, holdsLoad);
        }

        public State keptBy(@Nullable PlanNode node) {
            return new State(store, graceMs, inLocalTime, node, holdsLoad);
        }

        public State holdingLoad(boolean holds) {
            return new State(store, graceMs, inLocalTime, keeper, holds);
        }

        public static State named(String name, @Nullable Long graceMs) {
            return new State(
                    StoreSpec.of(name, Materialized.with(Serdes.ByteArray(), Serdes.ByteArray()), null)
                            .withLayout("relation"),
                    graceMs,
                    false,
                    null,
                    false);
        }
    }

    sealed interface Stateful extends RelationStep {

        State state();

        default boolean expires() {
            return state().graceMs() != null;
        }

        @Override
        default List<StoreSpec> stores() {
            return state().keeper() == null ? List.of(state().store()) : List.of();
        }
    }

    /** Makes changes of records whose keys and values are rows. With keys, they are for an {@link Upsert}. A row may end in a {@code BitSet} of the columns that its record lacks. Unless the topic is sparse, only its first records may. */
    record Read(boolean keyed, boolean sparse, List<String> columns) implements RelationStep {}

    /**
     * Makes rows for an {@link Upsert} of a table: the bytes of a join value, of the key and of the value.
     *
     * @param form has the table's serdes
     */
    record FromTable(StoreSpec form, KeyValueMapper<Object, Object, Object> on) implements RelationStep {
        @Override
        public List<BackfillMark> backfills() {
            return List.of(new BackfillMark(form, 1));
        }
    }

    /** Makes the program's keys and values of the {@link Result} of two joined tables. */
    record ToPairs(StoreSpec left, StoreSpec right, ValueJoinerWithKey<Object, Object, Object, Object> joiner)
            implements RelationStep {}

    /**
     * Keeps the last row of each record key, to remove it when the next one comes.
     *
     * @param width a longer row stands for an unreadable record, and ends in the reason. It is bad only if it stays. Null if there are none
     * @param holdsResults whether the end of the input must wait for the report of such rows
     * @param indexKeys the key's columns, if joins look rows up by them
     */
    record Upsert(State state, @Nullable Integer width, boolean holdsResults, int @Nullable [] indexKeys)
            implements Stateful {
        public Upsert(State state) {
            this(state, null, false, null);
        }
    }

    /** Adds some rows once. It ignores its parent, which only places it in a task. */
    record Values(State state, List<@Nullable Object[]> rows) implements Stateful {}

    /** @param batchMapper does the mapper's work for a batch, and throws if any row is bad; null if there is none */
    record Compute(RowMapper mapper, @Nullable UnaryOperator<RelationBatch> batchMapper) implements RelationStep {

        public Compute(RowMapper mapper) {
            this(mapper, null);
        }
    }

    /** Makes records for a repartition topic, which several relations may share. Their key has some columns. */
    record Send(int relation, int[] columns) implements RelationStep {}

    /** Restores the changes of one relation behind that topic. */
    record Receive(int relation) implements RelationStep {}

    /** Computes from rows that change, such as a count that is still 0. A row is bad only if it stays. */
    record ComputeTentative(State state, RowMapper mapper) implements Stateful {
        @Override
        public boolean holdsResults() {
            return true;
        }
    }

    /**
     * Joins two parents. A result has the columns of both, or without pairs those of the first.
     *
     * @param condition on the columns of both, besides the keys
     * @param tentative whether a pair on which the condition fails is bad only if it stays; not for state that expires
     * @param leftSource null if the join stores the rows of that side
     */
    record Join(
            State state,
            JoinInput left,
            JoinInput right,
            boolean pairs,
            @Nullable Predicate<@Nullable Object[]> condition,
            boolean tentative,
            @Nullable Source leftSource,
            @Nullable Source rightSource)
            implements Stateful {
        @Override
        public boolean holdsResults() {
            return tentative;
        }

        @Override
        public boolean isJoin() {
            return true;
        }
    }

    /**
     * A node upstream in the same task, which has the rows of a join's side by the join's keys: a table, an aggregate or an index.
     *
     * @param mapper repeats the steps between that node and the join; it returns null for a row that they drop
     */
    record Source(PlanNode node, Function<@Nullable Object[], @Nullable Object @Nullable []> mapper) {}

    /**
     * Passes rows on, and keeps them for a {@link Lookup}, or for the joins that have it as a {@link Source}.
     *
     * @param keepsNulls whether it also keeps the rows with a null in their key
     */
    record Index(State state, int[] keys, boolean keepsNulls) implements Stateful {}

    /** Joins rows that are only added with the rows that an index has at that moment. */
    record Lookup(
            PlanNode index,
            JoinInput left,
            int rightWidth,
            @Nullable Predicate<@Nullable Object[]> condition) implements RelationStep {
        @Override
        public List<PlanNode> lookups() {
            return List.of(index);
        }

        @Override
        public boolean isJoin() {
            return true;
        }
    }

    /**
     * Aggregates a task's changes since the last commit, so that a repartition topic gets one row for each changed group. That row is for an
     * {@link Aggregate} that merges: the number of rows, a count and a value for each call, and the grouped columns.
     *
     * @param calls all {@linkplain AggregateCall#isMergeable mergeable}
     */
    record PartialAggregate(int[] groups, List<AggregateCall> calls, boolean retracts, boolean takesBatches)
            implements RelationStep {

        /** Returns the positions of the grouped columns in a result. */
        public List<Integer> resultGroups() {
            int first = 1 + 2 * calls.size();
            return IntStream.range(first, first + groups.length).boxed().toList();
        }
    }

    /**
     * Has a row for each group: its columns, then the results of the calls.
     *
     * @param deadline in a grouped column; with it, each group has one final result
     * @param retracts whether the parent removes rows
     * @param merges whether the rows come from a {@link PartialAggregate}
     * @param takesBatches whether rows are only added, their order does not matter, and each call counts, or sums or compares exact numbers
     * @param keepsAllScales whether a sum of decimals counts the scales of its values even while they are all equal
     */
    record Aggregate(
            State state,
            int[] groups,
            List<AggregateCall> calls,
            boolean retracts,
            boolean merges,
            boolean takesBatches,
            boolean keepsAllScales,
            @Nullable Deadline deadline)
            implements Stateful {
        @Override
        public boolean holdsResults() {
            return expires();
        }
    }

    /** Keeps the best rows of each group. */
    record Top(
            State state,
            int[] groups,
            RowRanking ranking,
            boolean retracts,
            @Nullable Deadline deadline) implements Stateful {

        /** Keeps a key unique behind a topic, where its new row may come from another task than the removal of its old one, and overtake that. */
        public static Top oneForEachKey(State state, int[] key) {
            return new Top(
                    state,
                    key,
                    new RowRanking(row -> Bytes.EMPTY, RowRanking.Kind.ROW_NUMBER, 1, 1, false),
                    true,
                    null);
        }
    }

    /**
     * Adds a column for each call to every row.
     *
     * @param order returns a row's sort key within its group
     */
    record Over(State state, int[] groups, Function<@Nullable Object[], byte[]> order, List<OverCall> calls)
            implements Stateful {}

    /** Adds a column that depends on the time. */
    record Timed(State state, TimedColumn column) implements Stateful {}

    /**
     * Has the rows of its parent, and those that a {@link Feedback} brings back. A row ends in its level, which rises with each return.
     *
     * @param distinct whether rows that differ only in their level count once, with the lowest
     */
    record Recursion(State state, boolean distinct) implements Stateful {
        public static final int LEVEL_MAX = 1000;

        @Override
        public boolean holdsResults() {
            return true;
        }
    }

    /** Passes the rows of its first parent to the second, a {@link Recursion} in the same task. */
    record Feedback() implements RelationStep {}

    /** Adds the start and the end of its session to each row. If the state expires, the parent only adds rows, and each is sent when its session has ended. */
    record Sessions(State state, int[] groups, int time, long gapMs) implements Stateful {

        public Instant timeOf(@Nullable Object[] row) {
            return RowTimes.toInstant(requireNonNull(row[time]));
        }

        public boolean connects(Instant earlier, Instant later) {
            return !later.isAfter(earlier.plusMillis(gapMs));
        }

        /** Returns the start and the end of a session. */
        public @Nullable Object[] bounds(@Nullable Object[] firstRow, Instant last) {
            Object start = requireNonNull(firstRow[time]);
            return new Object[] {start, RowTimes.like(start, last.plusMillis(gapMs))};
        }

        @Override
        public boolean holdsResults() {
            return expires();
        }
    }

    /** Adds a text that identifies each copy of a row. */
    record Identify(State state) implements Stateful {}

    /** A row that has left a {@link Result}. */
    record Removed(@Nullable Object[] key, @Nullable Object[] row) {}

    /**
     * Makes records whose keys and values are rows. A removed row is a tombstone.
     *
     * @param key unique columns; none for records without keys
     * @param width the number of leading columns in a value
     * @param replaces the header of a record whose key has had another row
     * @param commitHeader null unless the keys are row ids. A tombstone's value is then a {@link Removed}, and a header of this name
     *     numbers the commit, so that a sink can pair the old row of an update with the new one
     * @param keeper a {@link Stateful} node of the same task, whose store keeps the changes until a step ends; null to send them at each commit
     */
    record Result(
            int[] key,
            int width,
            boolean retracts,
            @Nullable String commitHeader,
            @Nullable Header replaces,
            @Nullable EmptyResult empty,
            @Nullable PlanNode keeper)
            implements RelationStep {

        public Result(int[] key, int width, boolean retracts) {
            this(key, width, retracts, null, null, null, null);
        }

        @Override
        public boolean holdsResults() {
            return empty != null;
        }
    }

    /**
     * The tombstone that stands for a result without rows.
     *
     * @param partition of the task that sends it, which must be the one for rows with its key
     */
    record EmptyResult(Header description, @Nullable Object[] key, int partition) {}
}
