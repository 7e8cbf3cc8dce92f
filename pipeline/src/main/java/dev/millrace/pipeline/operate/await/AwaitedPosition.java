package dev.millrace.pipeline.operate.await;

import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.rows.contract.end.SourceEnd;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The position in one mirror's log at which a wait ends. Only the mirror's plugin knows its form. No clock and no I/O. */
record AwaitedPosition(String mirror, SourceEnd end, String text) {

    /**
     * @param name the pipeline or part that the wait is for
     * @param sources the configs of the sources of the wait's tables, by name
     * @throws RequestRefusedException if the text is no position, or the names don't tell whose position it is
     */
    static AwaitedPosition of(
            String text,
            String name,
            Map<String, Map<String, String>> sources,
            Function<Map<String, String>, SourceEnd> ends) {
        AwaitedPosition position = sources.entrySet().stream()
                .filter(source -> sources.size() == 1 || source.getKey().equals(name))
                .map(source -> new AwaitedPosition(source.getKey(), ends.apply(source.getValue()), text))
                .findFirst()
                .orElseThrow(
                        () -> RequestRefusedException.badRequest("a position belongs to one source: wait for one of "
                                + String.join(", ", new TreeSet<>(sources.keySet())) + " in place of " + name));
        position.isWithin(null); // Refuses a malformed text at once.
        return position;
    }

    /**
     * Returns whether one of the mirror's own positions includes this one.
     *
     * @throws RequestRefusedException if the text is no position of the mirror's log
     */
    boolean isWithin(@Nullable String ofMirror) {
        try {
            return end.includesPosition(ofMirror, text);
        } catch (IllegalArgumentException e) {
            throw RequestRefusedException.badRequest(mirror + ": " + e.getMessage());
        }
    }
}
