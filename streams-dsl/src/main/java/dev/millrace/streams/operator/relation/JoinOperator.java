package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.JoinInput;
import dev.millrace.streams.plan.relation.JoinInput.Alone;
import dev.millrace.streams.plan.relation.RowTimes;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Joins many rows to many. Each side keeps its rows by key, and with an interval also by segment of time. Without a condition, a row's
 * partners are all rows of the other side's bag. With one, a side that has results of its own stores their number with each row.
 * A side whose rows an operator upstream has by the keys stores none, and reads them there. An outer join {@linkplain HeldKeys holds} the keys of a first load until it is read.
 */
final class JoinOperator extends StatefulOperator {

    private static final long SEGMENT_MS_MIN = 1000;

    /** The part of the store behind those of the two sides. */
    private static final int FAILING = 2;

    private final RelationStep.Join step;
    private final Side left;
    private final Side right;
    private final @Nullable FailingRows failing;

    JoinOperator(OperatorSetup setup, RelationStep.Join step) {
        super(setup, step);
        this.step = step;
        this.left = new Side(setup, step.left(), true);
        this.right = new Side(setup, step.right(), false);
        this.failing = step.tentative() ? keepFailingRows(FAILING, pair -> matches(step.condition(), pair, 1)) : null;
    }

    private boolean holds(@Nullable Object[] pair, long weight) {
        if (failing == null) {
            return matches(step.condition(), pair, weight);
        }
        try {
            return requireNonNull(step.condition()).test(pair);
        } catch (UnfitValueException thrownAgainByReport) {
            failing.add(pair, weight);
            return false;
        }
    }

    @Override
    public Operator input(int parent) {
        return parent == 0 ? this : right;
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        left.onChange(row, weight, timestampMs);
    }

    @Override
    boolean sendHeld(BooleanSupplier timeIsUp) {
        return (step.left().alone() == Alone.NONE ? right : left).release(timeIsUp);
    }

    private final class Side extends RelationOperator {

        private final JoinInput input;
        private final boolean isLeft;
        private final long segmentMs;
        private final @Nullable IndexReader index;

        /** Those of the current row. */
        private long partners;

        Side(OperatorSetup setup, JoinInput input, boolean isLeft) {
            super(setup);
            JoinInput.Interval interval = input.interval();
            this.input = input;
            this.isLeft = isLeft;
            RelationStep.Source source = isLeft ? step.leftSource() : step.rightSource();
            this.index = source == null
                    ? null
                    : new IndexReader((IndexedOperator) setup.operator(source.node()), source.mapper(), input.keys());
            this.segmentMs = Math.max(SEGMENT_MS_MIN, interval == null ? 0 : interval.toMs() - interval.fromMs());
        }

        private Side other() {
            return isLeft ? right : left;
        }

        @Override
        void onChange(@Nullable Object[] row, long weight, long timestampMs) {
            partners = 0;
            if (input.canMatch(row) && held.holds(row, input.keys())) {
                keep(row, weight);
            } else if (!input.canMatch(row) || join(row, weight, timestampMs)) {
                maybeSendAlone(row, weight, timestampMs);
            }
        }

        private void keep(@Nullable Object[] row, long weight) {
            if (index == null) {
                maybeLogNewKeys();
                bag(0, row, input.keys()).add(Member.of(Bytes.EMPTY, row), weight);
            }
        }

        /** Sends all results of the held keys. This side is the preserved one, so each result has one of its rows. */
        boolean release(BooleanSupplier timeIsUp) {
            byte[] prefix = store.key(isLeft ? 0 : 1);
            Predicate<Member> sender = member -> {
                partners = 0;
                if (input.canMatch(member.row())) {
                    meet(0, 0, member.row(), member.copies, 0);
                    maybeSendAlone(member.row(), member.copies, 0);
                }
                return true;
            };
            IndexReader shared = index;
            return shared == null
                    ? held.release(
                            from -> store.scanEntries(prefix, from),
                            entry -> RowBag.read(store, prefix, entry).scan(sender),
                            timeIsUp)
                    : held.release(shared::keys, entry -> shared.scan(entry.key(), sender), timeIsUp);
        }

        private void maybeSendAlone(@Nullable Object[] row, long weight, long timestampMs) {
            if (input.alone() == (partners == 0 ? Alone.UNMATCHED : Alone.MATCHED)) {
                sendAlone(row, weight, timestampMs);
            }
        }

        /** Stores the change, and passes it to the partners. Returns false if it is late. */
        private boolean join(@Nullable Object[] row, long weight, long timestampMs) {
            if (index != null) {
                // The number matters only if it is 0 before or after the change.
                long ownRows = other().input.alone() == Alone.NONE
                        ? 0
                        : index.count(SortKeys.of(row, input.keys()), Math.abs(weight));
                meet(0, ownRows, row, weight, timestampMs);
                index.onReceived(row, weight);
                return true;
            }
            maybeLogNewKeys();
            JoinInput.Interval interval = input.interval();
            long timeMs = interval == null ? 0 : RowTimes.toMillis(requireNonNull(row[interval.column()]));
            if (interval != null && dropsAsLate(row, timeMs + interval.lateMs(), timestampMs)) {
                return false;
            }
            RowBag own = bag(Math.floorDiv(timeMs, segmentMs), row, input.keys());
            long first = interval == null ? 0 : Math.floorDiv(timeMs + interval.fromMs(), segmentMs);
            long last = interval == null ? 0 : Math.floorDiv(timeMs + interval.toMs(), segmentMs);
            for (long segment = first; segment <= last; segment++) {
                meet(segment, own.size(), row, weight, timestampMs);
            }
            Member member = Member.of(Bytes.EMPTY, row);
            member.partners = countsPartners() ? partners : 0;
            own.add(member, weight);
            return true;
        }

        private RowBag bag(long segment, @Nullable Object[] row, int[] keys) {
            JoinInput.Interval interval = input.interval();
            long deadlineMs = interval == null ? RowStore.NO_DEADLINE : (segment + 1) * segmentMs + interval.keptMs();
            return store.bag(store.key(deadlineMs, isLeft ? 0 : 1, row, keys));
        }

        private boolean countsPartners() {
            return step.condition() != null && input.alone() != Alone.NONE;
        }

        /** Passes a change to its partners in one segment of the other side. */
        private void meet(long segment, long ownRows, @Nullable Object[] row, long weight, long timestampMs) {
            Side other = other();
            IndexReader shared = other.index;
            RowBag candidates = shared == null ? other.bag(segment, row, input.keys()) : null;
            boolean turnsOthers = other.input.alone() != Alone.NONE && (ownRows == 0 || ownRows + weight == 0);
            if (step.condition() == null && !step.pairs() && !turnsOthers) {
                partners = shared == null
                        ? requireNonNull(candidates).size()
                        : shared.count(SortKeys.of(row, input.keys()), 0);
                return;
            }
            Predicate<Member> visitor = partner -> {
                @Nullable Object[] pair = isLeft ? Rows.concat(row, partner.row()) : Rows.concat(partner.row(), row);
                if (holds(pair, Math.multiplyExact(weight, partner.copies))) {
                    partners += partner.copies;
                    long before = ownRows;
                    if (other.countsPartners()) {
                        before = partner.partners;
                        partner.partners += weight;
                        requireNonNull(candidates).add(partner, 0);
                    }
                    other.onMatch(partner, before, pair, weight, timestampMs);
                }
                return true;
            };
            if (shared == null) {
                requireNonNull(candidates).scan(visitor);
            } else {
                shared.scan(SortKeys.of(row, input.keys()), visitor);
            }
        }

        /** Sends the results of a stored row that gains or loses partners. */
        private void onMatch(
                Member stored, long partnersBefore, @Nullable Object[] pair, long weight, long timestampMs) {
            long whenMatched = input.alone() == Alone.MATCHED ? stored.copies : -stored.copies;
            if (input.alone() != Alone.NONE && partnersBefore == 0) {
                sendAlone(stored.row(), whenMatched, timestampMs);
            }
            if (step.pairs()) {
                JoinOperator.this.send(pair, Math.multiplyExact(weight, stored.copies), timestampMs);
            }
            if (input.alone() != Alone.NONE && partnersBefore + weight == 0) {
                sendAlone(stored.row(), -whenMatched, timestampMs);
            }
        }

        private void sendAlone(@Nullable Object[] row, long weight, long timestampMs) {
            @Nullable Object[] nulls = new Object[step.pairs() ? other().input.width() : 0];
            JoinOperator.this.send(isLeft ? Rows.concat(row, nulls) : Rows.concat(nulls, row), weight, timestampMs);
        }
    }
}
