package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.List;

/** Translates {@code history}, and makes sure that such a sink gets each version of its rows. */
final class Histories {
    private Histories() {}

    /** Returns whether the sink keeps a history. */
    static boolean addTo(SinkDraft sink, List<SourceDraft> sources, Pipeline pipeline) {
        if (sink.endpoint().flag("history")) {
            sink.set(History.ENABLE, "true", "history");
        }
        if (!History.isEnabled(sink.config())) {
            return false;
        }
        for (SourceDraft source : sources) {
            if (source.possibleTopics().stream().noneMatch(sink::reads)) {
                continue;
            }
            if (source.isMirror()) {
                source.set(Mirror.HISTORY, "true");
            } else if (source.has(Trait.STORED) && source.value("cursor") == null) {
                throw sink.error(
                        "history",
                        "needs the changes of {}: set mirror there",
                        source.place().key());
            }
        }
        for (String topic : pipeline.topics().keySet()) {
            if (sink.reads(Topics.one(topic)) && pipeline.isCompacted(topic)) {
                throw sink.error(
                        "history",
                        "compaction would remove versions from the topic {} while the sink is down: remove its cleanup.policy",
                        topic);
            }
        }
        sink.end()
                .keepLastRows(
                        sink,
                        sink.topics().stream()
                                .map(topics -> topics.start() + (topics.isOne() ? "" : "*"))
                                .toList(),
                        false);
        return true;
    }
}
