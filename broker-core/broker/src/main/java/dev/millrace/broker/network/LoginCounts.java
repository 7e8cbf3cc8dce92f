package dev.millrace.broker.network;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the logins of one listener. Any thread.
 *
 * @param expired connections that were closed for a request after the end of their session
 */
public record LoginCounts(
        LongAdder succeeded, LongAdder failed, LongAdder renewed, LongAdder renewalsFailed, LongAdder expired) {

    LoginCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}
