package dev.millrace.connect.position;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The value of a record in the topic of positions. Ends are listed by topic and partition, without trailing zeros. */
public sealed interface PositionRecord {
    /**
     * Declares the topics of a mirror or a job.
     *
     * @param generation grows when one of the topics is created again, which voids all earlier positions
     */
    record Claim(long generation, boolean mirror, Set<String> topics) implements PositionRecord {}

    /**
     * Announces the ends of a writer's topics.
     *
     * @param base the offset of the announcement that has all other ends; null if this one has them all
     * @param loading whether these are the ends of a mirror's first load so far, which are no position
     * @param input null for a mirror
     * @param logPosition that of a mirror's source; null without one
     */
    record Announcement(
            long generation,
            @Nullable Long base,
            Map<String, List<Long>> ends,
            boolean loading,
            @Nullable Lineage input,
            @Nullable String logPosition)
            implements PositionRecord {

        public Announcement at(@Nullable String position) {
            return new Announcement(generation, base, ends, loading, input, position);
        }
    }

    /** See {@link dev.millrace.rows.position.Positions#post}. */
    record Posting(String name, String text) implements PositionRecord {}

    /**
     * The position from which a job has computed its result.
     *
     * @param sources the ends of the mirrored topics that it depends on, also by way of other jobs
     * @param writers the mirrors and jobs that it reads itself
     */
    record Lineage(long number, Map<String, List<Long>> sources, Set<String> writers) {}
}
