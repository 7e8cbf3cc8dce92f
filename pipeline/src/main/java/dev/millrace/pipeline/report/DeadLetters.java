package dev.millrace.pipeline.report;

import dev.millrace.connect.task.error.ErrorHeaders;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.ShortFormWords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;

/** Counts failed records by reading the dead letter topics, so the numbers include earlier runs and other processes. */
public record DeadLetters(BoundedReader reader) {

    /** The headers with the reason of a failure: of malformed input, of Kafka Connect (KIP-298), and of jobs. The last one counts. */
    private static final Pattern REASON =
            Pattern.compile("\\w+\\.reason|__connect\\.errors\\.exception\\.message|__streams\\.errors\\.message");

    /**
     * The failed records of a topic.
     *
     * @param reasons the number of records for each reason; records without a reason are not included
     */
    public record Count(String topic, long records, Map<String, Long> reasons) {}

    public List<Count> count(Graph graph) {
        return graph.errors().deadLetterTopics().stream()
                .map(topic -> count(graph, topic))
                .toList();
    }

    private Count count(Graph graph, String topic) {
        var records = new AtomicLong();
        Map<String, Long> reasons = new TreeMap<>();
        Map<String, ShortFormWords> wordings = new HashMap<>();
        reader.forEach(topic, letter -> {
            records.incrementAndGet();
            String connector = ErrorHeaders.text(letter.headers(), ErrorHeaders.CONNECTOR);
            ShortFormWords words = wordings.computeIfAbsent(connector == null ? "" : connector, graph::words);
            Stream.of(letter.headers().toArray())
                    .map(Header::key)
                    .filter(REASON.asMatchPredicate())
                    .flatMap(name -> Stream.ofNullable(ErrorHeaders.text(letter.headers(), name)))
                    .reduce((earlier, later) -> later)
                    .map(reason -> ErrorHeaders.problem(letter.headers(), reason))
                    .ifPresent(reason -> reasons.merge(words.ofAnyRow(reason), 1L, Long::sum));
        });
        return new Count(topic, records.get(), reasons);
    }
}
