package dev.millrace.streams.plan.time;

/**
 * Decides when a task reads one of its input topics.
 *
 * @param waitsForTables whether the topic is not read until the tables with {@link Precedence#FIRST} are loaded
 * @param jumpMsMax see {@link TimePolicy}
 */
public record InputRule(Precedence precedence, boolean waitsForTables, long jumpMsMax) {

    public static final InputRule BY_TIME = new InputRule(Precedence.NONE, false, TimePolicy.NEVER);

    /** The place of a record among those of the task's other topics. */
    public enum Precedence {
        /** Before all others, whatever their event times. */
        FIRST,
        /** By event time, and before others of the same time. */
        ON_TIES,
        NONE
    }
}
