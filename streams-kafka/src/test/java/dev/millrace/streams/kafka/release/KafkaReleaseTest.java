package dev.millrace.streams.kafka.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses folders that look like Kafka's jars. {@code OtherReleasesTest} has the real ones. */
class KafkaReleaseTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "4.3.0, 4.3.1, V4_3",
        "4.4.7, 4.4.7, V4_4",
        "4.4.1-SNAPSHOT, 4.4.0.redhat-00001, V4_4",
        "8.3.0-ccs, 8.3.0-ce, V4_3",
        "4.4.0, 8.4.1-ccs, V4_4"
    })
    void accepts_any_build_of_a_supported_release(String streams, String clients, KafkaRelease expected)
            throws IOException {
        assertThat(releaseOf(streams(streams), clients(clients))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"4.2.1, 4.2.1", "4.5.0, 4.5.0", "4.30.0, 4.30.0", "5.3.0, 5.3.0", "7.3.0-ccs, 7.3.0-ccs", "4.4.0, 4.3.1"
    })
    void refuses_another_release_and_a_mix(String streams, String clients) {
        assertThatIllegalStateException()
                .isThrownBy(() -> releaseOf(streams(streams), clients(clients)))
                .withMessageContainingAll(
                        "kafka-streams " + streams, "kafka-clients " + clients, "4.3.x", "4.4.x", "kafka.version");
    }

    @Test
    void ignores_the_version_file_in_another_jar() throws IOException {
        Path agent = write("agent", "kafka/kafka-version.properties", "version=3.6.0");
        assertThat(releaseOf(agent, streams("4.4.0"), clients("4.4.0"))).isEqualTo(KafkaRelease.V4_4);
    }

    private Path streams(String version) throws IOException {
        write("streams", "org/apache/kafka/streams/KafkaStreams.class", "");
        return write("streams", "kafka/kafka-streams-version.properties", "version=" + version);
    }

    private Path clients(String version) throws IOException {
        write("clients", "org/apache/kafka/clients/producer/KafkaProducer.class", "");
        return write("clients", "kafka/kafka-version.properties", "version=" + version);
    }

    private Path write(String library, String name, String text) throws IOException {
        Path file = folder.resolve(library).resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return folder.resolve(library);
    }

    private static KafkaRelease releaseOf(Path... classPath) throws IOException {
        var urls = new URL[classPath.length];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath[i].toUri().toURL();
        }
        try (var loader = new URLClassLoader(urls, null)) {
            return KafkaRelease.require(loader);
        }
    }
}
