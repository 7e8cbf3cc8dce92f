package dev.millrace.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.cli.main.Millrace;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays stay in a connector's own topics, and put no old value over a newer one. Records are written as KEY=VALUE. */
@Tag("long")
class ReplayTest {

    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";
    private static final String BY_KEY = "errors.deadletterqueue.replay.key=record_key";
    private static final String HEADERS = "errors.deadletterqueue.context.headers.enable=true";

    @TempDir
    static Path folder;

    private static MillraceServer server;
    private static Admin admin;
    private static Producer<String, String> producer;

    @BeforeAll
    static void start() {
        server = MillraceServer.start(ServerConfig.of(
                ServerConfig.parseOverrides(List.of(
                        "log.dirs=" + folder.resolve("log"),
                        "listeners=PLAINTEXT://127.0.0.1:0",
                        "http.listeners=http://127.0.0.1:0",
                        "schemas.topic=registry",
                        "group.initial.rebalance.delay.ms=0",
                        "connect.consumer.fetch.max.wait.ms=20",
                        "connect.offset.storage.partitions=1")),
                Map.of()));
        Map<String, Object> client = Map.of("bootstrap.servers", server.bootstrapServers());
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        server.close();
    }

    private static String dlq(String command) {
        StringWriter text = new StringWriter();
        new Millrace(new PrintWriter(text), new PrintWriter(text))
                .execute(("dlq " + command + " --url " + server.httpAddress().orElseThrow()).split(" "));
        return text.toString();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20)).until(condition);
    }

    private static void createTopic(String name, String policy) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(Map.of("cleanup.policy", policy))))
                .all()
                .get();
    }

    private static void deploy(String name, Class<?> type, String... settings) {
        Map<String, String> config = ServerConfig.parseOverrides(List.of(settings));
        config.putAll(Map.of(
                "connector.class",
                type.getName(),
                "key.converter",
                STRINGS,
                "value.converter",
                STRINGS,
                "transforms",
                "gate",
                "transforms.gate.type",
                Gate.class.getName(),
                "errors.tolerance",
                "all",
                "errors.deadletterqueue.topic.name",
                name + "-dlq"));
        server.connectWorker().put(name, config);
    }

    private static @Nullable String part(String record, int index) {
        String text = record.split("=", -1)[index];
        return text.equals("null") ? null : text;
    }

    private static void produce(String topic, String... records) {
        Stream.of(records)
                .forEach(record -> producer.send(new ProducerRecord<>(topic, part(record, 0), part(record, 1))));
        producer.flush();
    }

    private static void feed(String source, String topic, String... records) {
        FedSource.queue(source)
                .add(Stream.of(records)
                        .map(record -> new SourceRecord(
                                Map.of("n", 1),
                                Map.of("at", record),
                                topic,
                                null,
                                part(record, 0),
                                null,
                                part(record, 1)))
                        .toList());
    }

    private static List<String> written(String topic) {
        return ThrowingSink.WRITTEN.stream()
                .filter(record -> record.topic().equals(topic))
                .map(record -> record.key() + "=" + record.value())
                .toList();
    }

    private static List<String> read(String topic) {
        List<String> records = new ArrayList<>();
        try (var reader = BoundedReader.of(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            reader.forEach(topic, record -> records.add(text(record.key()) + "=" + text(record.value())));
        }
        return records;
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : new String(bytes, UTF_8);
    }

    private static void awaitLetters(String connector, int count) {
        until(() -> dlq("list " + connector).contains(": " + count + " pending"));
    }

    /** Has a new sink refuse the values that end in an exclamation mark, and then mends the cause. */
    private static void sinkWithLetters(String name, Class<?> type, List<String> settings, String... records) {
        List<String> refused = refused(records);
        Gate.REFUSED.addAll(refused);
        produce(name, records);
        deploy(
                name,
                type,
                Stream.concat(settings.stream(), Stream.of("topics=" + name)).toArray(String[]::new));
        awaitLetters(name, refused.size());
        until(() -> written(name).size() == records.length - refused.size());
        Gate.REFUSED.clear();
    }

    private static void sourceWithLetters(String name, String... records) {
        List<String> refused = refused(records);
        Gate.REFUSED.addAll(refused);
        deploy(name, FedSource.class, "topic=" + name);
        feed(name, name, records);
        awaitLetters(name, refused.size());
        until(() -> read(name).size() == records.length - refused.size());
        Gate.REFUSED.clear();
    }

    private static List<String> refused(String... records) {
        return Stream.of(records)
                .filter(record -> record.endsWith("!"))
                .map(record -> part(record, 1))
                .toList();
    }

    private static void forge(String connector, String topic, String... headers) {
        var letter = new ProducerRecord<String, String>(
                connector + "-dlq", "{\"schema\": {\"type\": \"string\"}, \"payload\": \"forged\"}");
        Map<String, String> all = new LinkedHashMap<>(Map.of("__connect.errors.topic", topic));
        all.putAll(Map.of("__connect.errors.connector.name", connector, "__millrace.errors.format", "connect-json"));
        all.putAll(ServerConfig.parseOverrides(List.of(headers)));
        all.forEach((name, value) -> letter.headers().add(name, value.getBytes(UTF_8)));
        producer.send(letter);
        producer.flush();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_sink_gets_only_the_letters_that_are_the_last_of_their_key(boolean withHeaders) {
        String name = "totals-" + withHeaders;
        sinkWithLetters(
                name,
                ThrowingSink.class,
                withHeaders ? List.of(BY_KEY, HEADERS) : List.of(BY_KEY),
                "a=9002!",
                "a=4",
                "b=1!",
                "b=null",
                "c=1st!",
                "c=2nd!",
                "d=0",
                "d=5!",
                "null=6!");

        assertThat(dlq("replay " + name + " 0:2")).contains("0 replayed, 1 skipped as outdated");
        assertThat(dlq("replay " + name)).contains("3 replayed, 2 skipped as outdated");

        until(() -> written(name).size() == 6);
        assertThat(written(name)).containsExactly("a=4", "b=null", "d=0", "c=2nd!", "d=5!", "null=6!");
        assertThat(dlq("list " + name)).contains("0 pending, 3 replayed, 3 outdated");
        assertThat(dlq("replay " + name + " 0:0").strip()).endsWith("0 replayed");
    }

    @Test
    void a_discarded_letter_is_never_replayed() {
        sinkWithLetters("given-up", ThrowingSink.class, List.of(HEADERS), "a=1!", "b=2!");

        assertThat(dlq("discard given-up")).contains("add --yes to discard 2 pending letters");
        assertThat(dlq("discard given-up --dry-run")).contains("2 would be discarded");
        assertThat(dlq("discard given-up 0:0 0:9")).contains("has no dead letter 0:9");
        assertThat(dlq("discard given-up 0:0")).contains("1 discarded");
        assertThat(dlq("replay given-up 0:0 0:1")).contains("1 replayed");

        until(() -> written("given-up").equals(List.of("b=2!")));
        assertThat(dlq("discard given-up --yes")).contains("0 discarded");
        assertThat(dlq("list given-up")).contains("0 pending, 1 replayed, 1 discarded");
    }

    @Test
    void a_sink_that_takes_its_keys_from_the_values_is_asked_for_them() {
        sinkWithLetters("rows", ValueKeyedSink.class, List.of(), "1=a-old!", "2=a-new", "3=b-only!", "3=c");

        assertThat(dlq("replay rows")).contains("1 replayed, 1 skipped as outdated");

        until(() -> written("rows").contains("3=b-only!"));
        assertThat(written("rows")).hasSize(3);
    }

    @Test
    void a_letter_stays_pending_until_it_is_known_whether_the_sink_keeps_all_records_of_a_key() {
        sinkWithLetters("clicks", ThrowingSink.class, List.of(), "ada=one!", "ada=two", "bob=three!");

        assertThat(dlq("replay clicks")).contains("0:0: its key has a later record: set", "1 replayed, 1 failed");
        deploy("clicks", ThrowingSink.class, "topics=clicks", "errors.deadletterqueue.replay.key=none");
        assertThat(dlq("replay clicks").strip()).endsWith("1 replayed");

        until(() -> written("clicks").containsAll(List.of("ada=one!", "bob=three!")));
    }

    @Test
    void a_record_that_comes_before_the_sink_reads_the_replay_wins() throws Exception {
        createTopic("stock", "compact");
        sinkWithLetters("stock", ThrowingSink.class, List.of(HEADERS), "a=old!", "b=kept!");
        server.connectWorker().setTargetState("stock", TargetState.STOPPED);
        server.connectWorker().awaitStopped("stock");

        assertThat(dlq("replay stock")).contains("2 replayed");
        produce("stock", "a=new");
        server.connectWorker().setTargetState("stock", TargetState.RUNNING);

        until(() -> written("stock").containsAll(List.of("a=new", "b=kept!")));
        assertThat(written("stock")).hasSize(2);
    }

    @Test
    void a_letter_whose_later_records_have_expired_is_replayed_only_by_its_id() throws Exception {
        sinkWithLetters("expired", ThrowingSink.class, List.of(BY_KEY), "a=early!", "a=late");
        admin.deleteRecords(Map.of(new TopicPartition("expired", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();

        assertThat(dlq("replay expired")).contains("the topic lacks some of the records", "0 replayed, 1 failed");
        assertThat(dlq("replay expired 0:0")).contains("1 replayed");
    }

    @Test
    void a_source_writes_only_the_letters_that_are_the_last_of_their_key() throws Exception {
        createTopic("prices", "compact");
        sourceWithLetters("prices", "a=9002!", "a=4", "b=1!", "b=null", "c=1st!", "c=2nd!", "d=0", "d=5!");

        assertThat(dlq("replay prices 0:2")).contains("0 replayed, 1 skipped as outdated");
        assertThat(dlq("replay prices")).contains("2 replayed, 2 skipped as outdated");

        assertThat(read("prices")).containsExactly("a=4", "b=null", "d=0", "c=2nd!", "d=5!");
    }

    @Test
    void a_source_tells_the_order_of_records_that_follow_each_other_at_once() throws Exception {
        createTopic("fast", "compact");
        sourceWithLetters(
                "fast",
                IntStream.range(0, 200)
                        .boxed()
                        .flatMap(n -> Stream.of("x" + n + "=x!", "x" + n + "=new", "y" + n + "=old", "y" + n + "=y!"))
                        .toArray(String[]::new));

        assertThat(dlq("replay fast")).contains("200 replayed, 200 skipped as outdated");
        assertThat(read("fast")).noneMatch(record -> record.endsWith("x!"));
    }

    @Test
    void a_replayed_letter_does_not_outdate_a_newer_one_that_is_mended_later() throws Exception {
        createTopic("steps", "compact");
        sourceWithLetters("steps", "a=first!", "a=second!");

        Gate.REFUSED.add("second!");
        assertThat(dlq("replay steps")).contains("1 replayed, 1 failed");
        Gate.REFUSED.clear();
        assertThat(dlq("replay steps")).contains("1 replayed");

        assertThat(read("steps")).containsExactly("a=first!", "a=second!");
    }

    @Test
    void a_record_that_comes_during_the_replay_of_a_source_stays_the_last_of_its_key() throws Exception {
        createTopic("race", "compact");
        sourceWithLetters("race", "a=slow!");
        AtomicInteger conversions = new AtomicInteger();
        // The second conversion follows the search for later records.
        Gate.ACTIONS.put("slow!", () -> {
            if (conversions.incrementAndGet() == 2) {
                produce("race", "a=fresh");
            }
        });

        assertThat(dlq("replay race")).contains("1 replayed");

        assertThat(read("race")).containsExactly("a=fresh", "a=slow!", "a=fresh");
    }

    @Test
    void a_source_loses_no_event_whose_key_comes_again() throws Exception {
        createTopic("visits", "delete");
        sourceWithLetters("visits", "ada=monday!", "ada=tuesday");

        assertThat(dlq("replay visits")).contains("its key has a later record", "0 replayed, 1 failed");
        assertThat(dlq("replay visits 0:0")).contains("1 replayed");

        assertThat(read("visits")).containsExactly("ada=tuesday", "ada=monday!");
    }

    @Test
    void a_forged_letter_of_a_source_reaches_no_topic_but_its_own() throws Exception {
        createTopic("shop-dlq", "delete");
        createTopic("payroll", "delete");
        List<String> internal = List.of("connect-configs", "connect-offsets", "registry", "__consumer_offsets");
        deploy(
                "shop",
                FedSource.class,
                "topic.prefix=shop-",
                "errors.deadletterqueue.replay.topics=" + String.join(",", internal));
        internal.forEach(topic -> forge("shop", topic));
        Stream.of("payroll", "shop-dlq", "shop-job-store-changelog", "no topic", "shop-orders")
                .forEach(topic -> forge("shop", topic));
        forge("shop", "shop-orders", "__connect.errors.partition=7");

        assertThat(dlq("replay shop"))
                .contains(internal.stream()
                        .map(topic -> "internal topic " + topic)
                        .toList())
                .contains(
                        "topic payroll, which the connector has not written",
                        "has no partition 7",
                        "1 replayed, 9 failed");
        assertThat(dlq("replay shop 0:0 0:4")).contains("0 replayed, 2 failed");

        assertThat(read("payroll")).isEmpty();
        assertThat(read("connect-configs")).noneMatch(record -> record.contains("forged"));
        assertThat(read("shop-orders")).containsExactly("null=forged");
    }

    @Test
    void a_forged_letter_of_a_sink_names_no_table_but_its_own() throws Exception {
        createTopic("mart-dlq", "delete");
        createTopic("in-orders", "delete");
        deploy("mart", ThrowingSink.class, "topics.regex=in-.*");
        Stream.of("salaries", "in-no-such-topic", "connect-configs", "in-orders")
                .forEach(topic -> forge("mart", topic));

        assertThat(dlq("replay mart"))
                .contains("salaries, which the connector does not read", "does not exist", "1 replayed, 3 failed");

        until(() -> written("in-orders").size() == 1);
        assertThat(written("salaries")).isEmpty();
    }

    @Test
    void a_source_whose_input_names_an_internal_topic_fails() {
        deploy("tables", FedSource.class);
        feed("tables", "connect-configs", "connector-x=planted");

        until(() -> server.connectWorker().status("tables").tasks().stream()
                .anyMatch(task -> String.valueOf(task.trace()).contains("internal topic connect-configs")));
        assertThat(read("connect-configs")).noneMatch(record -> record.contains("planted"));
    }
}
