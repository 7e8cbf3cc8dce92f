package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.rows.contract.end.Topics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.internals.Topic;

/** Refuses a source or sink that would write to a topic or file with another owner. */
final class Collisions {

    private final List<String> deadLetterTopics;
    private final Map<String, Place> files = new HashMap<>();

    Collisions(Pipeline pipeline) {
        this.deadLetterTopics = pipeline.errors().deadLetterTopics();
    }

    void checkSource(Writer source) {
        for (Topics topic : source.known()) {
            if (topic.isOne() && (Topic.isInternal(topic.start()) || deadLetterTopics.contains(topic.start()))) {
                throw source.place()
                        .child("topic")
                        .error("the topic " + topic + " belongs to "
                                + (Topic.isInternal(topic.start()) ? "the brokers" : "errors.dead.letter.topics")
                                + ": choose another name");
            }
        }
    }

    void checkSink(Place sink, List<String> written) {
        for (String file : written) {
            Place other = files.putIfAbsent(file, sink);
            if (other != null && !other.path().equals(sink.path())) {
                throw sink.child("path").error(other + " writes the same file: choose another path");
            }
        }
    }
}
