package dev.millrace.streams.plan.time;

/**
 * The rules for the clocks of a topology's operators.
 *
 * @param idleMs the time without input after which windows close, or {@link #NEVER}
 * @param jumpMsMax how far one record may move a clock, or {@link #NEVER} for any distance
 */
public record TimePolicy(long idleMs, long jumpMsMax) {

    public static final long NEVER = Long.MAX_VALUE;

    /** Kafka Streams' rules: only records move a clock, and each as far as its timestamp says. */
    public static final TimePolicy BY_RECORDS = new TimePolicy(NEVER, NEVER);
}
