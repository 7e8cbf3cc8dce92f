package dev.millrace.console.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.console.graph.PipelineGraph.TopicNode;
import dev.millrace.operations.cluster.topics.TopicSummary;
import dev.millrace.operations.connectors.Health;
import dev.millrace.operations.connectors.Health.State;
import dev.millrace.pipeline.deployed.Wiring;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PipelineGraphTest {

    private final List<Part> parts = new ArrayList<>();
    private double partRate;

    private void source(String name, Set<String> topics) {
        add(name, ConnectorType.SOURCE, State.RUNNING, new Wiring(Set.of(), topics, Set.of("errors")));
    }

    private void sink(String name, State state, Set<String> topics) {
        add(name, ConnectorType.SINK, state, new Wiring(topics, Set.of(), Set.of("errors")));
    }

    private void add(String name, ConnectorType type, State state, Wiring wiring) {
        var throughput = new Throughput(0, partRate, null, 0, null);
        parts.add(new Part(
                name,
                name,
                type,
                "",
                null,
                new Health(state, null),
                throughput,
                List.of(),
                List.of(),
                List.of(),
                null,
                wiring));
        parts.sort(Part.ORDER);
    }

    private PipelineGraph graph(String search, int page) {
        return PipelineGraph.of(
                new LivePipeline("shop", false, parts, List.of(), List.of()),
                search,
                page,
                names -> names.stream()
                        .collect(Collectors.toMap(
                                name -> name, name -> new TopicSummary(name, false, 1, 1, 0, 0, 10L, 0L, 2.0))),
                (topic, rejecters) -> new RecordCounts.Count(9, true, false));
    }

    @Test
    void a_topic_has_the_rate_of_the_sources_that_write_only_there() {
        partRate = 1;
        source("orders", Set.of("orders"));
        source("shop", Set.of("customers", "items"));

        assertThat(graph("", 0).topics().stream()
                        .collect(Collectors.toMap(TopicNode::label, TopicNode::recordsPerSecond)))
                .containsEntry("orders", 1.0)
                .containsEntry("items", 2.0);
    }

    @Test
    void topics_with_the_same_writers_and_readers_are_one_node() {
        Set<String> tables =
                IntStream.range(0, 200).mapToObj(i -> "shop.table" + i).collect(Collectors.toSet());
        source("shop", tables);
        sink("copy", State.RUNNING, tables);
        sink("search", State.RUNNING, Set.of("shop.table7"));

        List<TopicNode> topics = graph("", 0).topics();

        assertThat(topics)
                .extracting(TopicNode::label)
                .containsExactlyInAnyOrder("shop.table*", "shop.table7", "errors");
        assertThat(topics)
                .filteredOn(node -> node.count() == 199)
                .singleElement()
                .satisfies(group -> {
                    assertThat(group.size()).isEqualTo(new RecordCounts.Count(199 * 9, true, false));
                    assertThat(group.readers()).containsExactly("copy");
                });
    }

    @Test
    void the_first_page_begins_with_a_failed_part_and_its_source() {
        for (int i = 0; i < 250; i++) {
            source("in" + i, Set.of("topic" + i));
            sink("out" + i, i == 199 ? State.FAILED : State.RUNNING, Set.of("topic" + i));
        }

        PipelineGraph first = graph("", 0);

        assertThat(first.parts())
                .hasSize(Pages.PARTS_MAX)
                .extracting(Part::name)
                .startsWith("out199", "in199");
        assertThat(first.summary().state()).isEqualTo(State.FAILED);
        assertThat(IntStream.range(0, first.pages()).boxed().flatMap(page -> graph("", page).parts().stream()))
                .containsExactlyInAnyOrderElementsOf(parts);
        assertThat(graph("OUT249", 7).parts()).extracting(Part::name).containsExactly("in249", "out249");
    }

    @Test
    void a_search_among_many_readers_of_one_topic_shows_only_the_matches() {
        IntStream.range(0, 100).forEach(i -> sink("out" + i, State.RUNNING, Set.of("orders")));

        assertThat(graph("", 0).pages()).isEqualTo(4);
        assertThat(graph("out99", 0).parts()).extracting(Part::name).containsExactly("out99");
        assertThat(graph("nothing", 0).parts()).isEmpty();
    }
}
