package dev.millrace.streams.record.topic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.testing.TopologyDriver;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

/** A program that uses no Avro runs without Avro and its serde on the class path. */
class WithoutAvroTest {

    /** Copies one record in a format, and returns the output or the failure. */
    public static final class Program implements UnaryOperator<String> {

        record Order(long id) {}

        @Override
        public String apply(String format) {
            var builder = new StreamsBuilder();
            builder.stream("in", Order.class).repartition().to("out");
            try (var driver = new TopologyDriver(builder.build(), Map.of("format", format), 1)) {
                driver.createInputTopic("in", Order.class).pipeInput("a", new Order(1));
                return driver.createOutputTopic("out", Order.class).readValue().toString();
            } catch (ConfigException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void runs_a_job_with_json_and_names_the_missing_library_for_avro() throws Exception {
        URL[] ours = {location(StreamsBuilder.class), location(ValueException.class), location(Program.class)};
        ClassLoader libraries = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("dev.millrace.") || name.startsWith("org.apache.avro.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        try (var loader = new URLClassLoader(ours, libraries)) {
            var program = (UnaryOperator<String>)
                    loader.loadClass(Program.class.getName()).getConstructor().newInstance();
            assertThat(program.apply("json")).isEqualTo("Order[id=1]");
            assertThat(program.apply("avro")).contains("add millrace-avro-serde");
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
