package dev.millrace.pipeline.verdict;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Passes the causes and times of all parts on along their topics, so that a table inherits those of its inputs. No clock and no I/O. */
final class Judge {
    private final Map<String, List<Stage>> writers = new HashMap<>();

    /** @param all the parts of all pipelines, since one may read another's topics */
    Judge(Collection<Stage> all) {
        for (Stage stage : all) {
            stage.outputs().forEach(topic -> writers.computeIfAbsent(topic, first -> new ArrayList<>())
                    .add(stage));
        }
    }

    /** The parts on the ways to one table. */
    private final class Upstream {
        final Set<String> topics = new HashSet<>();
        final Set<String> parts = new HashSet<>();
        final List<Cause> causes = new ArrayList<>();
        boolean hasTime = true;
        long asOf = Long.MAX_VALUE;

        /** The parts nearer to the source come first, since their trouble may be the cause of the others'. Jobs may read each other in a loop. */
        void addWritersOf(String topic) {
            if (topics.add(topic)) {
                for (Stage writer : writers.getOrDefault(topic, List.of())) {
                    if (parts.add(writer.name())) {
                        writer.inputs().forEach(this::addWritersOf);
                    }
                    add(writer, topic);
                }
            }
        }

        void add(Stage stage, String topic) {
            addCause(stage.cause());
            addCause(stage.causes().get(topic));
            Long time = stage.asOf();
            hasTime &= time != null;
            asOf = time == null ? asOf : Math.min(asOf, time);
        }

        void addCause(@Nullable Cause cause) {
            if (cause != null) {
                causes.add(cause);
            }
        }

        @Nullable
        Cause worst() {
            return causes.stream().min(Cause.WORST_FIRST).orElse(null);
        }
    }

    /** Returns the verdicts on the tables of one pipeline's sinks, and on those of its other parts that are not current and feed none. */
    List<TableVerdict> tablesOf(Collection<Stage> parts) {
        List<TableVerdict> tables = new ArrayList<>();
        Set<String> feeding = new HashSet<>();
        for (Stage sink : parts) {
            for (String topic : sink.isSink() ? sink.inputs() : Set.<String>of()) {
                var upstream = new Upstream();
                upstream.addWritersOf(topic);
                upstream.add(sink, topic);
                Cause cause = upstream.worst();
                boolean showsState = upstream.hasTime && (cause == null || cause.verdict() != Verdict.LOADING);
                tables.add(TableVerdict.of(sink.name(), topic, cause, showsState ? upstream.asOf : null));
                feeding.addAll(upstream.parts);
                feeding.add(sink.name());
            }
        }
        for (Stage part : parts) {
            var own = new Upstream();
            own.addCause(part.cause());
            part.causes().values().forEach(own::addCause);
            if (!feeding.contains(part.name()) && !own.causes.isEmpty()) {
                tables.add(TableVerdict.of(part.name(), null, own.worst(), part.asOf()));
            }
        }
        return tables;
    }
}
