package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.plan.relation.AggregateCall.Kind;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates groups. A changed group sends one result for each commit, or with a deadline a single one. A call keeps its values in a bag
 * only if it needs all or distinct ones, or the next extreme after a removal. The groups of a first load are {@linkplain HeldKeys held} until it is read.
 */
final class GroupOperator extends IndexedOperator {

    /** The part of the store with the groups. Those of the calls' bags follow, and then those of their scales. */
    private static final int GROUPS = 0;

    private static final Object[] NO_COLUMNS = {};

    private final RelationStep.Aggregate step;
    private final AggregateCall[] calls;
    private final byte[] prefix;
    private final int[] allColumns;
    private final Function<byte @Nullable [], Group> reader;
    private final BatchAggregator batches;
    private final ArrayDeque<Group> pending = new ArrayDeque<>();

    /** An aggregate of all rows has a result before the first of them. */
    private boolean mayLackTotal;

    GroupOperator(OperatorSetup setup, RelationStep.Aggregate step) {
        super(setup, step);
        this.step = step;
        this.calls = step.calls().toArray(AggregateCall[]::new);
        this.batches = new BatchAggregator(step.groups(), calls);
        this.prefix = store.key(GROUPS);
        this.allColumns = IntStream.range(0, step.groups().length).toArray();
        this.reader =
                stored -> stored == null ? new Group(calls.length) : Group.of(calls.length, StoredRows.read(stored, 0));
        this.mayLackTotal = allColumns.length == 0 && setup.partition() == 0;
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        long deadlineMs =
                step.deadline() == null ? RowStore.NO_DEADLINE : step.deadline().of(row);
        if (dropsAsLate(row, deadlineMs, timestampMs)) {
            return;
        }
        if (pending.isEmpty()) { // A pending group must stay in the cache.
            maybeLogNewKeys();
        }
        Group group = open(row, step.groups(), deadlineMs);
        group.timestampMs = timestampMs;
        if (step.merges()) {
            merge(group, row);
        } else {
            group.rows += weight;
            for (int at = 0; at < calls.length; at++) {
                Object value = calls[at].valueOf(row);
                if (value != null) {
                    store.grow(group, group.add(at, calls[at], value, addToBags(group, at, deadlineMs, value, weight)));
                }
            }
        }
        if (group.rows == 0 && allColumns.length > 0) {
            group.columns = null;
        }
        store.onChanged(group);
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return step.takesBatches() && batches.add(batch, memory);
    }

    @Override
    public long heldBytes() {
        return super.heldBytes() + batches.heldBytes();
    }

    private void mergeBatched(Group part) {
        Group group = open(requireNonNull(part.columns), allColumns, RowStore.NO_DEADLINE);
        group.timestampMs = Math.max(group.timestampMs, part.timestampMs);
        store.grow(group, group.merge(calls, part));
        store.onChanged(group);
    }

    private void merge(Group group, @Nullable Object[] row) {
        Group part = Group.of(calls.length, row);
        store.grow(group, group.merge(calls, part));
        for (int at = 0; at < calls.length; at++) {
            if (calls[at].keepsScales(step.retracts()) && part.counts[at] != 0) {
                addScale(group, at, RowStore.NO_DEADLINE, requireNonNull(part.values[at]), part.counts[at]);
            }
        }
    }

    /** Needs a bag only from the first value whose scale differs from that of the sum. Most sums never get one. */
    private void countScale(Group group, int at, long deadlineMs, Object value, long weight) {
        if (!hasScales(group, at)) {
            if (!(group.settled(at) instanceof BigDecimal sum) || sum.scale() == ((BigDecimal) value).scale()) {
                return;
            }
            group.setMixed(at);
            addScale(group, at, deadlineMs, sum, group.counts[at]);
        }
        addScale(group, at, deadlineMs, value, weight);
    }

    private boolean hasScales(Group group, int at) {
        return calls[at].keepsScales(step.retracts())
                && (step.keepsAllScales() || calls[at].distinct() || group.isMixed(at));
    }

    private void addScale(Group group, int at, long deadlineMs, Object value, long weight) {
        long scale = ((BigDecimal) value).scale();
        bag(group, calls.length + at, deadlineMs).add(Member.of(SortKeys.of(-scale), new Object[] {scale}), weight);
    }

    /** Keeps a value if its call needs that. Returns the weight with which it counts. */
    private long addToBags(Group group, int at, long deadlineMs, Object value, long weight) {
        AggregateCall call = calls[at];
        if (call.keepsScales(step.retracts())) {
            countScale(group, at, deadlineMs, value, weight);
        }
        if (call.isMergeable(step.retracts())) {
            return weight;
        } else if (call.isExtreme()) {
            var order = new BinaryOutput(2 * Long.BYTES);
            SortKeys.write(value, call.kind() == Kind.MAX, false, order);
            bag(group, at, deadlineMs).add(Member.of(order.toBytes(), new Object[] {value}), weight);
            return weight;
        } else if (call.orderedSet() != null) {
            new OrderedSets(store, key(group, at, deadlineMs), call).add(value, weight);
            return weight;
        } else if (call.kind() == Kind.STRING_AGG || call.kind() == Kind.DISTINCT_LIST) {
            List<?> parts = (List<?>) value;
            Object[] item = parts.subList(parts.size() - 2, parts.size()).toArray();
            List<?> order = call.kind() == Kind.STRING_AGG ? parts : parts.subList(0, parts.size() - 2);
            bag(group, at, deadlineMs).add(Member.of(SortKeys.of(order), item), weight);
            return 0;
        }
        return distinctWeight(bag(group, at, deadlineMs), value, weight);
    }

    /** Finds the results that were last sent for one group, or for those with equal first columns. The groups must have no deadline. */
    @Override
    boolean scan(byte[] key, int columns, Predicate<Member> visitor) {
        if (columns == allColumns.length || held.holds(key)) {
            return visitGroup(key, visitor);
        }
        try (Cursor groups = store.scanEntries(Member.concat(prefix, key), Bytes.EMPTY)) {
            for (ByteRow rest = groups.next(); rest != null; rest = groups.next()) {
                if (!visitGroup(Member.concat(key, rest.key()), visitor)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean visitGroup(byte[] key, Predicate<Member> visitor) {
        if (held.holds(key)) {
            return true;
        }
        Group group = store.peek(Member.concat(prefix, key), reader);
        @Nullable Object[] sent = group.pending ? group.sent : result(group, RowStore.NO_DEADLINE);
        return sent == null || visitor.test(Member.detached(sent, 1));
    }

    @Override
    Cursor keys(byte[] from) {
        return store.scanEntries(prefix, from);
    }

    @Override
    boolean sendHeld(BooleanSupplier timeIsUp) {
        return held.release(
                this::keys,
                entry -> {
                    replace(null, result(reader.apply(entry.value()), RowStore.NO_DEADLINE), 0);
                    onChangeSent();
                },
                timeIsUp);
    }

    private Group open(@Nullable Object[] row, int[] columns, long deadlineMs) {
        Group group = store.entry(store.key(deadlineMs, GROUPS, row, columns), reader);
        if (!group.pending && step.deadline() == null && !held.holds(row, columns)) {
            group.pending = true;
            group.timestampMs = 0;
            group.sent = result(group, deadlineMs);
            pending.add(group);
            hold(pendingBytes(group));
        }
        if (group.columns == null) {
            group.columns = Rows.select(row, columns);
        }
        return group;
    }

    private static long pendingBytes(Group group) {
        return Long.BYTES + HeapSizes.of(group.sent);
    }

    private RowBag bag(Group group, int call, long deadlineMs) {
        return store.bag(key(group, call, deadlineMs));
    }

    private byte[] key(Group group, int call, long deadlineMs) {
        return store.key(deadlineMs, GROUPS + 1 + call, requireNonNull(group.columns), allColumns);
    }

    /** Returns 1 for a value's first copy, -1 for the removal of its last, and else 0. */
    private long distinctWeight(RowBag seen, Object value, long weight) {
        Member member = Member.of(SortKeys.of(value), NO_COLUMNS);
        if (step.retracts()) {
            long copies = seen.add(member, weight);
            return copies == weight ? 1 : copies == 0 ? -1 : 0;
        } else if (seen.contains(member)) {
            return 0; // Only removals need the number of copies.
        }
        seen.addInline(member, weight);
        return 1;
    }

    private @Nullable Object @Nullable [] result(Group group, long deadlineMs) {
        if (group.columns == null) {
            return null;
        }
        @Nullable Object[] row = Arrays.copyOf(group.columns, allColumns.length + calls.length);
        for (int at = 0; at < calls.length; at++) {
            if (calls[at].isExtreme() && group.values[at] == null && group.counts[at] > 0) {
                group.values[at] = requireNonNull(bag(group, at, deadlineMs).first(Bytes.EMPTY))
                        .row()[0];
            }
            Object value = group.settled(at);
            if (hasScales(group, at) && value instanceof BigDecimal sum) {
                Member largest =
                        requireNonNull(bag(group, calls.length + at, deadlineMs).first(Bytes.EMPTY));
                value = sum.setScale(((Long) requireNonNull(largest.row()[0])).intValue(), RoundingMode.UNNECESSARY);
            }
            row[allColumns.length + at] = switch (calls[at].kind()) {
                case COUNT -> group.counts[at];
                case SUM -> value == null ? null : Sums.result(value, calls[at].result());
                case MIN, MAX -> value;
                case PERCENTILE_CONT, PERCENTILE_DISC, MODE ->
                    group.counts[at] == 0
                            ? null
                            : new OrderedSets(store, key(group, at, deadlineMs), calls[at]).result(group.counts[at]);
                case STRING_AGG, DISTINCT_LIST -> joined(bag(group, at, deadlineMs), calls[at].distinct());
            };
        }
        return row;
    }

    private static @Nullable String joined(RowBag items, boolean distinct) {
        var text = new JoinedText();
        byte[][] lastOrder = {Bytes.EMPTY};
        items.scan(item -> {
            long copies = item.copies;
            if (distinct) {
                copies = Arrays.equals(lastOrder[0], item.order()) ? 0 : 1;
                lastOrder[0] = item.order();
            }
            for (long left = copies; left > 0 && text.hasRoom(); left--) {
                text.add(Arrays.asList(item.row()));
            }
            return text.hasRoom();
        });
        return text.result();
    }

    @Override
    public void afterStep() {
        if (pending.size() > PENDING_MAX || batches.isFull()) {
            context.requestCommit();
        }
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        if (!batches.drain(this::mergeBatched, timeIsUp)) {
            return false;
        }
        if (mayLackTotal && pending.isEmpty()) {
            store.onChanged(open(NO_COLUMNS, allColumns, RowStore.NO_DEADLINE));
        }
        mayLackTotal = false;
        for (boolean goOn = true; goOn && !pending.isEmpty(); goOn = !timeIsUp.getAsBoolean()) {
            Group group = pending.remove();
            replace(group.sent, result(group, RowStore.NO_DEADLINE), group.timestampMs);
            hold(-pendingBytes(group));
            group.sent = null;
            group.pending = false;
            store.onChanged(group); // A scan may have written it while it was pending.
            onChangeSent();
        }
        return pending.isEmpty();
    }

    @Override
    void onDue(RowStore.Due entry) {
        if (entry.part() == GROUPS) {
            replace(
                    null,
                    result(store.entry(entry.key(), reader), entry.deadlineMs()),
                    Math.max(0, entry.deadlineMs() - 1));
        }
    }
}
