package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.examples.trending.StraightComputation;
import dev.millrace.examples.trending.StraightComputation.Tweet;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Reads files with the layouts through the CSV source, and compares the tweets with the direct computation. The real files
 * are not in the repository: {@code -Dtweets=FOLDER} sets their folder, by default one beside the checkout.
 */
class LayoutsIT {

    private static final Path SAMPLE = Checkout.ROOT.resolve("examples/twitter-trending/sample/tweets.csv");

    private static final Path REAL_FILES = Path.of(System.getProperty("tweets", "../../../shared/data"))
            .toAbsolutePath()
            .normalize();

    private static URLClassLoader plugins;

    @BeforeAll
    static void openPlugins() throws IOException {
        List<URL> jars = new ArrayList<>();
        for (String module : List.of("csv", "files")) {
            for (Path jar : Checkout.files(Checkout.ROOT.resolve("connectors/" + module + "/target/plugins"))) {
                jars.add(jar.toUri().toURL());
            }
        }
        plugins = new URLClassLoader(jars.toArray(URL[]::new), LayoutsIT.class.getClassLoader());
    }

    @AfterAll
    static void closePlugins() throws IOException {
        plugins.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"crisislex", "mayweather", "twitter-ratio", "sample"})
    void has_no_setting_that_the_source_does_not_know(String layout) throws IOException {
        Map<String, String> settings = settings(layout, SAMPLE);
        List<String> known =
                plugin("csv.CsvSourceConnector", SourceConnector.class).validate(settings).configValues().stream()
                        .map(ConfigValue::name)
                        .toList();
        assertThat(known).containsAll(settings.keySet());
    }

    @Test
    void takes_the_sample_as_the_straight_computation_does() throws IOException {
        compare(SAMPLE, "sample");
    }

    @ParameterizedTest
    @CsvSource({
        "crisislex/2013_Boston_Bombings-ontopic_offtopic.csv, crisislex",
        "crisislex/2013_Oklahoma_Tornado-ontopic_offtopic.csv, crisislex",
        "fivethirtyeight/mayweather-mcgregor-tweets.csv, mayweather",
        "fivethirtyeight/twitter-ratio-BarackObama.csv, twitter-ratio",
        "fivethirtyeight/twitter-ratio-realDonaldTrump.csv, twitter-ratio"
    })
    void takes_a_real_file_as_the_straight_computation_does(String file, String layout) throws IOException {
        Path path = REAL_FILES.resolve(file);
        assumeTrue(Files.exists(path), () -> "not here: " + path + "; see -Dtweets");
        compare(path, layout);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x-api-v1|1577820376000|3|{"id_str":"1212092628029698048","created_at":"Tue Dec 31 19:26:16 +0000 2019","user":{"screen_name":"7"},"text":"#ja","extended_tweet":{"full_text":"#java"},"favorite_count":3}
            x-api-v2|1577820376000|3|{"data":[{"id":"1212092628029698048","created_at":"2019-12-31T19:26:16.000Z","author_id":"7","text":"#java","public_metrics":{"like_count":3}}],"meta":{}}
            x-api-v2|1577820376771|0|{"id":"1212092628029698048","author_id":"7","text":"#ja","note_tweet":{"text":"#java"}}
            """)
    void takes_the_json_of_the_api_and_sets_its_other_messages_aside(
            String layout, long timeMs, int likes, String line, @TempDir Path folder) throws IOException {
        List<SourceRecord> records =
                read(settings(layout, Files.writeString(folder.resolve("a.jsonl"), line + "\n{\"limit\":{}}")));
        assertThat(records).extracting(SourceRecord::topic).containsExactly("tweets", "malformed");
        assertThat(tweet((Struct) records.get(0).value()))
                .isEqualTo(new Tweet(1212092628029698048L, timeMs, "7", "#java", likes, 0));
    }

    private static void compare(Path file, String layout) throws IOException {
        StraightComputation.Result expected = StraightComputation.of(file, layout);
        List<Tweet> tweets = new ArrayList<>();
        int malformed = 0;
        for (SourceRecord record : read(settings(layout, file))) {
            if (record.topic().equals("malformed")) {
                malformed++;
            } else {
                Tweet tweet = tweet((Struct) record.value());
                assertThat(record.timestamp()).isEqualTo(tweet.createdAt());
                tweets.add(tweet);
            }
        }
        assertThat(tweets).isEqualTo(expected.tweets());
        assertThat(malformed).isEqualTo(expected.malformed());
    }

    private static Tweet tweet(Struct value) {
        return new Tweet(
                value.getInt64("id"),
                value.getInt64("created_at"),
                value.getString("user"),
                value.getString("text"),
                value.getInt32("likes"),
                value.getInt32("replies"));
    }

    private static Map<String, String> settings(String layout, Path file) throws IOException {
        Map<String, Object> typed =
                new Yaml().load(Files.readString(Checkout.ROOT.resolve("config/layouts/" + layout + ".yaml")));
        Map<String, String> settings = new HashMap<>();
        typed.forEach((name, value) -> settings.put(name, value.toString()));
        settings.putAll(Map.of(
                "topic", "tweets",
                "input.path", file.toString(),
                "malformed.rows", "dead-letter",
                "malformed.rows.topic", "malformed"));
        return settings;
    }

    private static List<SourceRecord> read(Map<String, String> settings) {
        SourceTask task = settings.containsKey("layout.connector.class")
                ? plugin("files.JsonLinesSourceConnector$ReadingTask", SourceTask.class)
                : plugin("csv.CsvSourceTask", SourceTask.class);
        task.initialize(new NoOffsets());
        task.start(settings);
        List<SourceRecord> records = new ArrayList<>();
        try {
            for (List<SourceRecord> batch = task.poll(); batch != null; batch = task.poll()) {
                records.addAll(batch);
            }
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts a test", e);
        }
        task.stop();
        return records;
    }

    private static <T> T plugin(String name, Class<T> type) {
        try {
            return Utils.newInstance(
                    plugins.loadClass("dev.millrace.connector." + name).asSubclass(type));
        } catch (ClassNotFoundException e) {
            throw new AssertionError("the connectors are not packaged", e);
        }
    }

    /** A worker without offsets of the connector. */
    private static final class NoOffsets implements SourceTaskContext, OffsetStorageReader {

        @Override
        public Map<String, String> configs() {
            return Map.of();
        }

        @Override
        public OffsetStorageReader offsetStorageReader() {
            return this;
        }

        @Override
        public <T> Map<String, Object> offset(Map<String, T> partition) {
            return null;
        }

        @Override
        public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
            return Map.of();
        }

        @Override
        public PluginMetrics pluginMetrics() {
            return null;
        }
    }
}
