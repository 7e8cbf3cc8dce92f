package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.logging.Logs;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whole pipelines on a broker in this process. */
@Tag("long")
class RunCommandTest {

    static final String SOURCE = "connector.class: " + CountingSource.class.getName();
    static final String SINK = "connector.class: " + HoldingSink.class.getName();

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path folder;

    /** Copies the topics that match {@code from} to {@code to}. */
    public static final class Copy implements KafkaJob {

        @Override
        public Topology build(JobContext context, Properties config) {
            var builder = new StreamsBuilder();
            builder.stream(Pattern.compile(context.setting("from", "")), Consumed.with(Serdes.Bytes(), Serdes.Bytes()))
                    .to(context.setting("to", ""), Produced.with(Serdes.Bytes(), Serdes.Bytes()));
            return builder.build();
        }
    }

    @AfterEach
    void reset() {
        Logs.toStandardError();
        HoldingSink.WRITTEN.clear();
    }

    private int run(String pipeline, String... options) throws IOException {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), "name: copy\nfinite: true\n" + pipeline);
        Stream<String> arguments = Stream.of(
                "run",
                file.toString(),
                "--data=" + folder.resolve("data"),
                "--override=listeners=PLAINTEXT://127.0.0.1:0",
                "--override=http.listeners=http://127.0.0.1:0");
        return new Millrace(new PrintWriter(out), new PrintWriter(err))
                .execute(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void copies_all_topics_that_match_and_counts_each_record_once() throws IOException {
        String pipeline = """
                errors: {tolerance: all}
                connectors:
                  read: {%s, to: 'shop_a,shop_b,shop_c', count: 4}
                  write:
                    %s
                    topics.regex: shop_.*
                    tasks.max: 2
                    internal.key.converter: JsonConverter
                    errors.tolerance: all
                    errors.deadletterqueue.topic.name: bad
                    transforms: drop
                    transforms.drop.type: org.apache.kafka.connect.transforms.Filter
                    transforms.drop.predicate: last
                    predicates: last
                    predicates.last.type: org.apache.kafka.connect.transforms.predicates.TopicNameMatches
                    predicates.last.pattern: shop_c
                """.formatted(SOURCE, SINK);

        assertThat(run(pipeline)).as("%s", err).isZero();
        assertThat(HoldingSink.WRITTEN)
                .containsExactlyInAnyOrder("shop_a=1", "shop_a=3", "shop_a=4", "shop_b=1", "shop_b=3", "shop_b=4");
        assertThat(out.toString().lines())
                .containsSequence(
                        "  read: 12 records read, 12 written, 0 filtered, 0 set aside",
                        "  write: 6 records written, 12 read, 4 filtered, 2 set aside",
                        "      warning: The clock is wrong: check db.timezone");
        assertThat(out + "" + err).containsOnlyOnce("warning: write: internal.key.converter is ignored");

        assertThat(run(pipeline, "--output=json")).as("%s", err).isZero();
        JsonNode again = new ObjectMapper().readTree(out.toString());
        assertThat(again.path("sinks").toString()).isEqualTo("{\"write\":0}");
        assertThat(again.path("failed").toString()).isEqualTo("false");
        assertThat(again.path("parts").path(1).toString())
                .startsWith("{\"name\":\"write\",\"kind\":\"sink\",\"read\":0,\"written\":0,\"filtered\":0,");
    }

    @Test
    void waits_for_a_chain_of_jobs_whose_topics_come_late() throws IOException {
        assertThat(run("""
                        connectors:
                          read: {%1$s, to: 'in_a,in_b', count: 2}
                          write: {%2$s, topics: out}
                        jobs:
                          second: {class: %3$s, settings: {from: 'mid.*', to: out}}
                          first: {class: %3$s, settings: {from: 'in_.*', to: mid}}
                        """.formatted(SOURCE, SINK, Copy.class.getName())))
                .as("%s", err)
                .isZero();

        assertThat(out.toString()).contains("second: 4 records processed", "write: 4 records written");
    }

    @Test
    void ends_without_waiting_for_the_commit_interval_of_a_job() throws IOException {
        assertThat(run("""
                        topics: {in: {partitions: 1}, out: {partitions: 1}}
                        connectors:
                          read: {%s, to: in, count: 1}
                          write: {%s, topics: out}
                        jobs:
                          copy: {class: %s, settings: {from: in, to: out}, config: {commit.interval.ms: 3600000}}
                        """.formatted(SOURCE, SINK, Copy.class.getName())))
                .as("%s", err)
                .isZero();

        assertThat(HoldingSink.WRITTEN).containsExactly("out=1");
    }

    @Test
    void fails_for_a_misspelt_topic_in_each_run() throws IOException {
        String pipeline =
                "connectors: {read: {%s, to: orders, count: 1}, write: {%s, topics: ordres}}".formatted(SOURCE, SINK);

        for (int round = 0; round < 2; round++) {
            assertThat(run(pipeline)).isEqualTo(1);
            assertThat(out.toString()).contains("copy is incomplete");
            assertThat(err.toString().lines())
                    .singleElement()
                    .asString()
                    .contains("sink write reads topic ordres", "did you mean orders?");
        }
    }

    @Test
    @Timeout(120)
    void removes_a_connector_that_was_renamed() throws IOException {
        String pipeline =
                "connectors: {read: {%s, to: orders, count: 1}, write: {%s, topics: orders}}".formatted(SOURCE, SINK);
        assertThat(run(pipeline)).as("%s", err).isZero();

        assertThat(run(pipeline.replace("write:", "store:"))).as("%s", err).isZero();

        assertThat(out + "" + err)
                .contains("removed connector write,", "store: 1 record written")
                .doesNotContain("write: ");
    }

    @Test
    void removes_nothing_from_a_config_topic_that_the_user_has_named() throws IOException {
        String shared = "--override=connect.config.storage.topic=shared";
        String pipeline = "connectors: {read: {%s, to: orders, count: 1}}".formatted(SOURCE);
        assertThat(run(pipeline, shared)).as("%s", err).isZero();

        // Its failure ends the run, which would wait for the other connector.
        run("connectors: {other: {%s, to: letters, count: 1, width: 2000000}}".formatted(SOURCE), shared);

        assertThat(out + "" + err).contains("task other-0 failed").doesNotContain("removed connector");
    }

    @ParameterizedTest
    @ValueSource(strings = {"enabled", "disabled"})
    void names_a_record_that_is_too_large(String exactlyOnce) throws IOException {
        assertThat(run(
                        "connectors: {read: {%s, to: letters, count: 2, width: 2000000}}".formatted(SOURCE),
                        "--override=connect.exactly.once.source.support=" + exactlyOnce))
                .isEqualTo(1);

        assertThat(err.toString())
                .startsWith("millrace: task read-0 failed: Cannot write to topic letters: the record from"
                        + " {table=letters} at {row=1} has 20000")
                .contains("max.request.size of 1048576: raise producer.override.max.request.size");
    }
}
