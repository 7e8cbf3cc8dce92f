package dev.millrace.pipeline.testing;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.pipeline.sql.DescribedTopic;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.pipeline.sql.SqlTypes;
import dev.millrace.rows.contract.end.Topics;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.data.Schema;

/**
 * Describes the input of queries by the rows of their tests where a source can't, as in a build without the database.
 *
 * @param notes receives a line for each such source
 */
record TestDescriptions(Descriptions real, Ends ends, List<JobCase.Input> rows, Consumer<String> notes)
        implements Descriptions {

    @Override
    public List<DescribedTopic> of(Request request) {
        try {
            List<DescribedTopic> described = real.of(request);
            return described.isEmpty() ? ofTests(request, "it describes none") : described;
        } catch (KafkaException e) {
            List<DescribedTopic> described = ofTests(request, String.valueOf(e.getMessage()));
            if (described.isEmpty()) {
                throw e;
            }
            return described;
        }
    }

    private List<DescribedTopic> ofTests(Request request, String reason) {
        List<Topics> wanted = request.topic() == null
                ? ShortForm.topicsOf(request.config(), ends)
                : List.of(Topics.one(request.topic()));
        List<DescribedTopic> described = rows.stream()
                .map(JobCase.Input::topic)
                .distinct()
                .filter(topic -> wanted.stream().anyMatch(topics -> topics.includes(topic)))
                .map(this::describe)
                .toList();
        if (!described.isEmpty()) {
            notes.accept("note: the tests' rows stand for the columns of " + request + ": " + reason);
        }
        return described;
    }

    private DescribedTopic describe(String topic) {
        Schema values = parts(topic, "value.schema")
                .findFirst()
                .map(TestData::schema)
                .orElseGet(() -> InferredSchema.of(
                        parts(topic, "value").map(TestNode::json).toList()));
        return new DescribedTopic(
                topic,
                values.type() == Schema.Type.STRUCT ? SqlTypes.columns(values) : List.of(),
                parts(topic, "key").findAny().isPresent() ? List.of() : null);
    }

    private Stream<TestNode> parts(String topic, String part) {
        return rows.stream()
                .filter(row -> row.topic().equals(topic))
                .flatMap(row -> Stream.ofNullable(row.parts().get(part)));
    }
}
