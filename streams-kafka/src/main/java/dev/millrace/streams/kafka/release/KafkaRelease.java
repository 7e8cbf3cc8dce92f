package dev.millrace.streams.kafka.release;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The minor releases of Kafka that this module runs with. It is compiled against the first one.
 *
 * <p>This class must load with any release, so it uses no class of Kafka. Any thread.
 */
public enum KafkaRelease {
    V4_3(
            "4.3",
            "org.apache.kafka.streams.state.HeadersBytesStore",
            "org.apache.kafka.common.utils.internals.BytesUtils"),
    V4_4(
            "4.4",
            "org.apache.kafka.streams.processor.api.ReadOnlyRecord",
            "org.apache.kafka.common.utils.internals.LogContext");

    private static volatile @Nullable KafkaRelease found;

    final String number;

    // Classes that first appear in this release. They identify a library whose version file is lost.
    final String newInStreams;
    final String newInClients;

    KafkaRelease(String number, String newInStreams, String newInClients) {
        this.number = number;
        this.newInStreams = newInStreams;
        this.newInClients = newInClients;
    }

    /**
     * Returns the release on the class path.
     *
     * @throws IllegalStateException if it is not supported, or if kafka-streams and kafka-clients are of different releases
     */
    public static KafkaRelease require() {
        KafkaRelease release = found;
        if (release == null) {
            release = require(KafkaRelease.class.getClassLoader());
            found = release;
        }
        return release;
    }

    static KafkaRelease require(ClassLoader loader) {
        KafkaLibrary streams = KafkaLibrary.streams(loader);
        KafkaLibrary clients = KafkaLibrary.clients(loader);
        for (KafkaRelease release : values()) {
            if (streams.isOf(release) && clients.isOf(release)) {
                return release;
            }
        }
        throw new IllegalStateException("The class path has " + streams + " and " + clients
                + ", but millrace-streams-kafka needs "
                + Arrays.stream(values())
                        .map(release -> "both in " + release.number + ".x")
                        .collect(Collectors.joining(" or "))
                + ": set their versions in your build, with Spring Boot in the property kafka.version.");
    }
}
