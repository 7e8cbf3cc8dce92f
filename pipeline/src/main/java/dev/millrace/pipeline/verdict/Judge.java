package dev.millrace.pipeline.verdict;

import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the causes and times of all parts on along their topics, so that a table inherits those of its inputs. No clock and no I/O. */
final class Judge {
    private final Map<String, List<Stage>> writers = new HashMap<>();

    private final long nowMs;

    /** @param all the parts of all pipelines, since one may read another's topics */
    Judge(Collection<Stage> all, long nowMs) {
        this.nowMs = nowMs;
        for (Stage stage : all) {
            stage.outputs().forEach(topic -> writers.computeIfAbsent(topic, first -> new ArrayList<>())
                    .add(stage));
        }
    }

    /** Returns the source's times of the positions that a part has reached in a topic or a check. */
    private Stream<SourceTime> positionsOf(Stage stage, String topic) {
        return Stream.concat(Stream.of(stage), writers.getOrDefault(topic, List.of()).stream())
                .flatMap(writer -> Stream.ofNullable(stage.times().get(writer.name())));
    }

    /** The parts on the ways to one table. */
    private final class Upstream {
        final Set<String> topics = new HashSet<>();
        final Set<String> parts = new HashSet<>();
        final List<Cause> causes = new ArrayList<>();
        boolean hasTime = true;
        boolean hasWrittenPosition;
        boolean hasComparison;
        boolean hasSourceWithoutLog;
        long asOf = Long.MAX_VALUE;
        String slowest = "";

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
            hasComparison |= stage.compared().contains(topic);
            hasSourceWithoutLog |= stage.onlyCompares();
            Long time = stage.asOf();
            hasTime &= time != null;
            if (time != null) {
                addTime(stage, time);
            }
            positionsOf(stage, topic)
                    .filter(position -> position.ms() != SourceTime.UNKNOWN_MS)
                    .forEach(position -> addPosition(stage, position, topic));
        }

        void addPosition(Stage stage, SourceTime position, String topic) {
            // A topic without a time is no newer than the others.
            long timeMs = position.of(topic) == SourceTime.UNKNOWN_MS ? position.ms() : position.of(topic);
            addTime(stage, timeMs);
            // A compared table is as old as the pause that the user has chosen. Only the time of the log beside it
            // tells a delay.
            long delayMs = nowMs - (hasComparison ? position.ms() : timeMs);
            if (delayMs > StageReader.BEHIND_MS && !hasSourceWithoutLog) {
                causes.add(Cause.behind(stage.name(), delayMs));
            }
        }

        /** A table whose topic has positions is loading until its sink has written one. */
        void addWrittenPosition(Stage sink, String topic) {
            positionsOf(sink, topic).forEach(position -> {
                hasWrittenPosition = position.of(topic) != SourceTime.UNKNOWN_MS;
                if (!hasWrittenPosition) {
                    causes.add(new Cause(
                            Verdict.LOADING,
                            sink.name(),
                            null,
                            sink.name() + " has yet to write all rows of " + topic));
                }
            });
        }

        void addTime(Stage stage, long timeMs) {
            if (timeMs < asOf) {
                asOf = timeMs;
                slowest = stage.name();
            }
        }

        void addCause(@Nullable Cause cause) {
            if (cause != null) {
                causes.add(cause);
            }
        }

        /** Makes trouble of a delay, whatever its cause. Only a load that goes on is exempt. */
        void addStaleness(long staleBeforeMs) {
            Cause known = worst();
            if ((showsState() || has(Verdict.STOPPED))
                    && asOf < staleBeforeMs
                    && (known == null || known.code() == null)) {
                Cause delay = known != null
                        ? known
                        : new Cause(Verdict.BEHIND, slowest, null, slowest + " is behind its input");
                causes.add(new Cause(
                        delay.verdict(),
                        delay.part(),
                        Code.STALE,
                        delay.text() + ", so the rows are older than stale allows"));
            }
        }

        boolean has(Verdict verdict) {
            return causes.stream().anyMatch(cause -> cause.verdict() == verdict);
        }

        /** A load that is halted does not end, so the position from before it counts. */
        boolean showsState() {
            return (hasTime && !has(Verdict.LOADING)) || (hasWrittenPosition && has(Verdict.STOPPED));
        }

        @Nullable
        Cause worst() {
            return causes.stream().min(Cause.WORST_FIRST).orElse(null);
        }
    }

    /**
     * Returns the verdicts on the tables and checks of one pipeline, and on those of its other parts that are not current and feed none.
     *
     * @param staleBeforeMs a table that shows an earlier state is in trouble
     */
    List<TableVerdict> tablesOf(Collection<Stage> parts, long staleBeforeMs) {
        List<TableVerdict> tables = new ArrayList<>();
        Set<String> feeding = new HashSet<>();
        for (Stage sink : parts) {
            sink.tables().forEach((table, topics) -> {
                var upstream = new Upstream();
                topics.forEach(upstream::addWritersOf);
                upstream.add(sink, table);
                if (writers.containsKey(table)) { // A check is no topic.
                    upstream.addWrittenPosition(sink, table);
                }
                if (upstream.has(Verdict.LOADING)) { // An order's customer may be yet to come.
                    upstream.causes.removeIf(cause -> cause.verdict() == Verdict.FAILING);
                }
                upstream.addStaleness(staleBeforeMs);
                tables.add(TableVerdict.of(
                        sink.name(),
                        table,
                        upstream.worst(),
                        upstream.showsState() ? upstream.asOf : null,
                        sink.rows().get(table)));
                feeding.addAll(upstream.parts);
                feeding.add(sink.name());
            });
        }
        for (Stage part : parts) {
            var own = new Upstream();
            own.addCause(part.cause());
            part.causes().values().forEach(own::addCause);
            if (!feeding.contains(part.name()) && !own.causes.isEmpty()) {
                tables.add(TableVerdict.of(part.name(), null, own.worst(), part.asOf(), null));
            }
        }
        return tables;
    }
}
