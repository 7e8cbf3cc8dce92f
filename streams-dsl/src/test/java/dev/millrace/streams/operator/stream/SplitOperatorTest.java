package dev.millrace.streams.operator.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Branched;
import dev.millrace.streams.kstream.BranchedKStream;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class SplitOperatorTest {

    private static final Serde<String> TEXT = Serdes.String();

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> words = builder.stream("words", Consumed.with(TEXT, TEXT));

    @Test
    void a_record_goes_to_the_first_branch_that_accepts_it() {
        words.split()
                .branch((key, word) -> word.startsWith("a"), Branched.withConsumer(branch -> branch.to("a")))
                .branch((key, word) -> word.length() == 3, Branched.withConsumer(branch -> branch.to("short")))
                .defaultBranch(Branched.withConsumer(branch -> branch.to("other")));

        try (var driver = new TopologyDriver(builder.build())) {
            for (String word : List.of("ant", "bee", "wasp")) {
                driver.createInputTopic("words", TEXT.serializer(), TEXT.serializer())
                        .pipeInput("key", word);
            }

            assertThat(Stream.of("a", "short", "other")
                            .map(topic -> driver.createOutputTopic(topic, TEXT.deserializer(), TEXT.deserializer())
                                    .readKeyValuesToList()))
                    .containsExactly(
                            List.of(KeyValue.pair("key", "ant")),
                            List.of(KeyValue.pair("key", "bee")),
                            List.of(KeyValue.pair("key", "wasp")));
        }
    }

    @Test
    void branches_are_returned_by_name_or_position_unless_they_are_consumed() {
        Map<String, KStream<String, String>> branches = words.split(Named.as("words-"))
                .branch((key, word) -> true, Branched.as("named"))
                .branch((key, word) -> true)
                .branch((key, word) -> true, Branched.withConsumer(branch -> {}, "consumed"))
                .branch((key, word) -> true, Branched.withFunction(branch -> null))
                .branch((key, word) -> true, Branched.withFunction(branch -> words, "mapped"))
                .defaultBranch();

        assertThat(branches).containsOnlyKeys("words-named", "words-2", "words-mapped", "words-0");
        assertThat(branches.get("words-mapped")).isSameAs(words);
    }

    @Test
    void a_branch_after_the_default_branch_is_refused() {
        BranchedKStream<String, String> split = words.split();
        split.defaultBranch();

        assertThatThrownBy(() -> split.branch((key, word) -> true)).hasMessageContaining("add the default branch last");
    }
}
