package dev.millrace.connector.elasticsearch.source;

import dev.millrace.connector.elasticsearch.cluster.ConnectionConfig;
import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import dev.millrace.connector.elasticsearch.cluster.TooLargeException;
import dev.millrace.connector.support.ReadAhead;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the shards of a task in turn, each when it is due. Reading thread only. */
public final class ShardScheduler implements ReadAhead.Reader {

    private static final Logger LOG = LoggerFactory.getLogger(ShardScheduler.class);

    private final List<ShardReader> readers;
    private final ConnectionConfig.Retries retries;
    private final Consumer<Problem> warnings;
    private final Contact contact;
    private final ReadAhead<Page> pages;
    private final Map<ShardReader, Integer> failures = new HashMap<>();

    public ShardScheduler(
            ReadAhead<Page> pages,
            List<ShardReader> readers,
            ConnectionConfig.Retries retries,
            Consumer<Problem> warnings,
            Contact contact) {
        this.contact = contact;
        this.readers = readers;
        this.retries = retries;
        this.warnings = warnings;
        this.pages = pages;
    }

    @Override
    public void run() throws InterruptedException {
        while (true) {
            for (ShardReader reader : readers) {
                if (reader.dueAtMs() <= System.currentTimeMillis()) {
                    read(reader);
                }
            }
            pages.caughtUp(readers.stream().allMatch(ShardReader::isCaughtUp));
            long dueAtMs =
                    readers.stream().mapToLong(ShardReader::dueAtMs).min().orElse(Long.MAX_VALUE);
            Thread.sleep(Math.max(0, dueAtMs - System.currentTimeMillis()));
        }
    }

    private void read(ShardReader reader) {
        contact.onRequest(this);
        try {
            reader.read(System::currentTimeMillis, page -> {
                pages.caughtUp(false);
                onSuccess(reader);
                contact.onRequestEnd(this);
                pages.put(page);
                contact.onRequest(this);
            });
            onSuccess(reader);
        } catch (IOException e) {
            retry(reader, e);
        } finally {
            contact.onRequestEnd(this);
        }
    }

    private void onSuccess(ShardReader reader) {
        failures.remove(reader);
        contact.onSuccess(reader);
    }

    private void retry(ShardReader reader, IOException error) {
        String index = reader.shard().index();
        if (error instanceof RefusedException refused && refused.isForMissingIndex()) {
            warnings.accept(
                    Code.MISSING_TABLE.of("Index {} is deleted or closed, so nothing more is read from it", index));
            onSuccess(reader);
            reader.suspend(System.currentTimeMillis());
            return;
        }
        if (error instanceof RefusedException refused && refused.mentions("disable_sequence_numbers")) {
            throw Code.TABLE_MISMATCH
                    .of(
                            "index {} has no sequence numbers, by which documents are read; exclude it in {index.names}, and set"
                                    + " index.disable_sequence_numbers=false in the template of new indexes",
                            index)
                    .toException(error);
        }
        if (error instanceof TooLargeException) {
            throw new ConnectException("index " + index + " can't be read: " + error.getMessage(), error);
        }
        if (error instanceof RefusedException refused && !refused.isTemporary()) {
            String cause = "index " + index + " can't be read: " + error.getMessage();
            throw refused.isForMissingRights()
                    ? Code.ACCESS_DENIED
                            .of(
                                    "{}; check {connection.username} and {connection.password}, and the rights read and view_index_metadata",
                                    cause)
                            .toException(error)
                    : new ConnectException(cause, error);
        }
        int count = failures.merge(reader, 1, Integer::sum);
        if (count > retries.max()) {
            throw Code.UNREACHABLE
                    .of("index {}: given up after {} retries ({max.retries}): {}", index, retries.max(), error)
                    .toException(error);
        }
        long pauseMs = retries.pauseMs(count);
        contact.onRetry(reader, "index " + index + " can't be read: " + error);
        LOG.info(
                "Reading again: index={} shard={} failures={} pauseMs={} error={}",
                index,
                reader.shard().number(),
                count,
                pauseMs,
                error.toString());
        reader.retryAt(System.currentTimeMillis() + pauseMs);
    }
}
