package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Durations;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Source;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSchedule;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.contract.end.SinkEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.streams.plan.OutputKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Translates {@code mirror} and {@code every}, and makes sure that the readers of a mirror can follow it. */
final class Mirrors {

    private final List<Writer> mirrors = new ArrayList<>();

    void addSource(Source source, Draft draft, Writer writer) {
        Endpoint endpoint = source.endpoint();
        if (source.every() != null && !(source.mirror() && source.follows())) {
            throw endpoint.at("every")
                    .error("is the pause of a mirror that follows: set mirror and follow, or remove it");
        }
        if (!source.mirror()) {
            return;
        }
        if (source.cursor() != null) {
            throw endpoint.at("cursor").error("a mirror finds changed rows without it: remove it");
        }
        draft.set(Mirror.ENABLE, "true", endpoint.at("mirror"));
        if (source.every() != null) {
            draft.set(
                    Mirror.INTERVAL_MS,
                    Long.toString(Durations.parseMs(source.every(), "pause", endpoint.at("every"))),
                    endpoint.at("every"));
        } else if (!source.follows()) {
            draft.set(Mirror.INTERVAL_MS, Long.toString(MirrorSchedule.ONCE));
        }
        mirrors.add(writer);
    }

    /** A row that moves from one writer to another could be deleted after its arrival. */
    void requireOwnTopics(List<Writer> writers) {
        for (Writer mirror : mirrors) {
            for (Writer other : writers) {
                if (!other.equals(mirror) && other.known().stream().anyMatch(mirror.known()::contains)) {
                    throw mirror.place()
                            .child("mirror")
                            .error(other.place() + " writes the same topic: give the mirror a topic of its own");
                }
            }
        }
    }

    /** A job that only passes changes on may take them as a stream. An aggregate or a join would count a row twice. */
    void requireTables(Place place, JobTopics job) {
        if (job.outputKeys().values().stream().noneMatch(keys -> keys.isTable() || keys == OutputKeys.PARTITIONING)) {
            return;
        }
        for (String topic : new TreeSet<>(job.inputs())) {
            if (!job.readAsTables().contains(topic) && topics().anyMatch(mirrored -> mirrored.includes(topic))) {
                throw place.error("reads the mirror " + topic
                        + " as a stream, so each version of a row would count: read it with table(\"" + topic
                        + "\", KEY.class, ROW.class)");
            }
        }
    }

    boolean write(Topics topics) {
        return topics().anyMatch(topics::equals);
    }

    /** Makes a sink of files replace them. Returns whether it does. */
    boolean addSink(Draft sink, SinkEnd type, Subscription subscription) {
        if (!mirrors.isEmpty() && sink.has(Trait.NOTES_FORMER_ROWS)) {
            sink.set(FormerRows.SETTING, "true");
        }
        List<String> read = topics().filter(subscription::reads)
                .map(topics -> topics.start() + (topics.isOne() ? "" : "*"))
                .toList();
        return !read.isEmpty() && type.keepLastRows(sink, read, true);
    }

    private Stream<Topics> topics() {
        return mirrors.stream().flatMap(mirror -> mirror.known().stream());
    }
}
