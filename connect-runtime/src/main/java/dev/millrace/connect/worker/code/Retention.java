package dev.millrace.connect.worker.code;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which uploads stay. Workers share no lock for this; two periods keep them apart. An upload is removed after
 * {@link #GRACE} without a use. A client is spared its own upload only in the first half of that time, so it has the second half
 * to write its config.
 *
 * @param renewed the uploads in use whose time of use is to be set
 * @param expired the uploads to remove
 */
record Retention(List<Upload> renewed, List<Upload> expired) {

    static final Duration GRACE = Duration.ofHours(24);
    static final Duration INTERVAL = Duration.ofHours(1);

    /** @param named the digests in the present configs and in the history */
    static Retention decide(List<Upload> uploads, Set<String> named, long nowMs) {
        List<Upload> renewed = new ArrayList<>();
        List<Upload> expired = new ArrayList<>();
        Set<String> kept = new HashSet<>();
        for (Upload upload : uploads.stream().sorted(Upload.NEWEST_FIRST).toList()) {
            long unusedMs = nowMs - upload.usedMs();
            if (upload.complete() && named.contains(upload.digest()) && kept.add(upload.digest())) {
                if (unusedMs >= INTERVAL.toMillis()) {
                    renewed.add(upload);
                }
            } else if (unusedMs >= GRACE.toMillis()) {
                expired.add(upload);
            }
        }
        return new Retention(renewed, expired);
    }

    /** Returns whether an upload stays long enough for a deployment that begins at this time. */
    static boolean isFresh(Upload upload, long nowMs) {
        return nowMs - upload.usedMs() < GRACE.toMillis() / 2;
    }
}
