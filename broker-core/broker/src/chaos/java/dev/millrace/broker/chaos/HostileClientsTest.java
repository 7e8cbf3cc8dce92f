package dev.millrace.broker.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.RandomRequests;
import dev.millrace.broker.log.file.DescriptorLimit;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a broker with a heap of 64 MB on this machine and lets misbehaving clients connect to it, while one well-behaved
 * client must be served all the time. Each scenario exists twice: for a few seconds, and at full length
 * with the tag {@code chaos}. Prints its figures.
 */
@Timeout(value = 90, unit = TimeUnit.MINUTES)
@Tag("long")
class HostileClientsTest {

    private static final String HEAP = System.getProperty("millrace.hostile.heap", "64m");
    private static final int REQUESTS = Integer.getInteger("millrace.hostile.requests", 1_000_000);

    /** The broker admits connections for half of {@code ulimit -n}, and the well-behaved client needs some of them. */
    private static final int CONNECTIONS = Integer.getInteger(
            "millrace.hostile.connections", Math.min(10_000, DescriptorLimit.OF_PROCESS.connections() - 20));

    private static final int THREADS = 8;
    private static final int MEGABYTE = 1_000_000;

    @TempDir
    Path folder;

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void closeAll() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private KillableBroker start(Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>();
        settings.put("offsets.topic.num.partitions", "2");
        settings.put("transaction.state.log.num.partitions", "2");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.putAll(more);
        KillableBroker broker = new KillableBroker(folder, settings, List.of("-Xmx" + HEAP, "-Xss512k"));
        broker.awaitReady();
        return broker;
    }

    /** Returns a client that has its connections and its topic, which the broker creates on first use. */
    private static WellBehavedClient served(KillableBroker broker) {
        WellBehavedClient sound = new WellBehavedClient(broker.bootstrapServers(), "sound");
        Awaitility.await().until(() -> sound.written() > 20);
        return sound;
    }

    private static void createTopics(KillableBroker broker, Map<String, String> configs, String... names)
            throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(Stream.of(names)
                            .map(name -> new NewTopic(name, 1, (short) 1).configs(configs))
                            .toList())
                    .all()
                    .get();
        }
    }

    private Socket connect(KillableBroker broker) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), broker.port());
        sockets.add(socket);
        socket.setSoTimeout(Patience.LIMIT_MS);
        return socket;
    }

    /** Number of lines to show from the broker's output after a failure. */
    private static final int TRACE_LINES = 40;

    private long linesWith(String words, KillableBroker broker) throws IOException {
        try (Stream<String> lines = Files.lines(broker.output())) {
            return lines.filter(line -> line.contains(words)).count();
        }
    }

    private void assertNothingBroke(KillableBroker broker) throws IOException {
        assertThat(broker.isAlive()).isTrue();
        List<String> lines = Files.readAllLines(broker.output());
        List<String> told = new ArrayList<>();
        for (int i = 0; i < lines.size() && told.size() < TRACE_LINES; i++) {
            if (lines.get(i).contains("SEVERE") || lines.get(i).contains("Exception in thread")) {
                told.addAll(lines.subList(i, Math.min(lines.size(), i + TRACE_LINES)));
            }
        }
        assertThat(told).isEmpty();
    }

    // Corrupted requests

    @Test
    void answers_corrupted_requests_or_closes_the_connection() throws Exception {
        mutated(6_000);
    }

    @Test
    @Tag("chaos")
    void answers_a_million_corrupted_requests_or_closes_the_connection() throws Exception {
        mutated(REQUESTS);
    }

    private void mutated(int count) throws Exception {
        long seed = Long.getLong(
                "millrace.hostile.seed", ThreadLocalRandom.current().nextLong());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        // A valid request may ask to wait for days. As in Kafka, only the idle timeout then ends its connection.
        try (KillableBroker broker = start(Map.of("connections.max.idle.ms", Integer.toString(Patience.LIMIT_MS / 2)));
                WellBehavedClient sound = served(broker)) {
            createTopics(broker, Map.of(), "fuzzed");
            GuidedFuzzer requests = new GuidedFuzzer(random, randomRequests(broker, random));
            new HostileConnections(broker.port(), requests, Math.max(2_000, count / 10)).run(THREADS);
            Footprint before = settled(broker);
            System.out.println("after a tenth: " + before);
            HostileConnections hostile = new HostileConnections(broker.port(), requests, count);
            long begun = System.nanoTime();
            hostile.run(THREADS);
            double seconds = (System.nanoTime() - begun) / 1e9;
            System.out.printf(
                    "%d requests over %d connections in %.0f s: %s%n",
                    hostile.sent(), hostile.connections(), seconds, requests.figures());
            System.out.println(sound.end());
            System.out.println("at the end: " + settled(broker));
            System.out.println("lines of log: " + linesWith("", broker) + ", of closed connections: "
                    + linesWith("Connection closed", broker));
            assertNothingBroke(broker);
            assertThat(linesWith("Connection closed", broker)).isLessThanOrEqualTo(hostile.connections() * 2L);
            Awaitility.await().untilAsserted(() -> {
                Footprint after = broker.measure();
                assertThat(after.threads()).isLessThanOrEqualTo(before.threads() + 2);
                assertThat(after.directBytes()).isLessThan(before.directBytes() + 20L * MEGABYTE);
                assertThat(after.heapBytes()).isLessThan(40L * MEGABYTE);
            });
        }
    }

    private static RandomRequests randomRequests(KillableBroker broker, Random random) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            Uuid topicId = admin.describeTopics(List.of("fuzzed"))
                    .allTopicNames()
                    .get()
                    .get("fuzzed")
                    .topicId();
            return new RandomRequests(
                    random,
                    List.copyOf(ApiKeys.clientApis()),
                    List.of("fuzzed", "", "group", "id", "range", "consumer", "roundrobin", "x-1"),
                    List.of(topicId, Uuid.ZERO_UUID, Uuid.METADATA_TOPIC_ID));
        }
    }

    /** Measures once the broker has noticed that the connections are closed. */
    private static Footprint settled(KillableBroker broker) throws Exception {
        Footprint[] last = {broker.measure()};
        Awaitility.await()
                .atMost(5, TimeUnit.MINUTES)
                .pollInterval(1, TimeUnit.SECONDS)
                .until(() -> {
                    int before = last[0].files();
                    last[0] = broker.measure();
                    return last[0].files() >= before;
                });
        return last[0];
    }

    // Idle connections

    @Test
    void limits_the_memory_of_idle_connections() throws Exception {
        measureIdle(300);
    }

    @Test
    void closes_idle_connections() throws Exception {
        expireIdle(300, 2_000);
    }

    @Test
    @Tag("chaos")
    void limits_the_memory_of_ten_thousand_idle_connections() throws Exception {
        measureIdle(CONNECTIONS);
    }

    @Test
    @Tag("chaos")
    void closes_ten_thousand_idle_connections() throws Exception {
        expireIdle(CONNECTIONS, 40_000);
    }

    private void measureIdle(int count) throws Exception {
        try (KillableBroker broker = start(Map.of());
                WellBehavedClient sound = served(broker)) {
            Footprint before = broker.measure();
            for (int i = 0; i < count; i++) {
                Socket socket = connect(broker);
                if (i % 2 == 0) {
                    socket.getOutputStream().write(metadataRequest(List.of("sound")));
                    int size = ByteBuffer.wrap(socket.getInputStream().readNBytes(4))
                            .getInt();
                    socket.getInputStream().readNBytes(size);
                }
            }
            Footprint with =
                    Awaitility.await().until(broker::measure, open -> open.files() - before.files() > count * 9 / 10);
            System.out.println("before:           " + before);
            System.out.println("with " + count + " idle: " + with);
            System.out.printf(
                    "for each: %d bytes of resident memory, %d of heap, %d direct%n",
                    (with.residentBytes() - before.residentBytes()) / count,
                    (with.heapBytes() - before.heapBytes()) / count,
                    (with.directBytes() - before.directBytes()) / count);
            System.out.println(sound.end());
            assertNothingBroke(broker);
            assertThat((with.heapBytes() - before.heapBytes()) / count).isLessThan(5_000);
        }
    }

    private void expireIdle(int count, int idleMs) throws Exception {
        try (KillableBroker broker = start(Map.of("connections.max.idle.ms", Integer.toString(idleMs)));
                WellBehavedClient sound = served(broker)) {
            Footprint before = broker.measure();
            for (int i = 0; i < count; i++) {
                Socket socket = connect(broker);
                if (i % 2 == 0) {
                    socket.getOutputStream().write(metadataRequest(List.of("sound")));
                }
            }
            for (Socket socket : sockets) {
                awaitClose(socket);
            }
            System.out.println("after they were closed: " + withoutConnections(broker, before));
            System.out.println(sound.end());
            assertNothingBroke(broker);
        }
    }

    /** Measures once the broker has about as few open files as before. */
    private static Footprint withoutConnections(KillableBroker broker, Footprint before) {
        return Awaitility.await().until(broker::measure, after -> after.files() < before.files() + 10);
    }

    /** Reads until the broker closes the connection, and returns the bytes. */
    private static byte[] awaitClose(Socket socket) throws IOException {
        try {
            return socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            return new byte[0];
        }
    }

    private static byte[] metadataRequest(List<String> topics) {
        return framed(new MetadataRequest.Builder(topics, false)
                .build((short) 12)
                .serializeWithHeader(new RequestHeader(ApiKeys.METADATA, (short) 12, "hostile", 1)));
    }

    private static byte[] framed(ByteBuffer request) {
        return ByteBuffer.allocate(4 + request.remaining())
                .putInt(request.remaining())
                .put(request)
                .array();
    }

    // Clients that never read

    @Test
    void limits_the_memory_for_clients_that_never_read() throws Exception {
        measureNeverReading(20);
    }

    @Test
    void closes_clients_that_never_read() throws Exception {
        expireNeverReading(20, 2_000);
    }

    @Test
    @Tag("chaos")
    void limits_the_memory_for_many_clients_that_never_read() throws Exception {
        measureNeverReading(500);
    }

    @Test
    @Tag("chaos")
    void closes_many_clients_that_never_read() throws Exception {
        expireNeverReading(500, 20_000);
    }

    private void measureNeverReading(int count) throws Exception {
        try (KillableBroker broker = start(Map.of());
                WellBehavedClient sound = served(broker)) {
            System.out.println("before: " + broker.measure());
            long sent = sendWithoutReading(broker, count);
            Footprint with = broker.measure();
            System.out.printf("with %d that never read, %.1f MB of requests sent: %s%n", count, sent / 1e6, with);
            System.out.println(sound.end());
            assertNothingBroke(broker);
            assertThat(with.directBytes()).isLessThan(64L * MEGABYTE);
        }
    }

    private void expireNeverReading(int count, int idleMs) throws Exception {
        try (KillableBroker broker = start(Map.of("connections.max.idle.ms", Integer.toString(idleMs)));
                WellBehavedClient sound = served(broker)) {
            Footprint before = broker.measure();
            sendWithoutReading(broker, count);
            System.out.println("after they were closed: " + withoutConnections(broker, before));
            System.out.println(sound.end());
            assertNothingBroke(broker);
        }
    }

    /** Opens connections and fills them with requests. Returns the number of bytes sent. */
    private long sendWithoutReading(KillableBroker broker, int count) throws IOException {
        // A long topic name in the request causes an equally long response.
        byte[] request = metadataRequest(
                IntStream.range(0, 200).mapToObj(i -> "n".repeat(236) + i).toList());
        List<SocketChannel> channels = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            SocketChannel channel = SocketChannel.open();
            sockets.add(channel.socket());
            channel.setOption(StandardSocketOptions.SO_RCVBUF, 8_192);
            channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), broker.port()));
            channel.configureBlocking(false);
            channels.add(channel);
        }
        ByteBuffer requests = ByteBuffer.allocate(200 * request.length);
        for (int i = 0; i < 200; i++) {
            requests.put(request);
        }
        long sent = 0;
        for (int round = 0; round < 10; round++) {
            for (SocketChannel channel : channels) {
                try {
                    sent += channel.write(requests.flip());
                } catch (IOException closed) {
                    // The broker has closed this idle connection.
                }
                requests.limit(requests.capacity());
            }
        }
        return sent;
    }

    // Requests that announce a large size and arrive slowly

    @Test
    void allocates_nothing_for_announced_sizes() throws Exception {
        claims(100, 200_000);
    }

    @Test
    @Tag("chaos")
    void allocates_nothing_for_thousands_of_announced_sizes() throws Exception {
        claims(3_000, 200_000);
    }

    /**
     * Announces two gigabytes and the largest valid size, then sends part of the request until the broker stops
     * reading.
     */
    private void claims(int count, int partBytes) throws Exception {
        try (KillableBroker broker = start(Map.of());
                WellBehavedClient sound = served(broker)) {
            Footprint before = broker.measure();
            for (int i = 0; i < 100; i++) {
                Socket socket = connect(broker);
                socket.getOutputStream()
                        .write(ByteBuffer.allocate(8).putInt(Integer.MAX_VALUE).array());

                assertThat(awaitClose(socket)).isEmpty();
            }
            Awaitility.await()
                    .untilAsserted(() ->
                            assertThat(linesWith("Connection closed", broker)).isBetween(1L, 100L));
            List<SocketChannel> channels = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                SocketChannel channel =
                        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), broker.port()));
                channel.write(
                        ByteBuffer.allocate(8).putInt(10_000_000).putInt(0).flip());
                channel.configureBlocking(false);
                channels.add(channel);
            }
            Footprint claimed = broker.measure();
            System.out.println("before:                          " + before);
            System.out.println(count + " that claim 10 MB each: " + claimed);
            long sent = 0;
            for (int round = 0; round < partBytes / 20_000; round++) {
                for (SocketChannel channel : channels) {
                    try {
                        sent += channel.write(ByteBuffer.allocate(20_000));
                    } catch (IOException closed) {
                        // The broker closed the connection because others were waiting.
                    }
                }
            }
            Footprint parts = broker.measure();
            System.out.printf("with %.1f MB of it sent: %s%n", sent / 1e6, parts);
            long writtenBefore = sound.written();
            Awaitility.await().until(() -> sound.written() > writtenBefore + 20);
            System.out.println(sound.end());
            for (SocketChannel channel : channels) {
                channel.close();
            }
            System.out.println("after they have gone: " + settled(broker) + "; closed for being slow: "
                    + linesWith("too slowly", broker));
            assertNothingBroke(broker);
            assertThat(claimed.directBytes()).isLessThan(before.directBytes() + 30L * MEGABYTE);
            assertThat(parts.directBytes()).isLessThan(64L * MEGABYTE);
        }
    }

    // Compressed batches that expand to a large size

    @Test
    void rejects_batches_that_expand_too_much() throws Exception {
        opens(DecompressionBombs.small());
    }

    @Test
    @Tag("chaos")
    void rejects_batches_that_expand_to_gigabytes() throws Exception {
        Map<String, ByteBuffer> all = new LinkedHashMap<>(DecompressionBombs.large());
        all.putAll(DecompressionBombs.small());
        opens(all);
    }

    private void opens(Map<String, ByteBuffer> bombs) throws Exception {
        try (KillableBroker broker = start(Map.of("log.cleaner.backoff.ms", "500"));
                WellBehavedClient sound = served(broker)) {
            createTopics(broker, Map.of(), "as-it-comes");
            createTopics(broker, Map.of("compression.type", "uncompressed"), "uncompressed");
            createTopics(broker, Map.of("compression.type", "zstd"), "zstd");
            createTopics(broker, Map.of("compression.type", "gzip"), "gzip");
            createTopics(
                    broker,
                    Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.001", "segment.ms", "100"),
                    "compacted");
            Footprint before = broker.measure();
            System.out.println("before: " + before);
            long residentMax = 0;
            for (Map.Entry<String, ByteBuffer> bomb : bombs.entrySet()) {
                StringBuilder line = new StringBuilder("%-40s %7d bytes:"
                        .formatted(bomb.getKey(), bomb.getValue().remaining()));
                for (String topic : List.of("as-it-comes", "uncompressed", "zstd", "gzip", "compacted")) {
                    long begun = System.nanoTime();
                    Errors error = produce(broker, topic, bomb.getValue());
                    line.append(' ')
                            .append(topic)
                            .append(' ')
                            .append(error)
                            .append(" %d ms".formatted(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)));
                    assertThat(error)
                            .as(bomb.getKey() + " to " + topic)
                            .isIn(Errors.MESSAGE_TOO_LARGE, Errors.INVALID_RECORD);
                }
                Footprint after = broker.measure();
                residentMax = Math.max(residentMax, after.residentBytes());
                System.out.println(line + "; " + after);
            }
            System.out.println(sound.end());
            assertNothingBroke(broker);
            assertThat(broker.measure().heapBytes()).isLessThan(before.heapBytes() + 20L * MEGABYTE);
            assertThat(residentMax).isLessThan(400L * MEGABYTE);
        }
    }

    @Test
    void rejects_an_unknown_codec_in_every_version() throws Exception {
        try (KillableBroker broker = start(Map.of())) {
            createTopics(broker, Map.of(), "sound");
            for (short version = ApiKeys.PRODUCE.oldestVersion(); version <= 9; version++) {
                assertThat(produce(broker, "sound", DecompressionBombs.inNoCodec(), version))
                        .as("version %d", version)
                        .isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
            }
            assertNothingBroke(broker);
        }
    }

    private Errors produce(KillableBroker broker, String topic, ByteBuffer batch) throws IOException {
        return produce(broker, topic, batch, (short) 9);
    }

    private Errors produce(KillableBroker broker, String topic, ByteBuffer batch, short version) throws IOException {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(MemoryRecords.readableRecords(batch.duplicate())))));
        ProduceRequest request = new ProduceRequest(data, version);
        RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, version, "bomber", 1);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), broker.port())) {
            socket.setSoTimeout(Patience.LIMIT_MS);
            socket.getOutputStream().write(framed(request.serializeWithHeader(header)));
            int size = ByteBuffer.wrap(socket.getInputStream().readNBytes(4)).getInt();
            ByteBuffer response = ByteBuffer.wrap(socket.getInputStream().readNBytes(size));
            ProduceResponse parsed = (ProduceResponse) AbstractResponse.parseResponse(response, header);
            return Errors.forCode(parsed.data()
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0)
                    .errorCode());
        }
    }
}
