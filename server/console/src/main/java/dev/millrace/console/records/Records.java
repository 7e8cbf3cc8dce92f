package dev.millrace.console.records;

import dev.millrace.connect.access.Right;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.identity.Identity;
import dev.millrace.operations.records.Sender;
import dev.millrace.operations.records.format.Codecs;
import dev.millrace.operations.records.format.Draft;
import dev.millrace.operations.records.format.Format;
import dev.millrace.operations.records.format.RecordDecoder;
import dev.millrace.operations.records.format.RecordLines;
import dev.millrace.operations.records.format.ShownRecord;
import dev.millrace.operations.records.read.ConsumerPool;
import dev.millrace.operations.records.read.Partitions;
import dev.millrace.operations.records.read.RecordFilter;
import dev.millrace.operations.records.read.Scan;
import dev.millrace.operations.records.read.ScanConsumer;
import dev.millrace.operations.records.read.Start;
import dev.millrace.pipeline.sql.SqlTypes;
import dev.millrace.rows.connect.Fields;
import dev.millrace.sql.expression.ExpressionText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Answers the pages' requests for records. It keeps no record between two requests, and a cursor has only offsets. Any thread. */
public final class Records implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Decoded JSON takes up to fifty times its size. A larger key or value is shown by its start. */
    private static final int PART_BYTES_MAX = 4 << 20;

    /** Records above this size are decoded one at a time. */
    private static final int LARGE_BYTES = 64 << 10;

    private static final int COLUMNS_MAX = 2_000;

    /**
     * One page of a search.
     *
     * @param failed the records on which the filter has failed
     * @param passed the offsets that this page has covered
     * @param remaining the offsets that are left
     * @param cursor null when none are left
     * @param partitions the partitions of the topic
     */
    public record Found(
            List<ShownRecord> records,
            List<String> lines,
            long examined,
            long failed,
            @Nullable String failure,
            long passed,
            long remaining,
            @Nullable String cursor,
            String beginnings,
            String ends,
            int partitions) {}

    /** @param type in SQL; null for JSON without a schema */
    public record ShownColumn(String name, @Nullable String type) {}

    private final Codecs codecs;
    private final ConsumerPool consumers;
    private final Object largeRecord = new Object();

    public Records(ConsoleContext context) {
        this.codecs = new Codecs(context.registrySettings());
        this.consumers = new ConsumerPool(settings -> new ScanConsumer(settings, PART_BYTES_MAX));
    }

    public Found search(Identity reader, String topic, Search search) {
        Search.View view = search.view();
        RecordDecoder decoder = codecs.decoder(view.keyFormat(), view.valueFormat());
        Supplier<Predicate<ConsumerRecord<byte[], byte[]>>> filters =
                () -> RecordFilter.of(search.key(), search.filter(), decoder, codecs);
        // Most requests of a live view find no new record, and its first request has checked the filter.
        Predicate<ConsumerRecord<byte[], byte[]>> filter =
                search.since() == null ? filters.get() : RecordFilter.atFirstRecord(filters);
        Function<ConsumerRecord<byte[], byte[]>, Boolean> matches = filter::test;
        var query = new Scan.Query(topic, search.partition(), record -> decode(record, matches), search.pageSize());
        Start start = search.start(Instant.now());
        return read(reader, topic, view, consumer -> {
            Scan scan = scan(consumer, query, start);
            Scan.Page page = scan.next(query.pageSize());
            Stream<ShownRecord> shown = page.records().stream().map(record -> decode(record, decoder::show));
            return new Found(
                    search.lines() ? List.of() : shown.map(ShownRecord::preview).toList(),
                    search.lines() ? shown.map(record -> line(topic, record)).toList() : List.of(),
                    page.tally().examined(),
                    page.tally().failed(),
                    page.tally().firstFailure(),
                    scan.size() - scan.remaining(),
                    scan.remaining(),
                    scan.cursor(),
                    scan.beginnings(),
                    scan.ends(),
                    scan.partitions());
        });
    }

    /** Returns a record with its whole texts, up to the size that the console decodes. */
    public ShownRecord one(Identity reader, String topic, int partition, long offset, Search.View view) {
        var query = new Scan.Query(topic, partition, record -> true, 1);
        List<ConsumerRecord<byte[], byte[]>> found = read(
                reader,
                topic,
                view,
                consumer -> scan(consumer, query, new Start.AtOffset(offset))
                        .next(1)
                        .records());
        if (found.isEmpty() || found.get(0).offset() != offset) {
            throw RequestRefusedException.notFound(
                    "partition " + partition + " of topic " + topic + " has no record at offset " + offset
                            + ": it is deleted, compacted away, not committed, or not written yet");
        }
        return decode(found.get(0), codecs.decoder(view.keyFormat(), view.valueFormat())::show);
    }

    /** Returns the columns of the newest record with a value; none if one page of a search finds no such record. */
    public List<ShownColumn> columns(Identity reader, String topic) {
        var query = new Scan.Query(topic, null, record -> record.value() != null, 1);
        var view = new Search.View(Format.AUTO, Format.AUTO, false);
        List<ConsumerRecord<byte[], byte[]>> newest = read(
                reader,
                topic,
                view,
                consumer -> scan(consumer, query, new Start.Newest()).next(1).records());
        return newest.isEmpty() ? List.of() : decode(newest.get(0), this::columnsOf);
    }

    private List<ShownColumn> columnsOf(ConsumerRecord<byte[], byte[]> record) {
        Object row = Objects.requireNonNull(
                        codecs.decoder(Format.AUTO, Format.AUTO).value(record))
                .data()
                .value();
        Stream<ShownColumn> columns = row instanceof Struct struct
                ? SqlTypes.columns(struct.schema()).stream()
                        .map(column -> new ShownColumn(column.name(), ExpressionText.of(column.type())))
                : Fields.names(row).stream().map(name -> new ShownColumn(name, null));
        return columns.limit(COLUMNS_MAX).toList();
    }

    private <T> T read(Identity reader, String topic, Search.View view, Function<Consumer<byte[], byte[]>, T> work) {
        return reader.needing(
                List.of(Right.onTopic(AclOperation.READ, topic)),
                () -> consumers.use(reader.consumerLogin(), view.uncommitted(), work));
    }

    private <T> T decode(ConsumerRecord<byte[], byte[]> record, Function<ConsumerRecord<byte[], byte[]>, T> decoding) {
        if (record.serializedKeySize() < LARGE_BYTES && record.serializedValueSize() < LARGE_BYTES) {
            return decoding.apply(record);
        }
        synchronized (largeRecord) {
            return decoding.apply(record);
        }
    }

    /** A download is exact, or it fails. */
    private static String line(String topic, ShownRecord record) {
        if (record.cut()) {
            throw RequestRefusedException.badRequest("Record " + record.partition() + ":" + record.offset()
                    + " is too large for the console: save the records with millrace tail");
        }
        return RecordLines.write(topic, record);
    }

    public RecordMetadata send(Identity writer, String topic, Draft draft) {
        return writer.needing(List.of(Right.onTopic(AclOperation.WRITE, topic)), () -> produce(writer, topic, draft));
    }

    /** Sends a record with a producer of its own, so that none stays open. */
    private RecordMetadata produce(Identity writer, String topic, Draft draft) {
        Partitions partitions =
                consumers.use(writer.consumerLogin(), false, consumer -> Partitions.of(consumer, topic, TIMEOUT));
        Map<String, Object> settings = writer.producerSettings();
        settings.putAll(Sender.settings(TIMEOUT));
        var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        try (var sender = new Sender(producer, partitions, codecs.encoder(topic))) {
            return sender.send(sender.prepare(draft)).get();
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private static Scan scan(Consumer<byte[], byte[]> consumer, Scan.Query query, Start start) {
        return new Scan(consumer, query, start, TIMEOUT, Time.SYSTEM::hiResClockMs);
    }

    @Override
    public void close() {
        consumers.close();
        codecs.close();
    }
}
