package dev.millrace.streams.operator.foreignkey;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The versions of the left rows that have changed last. A row that changes quickly has several answers on their way, and all but the last can be
 * skipped. This only saves repeated results: for a row that is not known here, each answer is joined with the row's present value.
 *
 * <p>A version is the value's hash code at the time of the request. It is never computed again, so it may differ for equal values or between two runs.
 */
final class RecentVersions {

    private static final int ROWS_MAX = 4096;

    private final Map<Bytes, Integer> versions = new LinkedHashMap<>(16, 0.75f, true);

    static int of(@Nullable Object value) {
        return value == null ? Integer.MIN_VALUE : value.hashCode();
    }

    void onRequest(Request request) {
        versions.put(request.rowKey(), request.version());
        if (versions.size() > ROWS_MAX) {
            versions.remove(versions.keySet().iterator().next());
        }
    }

    /** Returns whether the answer to a later request makes this response needless. */
    boolean isSuperseded(Bytes rowKey, Response response) {
        Integer latest = response.reply() == Reply.UPDATE ? null : versions.get(rowKey);
        return latest != null && latest != response.version();
    }
}
