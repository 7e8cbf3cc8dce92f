package dev.millrace.streams.operator;

import dev.millrace.streams.plan.BackfillMark;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.ChangelogFormat;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreSetup;
import dev.millrace.streams.state.TaskStore;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The surroundings of an operator, while its task is built. */
public interface OperatorSetup {

    String name();

    OperatorContext context();

    /** Returns the operator of a table in the same task that comes earlier in the program. */
    TableOperator table(PlanNode node);

    /** Returns the rows of a global table. */
    TableLookup globalTable(PlanNode node);

    Operator parent(int parent);

    /** Returns the operator of a node that comes before this one in the task. */
    Operator operator(PlanNode node);

    /** Returns the operator of a parent that is a table. */
    default TableOperator parentTable(int parent) {
        return (TableOperator) parent(parent);
    }

    /** Returns the operators of all parents that are tables. */
    List<TableOperator> parentTables();

    /** Returns the partition that the task reads. */
    int partition();

    /** Returns the number of changed keys that a store with a cache combines; 0 if the application has no caches. */
    int dirtyKeysMax();

    /** Opens a store of one value per key and window. The task restores it, and flushes it after the operator. */
    TaskStore openStore(StoreSpec spec);

    /** Opens a store of another kind. The task restores it; the operator flushes it. */
    <S extends RestorableStore> S openStore(StoreSpec spec, Function<StoreSetup, S> factory);

    /** Returns the conversion of a store's keys and values, without opening the store. It may belong to another task. */
    ChangelogFormat format(StoreSpec store);

    /** Returns the conversion of the keys and values that an operator encodes itself for a repartition topic. A null serde means the default. */
    ChangelogFormat format(String topic, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde);

    /** Returns the operator's output for records that it can't use. */
    SideOutput sideOutput(Side side);

    /** Returns whether idle input may close windows. */
    boolean closesWindowsWhenIdle();

    /** Returns whether the task calls {@link Operator#onWatermark}. */
    boolean waitsForWatermark();

    /** Returns a clock that is committed with the task's offsets. The store identifies it, also in a changed topology. */
    EventClock clock(StoreSpec store, long graceMs);

    /**
     * Returns a number that is committed with the task's offsets.
     *
     * @param tag tells the numbers of one store apart
     * @param initial the value until the first commit
     */
    CommittedLong committedLong(StoreSpec store, char tag, long initial);

    /** Returns such a number for an operator without a store. It begins at 0, and again when the operator or the purpose is renamed. */
    CommittedLong committedLong(String purpose);

    /** Has the task send the existing rows of the first parent to the receiver, unless it has committed the mark. */
    Backfill backfill(BackfillMark mark, Backfill.Receiver receiver);

    /** Returns a store that an earlier operator of the task has opened. */
    RestorableStore store(PlanNode owner, String name);

    /** Returns the task's stream time and punctuations. Only a task whose operators ask for them keeps them. */
    TaskTime taskTime();

    /**
     * Returns a check of whether an earlier task may have processed the current record, with only some of its changes and results delivered. That
     * is so with at-least-once, until the task has caught up with its input, and always behind a topic that records may bypass. Only a task whose
     * operators ask for the check looks up its lag.
     */
    BooleanSupplier replayCheck();
}
