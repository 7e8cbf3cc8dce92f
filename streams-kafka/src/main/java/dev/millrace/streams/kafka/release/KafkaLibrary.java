package dev.millrace.streams.kafka.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One of Kafka's libraries on a class path. It is examined without loading a class.
 *
 * @param version for messages
 * @param release the major and minor number, or empty if they are unknown
 */
record KafkaLibrary(String name, String version, String release) {

    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)\\..*");

    /** Confluent's builds have numbers of their own: its 8.3 is Kafka's 4.3. */
    private static final Pattern CONFLUENT_VERSION = Pattern.compile("8\\.(\\d+)\\..*-(ccs|ce)");

    static KafkaLibrary streams(ClassLoader loader) {
        return find(
                loader,
                "kafka-streams",
                "org.apache.kafka.streams.KafkaStreams",
                "kafka/kafka-streams-version.properties",
                release -> release.newInStreams);
    }

    static KafkaLibrary clients(ClassLoader loader) {
        return find(
                loader,
                "kafka-clients",
                "org.apache.kafka.clients.producer.KafkaProducer",
                "kafka/kafka-version.properties",
                release -> release.newInClients);
    }

    boolean isOf(KafkaRelease other) {
        return release.equals(other.number);
    }

    @Override
    public String toString() {
        return name + " " + version;
    }

    private static KafkaLibrary find(
            ClassLoader loader,
            String name,
            String mainClass,
            String versionFile,
            Function<KafkaRelease, String> newClass) {
        String version = version(loader, mainClass, versionFile);
        Matcher confluent = CONFLUENT_VERSION.matcher(version);
        if (confluent.matches()) {
            return new KafkaLibrary(name, version, "4." + confluent.group(1));
        }
        Matcher apache = VERSION.matcher(version);
        if (apache.matches()) {
            return new KafkaLibrary(name, version, apache.group(1) + "." + apache.group(2));
        }
        var newest = new KafkaLibrary(name, "older than " + KafkaRelease.V4_3.number, "");
        for (KafkaRelease release : KafkaRelease.values()) {
            if (locate(loader, newClass.apply(release)) != null) {
                newest = new KafkaLibrary(name, release.number + ".x", release.number);
            }
        }
        return newest;
    }

    /**
     * Returns the version in the jar of a class, or an empty text. Other jars don't count: those with a relocated copy of Kafka often keep its
     * version file.
     */
    private static String version(ClassLoader loader, String mainClass, String versionFile) {
        String beside = String.valueOf(locate(loader, mainClass)).replace(fileOf(mainClass), versionFile);
        var properties = new Properties();
        try {
            for (URL file : Collections.list(loader.getResources(versionFile))) {
                if (file.toString().equals(beside)) {
                    try (InputStream in = file.openStream()) {
                        properties.load(in);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(beside + " can't be read: replace the jar.", e);
        }
        return properties.getProperty("version", "").strip();
    }

    private static @Nullable URL locate(ClassLoader loader, String className) {
        return loader.getResource(fileOf(className));
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }
}
